package io.rowlock.connector.sql;

import io.rowlock.connector.attribute.ConnectorAttributes;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.compat.Members;
import io.rowlock.connector.config.ChannelSignatures;
import io.rowlock.connector.config.GroupAttributes;
import io.rowlock.connector.config.MethodChannels;
import io.rowlock.connector.config.ResultShapes;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.positions.GroupLimit;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.GenericPayload;
import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.Targeted;
import io.smallrye.reactive.messaging.annotations.Blocking;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the attributes {@code exactly-once} and {@code outbox}. Throws {@link IllegalArgumentException} for a channel whose attributes
 * or methods would break the guarantee.
 */
public final class SqlModes {

    private static final String FAULT_TOLERANCE = "org.eclipse.microprofile.faulttolerance.";

    private static final String OTHER_DATASOURCE =
            "reactive transactions use Hibernate Reactive's default persistence unit. Set datasource to that unit's datasource";

    private static final List<Class<?>> ASYNCHRONOUS =
            List.of(CompletionStage.class, Uni.class, Flow.Publisher.class, Flow.Subscriber.class);

    private final @Nullable SqlRuntime runtime;
    private final @Nullable ReactiveDatabase reactive;
    private final ChannelSignatures signatures;
    private final Config root;
    private final Vertx vertx;

    /** @param runtime null if the application lacks the extension, JTA or a datasource */
    public SqlModes(@Nullable SqlRuntime runtime, ChannelSignatures signatures, Config root, Vertx vertx) {
        this(runtime, null, signatures, root, vertx);
    }

    /** @param reactive null if the application lacks the extension or Hibernate Reactive */
    public SqlModes(
            @Nullable SqlRuntime runtime,
            @Nullable ReactiveDatabase reactive,
            ChannelSignatures signatures,
            Config root,
            Vertx vertx) {
        this.runtime = runtime;
        this.reactive = reactive;
        this.signatures = signatures;
        this.root = root;
        this.vertx = vertx;
    }

    /** Returns null for a channel that is not exactly-once. */
    public @Nullable ExactlyOnce exactlyOnce(
            ConnectorAttributesIncomingConfiguration config, Map<String, String> attributes, boolean hasGroup) {
        if (!config.getExactlyOnce() && !new GroupAttributes(attributes).isInbox()) {
            groupRules(config)
                    .require(config.getRecordsPerTransaction() == 1, "it has no transaction. Set exactly-once=true");
            return null;
        }
        Rules rules = new Rules("Channel " + config.getChannel() + " cannot be exactly-once: ");
        rules.require(hasGroup, "positions belong to a group. Set group.id");
        rules.require(
                config.getCommitStrategy().isEmpty() && !config.getEnableAutoCommit(),
                "the transaction commits the offset. Remove commit-strategy and enable.auto.commit");
        rules.require(config.getAssignSeek().isEmpty(), "it starts at the stored position. Remove assign-seek");
        rules.require(
                !"key".equals(attributes.get("ordered")),
                "a position needs records in partition order. Remove ordered=key");
        List<Method> methods = signatures.incomingMethods(config.getChannel());
        rules.require(
                methods.size() == 1
                        && !config.getBroadcast()
                        && signatures
                                .injectedTypes(TopicSelection.baseChannelName(config.getChannel()))
                                .isEmpty(),
                "one transaction must process each record. Use one @Incoming method, without broadcast or @Channel");
        Method method = methods.get(0);
        Database database = databaseOf(rules, method, config.getDatasource());
        rules.require(
                !hasAnnotation(method, FAULT_TOLERANCE + "Fallback"),
                "the @Fallback of " + name(method) + " would run without the position. Use failure-strategy instead");
        String strategy = attributes.getOrDefault("failure-strategy", ExactlyOnce.RETRY);
        rules.require(
                !isUnordered(method) || !(config.getBatch() || strategy.equals("delayed-retry-topic")),
                name(method) + " would process batches or retries of a partition concurrently."
                        + " Make it ordered, and set concurrency instead");
        for (String output : outgoingChannels(method)) {
            rules.require(
                    isOutbox(output),
                    "a crash after the commit would lose the result of " + name(method)
                            + ". Set outbox=true on channel " + output);
            rules.require(
                    outgoingAttribute(output, "datasource").equals(config.getDatasource()),
                    "one transaction cannot span 2 datasources. Set the same datasource on channel " + output);
        }
        if (config.getRecordsPerTransaction() != 1) {
            checkGroups(config, method, database);
        }
        return new ExactlyOnce(
                config.getChannel(), database, config.getBatch(), strategy, config.getRecordsPerTransaction());
    }

    private static Rules groupRules(ConnectorAttributesIncomingConfiguration config) {
        return new Rules("Channel " + config.getChannel() + " cannot use records-per-transaction="
                + config.getRecordsPerTransaction() + ": ");
    }

    private static void checkGroups(ConnectorAttributesIncomingConfiguration config, Method method, Database database) {
        Rules rules = groupRules(config);
        int records = config.getRecordsPerTransaction();
        rules.require(
                records >= 1 && records <= GroupLimit.RECORDS_MAX, "give a number from 1 to " + GroupLimit.RECORDS_MAX);
        rules.require(!config.getBatch(), "a batch already has one transaction. Set max.poll.records instead");
        rules.require(
                database instanceof JdbcDatabase, "it needs JDBC and @Transactional. Take a List of records instead");
        rules.require(
                method.getParameterTypes()[0] != GenericPayload.class,
                name(method) + " takes a GenericPayload. Take the payload and its metadata as parameters instead");
        rules.require(
                !isRetried(method),
                "the retries of " + name(method) + " would undo other records. Use failure-strategy instead");
    }

    /** Whether the method of an incoming channel returns its results to an outbox. */
    public boolean feedsOutbox(String channel) {
        return (runtime != null || reactive != null)
                && signatures.incomingMethods(channel).stream()
                        .flatMap(method -> outgoingChannels(method).stream())
                        .anyMatch(this::isOutbox);
    }

    /** Whether a method of an incoming channel is the only entry point of a bean with an outbox's emitter, and so is its sender. */
    public boolean emitsToOutbox(String channel) {
        SqlRuntime jta = runtime;
        return jta != null
                && signatures.incomingMethods(channel).stream().anyMatch(method -> {
                    Class<?> bean = method.getDeclaringClass();
                    return jta.isTransactional(method)
                            && Members.of(bean::getDeclaredMethods)
                                    .allMatch(other -> other.equals(method)
                                            || other.isSynthetic()
                                            || Modifier.isPrivate(other.getModifiers())
                                            || Modifier.isStatic(other.getModifiers()))
                            && Stream.<AnnotatedElement>concat(
                                            Members.of(bean::getDeclaredFields),
                                            Members.of(bean::getDeclaredConstructors)
                                                    .flatMap(each -> Arrays.stream(each.getParameters())))
                                    .map(point -> point.getAnnotation(Channel.class))
                                    .anyMatch(injected -> injected != null && isOutbox(injected.value()));
                });
    }

    /** Returns the database of a channel in outbox mode. */
    public OutboxDatabases outbox(ConnectorAttributesOutgoingConfiguration config) {
        Rules rules = new Rules("Channel " + config.getChannel() + " cannot use the outbox: ");
        OutboxDatabases databases = outboxDatabases(rules, config.getDatasource());
        rules.require(
                config.getTransactionalId().isEmpty(), "the SQL transaction replaces Kafka's. Remove transactional.id");
        for (Method method : signatures.outgoingMethods(config.getChannel())) {
            databaseOf(rules, method, config.getDatasource());
            rules.require(
                    outgoingChannels(method).stream().allMatch(this::isOutbox),
                    "all @Outgoing channels of " + name(method) + " need outbox=true");
        }
        for (Type injected : signatures.injectedTypes(config.getChannel())) {
            Type raw = injected instanceof ParameterizedType generic ? generic.getRawType() : injected;
            rules.require(
                    raw == Emitter.class || raw == MutinyEmitter.class,
                    raw.getTypeName() + " does not send in the caller's transaction. Inject Emitter or MutinyEmitter");
            rules.require(
                    raw != Emitter.class || runtime != null,
                    "a reactive transaction does not wait for an Emitter. Inject MutinyEmitter, and chain its send");
        }
        return databases;
    }

    /** Returns the database of {@code checkpoint.state-store=database}. */
    public Database checkpoints(String channel, Optional<String> datasource) {
        return reactive != null && reactive.uses(datasource.orElse(null))
                ? reactive
                : database(new Rules("Channel " + channel + " cannot store checkpoints in a database: "), datasource);
    }

    private OutboxDatabases outboxDatabases(Rules rules, Optional<String> name) {
        if (reactive != null && reactive.uses(name.orElse(null))) {
            reactive.prepare();
            // The datasource may have no JDBC side, which matters only to a sender outside a reactive transaction.
            return new OutboxDatabases(
                    () -> {
                        rules.require(
                                runtime != null && !Context.isOnEventLoopThread(),
                                "the sender is not in a transaction. Send inside @WithTransaction");
                        return database(rules, name);
                    },
                    reactive);
        }
        JdbcDatabase jdbc = database(rules, name);
        return new OutboxDatabases(() -> jdbc, null);
    }

    private JdbcDatabase database(Rules rules, Optional<String> name) {
        rules.require(runtime != null || reactive == null, OTHER_DATASOURCE);
        if (runtime == null) {
            throw rules.violation(
                    "it needs the extension quarkus-rowlock and a JDBC datasource with JTA, or Hibernate Reactive");
        }
        return new JdbcDatabase(runtime.dataSource(name.orElse(null)), runtime, vertx);
    }

    /** Checks a method, and returns the database for its kind of transaction. */
    private Database databaseOf(Rules rules, Method method, Optional<String> name) {
        if (reactive == null || (runtime != null && method.getReturnType() != Uni.class)) {
            JdbcDatabase jdbc = database(rules, name);
            checkMethod(rules, method, jdbc.runtime());
            return jdbc;
        }
        rules.require(reactive.uses(name.orElse(null)), OTHER_DATASOURCE);
        checkReactiveMethod(rules, method, reactive);
        reactive.prepare();
        return reactive;
    }

    private static void checkReactiveMethod(Rules rules, Method method, ReactiveDatabase database) {
        rules.require(
                !MethodChannels.incoming(method).isEmpty()
                        && method.getReturnType() == Uni.class
                        && method.getParameterCount() > 0
                        && Arrays.stream(method.getParameterTypes()).noneMatch(SqlModes::isAsynchronous),
                name(method) + " needs @Incoming, and must take a record or a batch and return a Uni");
        rules.require(
                !isRetried(method),
                "the retries of " + name(method) + " would share one transaction. Use failure-strategy instead");
        String obstacle = database.obstacle(method);
        rules.require(obstacle == null, name(method) + " " + obstacle);
        checkAckAndResult(
                rules,
                method,
                method.getGenericReturnType() instanceof ParameterizedType uni
                                && uni.getActualTypeArguments()[0] instanceof Class<?> item
                        ? item
                        : Object.class);
    }

    private static void checkMethod(Rules rules, Method method, SqlRuntime runtime) {
        rules.require(
                runtime.isTransactional(method)
                        && !MethodChannels.incoming(method).isEmpty(),
                name(method) + " needs @Incoming, and @Transactional with the type REQUIRED or REQUIRES_NEW");
        Class<?> returned = ResultShapes.isCollected(method) ? List.class : method.getReturnType();
        rules.require(
                method.getParameterCount() > 0
                        && Stream.concat(Stream.of(returned), Arrays.stream(method.getParameterTypes()))
                                .noneMatch(SqlModes::isAsynchronous),
                name(method) + " must finish its work before it returns. Do not use Uni, CompletionStage or streams");
        checkAckAndResult(rules, method, returned);
    }

    private static void checkAckAndResult(Rules rules, Method method, Class<?> returned) {
        Acknowledgment ack = method.getAnnotation(Acknowledgment.class);
        rules.require(
                Arrays.stream(method.getParameterTypes()).noneMatch(Message.class::isAssignableFrom)
                        && (ack == null || ack.value() == Acknowledgment.Strategy.POST_PROCESSING),
                "the commit acknowledges the record. Remove @Acknowledgment from " + name(method)
                        + ", and take a payload or a ConsumerRecord instead of a Message");
        rules.require(
                (returned == void.class || !returned.isPrimitive()) && !Targeted.class.isAssignableFrom(returned),
                name(method) + " cannot return " + name(returned) + ". Return a wrapper type, or send with emitters");
    }

    private static boolean isAsynchronous(Class<?> type) {
        return ASYNCHRONOUS.stream().anyMatch(each -> each.isAssignableFrom(type))
                || type.getName().contains("reactive.streams.")
                || type.getName().startsWith("org.reactivestreams.");
    }

    private static boolean isUnordered(Method method) {
        Blocking blocking = method.getAnnotation(Blocking.class);
        return (blocking != null && !blocking.ordered())
                || hasAnnotation(method, "io.smallrye.common.annotation.RunOnVirtualThread");
    }

    static boolean isRetried(Method method) {
        return hasAnnotation(method, FAULT_TOLERANCE + "Retry")
                || hasAnnotation(method, "io.smallrye.faulttolerance.api.ApplyGuard");
    }

    private static boolean hasAnnotation(Method method, String className) {
        return Stream.of(method.getAnnotations(), method.getDeclaringClass().getAnnotations())
                .flatMap(Arrays::stream)
                .map(Annotation::annotationType)
                .anyMatch(type -> type.getName().equals(className));
    }

    static List<String> outgoingChannels(Method method) {
        return MethodChannels.outgoing(method);
    }

    private boolean isOutbox(String channel) {
        return outgoingAttribute(channel, "outbox").map(Boolean::parseBoolean).orElse(false);
    }

    /** Reads the application's configuration, because the runtime creates outgoing channels after incoming ones. */
    private Optional<String> outgoingAttribute(String channel, String attribute) {
        return Stream.of("outgoing." + channel, "outgoing.\"" + channel + "\"", "connector." + ConnectorAttributes.NAME)
                .flatMap(scope ->
                        root.getOptionalValue("mp.messaging." + scope + "." + attribute, String.class).stream())
                .findFirst();
    }

    private static String name(Method method) {
        return name(method.getDeclaringClass()) + "." + method.getName();
    }

    /** {@code getSimpleName} fails for a nested class whose outer class has another loader. */
    private static String name(Class<?> type) {
        return type.getTypeName().replaceFirst(".*[.$]", "");
    }

    private record Rules(String prefix) {

        void require(boolean holds, String problem) {
            if (!holds) {
                throw violation(problem);
            }
        }

        IllegalArgumentException violation(String problem) {
            return new IllegalArgumentException(prefix + problem);
        }
    }
}

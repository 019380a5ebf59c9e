package io.rowlock.microprofile.core;

import io.rowlock.connector.cdi.GroupingCheck;
import io.rowlock.connector.config.ChannelSignatures;
import io.rowlock.connector.config.TopicSelection;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;

/** Reports the channels that would not do under a server's runtime what they do under SmallRye's. */
final class ServerRules {

    private static final System.Logger LOG = System.getLogger(ServerRules.class.getName());

    private static final Pattern MESSAGE_HOOKS = Pattern.compile(
            ".*\\.reactive\\.messaging\\.(IncomingInterceptor|MessageConverter|PublisherDecorator|SubscriberDecorator)");

    private ServerRules() {}

    /** @throws IllegalArgumentException if the channel cannot work */
    static void checkIncoming(Config config, ChannelSignatures signatures) {
        String channel = ChannelConfig.nameOf(config);
        List<Method> methods = signatures.incomingMethods(channel);
        checkSql(config, "exactly-once", methods);
        checkSql(config, "inbox", methods);
        checkTypes(channel, signatures.consumedTypes(channel));
        if (config.getOptionalValue("checkpoint.state-store", String.class)
                .filter("database"::equals)
                .isPresent()) {
            throw new IllegalArgumentException(
                    "Channel " + channel
                            + ": checkpoint.state-store=database needs Quarkus. Keep the state in a table, with exactly-once=true");
        }
        if (config.getOptionalValue("concurrency", Integer.class).orElse(1) > 1
                && TopicSelection.baseChannelName(channel).equals(channel)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Channel {0} has one consumer, because this server ignores concurrency",
                    channel);
        }
    }

    /** The connector's own check looks for its relocated copies of these types, and WildFly has the originals. */
    static void checkGroups(Config config, BeanManager beans) {
        if (config.getOptionalValue("records-per-transaction", Integer.class).orElse(1) != 1) {
            GroupingCheck.reject(
                    ChannelConfig.nameOf(config),
                    beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                            .filter(bean -> bean.getTypes().stream()
                                    .map(Type::getTypeName)
                                    .anyMatch(MESSAGE_HOOKS.asMatchPredicate())));
        }
    }

    /** Helidon acknowledges a record when a method returns. The connector can delay that only for a result that it writes itself. */
    static boolean acknowledgesEarly(String channel, ChannelSignatures signatures) {
        List<Method> first = signatures.incomingMethods(channel);
        return Server.IS_HELIDON
                && signatures.downstreamMethods(channel).stream()
                        .filter(Signatures::mapsPayloads)
                        .anyMatch(method -> !first.contains(method)
                                || !ChannelConfig.isRowlock(
                                        ConnectorFactory.OUTGOING_PREFIX,
                                        method.getAnnotation(Outgoing.class).value()));
    }

    /** @throws IllegalArgumentException if the attribute is on and cannot work */
    static void checkSql(Config config, String attribute, List<Method> methods) {
        if (!ChannelConfig.isOn(config, attribute)) {
            return;
        }
        String problem = "Channel " + ChannelConfig.nameOf(config) + " cannot use " + attribute;
        if (Server.IS_HELIDON) {
            throw new IllegalArgumentException(problem + " in Helidon. Call the SQL functions in your transaction");
        }
        for (Method method : methods) {
            if (!Signatures.usesPayloads(method)) {
                throw new IllegalArgumentException(
                        problem + ": " + method.getName() + " must take and return payloads, not messages or streams");
            }
            if (Arrays.stream(method.getAnnotations())
                    .anyMatch(each -> each.annotationType()
                            .getSimpleName()
                            .matches("Blocking|Asynchronous|RunOnVirtualThread"))) {
                throw new IllegalArgumentException(
                        problem + ": " + method.getName()
                                + " must run on the connector's thread, which may block. Remove the annotation that selects another thread");
            }
        }
    }

    /** The connector splits a collection, and would write the server's messages in it as JSON. */
    static void checkResults(String channel, List<Method> methods) {
        for (Method method : methods) {
            if (method.getGenericReturnType()
                    .getTypeName()
                    .matches(".*java\\.util\\.\\w+<[^<]*\\.reactive\\.messaging\\.Message<.*")) {
                throw new IllegalArgumentException(
                        "Channel " + channel + " cannot write the messages in the result of " + method.getName()
                                + ". Return payloads, or a Record or a ProducerRecord of io.rowlock.connector for each");
            }
        }
    }

    private static void checkTypes(String channel, List<Type> consumed) {
        for (Type type : consumed) {
            if (type.getTypeName()
                    .matches(".*\\.messaging\\.(connectors\\.)?kafka\\.(Record|\\w*Kafka(Record|Message)\\w*)\\b.*")) {
                throw new IllegalArgumentException("Channel " + channel + " cannot deliver " + type.getTypeName()
                        + ". Take a Record or a ConsumerRecord of io.rowlock.connector");
            }
        }
        if (consumed.stream().map(Signatures::payload).distinct().count() > 1) {
            throw new IllegalArgumentException(
                    "Channel " + channel + " can deliver only one type of payload, but its receivers take " + consumed);
        }
    }
}

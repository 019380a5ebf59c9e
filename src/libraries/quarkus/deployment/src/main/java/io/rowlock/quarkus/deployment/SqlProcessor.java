package io.rowlock.quarkus.deployment;

import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.SyntheticBeansRuntimeInitBuildItem;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Produce;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.GeneratedResourceBuildItem;
import io.quarkus.deployment.builditem.LaunchModeBuildItem;
import io.rowlock.quarkus.runtime.sql.DevDatabase;
import io.rowlock.quarkus.runtime.sql.DevDatabaseRecorder;
import io.rowlock.quarkus.runtime.sql.OutboxEmitters;
import io.rowlock.quarkus.runtime.sql.ReactiveMethodInterceptor;
import io.rowlock.quarkus.runtime.sql.SqlAttemptInterceptor;
import io.rowlock.quarkus.runtime.sql.SqlCallInterceptor;
import io.rowlock.quarkus.runtime.sql.SqlMethodInterceptor;
import io.rowlock.sql.InstallScript;
import io.smallrye.mutiny.Uni;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.DotName;
import org.jboss.jandex.MethodInfo;

/** Adds the beans of the exactly-once and outbox modes to an application that has JTA and a JDBC datasource, or Hibernate Reactive. */
public class SqlProcessor {

    /** Named by a string, because loading it needs JTA. */
    private static final String RUNTIME = "io.rowlock.quarkus.runtime.sql.JtaSqlRuntime";

    private static final String INNER_INTERCEPTOR = "io.rowlock.quarkus.runtime.sql.InnerTransactionInterceptor";

    /** Named by a string, because loading it needs Hibernate ORM. */
    private static final String SESSIONS = "io.rowlock.quarkus.runtime.sql.HibernateSessions";

    /** Named by a string, because loading it needs Hibernate Reactive. */
    private static final String REACTIVE_DATABASE = "io.rowlock.quarkus.runtime.sql.HibernateReactiveDatabase";

    private static final DotName UNI = DotName.createSimple(Uni.class);
    private static final DotName TRANSACTIONAL = DotName.createSimple("jakarta.transaction.Transactional");
    private static final List<DotName> INCOMING = List.of(
            DotName.createSimple("org.eclipse.microprofile.reactive.messaging.Incoming"),
            DotName.createSimple("io.smallrye.reactive.messaging.annotations.Incomings"));

    private static boolean hasSql(Capabilities capabilities) {
        return hasJta(capabilities) || capabilities.isPresent(Capability.HIBERNATE_REACTIVE);
    }

    private static boolean hasJta(Capabilities capabilities) {
        return capabilities.isPresent(Capability.TRANSACTIONS) && capabilities.isPresent(Capability.AGROAL);
    }

    /** Binds the interceptor whatever the attributes are, because they can change at run time. */
    @BuildStep
    void sqlBeans(
            Capabilities capabilities,
            BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<AnnotationsTransformerBuildItem> transformers) {
        if (hasSql(capabilities)) {
            beans.produce(new AdditionalBeanBuildItem(OutboxEmitters.Plain.class, OutboxEmitters.Mutiny.class));
        }
        if (hasJta(capabilities)) {
            beans.produce(AdditionalBeanBuildItem.builder()
                    .addBeanClass(RUNTIME)
                    .addBeanClass(INNER_INTERCEPTOR)
                    .addBeanClasses(SqlMethodInterceptor.class, SqlMethodInterceptor.Binding.class)
                    .addBeanClasses(SqlCallInterceptor.class, SqlAttemptInterceptor.class)
                    .build());
            if (capabilities.isPresent(Capability.HIBERNATE_ORM)) {
                beans.produce(new AdditionalBeanBuildItem(SESSIONS));
            }
            transformers.produce(bind(SqlMethodInterceptor.Binding.class, SqlProcessor::isTransactionalIncoming));
        }
        if (capabilities.isPresent(Capability.HIBERNATE_REACTIVE)) {
            beans.produce(AdditionalBeanBuildItem.builder()
                    .addBeanClass(REACTIVE_DATABASE)
                    .addBeanClasses(ReactiveMethodInterceptor.class, ReactiveMethodInterceptor.Binding.class)
                    .build());
            transformers.produce(bind(ReactiveMethodInterceptor.Binding.class, SqlProcessor::isReactiveIncoming));
        }
    }

    static AnnotationsTransformerBuildItem bind(Class<? extends Annotation> binding, Predicate<MethodInfo> methods) {
        return new AnnotationsTransformerBuildItem(
                AnnotationTransformation.forMethods().whenMethod(methods).transform(method -> method.add(binding)));
    }

    static boolean isIncoming(MethodInfo method) {
        return INCOMING.stream().anyMatch(method::hasDeclaredAnnotation);
    }

    private static boolean isReactiveIncoming(MethodInfo method) {
        return isIncoming(method) && method.returnType().name().equals(UNI) && !Modifier.isPrivate(method.flags());
    }

    private static boolean isTransactionalIncoming(MethodInfo method) {
        return isIncoming(method)
                && (method.hasDeclaredAnnotation(TRANSACTIONAL)
                        || method.declaringClass().hasDeclaredAnnotation(TRANSACTIONAL));
    }

    @BuildStep
    void devInstallScript(
            Capabilities capabilities,
            LaunchModeBuildItem launch,
            BuildProducer<GeneratedResourceBuildItem> resources) {
        if (hasSql(capabilities) && launch.getLaunchMode().isDevOrTest()) {
            resources.produce(new GeneratedResourceBuildItem(
                    DevDatabase.SCRIPT, InstallScript.text().getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** A datasource is a synthetic bean, so everything that uses one runs after this step. */
    @BuildStep
    @Record(ExecutionTime.RUNTIME_INIT)
    @Produce(SyntheticBeansRuntimeInitBuildItem.class)
    void installBeforeMigrations(
            DevDatabaseRecorder recorder,
            Capabilities capabilities,
            LaunchModeBuildItem launch,
            List<RowlockChannelBuildItem> channels) {
        if (hasJta(capabilities) && launch.getLaunchMode().isDevOrTest()) {
            Config config = ConfigProvider.getConfig();
            recorder.prepare(
                    channels.stream()
                            .filter(channel -> Stream.of("exactly-once", "inbox", "outbox")
                                    .flatMap(mode -> channel.configured(config, mode).stream())
                                    .anyMatch(Boolean::parseBoolean))
                            .map(channel ->
                                    channel.configured(config, "datasource").orElse(DevDatabaseRecorder.DEFAULT))
                            .collect(Collectors.toSet()),
                    capabilities.isPresent(Capability.FLYWAY) || capabilities.isPresent(Capability.LIQUIBASE),
                    DevDatabaseRecorder.withUrl());
        }
    }
}

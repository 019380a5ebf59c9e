package io.rowlock.quarkus.deployment;

import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.GeneratedResourceBuildItem;
import io.quarkus.deployment.builditem.LaunchModeBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ReflectiveClassBuildItem;
import io.rowlock.quarkus.runtime.sql.DevDatabase;
import io.rowlock.quarkus.runtime.sql.OutboxEmitters;
import io.rowlock.quarkus.runtime.sql.SqlMethodInterceptor;
import io.rowlock.sql.InstallScript;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.DotName;
import org.jboss.jandex.MethodInfo;

/** Adds the beans of the exactly-once and outbox modes to an application that has JTA and a JDBC datasource. */
public class SqlProcessor {

    /** Named by a string, because loading it needs JTA. */
    private static final String RUNTIME = "io.rowlock.quarkus.runtime.sql.JtaSqlRuntime";

    private static final DotName TRANSACTIONAL = DotName.createSimple("jakarta.transaction.Transactional");
    private static final List<DotName> INCOMING = List.of(
            DotName.createSimple("org.eclipse.microprofile.reactive.messaging.Incoming"),
            DotName.createSimple("io.smallrye.reactive.messaging.annotations.Incomings"));

    private static boolean hasSql(Capabilities capabilities) {
        return capabilities.isPresent(Capability.TRANSACTIONS) && capabilities.isPresent(Capability.AGROAL);
    }

    /** Binds the interceptor whatever the attributes are, because they can change at run time. */
    @BuildStep
    void sqlBeans(
            Capabilities capabilities,
            BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<AnnotationsTransformerBuildItem> transformers) {
        if (!hasSql(capabilities)) {
            return;
        }
        beans.produce(AdditionalBeanBuildItem.builder()
                .addBeanClass(RUNTIME)
                .addBeanClasses(
                        SqlMethodInterceptor.class,
                        SqlMethodInterceptor.Binding.class,
                        OutboxEmitters.Plain.class,
                        OutboxEmitters.Mutiny.class)
                .build());
        transformers.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                .whenMethod(SqlProcessor::isTransactionalIncoming)
                .transform(method -> method.add(SqlMethodInterceptor.Binding.class))));
    }

    /** The connector checks the annotations of these methods at the start. */
    @BuildStep
    List<ReflectiveClassBuildItem> transactionalMethods(CombinedIndexBuildItem index) {
        return INCOMING.stream()
                .flatMap(name -> index.getIndex().getAnnotations(name).stream())
                .map(annotation -> annotation.target().asMethod())
                .filter(SqlProcessor::isTransactionalIncoming)
                .map(method -> ReflectiveClassBuildItem.builder(
                                method.declaringClass().name().toString())
                        .queryMethods()
                        .build())
                .toList();
    }

    private static boolean isTransactionalIncoming(MethodInfo method) {
        return INCOMING.stream().anyMatch(method::hasDeclaredAnnotation)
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
}

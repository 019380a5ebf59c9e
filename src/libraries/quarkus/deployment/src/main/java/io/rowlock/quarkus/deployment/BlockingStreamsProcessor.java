package io.rowlock.quarkus.deployment;

import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.BeanDiscoveryFinishedBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.BytecodeTransformerBuildItem;
import io.quarkus.smallrye.reactivemessaging.deployment.items.ChannelBuildItem;
import io.quarkus.smallrye.reactivemessaging.deployment.items.MediatorBuildItem;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.annotations.Blocking;
import io.smallrye.reactive.messaging.annotations.Incomings;
import io.smallrye.reactive.messaging.annotations.Outgoings;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.DotName;
import org.jboss.jandex.MethodInfo;

/**
 * Lets a {@code @Transactional} or {@code @Blocking} method return a {@code Multi} for each record, which Quarkus rejects. It hides the
 * method from Quarkus' messaging, and connects its {@link CollectorMethod} instead.
 */
public class BlockingStreamsProcessor {

    static final String TRANSACTIONAL = "jakarta.transaction.Transactional";

    private static final List<String> BLOCKING = List.of(
            TRANSACTIONAL,
            Blocking.class.getName(),
            "io.smallrye.common.annotation.Blocking",
            "io.smallrye.common.annotation.RunOnVirtualThread");

    private static final Set<String> HIDDEN = Set.of(
            Incoming.class.getName(),
            Incomings.class.getName(),
            Outgoing.class.getName(),
            Outgoings.class.getName(),
            Blocking.class.getName());

    private static boolean needsCollector(MethodInfo method) {
        return method.returnType().name().equals(DotName.createSimple(Multi.class))
                && !method.isSynthetic()
                && method.parametersCount() > 0
                && !RecordType.isStream(method.parameterType(0))
                && !channels(method, Incoming.class, Incomings.class).isEmpty()
                && !channels(method, Outgoing.class, Outgoings.class).isEmpty()
                && (BLOCKING.stream().anyMatch(method::hasDeclaredAnnotation)
                        || method.declaringClass().hasDeclaredAnnotation(TRANSACTIONAL));
    }

    private static List<String> channels(MethodInfo method, Class<?> single, Class<?> repeated) {
        return Stream.concat(
                        Stream.ofNullable(method.declaredAnnotation(DotName.createSimple(single))),
                        Stream.ofNullable(method.declaredAnnotation(DotName.createSimple(repeated)))
                                .flatMap(all -> Arrays.stream(all.value().asNestedArray())))
                .map(each -> each.value().asString())
                .toList();
    }

    @BuildStep
    AnnotationsTransformerBuildItem hideMethods() {
        return new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                .whenMethod(BlockingStreamsProcessor::needsCollector)
                .transform(method ->
                        method.remove(each -> HIDDEN.contains(each.name().toString()))));
    }

    @BuildStep
    void connectCollectors(
            BeanDiscoveryFinishedBuildItem beans,
            BuildProducer<MediatorBuildItem> mediators,
            BuildProducer<ChannelBuildItem> channels,
            BuildProducer<BytecodeTransformerBuildItem> transformers) {
        for (BeanInfo bean : beans.beanStream().classBeans()) {
            for (MethodInfo method : bean.getImplClazz().methods()) {
                if (needsCollector(method)) {
                    CollectorMethod collector = new CollectorMethod(method);
                    transformers.produce(new BytecodeTransformerBuildItem(
                            method.declaringClass().name().toString(), (name, next) -> collector.addTo(next)));
                    mediators.produce(new MediatorBuildItem(bean, collector.describe()));
                    channels(method, Incoming.class, Incomings.class).forEach(name -> declare(name, true, channels));
                    channels(method, Outgoing.class, Outgoings.class).forEach(name -> declare(name, false, channels));
                }
            }
        }
    }

    /** Declares a channel as Quarkus does for the methods that it sees. */
    private static void declare(String name, boolean isIncoming, BuildProducer<ChannelBuildItem> channels) {
        Config config = ConfigProvider.getConfig();
        RowlockChannelBuildItem channel = new RowlockChannelBuildItem(name, isIncoming);
        String connector = config.getOptionalValue(channel.property("connector"), String.class)
                .orElse(null);
        if (connector == null
                || config.getOptionalValue(channel.property("enabled"), Boolean.class)
                        .orElse(true)) {
            channels.produce(
                    isIncoming
                            ? ChannelBuildItem.incoming(name, connector)
                            : ChannelBuildItem.outgoing(name, connector));
        }
    }
}

package io.rowlock.quarkus.deployment;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.UnremovableBeanBuildItem;
import io.quarkus.deployment.IsTest;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.FeatureBuildItem;
import io.quarkus.deployment.builditem.LaunchModeBuildItem;
import io.quarkus.deployment.builditem.RunTimeConfigurationDefaultBuildItem;
import io.quarkus.smallrye.reactivemessaging.deployment.items.ChannelDirection;
import io.quarkus.smallrye.reactivemessaging.deployment.items.ConnectorBuildItem;
import io.quarkus.smallrye.reactivemessaging.deployment.items.ConnectorManagedChannelBuildItem;
import io.quarkus.smallrye.reactivemessaging.deployment.items.OrphanChannelBuildItem;
import io.rowlock.connector.attribute.ConnectorAttributes;
import io.rowlock.connector.cdi.KeyedStreamInterceptor;
import io.rowlock.quarkus.companion.CompanionProducer;
import io.rowlock.quarkus.runtime.ExtensionDefaults;
import io.rowlock.quarkus.runtime.testing.TestChannels;
import io.rowlock.quarkus.runtime.testing.TestDatabases;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.jandex.DotName;

/** Finds the connector's channels, retains its beans, and sets the defaults of dev mode and tests. */
public class RowlockProcessor {

    @BuildStep
    FeatureBuildItem feature() {
        return new FeatureBuildItem("rowlock");
    }

    @BuildStep
    List<RowlockChannelBuildItem> channels(List<ConnectorManagedChannelBuildItem> managed) {
        // Quarkus lists a channel once for each method or injection point that uses it.
        Map<String, RowlockChannelBuildItem> channels = new TreeMap<>();
        for (ConnectorManagedChannelBuildItem each : managed) {
            if (each.getConnector().equalsIgnoreCase(ConnectorAttributes.NAME)) {
                RowlockChannelBuildItem channel =
                        new RowlockChannelBuildItem(each.getName(), each.getDirection() == ChannelDirection.INCOMING);
                channels.put(channel.property(""), channel);
            }
        }
        return List.copyOf(channels.values());
    }

    /** Quarkus selects a channel's connector only if there is one. The in-memory connector of tests should not count. */
    @BuildStep
    void attachBesideInMemory(
            List<ConnectorBuildItem> connectors,
            List<OrphanChannelBuildItem> orphans,
            BuildProducer<ConnectorManagedChannelBuildItem> managed,
            BuildProducer<RunTimeConfigurationDefaultBuildItem> defaults) {
        Set<String> names = connectors.stream().map(ConnectorBuildItem::getName).collect(Collectors.toSet());
        if (!names.equals(Set.of(ConnectorAttributes.NAME, "smallrye-in-memory"))
                || !ConfigProvider.getConfig()
                        .getOptionalValue("quarkus.messaging.auto-connector-attachment", Boolean.class)
                        .orElse(true)) {
            return;
        }
        for (OrphanChannelBuildItem orphan : orphans) {
            RowlockChannelBuildItem channel =
                    new RowlockChannelBuildItem(orphan.getName(), orphan.getDirection() == ChannelDirection.INCOMING);
            defaults.produce(
                    new RunTimeConfigurationDefaultBuildItem(channel.property("connector"), ConnectorAttributes.NAME));
            managed.produce(new ConnectorManagedChannelBuildItem(
                    orphan.getName(), orphan.getDirection(), ConnectorAttributes.NAME));
        }
    }

    /** The connector looks these up through the bean manager, which the removal of unused beans cannot see. */
    @BuildStep
    UnremovableBeanBuildItem lookedUpBeans() {
        return UnremovableBeanBuildItem.beanTypes(
                DotName.createSimple(ObjectMapper.class),
                DotName.createSimple("jakarta.json.bind.Jsonb"),
                DotName.createSimple("io.smallrye.reactive.messaging.ClientCustomizer"),
                DotName.createSimple("org.apache.kafka.clients.producer.ProducerInterceptor"),
                DotName.createSimple("io.quarkus.tls.TlsConfigurationRegistry"));
    }

    @BuildStep
    AnnotationsTransformerBuildItem observeKeyedStreams() {
        return SqlProcessor.bind(
                KeyedStreamInterceptor.Binding.class,
                method -> SqlProcessor.isIncoming(method)
                        && method.parametersCount() == 1
                        && method.parameterType(0).name().equals(DotName.createSimple(KeyedMulti.class)));
    }

    @BuildStep
    AdditionalBeanBuildItem channelDefaults() {
        return AdditionalBeanBuildItem.unremovableOf(ExtensionDefaults.class);
    }

    @BuildStep(onlyIf = IsTest.class)
    AdditionalBeanBuildItem companion() {
        return AdditionalBeanBuildItem.builder()
                .addBeanClasses(CompanionProducer.class, TestChannels.class, TestDatabases.class)
                .setUnremovable()
                .build();
    }

    /** Short intervals speed up rebalances and waits for a group. Nothing that could change a result differs from production. */
    @BuildStep
    void devAndTestDefaults(LaunchModeBuildItem launch, BuildProducer<RunTimeConfigurationDefaultBuildItem> defaults) {
        if (!launch.getLaunchMode().isDevOrTest()) {
            return;
        }
        // These are for the connector only, because Kafka's clients reject a heartbeat interval with some protocols.
        for (String interval : List.of("auto.commit.interval.ms", "heartbeat.interval.ms")) {
            if (ConfigProvider.getConfig().getConfigValue("kafka." + interval).getRawValue() == null) {
                defaults.produce(new RunTimeConfigurationDefaultBuildItem(
                        RowlockChannelBuildItem.CONNECTOR_PREFIX + interval, "100"));
            }
        }
    }
}

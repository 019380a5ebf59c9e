package io.rowlock.quarkus.devservice;

import io.quarkus.bootstrap.classloading.QuarkusClassLoader;
import io.quarkus.deployment.IsDevServicesSupportedByLaunchMode;
import io.quarkus.deployment.IsDevelopment;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.ApplicationIndexBuildItem;
import io.quarkus.deployment.builditem.CuratedApplicationShutdownBuildItem;
import io.quarkus.deployment.builditem.DevServicesResultBuildItem;
import io.quarkus.deployment.builditem.RunTimeConfigurationDefaultBuildItem;
import io.quarkus.deployment.dev.devservices.DevServicesConfig;
import io.quarkus.runtime.configuration.ConfigurationException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.IndexView;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Requests the Dev Service if the application has no other broker. */
@BuildSteps(onlyIf = {IsDevServicesSupportedByLaunchMode.class, DevServicesConfig.Enabled.class})
public class DevServiceProcessor {

    private static final Logger LOG = Logger.getLogger(DevServiceProcessor.class);
    private static final String BOOTSTRAP_SERVERS = "kafka.bootstrap.servers";

    private static final String REGISTRY_URL = "kafka.schema.registry.url";
    private static final String APICURIO_URL = "kafka.apicurio.registry.url";

    private static final List<String> BROKER_PROPERTIES = List.of(
            BOOTSTRAP_SERVERS,
            "mp.messaging.connector.rowlock.bootstrap.servers",
            "mp.messaging.connector.smallrye-kafka.bootstrap.servers",
            "quarkus.kafka-streams.bootstrap-servers");

    /** Quarkus starts the broker just before the application. */
    @BuildStep(onlyIfNot = IsDevelopment.class)
    void forTests(
            DevServiceConfig config,
            ApplicationIndexBuildItem application,
            BuildProducer<DevServicesResultBuildItem> services) {
        Config all = ConfigProvider.getConfig();
        if (!isNeeded(config, all, application.getIndex())) {
            return;
        }
        BrokerOptions options = BrokerOptions.of(config, all);
        Path directory = sharedDirectory(config, false);
        Map<String, Function<BrokerService, String>> addresses = new HashMap<>();
        addresses.put(BOOTSTRAP_SERVERS, BrokerService::getConnectionInfo);
        for (String property : registryProperties()) {
            if (!isSet(all, property)) {
                addresses.put(property, service -> registryUrl(service, property));
            }
        }
        services.produce(DevServicesResultBuildItem.owned()
                .feature("rowlock")
                .serviceName(config.serviceName())
                .serviceConfig(config)
                .startable(() -> new BrokerService(options, directory).stoppingAtExit())
                .postStartHook(BrokerService::logStart)
                .configProvider(addresses)
                .build());
    }

    /** Produces no {@link DevServicesResultBuildItem}, because dev mode searches for Docker to describe each one. */
    @BuildStep(onlyIf = IsDevelopment.class)
    void forDevMode(
            DevServiceConfig config,
            ApplicationIndexBuildItem application,
            CuratedApplicationShutdownBuildItem shutdown,
            BuildProducer<RunTimeConfigurationDefaultBuildItem> defaults) {
        Config all = ConfigProvider.getConfig();
        if (!isNeeded(config, all, application.getIndex())) {
            DevModeBroker.stop();
            return;
        }
        BrokerService service =
                DevModeBroker.ensureRunning(BrokerOptions.of(config, all), sharedDirectory(config, true), shutdown);
        defaults.produce(new RunTimeConfigurationDefaultBuildItem(BOOTSTRAP_SERVERS, service.getConnectionInfo()));
        for (String property : registryProperties()) {
            defaults.produce(new RunTimeConfigurationDefaultBuildItem(property, registryUrl(service, property)));
        }
    }

    /** Apicurio's serdes add the path of their API by themselves only from version 3.1.3. */
    private static String registryUrl(BrokerService service, String property) {
        return service.registryUrl() + (property.equals(APICURIO_URL) ? "/apis/registry/v3" : "");
    }

    /** Connectors pass these to the serdes of all channels, unless a channel or its connector has a URL of its own. */
    private static List<String> registryProperties() {
        return QuarkusClassLoader.isClassPresentAtRuntime("io.apicurio.registry.resolver.SchemaResolver")
                ? List.of(REGISTRY_URL, APICURIO_URL)
                : List.of(REGISTRY_URL);
    }

    private static boolean isNeeded(DevServiceConfig config, Config all, IndexView application) {
        String reason = whyNotNeeded(config.enabled(), all, application);
        if (reason != null) {
            LOG.debugf("The Rowlock Dev Service does not start, because %s", reason);
        }
        return reason == null;
    }

    /** Returns null if the application needs the Dev Service. */
    static @Nullable String whyNotNeeded(boolean enabled, Config all, IndexView application) {
        if (!enabled) {
            return DevServiceConfig.PREFIX + ".enabled is false";
        }
        if (all.getOptionalValue(KafkaDevServiceSwitch.KAFKA_ENABLED, Boolean.class)
                .orElse(false)) {
            return KafkaDevServiceSwitch.KAFKA_ENABLED + " is true";
        }
        for (String property : BROKER_PROPERTIES) {
            if (isSet(all, property)) {
                return property + " is set";
            }
        }
        List<String> channels = channels(application);
        return !channels.isEmpty() && channels.stream().allMatch(channel -> hasOwnBroker(all, channel))
                ? "every channel sets bootstrap.servers"
                : null;
    }

    private static List<String> channels(IndexView application) {
        Stream<AnnotationInstance> single = Stream.of("Incoming", "Outgoing", "Channel")
                .flatMap(name ->
                        application.getAnnotations("org.eclipse.microprofile.reactive.messaging." + name).stream());
        Stream<AnnotationInstance> repeated = Stream.of("Incomings", "Outgoings")
                .flatMap(name ->
                        application.getAnnotations("io.smallrye.reactive.messaging.annotations." + name).stream())
                .flatMap(container -> Arrays.stream(container.value().asNestedArray()));
        return Stream.concat(single, repeated)
                .map(each -> each.value().asString())
                .toList();
    }

    private static boolean hasOwnBroker(Config all, String channel) {
        String suffix = (channel.contains(".") ? '"' + channel + '"' : channel) + ".bootstrap.servers";
        return isSet(all, "mp.messaging.incoming." + suffix) || isSet(all, "mp.messaging.outgoing." + suffix);
    }

    /** An extension's default value, whose ordinal is negative, does not count. An unresolved expression does. */
    static boolean isSet(Config all, String property) {
        var value = all.getConfigValue(property);
        String text = value.getValue() == null ? value.getRawValue() : value.getValue();
        return text != null && !text.isEmpty() && value.getSourceOrdinal() >= 0;
    }

    /** Returns null if the broker is not shared. */
    private static @Nullable Path sharedDirectory(DevServiceConfig config, boolean isSharedByDefault) {
        if (!config.shared().orElse(isSharedByDefault)) {
            return null;
        }
        String serviceName = config.serviceName();
        if (!serviceName.matches("[\\w-]+")) {
            throw new ConfigurationException(DevServiceConfig.PREFIX
                    + ".service-name must consist of letters, digits, hyphens and underscores, not '" + serviceName
                    + "'");
        }
        return Path.of(System.getProperty("user.home"), ".rowlock", "devservices", serviceName);
    }
}

package io.rowlock.quarkus.devservice;

import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.Produce;
import io.quarkus.deployment.builditem.ServiceStartBuildItem;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.rowlock.ports.DidYouMean;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;

/** Fails the build for an unknown {@code quarkus.rowlock} key, for which Quarkus would only log a warning. */
public class SettingNamesProcessor {

    private static final SettingsBuildItem OWN = new SettingsBuildItem(DevServiceConfig.PREFIX, DevServiceConfig.class);

    private static final String TOPICS = dotted(DevServiceConfig.PREFIX + ".topic-partitions.");

    @BuildStep
    @Produce(ServiceStartBuildItem.class)
    void check(List<SettingsBuildItem> others) {
        List<String> known = Stream.concat(Stream.of(OWN), others.stream())
                .flatMap(settings -> settings.names().stream())
                .toList();
        ConfigProvider.getConfig().getPropertyNames().forEach(property -> checkName(property, known));
    }

    static void checkName(String property) {
        checkName(property, OWN.names());
    }

    private static void checkName(String property, List<String> known) {
        String name = dotted(property);
        if (name.startsWith("quarkus.rowlock.")
                && !name.startsWith(TOPICS)
                && known.stream().noneMatch(each -> dotted(each).equals(name))) {
            String hint = DidYouMean.hint(property, known);
            throw new ConfigurationException(
                    "There is no setting " + property + (hint.isEmpty() ? ". The settings are " + known : hint),
                    Set.of(property));
        }
    }

    /** The form that a property and its environment variable have in common. */
    private static String dotted(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", ".");
    }
}

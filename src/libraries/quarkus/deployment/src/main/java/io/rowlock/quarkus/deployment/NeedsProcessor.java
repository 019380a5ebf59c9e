package io.rowlock.quarkus.deployment;

import static io.rowlock.quarkus.deployment.Needs.Operation.READ;
import static io.rowlock.quarkus.deployment.Needs.Operation.WRITE;
import static io.rowlock.quarkus.deployment.Needs.Type.TOPIC;

import io.quarkus.deployment.IsProduction;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.Produce;
import io.quarkus.deployment.builditem.ApplicationInfoBuildItem;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.pkg.builditem.ArtifactResultBuildItem;
import io.quarkus.deployment.pkg.builditem.OutputTargetBuildItem;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.protocol.acl.AclNames;
import io.rowlock.quarkus.devservice.SettingsBuildItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.jandex.IndexView;
import org.jboss.logging.Logger;

/**
 * Writes the topics and ACLs that the service needs to {@code rowlock.yaml}. A name that the build cannot know does not fail it, because many
 * services never use the file. The file then says that it is incomplete, and {@code rowlock apply} rejects it.
 */
public class NeedsProcessor {

    private static final Logger LOG = Logger.getLogger(NeedsProcessor.class);

    @BuildStep
    SettingsBuildItem settings() {
        return new SettingsBuildItem(NeedsConfig.PREFIX, NeedsConfig.class);
    }

    @BuildStep(onlyIf = IsProduction.class)
    @Produce(ArtifactResultBuildItem.class)
    void write(
            List<RowlockChannelBuildItem> channels,
            CombinedIndexBuildItem index,
            NeedsConfig settings,
            ApplicationInfoBuildItem application,
            OutputTargetBuildItem target)
            throws IOException {
        Config root = ConfigProvider.getConfig();
        Needs needs = collect(channels, index.getIndex(), root, settings);
        Path file = Files.createDirectories(target.getOutputDirectory()).resolve("rowlock.yaml");
        Files.writeString(file, text(application.getName(), root, settings, needs));
        LOG.infof("Wrote the topics and ACLs for rowlock apply to %s", file);
        needs.unresolved.forEach(problem -> LOG.infof("The file is incomplete. %s", problem));
    }

    static Needs collect(List<RowlockChannelBuildItem> channels, IndexView index, Config root, NeedsConfig settings) {
        Needs needs = new Needs(settings.databaseUser().isPresent());
        ChannelNeeds derived = new ChannelNeeds(needs, settings.reads().isPresent());
        for (RowlockChannelBuildItem channel : channels) {
            if (channel.configured(root, "enabled")
                    .filter("false"::equalsIgnoreCase)
                    .isEmpty()) {
                attempt(needs, "Channel " + channel.name(), () -> add(derived, channel, index, root));
            }
        }
        addListed(needs, settings);
        return needs;
    }

    private static void add(ChannelNeeds needs, RowlockChannelBuildItem channel, IndexView index, Config root) {
        ChannelAtBuildTime known = ChannelAtBuildTime.of(root, channel);
        if (channel.isIncoming()) {
            needs.addIncoming(known);
            return;
        }
        List<ChannelUsage> usages = ChannelUsage.find(index, channel);
        needs.addOutgoing(
                known,
                usages.stream().anyMatch(usage -> usage.reply() != null),
                usages.stream().anyMatch(ChannelUsage::isTransactional)
                        ? ChannelAtBuildTime.id(root, SerdeDetection.defaultTransactionalId(channel))
                        : null);
    }

    /** The lists do not say whether SQL or the service's code uses a topic, so both users get the right. */
    private static void addListed(Needs needs, NeedsConfig settings) {
        List<Needs.Rights> both = List.of(needs.service, needs.database);
        forEach(needs, "reads", settings.reads(), topic -> both.forEach(user -> user.allow(READ, TOPIC, topic)));
        forEach(needs, "writes", settings.writes(), topic -> {
            both.forEach(user -> user.allow(WRITE, TOPIC, topic));
            needs.create(topic, null, Map.of());
        });
        forEach(needs, "publishes", settings.publishes(), topic -> {
            needs.database.allow(WRITE, TOPIC, topic);
            needs.create(topic, null, Map.of("cleanup.policy", "compact"));
        });
        forEach(needs, "schedules", settings.schedules(), topic -> {
            String waiting = TopicSelection.schedulingTopic(topic);
            needs.service.allow(WRITE, TOPIC, waiting);
            needs.database.allow(READ, TOPIC, waiting);
            needs.database.allow(WRITE, TOPIC, topic);
            needs.create(topic, null, Map.of());
            needs.create(waiting, topic, Map.of("cleanup.policy", "delete"));
        });
        forEach(
                needs,
                "registers",
                settings.registers(),
                subject -> needs.service.allow(WRITE, TOPIC, AclNames.topicOfSubject(subject)));
    }

    private static void forEach(Needs needs, String setting, Optional<List<String>> names, Consumer<String> action) {
        for (String name : names.orElse(List.of())) {
            attempt(
                    needs,
                    NeedsConfig.PREFIX + "." + setting,
                    () -> action.accept(name.strip().replaceFirst("\\*$", Needs.VARYING)));
        }
    }

    private static void attempt(Needs needs, String subject, Runnable step) {
        try {
            step.run();
        } catch (IllegalArgumentException | NoSuchElementException e) {
            needs.unresolved.add(subject + ": " + e.getMessage() + ".");
        }
    }

    /** Quarkus' Kubernetes extension names the service account after the application too. */
    static String text(String application, Config root, NeedsConfig settings, Needs needs) {
        Map<String, String> metadata = new LinkedHashMap<>(Map.of("name", application));
        Map<String, String> users = new LinkedHashMap<>();
        if (settings.user().isPresent()) {
            users.put("user", settings.user().get());
        } else {
            users.put(
                    "serviceAccount",
                    kubernetes(root, "service-account")
                            .or(() -> kubernetes(root, "name"))
                            .orElse(application));
            kubernetes(root, "namespace").ifPresent(namespace -> metadata.put("namespace", namespace));
        }
        settings.databaseUser().ifPresent(user -> users.put("databaseUser", user));
        return NeedsFile.of(metadata, users, needs);
    }

    private static Optional<String> kubernetes(Config root, String setting) {
        return root.getOptionalValue("quarkus.kubernetes." + setting, String.class);
    }
}

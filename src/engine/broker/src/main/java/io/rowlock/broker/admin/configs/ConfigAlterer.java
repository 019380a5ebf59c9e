package io.rowlock.broker.admin.configs;

import io.rowlock.broker.admin.configs.ConfigAlteration.Outcome;
import io.rowlock.broker.api.LogLevels;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeDefaults;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.cluster.store.AlterConfigsResult;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigChange.Decision;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes AlterConfigs and IncrementalAlterConfigs. Each resource changes atomically, and independently of the others.
 * Thread-safe and non-blocking.
 */
public final class ConfigAlterer {

    /** The limit of Kafka's controller. */
    static final int CHANGES_PER_REQUEST_MAX = 10_000;

    /** These requests have no timeout field, and clients give up after 30 s. */
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final System.Logger LOG = System.getLogger(ConfigAlterer.class.getName());

    /** A change for the metadata store, and the position of its outcome in the response. */
    private record StoredChange(int index, ConfigChange change) {}

    private final MetadataStore store;
    private final Supplier<MetadataImage> image;
    private final LongFunction<CompletionStage<Void>> awaitServed;
    private final BrokerSettings staticSettings;
    private final LogLevelAlterer logLevels;
    private final int self;

    /**
     * @param awaitServed completes when this node has applied the given metadata version
     * @param staticSettings this node's static settings
     * @param self id of this node
     */
    public ConfigAlterer(
            MetadataStore store,
            Supplier<MetadataImage> image,
            LongFunction<CompletionStage<Void>> awaitServed,
            BrokerSettings staticSettings,
            int self,
            LogLevels logLevels) {
        this.store = store;
        this.image = image;
        this.awaitServed = awaitServed;
        this.staticSettings = staticSettings;
        this.logLevels = new LogLevelAlterer(self, logLevels);
        this.self = self;
    }

    /** Completes with one outcome per alteration, in order, when this node has applied the changes. */
    CompletionStage<List<Outcome>> alter(
            List<ConfigAlteration> alterations, boolean validateOnly, Scheduler scheduler) {
        if (alterations.stream()
                                .mapToLong(alteration -> alteration.ops().size())
                                .sum()
                        > CHANGES_PER_REQUEST_MAX
                || alterations.size() > CHANGES_PER_REQUEST_MAX) {
            Outcome tooMany =
                    new Outcome(ErrorCode.POLICY_VIOLATION, "Unable to perform excessively large batch operation.");
            return CompletableFuture.completedFuture(Collections.nCopies(alterations.size(), tooMany));
        }
        List<@Nullable Outcome> checked = AlterConfigValidator.validate(alterations);
        List<Outcome> outcomes = new ArrayList<>(alterations.size());
        List<StoredChange> stored = new ArrayList<>();
        List<Integer> groups = new ArrayList<>();
        List<Integer> subscriptions = new ArrayList<>();
        for (int i = 0; i < alterations.size(); i++) {
            Outcome rejection = checked.get(i);
            outcomes.add(
                    rejection != null
                            ? rejection
                            : begin(i, alterations.get(i), validateOnly, stored, groups, subscriptions));
        }
        if (validateOnly) {
            stored.forEach(one -> outcomes.set(one.index(), validated(one.change())));
            stored.clear();
        }
        List<Integer> others = stored.stream().map(StoredChange::index).toList();
        List<ConfigAlteration> ofGroups = groups.stream().map(alterations::get).toList();
        List<ConfigAlteration> ofSubscriptions =
                subscriptions.stream().map(alterations::get).toList();
        CompletionStage<List<Outcome>> all = CompletableFuture.completedFuture(outcomes);
        all = fill(all, others, () -> change(stored, alterations), scheduler);
        all = fill(
                all,
                groups,
                () -> changeEntries(entries -> GroupConfigEdits.apply(entries, edits(), ofGroups, validateOnly)),
                scheduler);
        return fill(
                all,
                subscriptions,
                () -> changeEntries(entries -> SubscriptionEdits.apply(entries, ofSubscriptions, validateOnly)),
                scheduler);
    }

    /** Starts a transaction, and puts its outcomes at these positions of {@code all}. */
    private static CompletionStage<List<Outcome>> fill(
            CompletionStage<List<Outcome>> all,
            List<Integer> positions,
            Supplier<CompletionStage<List<Outcome>>> transaction,
            Scheduler scheduler) {
        return all.thenCombine(await(positions.size(), transaction, scheduler), (outcomes, own) -> {
            for (int i = 0; i < positions.size(); i++) {
                outcomes.set(positions.get(i), own.get(i));
            }
            return outcomes;
        });
    }

    /** Runs a transaction with {@code count} outcomes, and turns its failure or timeout into that many. */
    private static CompletionStage<List<Outcome>> await(
            int count, Supplier<CompletionStage<List<Outcome>>> transaction, Scheduler scheduler) {
        if (count == 0) {
            return CompletableFuture.completedFuture(List.of());
        }
        return Stages.limit(
                transaction.get().exceptionally(failure -> Collections.nCopies(count, failed(failure))),
                scheduler,
                TIMEOUT,
                () -> Collections.nCopies(count, timedOut()));
    }

    /** Applies a log level change immediately. Queues a stored change, whose outcome the caller replaces later. */
    private Outcome begin(
            int index,
            ConfigAlteration alteration,
            boolean validateOnly,
            List<StoredChange> stored,
            List<Integer> groups,
            List<Integer> subscriptions) {
        switch (alteration.type()) {
            case ResourceTypes.TOPIC -> {
                String problem = TopicNames.problem(alteration.name());
                if (alteration.name().isEmpty()) {
                    return Outcome.invalidRequest("Default topic resources are not allowed.");
                } else if (problem != null) {
                    return new Outcome(ErrorCode.INVALID_TOPIC_EXCEPTION, problem);
                }
                stored.add(new StoredChange(
                        index,
                        new ConfigChange(new ConfigResource.Topic(alteration.name()), edits().ofTopic(alteration))));
            }
            case ResourceTypes.BROKER -> {
                Outcome rejection = checkNode(alteration.name());
                if (rejection != null) {
                    return rejection;
                }
                ConfigResource resource =
                        alteration.name().isEmpty() ? new ConfigResource.AllNodes() : new ConfigResource.Node(self);
                stored.add(new StoredChange(index, new ConfigChange(resource, edits().ofBroker(resource, alteration))));
            }
            case ResourceTypes.GROUP -> {
                Outcome rejection = GroupConfigEdits.checkName(alteration.name());
                if (rejection != null) {
                    return rejection;
                }
                groups.add(index);
            }
            case ResourceTypes.CLIENT_METRICS -> {
                Outcome rejection = SubscriptionEdits.checkName(alteration.name());
                if (rejection != null) {
                    return rejection;
                }
                subscriptions.add(index);
            }
            case ResourceTypes.BROKER_LOGGER -> {
                return logLevels.alter(alteration, validateOnly);
            }
            default -> throw new IllegalArgumentException("unchecked resource type " + alteration.type());
        }
        return Outcome.DONE;
    }

    private @Nullable Outcome checkNode(String name) {
        if (name.isEmpty()) {
            return null;
        }
        try {
            int id = Integer.parseInt(name);
            return id == self
                    ? null
                    : Outcome.invalidRequest("Unexpected broker id, expected " + self + ", but received " + name);
        } catch (NumberFormatException e) {
            return Outcome.invalidRequest("Node id must be an integer, but it is: " + name);
        }
    }

    private Outcome validated(ConfigChange change) {
        MetadataImage now = image.get();
        Map<String, String> current = ConfigResource.brokerConfigs(change.resource(), now.brokerOverrides());
        if (change.resource() instanceof ConfigResource.Topic named) {
            TopicInfo topic = now.topic(named.name());
            if (topic == null) {
                return unknownTopic(change);
            }
            current = topic.configs();
        }
        return change.edit().decide(current, now.brokerOverrides()) instanceof Decision.Reject rejection
                ? new Outcome(rejection.error(), rejection.message())
                : Outcome.DONE;
    }

    /** As in Kafka, an invalid setting takes precedence over an unknown topic. */
    private Outcome unknownTopic(ConfigChange change) {
        Decision decision = change.edit().decide(Map.of(), image.get().brokerOverrides());
        if (decision instanceof Decision.Reject rejection) {
            return new Outcome(rejection.error(), rejection.message());
        }
        String name = ((ConfigResource.Topic) change.resource()).name();
        return new Outcome(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic '" + name + "' does not exist.");
    }

    private CompletionStage<List<Outcome>> change(List<StoredChange> stored, List<ConfigAlteration> alterations) {
        return store.alterConfigs(stored.stream().map(StoredChange::change).toList())
                .thenCompose(results -> settled(stored, results))
                .thenApply(outcomes -> {
                    for (int i = 0; i < stored.size(); i++) {
                        if (outcomes.get(i).equals(Outcome.DONE)) {
                            OmittedSettings.report(alterations.get(stored.get(i).index()), image.get());
                        }
                    }
                    return outcomes;
                });
    }

    private CompletionStage<List<Outcome>> changeEntries(Function<EntryEditor, List<Outcome>> rule) {
        return store.updateEntries(rule)
                .thenCompose(done -> awaitServed.apply(done.version()).thenApply(served -> done.result()));
    }

    private CompletionStage<List<Outcome>> settled(List<StoredChange> stored, List<AlterConfigsResult> results) {
        List<Outcome> outcomes = new ArrayList<>(results.size());
        long version = 0;
        for (int i = 0; i < results.size(); i++) {
            AlterConfigsResult result = results.get(i);
            if (result instanceof AlterConfigsResult.Altered altered) {
                version = Math.max(version, altered.version());
                outcomes.add(Outcome.DONE);
            } else if (result instanceof AlterConfigsResult.Rejected rejected) {
                outcomes.add(new Outcome(
                        rejected.rejection().error(), rejected.rejection().message()));
            } else {
                outcomes.add(unknownTopic(stored.get(i).change()));
            }
        }
        return version == 0
                ? CompletableFuture.completedFuture(outcomes)
                : awaitServed.apply(version).thenApply(served -> outcomes);
    }

    private static Outcome timedOut() {
        return new Outcome(
                ErrorCode.REQUEST_TIMED_OUT,
                "The config change timed out after " + TIMEOUT.toMillis() + " ms. It may still be applied.");
    }

    /** An unavailable store gives a retriable error. Any other failure is a bug, and is logged. */
    private static Outcome failed(Throwable failure) {
        Throwable cause = Stages.cause(failure);
        if (cause instanceof MetadataUnavailableException unavailable) {
            return new Outcome(ErrorCode.NOT_CONTROLLER, unavailable.clientMessage());
        }
        LOG.log(System.Logger.Level.ERROR, "A config change failed", cause);
        return new Outcome(ErrorCode.UNKNOWN_SERVER_ERROR, "The change failed. See the broker's log for the cause.");
    }

    private ConfigEdits edits() {
        return new ConfigEdits(NodeDefaults.applyTo(staticSettings, self, image.get()), self);
    }
}

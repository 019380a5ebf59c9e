package io.rowlock.node.link;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.SourceCluster;
import io.rowlock.broker.link.spi.MetadataCopier;
import io.rowlock.node.link.SourceRegistry.Content;
import io.rowlock.ports.Clock;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.registry.SchemaRegistry;
import io.rowlock.registry.rules.Decision;
import io.rowlock.registry.rules.Export;
import io.rowlock.registry.rules.ImportPlan;
import io.rowlock.registry.rules.ImportPlan.Obstacle;
import io.rowlock.registry.rules.RegistryException;
import io.rowlock.registry.rules.SkippedIds;
import io.rowlock.registry.store.SettingsEntry;
import io.rowlock.registry.store.StoreUnavailableException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Imports the schemas of a link's source with their ids. The registry takes no other change meanwhile, which could take an id. */
public final class SchemaCopier implements MetadataCopier {

    private static final int FINDINGS_MAX = 100;

    /** More than a source registers between two imports. */
    private static final int IDS_SKIPPED_AT_FAILOVER = 10_000;

    private static final String CONFLICT_ADVICE =
            " This registry has a conflicting schema. Remove " + LinkSettingNames.REGISTRY_URL
                    + " from the link, and resolve the conflict as docs/deploy/migrating-from-kafka.md#migrate-a-schema-registry describes.";

    private final SchemaRegistry registry;
    private final Supplier<MetadataImage> image;
    private final Clock clock;

    /** The content of a source's registry is remembered for as long as the link uses these connections. Guarded by itself. */
    private final Map<SourceCluster, SourceRegistry> sources = new WeakHashMap<>();

    private SchemaCopier(SchemaRegistry registry, Supplier<MetadataImage> image, Clock clock) {
        this.registry = registry;
        this.image = image;
        this.clock = clock;
    }

    /** Creates the copier, and makes the registry reject changes while a link imports into it. */
    public static SchemaCopier attachTo(SchemaRegistry registry, Supplier<MetadataImage> image, Clock clock) {
        SchemaCopier copier = new SchemaCopier(registry, image, clock);
        registry.rejectChangesWhile(() -> copier.importingLinks()
                .findFirst()
                .map(link -> "The registry takes no changes while link '" + link + "' imports schemas into it. Make the"
                        + " change in the source's registry, or promote the link first."));
        return copier;
    }

    private Stream<String> importingLinks() {
        return LinkDefinition.in(image.get()).values().stream()
                .filter(SchemaCopier::imports)
                .map(LinkDefinition::name);
    }

    private static boolean imports(LinkDefinition link) {
        return link.mode().followsSource() && link.settings().containsKey(LinkSettingNames.REGISTRY_URL);
    }

    @Override
    public String subject() {
        return "schemas";
    }

    @Override
    public boolean precedesOffsets() {
        return true;
    }

    @Override
    public CompletionStage<List<LinkFinding>> check(Scope scope) {
        if (!imports(scope.link())) {
            return CompletableFuture.completedFuture(List.of());
        }
        // A remembered version is not read again, so its findings would be missing.
        return new SourceRegistry(scope.link().settings(), clock)
                .read()
                .thenCompose(content -> plan(export(scope, content)).thenApply(plan -> shown(content, plan)))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(explain(failure)));
    }

    private static List<LinkFinding> shown(Content content, ImportPlan plan) {
        List<LinkFinding> all = findings(content, plan);
        List<LinkFinding> shown = new ArrayList<>(all.subList(0, Math.min(all.size(), FINDINGS_MAX)));
        if (all.size() > FINDINGS_MAX) {
            shown.add(SourceSubject.finding(
                    SettingsEntry.GLOBAL, "There are " + (all.size() - FINDINGS_MAX) + " more findings."));
        }
        if (content.unread() > 0) {
            shown.add(SourceSubject.finding(
                    SettingsEntry.GLOBAL,
                    content.unread()
                            + " subjects were not checked in time. The link's status will show their problems."));
        }
        return shown;
    }

    /** The blocking ones come first. While subjects are unread, a reference to one of them is no obstacle. */
    private static List<LinkFinding> findings(Content content, ImportPlan plan) {
        return Stream.concat(
                        plan.obstacles().stream()
                                .filter(obstacle -> obstacle.conflict() || content.unread() == 0)
                                .map(SchemaCopier::finding),
                        content.findings().stream())
                .sorted(Comparator.comparing(LinkFinding::blocking).reversed())
                .toList();
    }

    private static LinkFinding finding(Obstacle obstacle) {
        return SourceSubject.finding(
                        obstacle.subject(), obstacle.message() + (obstacle.conflict() ? CONFLICT_ADVICE : ""))
                .setBlocking(true);
    }

    @Override
    public CompletionStage<Void> copy(Scope scope) {
        if (!imports(scope.link())) {
            return CompletableFuture.completedFuture(null);
        }
        return source(scope)
                .read()
                .thenCompose(content -> copy(scope, content))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(explain(failure)));
    }

    /** Copied records may have ids that were not imported yet. A local schema with such an id would decode them wrongly. */
    @Override
    public CompletionStage<Void> beforeFailover(LinkDefinition link) {
        if (!imports(link)) {
            return CompletableFuture.completedFuture(null);
        }
        return registry.writeImported(stored -> SkippedIds.upTo(
                        stored,
                        stored.lastId() > Integer.MAX_VALUE - 2 * IDS_SKIPPED_AT_FAILOVER
                                ? 0
                                : stored.lastId() + IDS_SKIPPED_AT_FAILOVER))
                .<Void>thenApply(skipped -> null)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(explain(failure)));
    }

    /** Ids are never reused, so an import cannot be undone. It therefore starts only if all of it can succeed. */
    private CompletionStage<Void> copy(Scope scope, Content content) {
        if (content.unread() > 0) {
            throw LinkException.unavailable("the link is still reading the source's registry: " + content.unread()
                    + " subjects remain" + (content.throttled() ? ". It limits the rate of requests" : ""));
        }
        Export export = export(scope, content);
        return plan(export).thenCompose(plan -> {
            List<LinkFinding> blocking = findings(content, plan).stream()
                    .filter(LinkFinding::blocking)
                    .toList();
            if (!blocking.isEmpty()) {
                throw LinkException.invalid("the import has stopped at "
                        + blocking.get(0).subject() + ". "
                        + blocking.get(0).message()
                        + (blocking.size() > 1 ? " rowlock link check lists " + (blocking.size() - 1) + " more." : ""));
            }
            CompletionStage<Void> written =
                    plan.changesNothing() ? CompletableFuture.completedFuture(null) : write(scope.link(), export);
            return written.thenCompose(done -> skipIds(content.lastUsedId()));
        });
    }

    private CompletionStage<Void> skipIds(int lastUsedId) {
        return registry.image().lastId() >= lastUsedId
                ? CompletableFuture.completedFuture(null)
                : registry.writeImported(stored -> SkippedIds.upTo(stored, lastUsedId))
                        .<Void>thenApply(skipped -> null);
    }

    private CompletionStage<ImportPlan> plan(Export export) {
        // The size selects the thread for large schemas, so that the first import does not delay clients.
        return registry.check(Integer.MAX_VALUE, stored -> ImportPlan.of(stored, export, registry.newDeadline()));
    }

    private CompletionStage<Void> write(LinkDefinition link, Export export) {
        return registry.writeImported(stored -> importingLinks().anyMatch(link.name()::equals)
                        ? ImportPlan.nextBatch(stored, export, registry.newDeadline())
                        : new Decision<>(false, List.of()))
                .thenCompose(changed -> changed ? write(link, export) : CompletableFuture.completedFuture(null));
    }

    private Export export(Scope scope, Content content) {
        Map<String, Export.Config> configs = new TreeMap<>();
        content.subjects().forEach(subject -> configs.put(subject.name(), subject.config()));
        // Two links would overwrite each other's global config forever, so the first one decides.
        if (importingLinks().anyMatch(other -> other.compareTo(scope.link().name()) < 0)) {
            configs.remove(SettingsEntry.GLOBAL);
        }
        return new Export(
                content.subjects().stream()
                        .flatMap(subject -> subject.versions().stream())
                        .toList(),
                configs);
    }

    private SourceRegistry source(Scope scope) {
        Map<String, String> settings = scope.link().settings();
        synchronized (sources) {
            return sources.compute(
                    scope.source(),
                    (cluster, known) ->
                            known != null && known.hasSettings(settings) ? known : new SourceRegistry(settings, clock));
        }
    }

    private static Throwable explain(Throwable failure) {
        Throwable cause = Stages.cause(failure);
        if (cause instanceof StoreUnavailableException) {
            // Its own message may name hosts and database users.
            cause = SchemaRegistry.unavailable();
        }
        return cause instanceof RegistryException
                ? LinkException.unavailable("cannot store the source's schemas. " + cause.getMessage())
                : cause;
    }
}

package io.rowlock.node.link;

import io.rowlock.broker.link.source.LinkException;
import io.rowlock.node.link.SourceSubject.Latest;
import io.rowlock.ports.Clock;
import io.rowlock.ports.GrowingTimeout;
import io.rowlock.ports.WorkerPool;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.registry.rest.ExportJson;
import io.rowlock.registry.rules.Export;
import io.rowlock.registry.rules.RegistryException;
import io.rowlock.registry.rules.RegistryLimits;
import io.rowlock.schema.source.SourceApi;
import io.rowlock.schema.source.SourceInventory;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the registry of one link, and remembers its content. Confluent's API has no feed of changes. Each read therefore lists the
 * latest versions, and requests only the subjects whose latest version has changed. It also requests a few others in turn, to find
 * changed configs and deletions of older versions. A {@link SourceInventory} finds what the lists leave out. Thread-safe and non-blocking.
 */
final class SourceRegistry {

    static final int SUBJECTS_IN_TURN = 20;

    private static final System.Logger LOG = System.getLogger(SourceRegistry.class.getName());

    /** A read ends after this time, and the next one continues. It grows while reads add nothing to what is known. */
    private static final Duration READ_LIMIT = Duration.ofSeconds(10);

    /** The subjects that are only read in turn wait no longer for a rate limit. */
    private static final Duration IN_TURN_LIMIT = Duration.ofSeconds(2);

    /** For the requests that are in flight when that time ends. */
    private static final Duration LAST_REQUESTS_TIME = Duration.ofSeconds(6);

    /** The JDK keeps 5 idle connections to a server. */
    private static final int THREADS = 4;

    private static final int PAGE_VERSIONS = 200;

    /**
     * The result of a read.
     *
     * @param subjects includes the global config
     * @param unread the number of subjects for which the time did not suffice. An unfinished search for unlisted ones counts as 1
     * @param throttled whether the registry has limited the rate of requests
     * @param lastUsedId the highest id that the source may have used
     */
    record Content(
            List<SourceSubject> subjects, List<LinkFinding> findings, int unread, boolean throttled, int lastUsedId) {}

    /** Ends the read of a subject. */
    private static final class OutOfTimeException extends RuntimeException {
        private static final long serialVersionUID = 1;

        OutOfTimeException() {
            super(null, null, false, false);
        }
    }

    private final Map<String, String> settings;
    private final Clock clock;
    private final GrowingTimeout timeout;
    private final WorkerPool workers = new WorkerPool(
            "rowlock-link-schemas",
            THREADS,
            thrown -> LOG.log(System.Logger.Level.ERROR, "Failed to read a source's schemas", thrown));
    private final Map<String, SourceSubject> subjects = new ConcurrentHashMap<>();

    /** The versions so far of the subjects whose read has not ended, so that a long subject completes over several reads. */
    private final Map<String, Map<Integer, Export.Version>> partial = new ConcurrentHashMap<>();

    private final SourceInventory inventory = new SourceInventory(SourceRegistry::isImportable);
    private final AtomicInteger turn = new AtomicInteger();
    private volatile @Nullable RegistryHttp client;

    SourceRegistry(Map<String, String> settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
        this.timeout = new GrowingTimeout(clock);
    }

    boolean hasSettings(Map<String, String> other) {
        return settings.equals(other);
    }

    /** Fails with a {@link LinkException}. */
    CompletionStage<Content> read() {
        long start = clock.monotonicNanos();
        Duration limit = timeout.limit(READ_LIMIT);
        long known = knownEntries();
        return CompletableFuture.supplyAsync(() -> new Read(start, limit).start(), workers)
                .thenCompose(content -> content)
                .thenApply(content -> {
                    if (knownEntries() == known) {
                        timeout.onEnd(start, limit);
                    }
                    return content;
                })
                // A timeout of the stage above would skip its function.
                .copy()
                .orTimeout(limit.plus(LAST_REQUESTS_TIME).toSeconds(), TimeUnit.SECONDS)
                .exceptionally(failure -> {
                    throw Stages.cause(failure) instanceof TimeoutException
                            ? tooSlow()
                            : new CompletionException(Stages.cause(failure));
                });
    }

    private long knownEntries() {
        return subjects.size() + partial.values().stream().mapToLong(Map::size).sum();
    }

    private static LinkException tooSlow() {
        return LinkException.unavailable(
                "the source's registry did not respond in time. Check its load, and the network");
    }

    private RegistryHttp client() {
        RegistryHttp known = client;
        if (known == null) {
            known = new RegistryHttp(settings, clock);
            client = known;
        }
        return known;
    }

    /** One read. It runs on the workers. */
    private final class Read {

        private final RegistryHttp http = client();
        private final long startNanos;
        private final Duration readLimit;
        private final List<LinkFinding> findings = new ArrayList<>();
        private final AtomicLong chars = new AtomicLong();
        private final AtomicInteger versions = new AtomicInteger();
        private final Map<String, Latest> latest = new HashMap<>();
        private volatile boolean failed;

        Read(long startNanos, Duration readLimit) {
            this.readLimit = readLimit;
            this.startNanos = startNanos;
        }

        CompletionStage<Content> start() {
            if (isLate()) {
                throw tooSlow();
            }
            return required(this::names).thenCompose(this::readAll);
        }

        private CompletionStage<Content> readAll(Set<String> names) {
            subjects.keySet().retainAll(names);
            partial.keySet().retainAll(names);
            subjects.values().forEach(subject -> subject.versions().forEach(this::count));
            partial.values().forEach(read -> read.values().forEach(this::count));
            return required(() -> SourceSubject.readGlobal(http))
                    .thenCompose(global -> required(() -> due(names))
                            .thenCompose(due -> refreshAll(due, readLimit)
                                    .thenCompose(done -> done.contains(false)
                                            ? CompletableFuture.completedFuture(Collections.frequency(done, false))
                                            : findUnlisted())
                                    .thenCompose(unread ->
                                            refreshInTurn(names, due).thenApply(turned -> content(global, unread)))));
        }

        /** Returns the number of subjects that remain unread. */
        private CompletionStage<Integer> findUnlisted() {
            inventory.expire(ids());
            return probe();
        }

        private CompletionStage<Integer> probe() {
            return attempt(() -> inventory.probe(http, ids(), this::isLate), readLimit, workers)
                    .thenCompose(finished -> {
                        List<String> unread = inventory.unreadSubjects();
                        if (!finished.orElse(false) || unread.isEmpty()) {
                            return CompletableFuture.completedFuture(finished.orElse(false) ? 0 : 1);
                        }
                        return readUnlisted(unread);
                    });
        }

        /** Lists the subjects again, because one that is in the list now was only registered late, and is no sign of a cap. */
        private CompletionStage<Integer> readUnlisted(List<String> names) {
            return required(() -> inventory.subjects(http))
                    .thenCompose(listed -> refreshAll(names, readLimit))
                    .thenCompose(done -> done.contains(false)
                            ? CompletableFuture.completedFuture(Collections.frequency(done, false))
                            : probe());
        }

        /** Runs a step on a worker, and again after each rate limit. Empty if that would end later than {@code limit} after the read's start. */
        private <T> CompletionStage<Optional<T>> attempt(Supplier<T> step, Duration limit, Executor executor) {
            return CompletableFuture.supplyAsync(() -> Optional.of(step.get()), executor)
                    .exceptionallyCompose(failure -> {
                        if (!(Stages.cause(failure) instanceof RegistryHttp.ThrottledException throttled)) {
                            return CompletableFuture.failedFuture(failure);
                        }
                        return clock.monotonicNanos() + throttled.delayNanos - startNanos > limit.toNanos()
                                ? CompletableFuture.completedFuture(Optional.empty())
                                : attempt(
                                        step,
                                        limit,
                                        CompletableFuture.delayedExecutor(
                                                throttled.delayNanos, TimeUnit.NANOSECONDS, workers));
                    });
        }

        private <T> CompletionStage<T> required(Supplier<T> step) {
            return attempt(step, readLimit, workers)
                    .thenApply(
                            result -> result.orElseThrow(
                                    () -> LinkException.unavailable(
                                            "the source's registry limits the rate of requests. The link waits as long as its Retry-After says")));
        }

        private CompletionStage<List<Boolean>> refreshAll(Collection<String> names, Duration limit) {
            return Stages.forEach(names, name -> {
                Map<String, Set<Integer>> lists = new HashMap<>();
                return attempt(() -> refresh(name, latest.get(name), lists), limit, workers)
                        .thenApply(done -> done.orElse(false));
            });
        }

        /** The next read begins with the first subject that this one does not finish. */
        private CompletionStage<Void> refreshInTurn(Set<String> names, Set<String> refreshed) {
            List<String> all = new ArrayList<>(names);
            Collections.rotate(all, -turn.get());
            List<String> next = all.stream()
                    .limit(SUBJECTS_IN_TURN)
                    .filter(name -> !refreshed.contains(name))
                    .toList();
            Duration limit = IN_TURN_LIMIT.plusNanos(clock.monotonicNanos() - startNanos);
            return refreshAll(next, limit)
                    .thenAccept(done -> turn.addAndGet(
                            done.contains(false) ? all.indexOf(next.get(done.indexOf(false))) : SUBJECTS_IN_TURN));
        }

        private Set<String> names() {
            Set<String> listed = inventory
                    .subjects(http)
                    .orElseThrow(() -> http.failure(
                            "/subjects?deleted=true", "It was not found. Check " + LinkSettingNames.REGISTRY_URL));
            if (listed.size() > RegistryLimits.ENTRIES) {
                throw tooLarge();
            }
            Set<String> names = new TreeSet<>();
            for (String name : listed) {
                try {
                    names.add(ExportJson.subject(name));
                } catch (RegistryException e) {
                    String shown = name.substring(0, Math.min(name.length(), RegistryLimits.SUBJECT_CHARS));
                    findings.add(SourceSubject.finding(shown, "It is not imported. " + e.getMessage()));
                }
            }
            return names;
        }

        /** The list only saves requests. Some registries do not have it, and a subject that it lacks is requested. */
        private void readLatestVersions() {
            try {
                for (int offset = latest.size();
                        latest.size() == offset && offset < RegistryLimits.ENTRIES && !isLate(); ) {
                    String path = "/schemas?latestOnly=true&limit=" + PAGE_VERSIONS + "&offset=" + offset;
                    for (Object element : http.get(path, JsonArray.class).orElseGet(JsonArray::new)) {
                        if (element instanceof JsonObject json
                                && json.getValue("subject") instanceof String name
                                && name.length() <= RegistryLimits.SUBJECT_CHARS
                                && json.getValue("version") instanceof Integer number
                                && json.getValue("id") instanceof Integer id) {
                            latest.put(name, new Latest(number, id));
                        }
                    }
                    offset += PAGE_VERSIONS;
                }
            } catch (LinkException e) {
                LOG.log(System.Logger.Level.DEBUG, "Requesting every subject instead: {0}", e.getMessage());
            }
        }

        private Set<String> due(Set<String> names) {
            if (!subjects.isEmpty()) {
                readLatestVersions();
            }
            List<String> all = List.copyOf(names);
            Set<String> due = new LinkedHashSet<>();
            all.stream().filter(name -> !subjects.containsKey(name)).forEach(due::add);
            for (String name : all) {
                SourceSubject known = subjects.get(name);
                // Without a list, a deleted subject that has a new version would look unchanged.
                if (known != null && (latest.isEmpty() || !Objects.equals(known.latest(), latest.get(name)))) {
                    due.add(name);
                }
            }
            return due;
        }

        /** Returns false if the time did not suffice. */
        private boolean refresh(String name, @Nullable Latest latest, Map<String, Set<Integer>> lists) {
            if (failed || isLate()) {
                return false;
            }
            Map<Integer, Export.Version> read = partial.computeIfAbsent(name, any -> new ConcurrentHashMap<>());
            SourceSubject before = subjects.get(name);
            Map<Integer, Export.Version> known = knownVersions(read, before, latest);
            Set<Integer> unlisted = inventory.unlistedVersions(name);
            try {
                subjects.put(name, SourceSubject.read(http, name, known, unlisted, lists, version -> {
                    if (before == null
                            || before.versions().stream().noneMatch(old -> old.number() == version.number())) {
                        count(version);
                    }
                    read.put(version.number(), version);
                    if (isLate()) {
                        throw new OutOfTimeException();
                    }
                }));
                partial.remove(name);
                inventory.onRead(name);
                return true;
            } catch (OutOfTimeException continuesInTheNextRead) {
                return false;
            } catch (LinkException e) {
                failed = true;
                throw e;
            }
        }

        private void count(Export.Version version) {
            if (versions.incrementAndGet() > RegistryLimits.ENTRIES
                    || chars.addAndGet(version.definition().size()) > 2L * RegistryLimits.TOTAL_SCHEMA_CHARS) {
                throw tooLarge();
            }
        }

        private boolean isLate() {
            return clock.monotonicNanos() - startNanos > readLimit.toNanos();
        }

        private Content content(SourceSubject global, int unread) {
            List<SourceSubject> all = new ArrayList<>(new TreeMap<>(subjects).values());
            all.add(global);
            all.forEach(subject -> findings.addAll(subject.findings()));
            // A version with a blocking finding is unread too, and that finding names the cause.
            if (unread == 0 && findings.stream().noneMatch(LinkFinding::blocking)) {
                inventory
                        .incompleteness(ids())
                        .ifPresent(reason -> findings.add(
                                SourceSubject.finding(global.name(), reason).setBlocking(true)));
            }
            return new Content(all, findings, unread, http.wasThrottledSince(startNanos), inventory.lastUsedId());
        }
    }

    /** The id of each version that has been read. */
    private Map<SourceApi.Version, Integer> ids() {
        Map<SourceApi.Version, Integer> ids = new HashMap<>();
        subjects.forEach((name, subject) ->
                subject.versions().forEach(each -> ids.put(new SourceApi.Version(name, each.number()), each.id())));
        return ids;
    }

    /** The list of subjects has a finding for each other name. */
    private static boolean isImportable(String name) {
        return RegistryLimits.isName(name) && !name.startsWith(":.");
    }

    /** The versions that need no request: those of an unfinished read, and those of the last complete one that still hold. */
    private static Map<Integer, Export.Version> knownVersions(
            Map<Integer, Export.Version> unfinished, @Nullable SourceSubject before, @Nullable Latest latest) {
        Map<Integer, Export.Version> known = new HashMap<>(unfinished);
        // After a permanent deletion, the same numbers name other schemas. The latest version then has another id.
        if (before != null && isContinued(before, latest)) {
            before.versions().forEach(version -> known.put(version.number(), version));
            if (latest == null && before.latest() != null) {
                // Without the list, only the version itself shows its id.
                known.remove(Objects.requireNonNull(before.latest()).number());
            }
        }
        return known;
    }

    private static boolean isContinued(SourceSubject before, @Nullable Latest latest) {
        return latest == null
                || before.versions().stream()
                        .noneMatch(version -> version.number() == latest.number() && version.id() != latest.id());
    }

    private static LinkException tooLarge() {
        return LinkException.invalid("the source's registry has more than " + RegistryLimits.ENTRIES
                + " versions, or more than " + 2L * RegistryLimits.TOTAL_SCHEMA_CHARS
                + " characters in them. Permanently delete unused subjects there");
    }
}

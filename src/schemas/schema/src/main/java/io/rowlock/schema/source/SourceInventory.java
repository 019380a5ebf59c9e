package io.rowlock.schema.source;

import io.rowlock.schema.source.SourceApi.Version;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the subjects and versions that another registry's lists leave out. Apicurio lists 1,000 subjects and 500 versions of each,
 * and no {@code offset} leads beyond them. Other registries page their lists, or ignore that parameter.
 *
 * <p>The caller therefore reads the listed subjects, and then calls {@link #probe}. It requests the versions of each id, including
 * the ids between and beyond the known ones. A probe that fails or is late continues with the next call. Thread-safe and blocking.
 */
public final class SourceInventory {

    /** The search for further ids ends after this many unused ones in a row. */
    private static final int GAP = 100;

    private static final int GAP_IF_CAPPED = 1_000;

    /** The ids beyond the highest one that each later probe requests again. With capped lists, it requests {@link #GAP}. */
    private static final int NEXT_IDS = 5;

    /** The lower ids that each later probe requests again if the lists are capped, because a new subject may share one. */
    private static final int IDS_IN_TURN = 20;

    /** A list may have been capped if its length is a multiple of this. */
    private static final int ROUND_LENGTH = 100;

    private static final int VERSIONS_CAP = 500;
    private static final int IDS_SKIPPED_IF_CAPPED = 10_000;
    private static final int ITEMS_MAX = 1_000_000;

    private final Predicate<String> isImportable;
    private final NavigableSet<Integer> probed = new TreeSet<>();

    /** The ids that exist, with the importable versions that the source names for them. Empty if it has no such list. */
    private final NavigableMap<Integer, Optional<List<Version>>> found = new TreeMap<>();

    /** The numbers of the versions that a probe found before the caller had read them, by subject. */
    private final Map<String, Set<Integer>> unlisted = new HashMap<>();

    private final Set<String> unread = new TreeSet<>();
    private Set<String> listed = Set.of();
    private boolean listsAreCapped;
    private boolean namesVersions;
    private boolean isComplete;
    private int reportedMaxId;
    private int turn;

    /** The highest id and the gap of the last complete probe. */
    private int settledId;

    private int settledGap;

    /** @param isImportable false for the subjects that the caller leaves out */
    public SourceInventory(Predicate<String> isImportable) {
        this.isImportable = isImportable;
    }

    /** Returns the subjects of all pages of the list, and those that probes have found. Empty if the source has no list. */
    public synchronized Optional<Set<String>> subjects(SourceApi source) {
        return pages("/subjects?deleted=true", source::subjects, 1).map(names -> {
            listed = Set.copyOf(names);
            Set<String> all = new TreeSet<>(names);
            all.addAll(unlisted.keySet());
            return all;
        });
    }

    /** Ends at the first page without a new item, which is the second one if the source ignores the parameters. */
    private static <T> Optional<Set<T>> pages(String path, Function<String, Optional<List<T>>> get, int shortestPage) {
        return get.apply(path).map(first -> {
            Set<T> all = new LinkedHashSet<>(first);
            boolean continues = first.size() >= shortestPage;
            while (continues && all.size() < ITEMS_MAX) {
                continues = all.addAll(get.apply(path + "&offset=" + all.size() + "&limit=" + first.size())
                        .orElse(List.of()));
            }
            return all;
        });
    }

    /**
     * Requests the ids that have not been requested yet. Afterwards the caller reads the {@link #unreadSubjects}, and probes again.
     *
     * @param read the id of each version that the caller has read
     * @return false if the time did not suffice
     */
    public synchronized boolean probe(SourceApi source, Map<Version, Integer> read, BooleanSupplier isLate) {
        isComplete = false;
        listsAreCapped |= showsACap(read.keySet());
        Set<Integer> readIds = new HashSet<>(read.values());
        NavigableSet<Integer> used = new TreeSet<>(readIds);
        used.addAll(found.keySet());
        used.add(0);
        if (used.last() > 0) {
            reportedMaxId = source.maxId("/schemas/ids/" + used.last() + "?fetchMaxId=true")
                    .orElse(0);
            used.add(Math.max(0, reportedMaxId));
        }
        int gap = isCapped() ? GAP_IF_CAPPED : GAP;
        int beyond = gap > settledGap ? gap : isCapped() ? GAP : NEXT_IDS;
        for (int before = 0; before < used.size(); ) {
            before = used.size();
            long next = 1;
            for (Integer near = used.first(); near != null; near = used.higher(near)) {
                next = Math.max(next, (long) near - gap);
                long end = Math.min(Integer.MAX_VALUE, (long) near + gap);
                for (; next <= Math.min(end, (long) used.last() + beyond) && probed.size() < ITEMS_MAX; next++) {
                    int id = (int) next;
                    if (!probed.contains(id)) {
                        if (isLate.getAsBoolean()) {
                            return false;
                        }
                        if (request(source, id, readIds.contains(id), read.keySet())) {
                            used.add(id);
                        }
                    }
                }
            }
        }
        settledId = used.last();
        settledGap = gap;
        isComplete = true;
        return true;
    }

    private boolean showsACap(Set<Version> read) {
        Map<String, Integer> counts = new HashMap<>();
        read.forEach(version -> counts.merge(version.subject(), 1, Integer::sum));
        return counts.values().stream().anyMatch(count -> count >= VERSIONS_CAP)
                || unlisted.keySet().stream().anyMatch(name -> counts.containsKey(name) && !listed.contains(name));
    }

    private boolean isCapped() {
        return listsAreCapped || (!listed.isEmpty() && listed.size() % ROUND_LENGTH == 0);
    }

    /** Returns whether the id exists. Changes nothing if a request throws. */
    private boolean request(SourceApi source, int id, boolean isRead, Set<Version> read) {
        String path = "/schemas/ids/" + id;
        boolean exists = isRead || source.maxId(path).isPresent();
        if (exists) {
            Optional<List<Version>> versions = pages(path + "/versions?deleted=true", source::versions, ROUND_LENGTH)
                    .map(all -> all.stream()
                            .filter(version -> isImportable.test(version.subject()))
                            .toList());
            namesVersions |= versions.isPresent();
            found.put(id, versions);
            for (Version version : versions.orElse(List.of())) {
                if (!read.contains(version)) {
                    unlisted.computeIfAbsent(version.subject(), any -> new TreeSet<>())
                            .add(version.number());
                    unread.add(version.subject());
                }
            }
        } else {
            found.remove(id);
        }
        probed.add(id);
        return exists;
    }

    /** Makes the next probe request the ids that the source may have changed since the last one, unless that one is unfinished. */
    public synchronized void expire(Map<Version, Integer> read) {
        if (!isComplete) {
            return;
        }
        isComplete = false;
        probed.tailSet(settledId, false).clear();
        missingIds(read).forEach(probed::remove);
        for (int i = 0; i < IDS_IN_TURN && isCapped(); i++) {
            Integer next = found.higherKey(turn);
            turn = next == null ? 0 : next;
            probed.remove(turn);
        }
    }

    /** The subjects in which a probe has found a version that the caller has yet to read. */
    public synchronized List<String> unreadSubjects() {
        return List.copyOf(unread);
    }

    /** Reports that the caller has read the subject with its {@link #unlistedVersions}. */
    public synchronized void onRead(String subject) {
        unread.remove(subject);
    }

    /** The numbers of the subject's versions that its list may lack. */
    public synchronized Set<Integer> unlistedVersions(String subject) {
        return Set.copyOf(unlisted.getOrDefault(subject, Set.of()));
    }

    /** The ids that exist in the source, and that none of the read versions has. */
    public synchronized List<Integer> unreadIds(Map<Version, Integer> read) {
        Set<Integer> readIds = new HashSet<>(read.values());
        return found.keySet().stream().filter(id -> !readIds.contains(id)).toList();
    }

    /** Leaves out the schemas without a subject, which some registries keep after a permanent deletion. */
    private List<Integer> missingIds(Map<Version, Integer> read) {
        boolean mayLackSubjects = isCapped() || !namesVersions;
        return unreadIds(read).stream()
                .filter(id -> found.getOrDefault(id, Optional.empty())
                        .map(versions -> !versions.isEmpty())
                        .orElse(mayLackSubjects))
                .toList();
    }

    /** After a complete probe, returns the reason why the read versions may not be all, and what to do about it. */
    public synchronized Optional<String> incompleteness(Map<Version, Integer> read) {
        String advice = " Raise the source's limit on its lists, which is apicurio.ccompat.max-subjects in Apicurio,"
                + " and let the login read all subjects.";
        List<Integer> missing = missingIds(read);
        if (!missing.isEmpty()) {
            return Optional.of("The source has schemas whose subjects cannot be read: " + missing.size()
                    + ", starting with the id " + missing.get(0) + "." + advice);
        }
        if (isCapped() && !namesVersions) {
            return Optional.of(
                    "The source's list of " + listed.size() + " subjects may be partial, and the source has no"
                            + " /schemas/ids/{id}/versions that would show the others." + advice);
        }
        return probed.size() < ITEMS_MAX
                ? Optional.empty()
                : Optional.of("The source's ids are spread too widely to check them with " + ITEMS_MAX
                        + " requests. Permanently delete unused subjects there.");
    }

    /** After a complete probe, returns the highest id that the source may have used. No new schema must get an id up to it. */
    public synchronized int lastUsedId() {
        // Rounding keeps the result the same while the source grows.
        long withMargin = (settledId / IDS_SKIPPED_IF_CAPPED + 2L) * IDS_SKIPPED_IF_CAPPED;
        return isCapped() && reportedMaxId == 0 && withMargin < Integer.MAX_VALUE ? (int) withMargin : settledId;
    }
}

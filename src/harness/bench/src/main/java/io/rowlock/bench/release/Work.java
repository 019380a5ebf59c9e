package io.rowlock.bench.release;

import io.rowlock.bench.cli.UsageException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The kinds of work that the comparison measures, in the order of its table. */
enum Work {
    SERVICE,
    GROUPED,
    DISTANT,
    BATCH,
    TAKEOVER,
    INBOX,
    FLOOD,
    RELAY,
    QUIET,
    ASSIGN,
    SUBSCRIBE,
    SYNCED,
    BUCKET,
    CONSUME,
    PRODUCE,
    START;

    static final Set<Work> OF_SERVICES = Collections.unmodifiableSet(EnumSet.range(SERVICE, FLOOD));
    static final Set<Work> OF_RELEASE = Collections.unmodifiableSet(EnumSet.range(RELAY, START));

    /**
     * Returns all of {@code known} if there are no names.
     *
     * @throws UsageException for another name
     */
    static Set<Work> select(List<String> names, Set<Work> known) {
        if (!known.stream().map(Work::toString).toList().containsAll(names)) {
            throw new UsageException("the benchmark takes any of " + known + ", not " + names);
        }
        return known.stream()
                .filter(each -> names.isEmpty() || names.contains(each.toString()))
                .collect(Collectors.toSet());
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

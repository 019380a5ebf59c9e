package io.rowlock.bench.release;

import io.rowlock.bench.cli.UsageException;
import java.util.Arrays;
import java.util.Locale;

/** The kinds of work that the comparison measures, in the order of its table. */
enum Work {
    SERVICE,
    GROUPED,
    RELAY,
    QUIET,
    ASSIGN,
    SUBSCRIBE,
    BUCKET,
    CONSUME,
    PRODUCE,
    START;

    /** @throws UsageException if there is none */
    static Work named(String name) {
        return Arrays.stream(values())
                .filter(each -> each.toString().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new UsageException("release takes any of " + Arrays.toString(values()) + ", not " + name));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

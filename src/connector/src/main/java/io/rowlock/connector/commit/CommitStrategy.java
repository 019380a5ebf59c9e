package io.rowlock.connector.commit;

import io.rowlock.connector.CommitHandler;
import io.rowlock.connector.RowlockIncomingConfiguration;
import java.util.Arrays;
import java.util.Locale;

/** What is committed, and when. */
public enum CommitStrategy {
    /** Now and then, what is done without a gap. */
    THROTTLED,
    /** Each record at once. */
    LATEST,
    IGNORE,
    /** Now and then, what was delivered. */
    DELIVERED,
    /** As a {@link CommitHandler} of the application's says. */
    CUSTOM;

    /** {@link #CUSTOM} for each name that is not known here. */
    public static CommitStrategy of(RowlockIncomingConfiguration config) {
        if (config.getEnableAutoCommit()) {
            return DELIVERED;
        }
        String name = config.getCommitStrategy().orElse("throttled");
        return Arrays.stream(values())
                .filter(each -> each != DELIVERED
                        && each.name().toLowerCase(Locale.ROOT).equals(name))
                .findFirst()
                .orElse(CUSTOM);
    }
}

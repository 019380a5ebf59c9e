package io.rowlock.broker.group.store;

import org.junit.jupiter.api.Timeout;

/** The contract tests of {@link GroupStore}. An implementation's test implements this interface and gives each test an empty cluster. */
@Timeout(180)
public interface GroupStoreContract
        extends SlotContract,
                GroupStateContract,
                CommittedOffsetContract,
                GroupExpiryContract,
                PendingOffsetExpiryContract {}

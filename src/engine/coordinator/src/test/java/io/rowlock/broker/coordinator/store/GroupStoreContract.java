package io.rowlock.broker.coordinator.store;

import org.junit.jupiter.api.Timeout;

/** The contract tests of {@link CoordinatorStore}. An implementation's test implements this interface and gives each test an empty cluster. */
@Timeout(180)
public interface GroupStoreContract
        extends SlotContract,
                GroupStateContract,
                CommittedOffsetContract,
                CopiedOffsetContract,
                FirstOffsetContract,
                GroupExpiryContract,
                PendingOffsetExpiryContract {}

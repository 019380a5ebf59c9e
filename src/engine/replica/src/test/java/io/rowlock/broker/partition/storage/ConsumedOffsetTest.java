package io.rowlock.broker.partition.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.log.retention.ConsumerHold;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsumedOffsetTest {

    private final RetentionConsumers all = RetentionConsumers.of(Map.of()).withAll(true, true);
    private final ConsumedOffset consumed = new ConsumedOffset();

    @Test
    void aReleaseSparesTombstonesAndEndsEvenIfTheProgressCannotBeRead() {
        consumed.set(all, Long.MAX_VALUE, 5);

        consumed.release();
        assertThat(consumed.ofRecords(all)).isEqualTo(ConsumerHold.NONE);
        assertThat(consumed.ofTombstones(all).offset()).isEqualTo(5);

        consumed.forget();
        assertThat(consumed.ofRecords(all)).isEqualTo(new ConsumerHold(0, all.maxMillis()));
    }
}

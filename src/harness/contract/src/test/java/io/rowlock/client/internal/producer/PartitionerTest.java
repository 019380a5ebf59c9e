package io.rowlock.client.internal.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.protocol.record.Murmur2;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.utils.Utils;

/** Checks the partitioner against Kafka's client. A key in another partition would lose its order. */
class PartitionerTest {

    @Property(seed = "1")
    void theHashIsKafkas(@ForAll @Size(max = 70) byte[] key) {
        assertThat(Murmur2.hash(key)).isEqualTo(Utils.murmur2(key));
    }

    @Property(seed = "1")
    void aKeyHasThePartitionThatKafkasClientGivesIt(
            @ForAll @Size(max = 70) byte[] key, @ForAll @IntRange(min = 1, max = 10_000) int partitions) {
        assertThat(Partitioner.partitionForKey(key, partitions))
                .isEqualTo(BuiltInPartitioner.partitionForKey(key, partitions));
    }
}

package io.rowlock.broker.offsetstopic;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.rowlock.broker.coordinator.store.group.CommittedOffset;
import io.rowlock.broker.coordinator.store.group.OffsetPage.Entry;
import io.rowlock.broker.offsetstopic.OffsetRecords.RecordKey;
import io.rowlock.broker.offsetstopic.PublishedOffsets.Change;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PublishedOffsetsTest {

    private static final String TOPIC = "t";
    private static final HexFormat HEX = HexFormat.of();

    private PublishedOffsets published = new PublishedOffsets(100);

    @Test
    void aRecordHasKafkasKeyVersion1AndValueVersion3() {
        Entry entry = new Entry("g", new CommittedOffset(new UUID(1, 1), 2, 5, 7, "m"), 9);
        assertThat(texts(scan(entry)))
                .containsExactly("0001" + "000167" + "000174" + "00000002" + "=" + "0003" + "0000000000000005"
                        + "00000007" + "00016d" + "0000000000000009");
    }

    @Test
    void aRepeatedCommitIsPublishedAgainButAnIdleOffsetIsNot() {
        publish(entry("g", 0, 5, 1));
        assertThat(scan(entry("g", 0, 5, 1))).isEmpty();
        assertThat(scan(entry("g", 0, 5, 2))).hasSize(1);
    }

    @Test
    void aGroupGetsItsTombstoneFirstAndOnlyWithItsLastOffset() {
        publish(entry("g", 0, 5, 1), entry("g", 1, 5, 1));
        assertThat(texts(publish(entry("g", 1, 5, 1)))).containsExactly(tombstone("g", 0));
        assertThat(texts(publish(entry("g", 2, 5, 1)))).hasSize(2).endsWith(tombstone("g", 1));
        assertThat(texts(publish())).containsExactly("0002000167=", tombstone("g", 2));
        assertThat(scan()).isEmpty();
    }

    @Test
    void atTheLimitKnownOffsetsStayCurrentAndOthersWaitForRoom() {
        published = new PublishedOffsets(2);
        assertThat(publish(entry("b", 0, 1, 1), entry("b", 1, 1, 1), entry("b", 2, 1, 1)))
                .hasSize(2);
        assertThat(published.omitted()).isEqualTo(1);
        assertThat(texts(publish(entry("a", 0, 1, 1), entry("b", 1, 2, 2))))
                .hasSize(2)
                .endsWith(tombstone("b", 0));
        assertThat(publish(entry("a", 0, 1, 1), entry("b", 1, 2, 2))).hasSize(1);
        assertThat(published.omitted()).isZero();
    }

    @Test
    void theLimitAlsoAppliesToWhatTheLogAlreadyHas() {
        for (int partition = 0; partition < 1_000; partition++) {
            apply(new Change(OffsetRecords.key(new RecordKey("g", "t".repeat(900), partition)), new byte[1]));
        }
        assertThat(publish())
                .as("tombstones for the group and its known offsets")
                .hasSize(1 + 10);
        assertThat(publish(entry("g", 0, 1, 1))).hasSize(1);
    }

    @Test
    void aLongGroupIdCountsSeveralTimes() {
        published = new PublishedOffsets(20);
        assertThat(scan(entry("g".repeat(2_000), 0, 1, 1))).isEmpty();
        assertThat(published.omitted()).isEqualTo(1);
    }

    @Test
    void metadataBeyondTheFormatsLimitIsTruncated() {
        Entry entry = new Entry("g", new CommittedOffset(new UUID(1, 1), 0, 5, 7, "m".repeat(40_000)), 9);
        assertThat(OffsetRecords.value(entry)).hasSize(24 + Short.MAX_VALUE);
    }

    @Test
    void foreignKeysAreIgnored() {
        byte[] key = OffsetRecords.key(new RecordKey("group", TOPIC, 0));
        for (int length = 0; length < key.length; length++) {
            apply(new Change(Arrays.copyOf(key, length), new byte[1]));
        }
        apply(new Change(Arrays.copyOf(key, key.length + 1), new byte[1]));
        apply(new Change(OffsetRecords.groupKey("group"), new byte[1]));
        key[4] = (byte) 0xff;
        apply(new Change(key, new byte[1]));
        published.apply(null, Unpooled.EMPTY_BUFFER);
        assertThat(scan()).isEmpty();
    }

    /** An append can fail after any record, and a new leader knows only the log. */
    @Test
    void theLogConvergesAfterLostAppendsAndLeaderChanges() {
        Random random = new Random(47);
        List<Change> log = new ArrayList<>();
        Map<RecordKey, Entry> committed = new HashMap<>();
        for (int round = 0; round < 500; round++) {
            for (int i = random.nextInt(6); i > 0; i--) {
                Entry entry = entry("g" + random.nextInt(4), random.nextInt(3), random.nextInt(3), round);
                RecordKey key =
                        new RecordKey(entry.groupId(), TOPIC, entry.offset().partition());
                committed.compute(key, (same, before) -> random.nextInt(3) == 0 ? null : entry);
            }
            if (random.nextInt(10) == 0) {
                log.subList(Math.max(0, log.size() - random.nextInt(5)), log.size())
                        .clear();
                published = new PublishedOffsets(100);
                log.forEach(this::apply);
            }
            List<Change> changes = scan(committed.values().toArray(Entry[]::new));
            List<Change> written = random.nextBoolean() ? changes : changes.subList(0, changes.size() / 2);
            written.forEach(this::apply);
            log.addAll(written);
            if (written.size() == changes.size()) {
                Map<String, String> expected = new HashMap<>();
                committed.forEach((key, entry) ->
                        expected.put(HEX.formatHex(OffsetRecords.key(key)), HEX.formatHex(OffsetRecords.value(entry))));
                assertThat(compacted(log)).as("round %s", round).isEqualTo(expected);
            }
        }
    }

    private static Map<String, String> compacted(List<Change> log) {
        Map<String, String> latest = new HashMap<>();
        for (Change change : log) {
            byte[] value = change.value();
            latest.compute(HEX.formatHex(change.key()), (key, before) -> value == null ? null : HEX.formatHex(value));
        }
        return latest;
    }

    private List<Change> publish(Entry... committed) {
        List<Change> changes = scan(committed);
        changes.forEach(this::apply);
        return changes;
    }

    private List<Change> scan(Entry... committed) {
        published.startScan();
        List<Change> changes = new ArrayList<>();
        for (Entry entry : committed) {
            Change change = published.compare(TOPIC, entry);
            if (change != null) {
                changes.add(change);
            }
        }
        changes.addAll(published.removals());
        return changes;
    }

    private void apply(Change change) {
        byte[] value = change.value();
        published.apply(Unpooled.wrappedBuffer(change.key()), value == null ? null : Unpooled.wrappedBuffer(value));
    }

    private static Entry entry(String group, int partition, long offset, long committedAt) {
        return new Entry(group, new CommittedOffset(new UUID(1, 1), partition, offset, -1, ""), committedAt);
    }

    private static String tombstone(String group, int partition) {
        return HEX.formatHex(OffsetRecords.key(new RecordKey(group, TOPIC, partition))) + "=";
    }

    private static List<String> texts(List<Change> changes) {
        return changes.stream()
                .map(change -> {
                    byte[] value = change.value();
                    return HEX.formatHex(change.key()) + "=" + (value == null ? "" : HEX.formatHex(value));
                })
                .toList();
    }
}

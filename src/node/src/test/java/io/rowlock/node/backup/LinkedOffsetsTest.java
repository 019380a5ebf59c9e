package io.rowlock.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.node.backup.LinkedOffsets.GroupTopic;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LinkedOffsetsTest {

    private static final LinkedTopic LINK = LinkedTopic.copying("dr", new UUID(8, 8), new UUID(9, 9));
    private static final TopicInfo COPYING = topic(1, LINK.addTo(Map.of()));
    private static final TopicInfo PROMOTED =
            topic(2, LINK.with(LinkedTopic.State.PROMOTED).addTo(Map.of()));
    private static final List<TopicInfo> TOPICS = List.of(COPYING, PROMOTED, topic(3, Map.of()));
    private static final List<SavedOffset> OFFSETS = TOPICS.stream()
            .map(topic -> new SavedOffset(SavedOffset.Kind.COMMITTED, "g", topic.id(), 0, 10, ""))
            .toList();

    @Test
    void offsetsInTheTopicsOfLinksAreCopiesUnlessTheyAreListedAsLocal() throws IOException {
        assertThat(copies(new OffsetsSection(0, OFFSETS, List.of()))).containsExactly(COPYING.id(), PROMOTED.id());
        assertThat(copies(new OffsetsSection(0, OFFSETS, List.of(new GroupTopic("g", COPYING.id())))))
                .containsExactly(PROMOTED.id());
    }

    @Test
    void aBackupWithoutTheListHasNoCopiesInPromotedTopics() throws IOException {
        assertThat(copies(new OffsetsSection(0, OFFSETS))).containsExactly(COPYING.id());
    }

    @Test
    void theListFollowsWhatEarlierReleasesRead() throws IOException {
        assertThat(new OffsetsSection(0, OFFSETS, List.of(new GroupTopic("g", COPYING.id()))).encode())
                .startsWith(new OffsetsSection(0, OFFSETS).encode());
    }

    private static Stream<UUID> copies(OffsetsSection section) throws IOException {
        return LinkedOffsets.copiesIn(OffsetsSection.decode(section.encode()), TOPICS).stream()
                .map(GroupTopic::topicId);
    }

    private static TopicInfo topic(int number, Map<String, String> configs) {
        return new TopicInfo(new UUID(0, number), "topic" + number, false, List.of(), configs);
    }
}

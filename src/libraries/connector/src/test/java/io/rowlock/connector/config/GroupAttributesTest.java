package io.rowlock.connector.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.client.GroupProtocol;
import io.rowlock.connector.config.Attribute.Scope;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the choice of a channel's group type, and the attributes that conflict with it. */
class GroupAttributesTest {

    /** @param settings such as {@code a=1 b=2} */
    private static Stream<Attribute> attributes(Scope scope, String settings) {
        return Arrays.stream(settings.split(" "))
                .map(each -> each.split("="))
                .map(parts -> new Attribute(parts[0], parts[1], scope, parts[0]));
    }

    private static void check(String own, String inherited) {
        List<Attribute> all = Stream.concat(attributes(Scope.CHANNEL, own), attributes(Scope.INHERITED, inherited))
                .toList();
        GroupAttributeCheck.check("c", all, "classic");
    }

    @Test
    void autoIsTheConsumerProtocolUnlessAnAttributeNeedsTheClassicOne() {
        assertThat(new GroupAttributes(Map.of("group.remote.assignor", "range", "heartbeat.interval.ms", "100"))
                        .protocol("auto"))
                .isEqualTo(GroupProtocol.consumer().withRemoteAssignor("range").withFallback(true));
        assertThat(new GroupAttributes(Map.of("group.protocol", "CONSUMER")).protocol("classic"))
                .isEqualTo(GroupProtocol.consumer());
        assertThat(List.of(
                        Map.of("session.timeout.ms", "9000"),
                        Map.of("partition.assignment.strategy", "range"),
                        Map.of("group.protocol", "classic")))
                .extracting(each -> new GroupAttributes(each).protocol("auto"))
                .containsOnly(GroupProtocol.classic());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            share-group=true commit-strategy=latest        | acks=1            | commit-strategy cannot apply, because a queue acknowledges each record
            share-group.enabled=true ordered=key           | acks=1            | ordered cannot apply, because a queue has no order
            share-group=true session.timeout.ms=9000       | acks=1            | share.session.timeout.ms
            share-group=true                               | exactly-once=true | a queue delivers at least once
            share-group=workers                            | acks=1            | To name the group, set group.id
            share-group.failure-acknowledgement-type=reject| acks=1            | the channel is not a queue
            group.protocol=consumer session.timeout.ms=9000| acks=1            | consumer.session.timeout.ms
            group.remote.assignor=range                    | acks=1            | Set group.protocol=consumer
            inbox=true batch=true                          | acks=1            | one record at a time
            inbox=true topics=a,b                          | acks=1            | an inbox has one topic
            inbox=true share-group=true                    | acks=1            | a queue delivers at least once
            inbox.max-attempts=3                           | acks=1            | Set inbox=true
            group.protocol=streams                         | acks=1            | must be classic, consumer or auto
            """)
    void aConflictFailsWithItsReason(String own, String inherited, String message) {
        assertThatThrownBy(() -> check(own, inherited))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void attributesForOtherChannelsDoNotDisturbAQueue() {
        assertThatCode(() -> check(
                        "share-group=true enable.auto.commit=false",
                        "commit-strategy=latest heartbeat.interval.ms=100 group.protocol=consumer"))
                .doesNotThrowAnyException();
    }
}

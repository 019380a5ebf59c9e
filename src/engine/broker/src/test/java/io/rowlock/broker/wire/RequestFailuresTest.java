package io.rowlock.broker.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestFailuresTest {
    private final SimClock clock = new SimClock();
    private final RequestFailures failures = new RequestFailures(ApiKey.OFFSET_COMMIT, clock);

    private List<String> listed() {
        List<String> texts = new ArrayList<>();
        failures.report(
                (kind, topic, message, details) ->
                        texts.add(message + " " + details.get(0).text()),
                "no table\nrow");
        return texts;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        all requests fail         | UNKNOWN_SERVER_ERROR         | true  | 30 | 1  | false | 1
        a short outage            | UNKNOWN_SERVER_ERROR         | true  | 29 | 1  | false | 0
        one group among many      | COORDINATOR_NOT_AVAILABLE    | false | 30 | 5  | true  | 1
        a rolling restart         | COORDINATOR_LOAD_IN_PROGRESS | true  | 90 | 10 | true  | 0
        each request times out    | REQUEST_TIMED_OUT            | true  | 31 | 31 | false | 1
        two separate outages      | REQUEST_TIMED_OUT            | true  | 45 | 45 | false | 0
        a rare request            | REQUEST_TIMED_OUT            | true  | 90 | 45 | false | 1
        outages between successes | REQUEST_TIMED_OUT            | true  | 90 | 45 | true  | 0
        a client allows no time   | REQUEST_TIMED_OUT            | false | 90 | 1  | false | 0
        a client lacks a right    | GROUP_AUTHORIZATION_FAILED   | true  | 90 | 1  | false | 0
        """)
    void onlyLastingFaultsOfTheClusterAreListed(
            String situation,
            ErrorCode error,
            boolean patient,
            int seconds,
            int pause,
            boolean othersSucceed,
            int problems) {
        for (int second = 0; second <= seconds; second += pause) {
            clock.advance(Duration.ofSeconds(pause));
            failures.onError(error, patient);
            if (othersSucceed) {
                failures.onSuccess();
            }
        }
        assertThat(listed())
                .as(situation)
                .hasSize(problems)
                .allSatisfy(text -> assertThat(text)
                        .startsWith("OffsetCommit")
                        .contains(error.name())
                        .endsWith("no table"));

        failures.onSuccess();
        clock.advance(Duration.ofSeconds(7));
        assertThat(listed()).isEmpty();
    }
}

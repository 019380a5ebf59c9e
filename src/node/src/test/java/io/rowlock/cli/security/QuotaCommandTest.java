package io.rowlock.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.OnOneNode;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SafetyTier
class QuotaCommandTest extends OnOneNode {

    @Test
    void setsListsAndDeletes() {
        run("quota set --principal User:ada producer_byte_rate=10MB request_percentage=12.5");
        run("quota set --principal ada --default client-id consumer_byte_rate=1MiB");
        run("quota set --ip 192.0.2.1 connection_creation_rate=100");

        assertThat(run("quota list").lines())
                .containsExactlyInAnyOrder(
                        "USER  CLIENT-ID  IP         QUOTA                     VALUE",
                        "-     -          192.0.2.1  connection_creation_rate  100",
                        "ada   <default>  -          consumer_byte_rate        1048576",
                        "ada   -          -          producer_byte_rate        10485760",
                        "ada   -          -          request_percentage        12.5");
        assertThat(fail(2, "quota delete --principal ada")).contains("Delete 2 quotas?");
        assertThat(fail(1, "quota delete --principal ada request_percentage misspelled --yes"))
                .contains("nothing was deleted");
        assertThat(run("quota delete --principal ada request_percentage --yes")).hasLineCount(2);
        assertThat(run("quota delete --principal ada --yes")).hasLineCount(2);
        assertThat(run("quota list --principal ada --json")).isEqualTo("""
                [{"user":"ada","clientId":"<default>","ip":null,"quota":"consumer_byte_rate","value":1048576}]
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | quota set producer_byte_rate=1MB                    | pass --principal
            2 | quota set --principal * producer_byte_rate=1MB      | --default user
            2 | quota set --principal bob producer_byte_rate=fast   | such as 10MB
            2 | quota set --principal bob request_percentage=5MB    | a positive number
            2 | quota set --principal bob producer_byte_rate        | QUOTA=VALUE
            1 | quota set --principal bob producer_byte_rate=0      | greater than 0
            1 | quota set --principal bob produce_rate=1            | producer_byte_rate
            1 | quota set --default users producer_byte_rate=1      | user, client-id or ip
            1 | quota set --principal User: producer_byte_rate=1    | cannot be empty
            1 | quota set --ip ::1 connection_creation_rate=2147483648 | below 2^31
            1 | quota delete --principal bob --yes                  | no such quota
            """)
    void explainsAFailure(int exitCode, String line, String message) {
        assertThat(fail(exitCode, line)).contains(message);
    }
}

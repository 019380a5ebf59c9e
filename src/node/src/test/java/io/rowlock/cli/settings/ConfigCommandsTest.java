package io.rowlock.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.OnOneNode;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SafetyTier
class ConfigCommandsTest extends OnOneNode {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster config                          | log.retention.ms        | 1d                   | 86400000   | cluster
            cluster config --node 1                 | max.connections         | 500                  | 500        | node
            cluster config --client-metrics billing | match                   | client_id=billing-.* | client_id= | subscription
            group config jobs                       | share.auto.offset.reset | earliest             | earliest   | group
            """)
    void setsShowsAndDeletesASetting(String command, String name, String value, String stored, String source) {
        String row = name + " +" + stored + "\\S* +" + source;
        run(command + " --dry-run -c " + name + "=" + value);
        assertThat(run(command)).doesNotContainPattern(row);

        run(command + " --yes -c " + name + "=" + value);
        assertThat(run(command)).containsPattern(row);

        run(command + " --yes --delete-config " + name);
        assertThat(run(command + " --all-configs")).doesNotContainPattern(row);
    }

    @Test
    void saysThatAMisspeltNameDeletesNothing() {
        assertThat(command()
                        .run("cluster config --delete-config log.retension.ms")
                        .err())
                .contains("log.retension.ms is not among the cluster's settings");
    }

    @Test
    void rejectsWhatCannotBeSet() {
        assertThat(fail(1, "group config jobs --dry-run -c share.auto.offset.reset=soon"))
                .contains("soon");
        assertThat(fail(1, "cluster config --node 7")).contains("Node 7 is not up");
        assertThat(fail(2, "cluster config --loggers")).contains("needs --node");
        assertThat(fail(1, "cluster config --node 1 --loggers -c root=LOUD")).contains("LOUD");
    }

    @Test
    void showsAndRaisesFeatureLevels() {
        assertThat(run("cluster features")).containsPattern("share.version +2 +2");
        assertThat(fail(1, "cluster features --raise share.version=99 --yes")).contains("share.version");
        assertThat(fail(2, "cluster features --raise share.version=2")).contains("cannot be lowered", "--yes");
        assertThat(run("cluster features --raise share.version=2 --yes")).contains("Raised");
    }
}

package io.rowlock.cli.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.CommandRun;
import io.rowlock.cli.OnOneNode;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.SafetyTier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SafetyTier
class TopicCommandTest extends OnOneNode {

    @Test
    void createsDescribesAltersAndDeletes() {
        assertThat(run("topic create orders -p 2 -c retention.ms=60000 -c cleanup.policy=compact,delete"))
                .isEqualTo("Created the topic orders.\n");
        command().input("a\nb\n").run("produce orders -p 1 -k key");
        run("cluster config --config added.partitions.compacted.topics=orders --yes");
        run("topic alter orders --partitions 3 --config segment.ms=3600000 --delete-config retention.ms --yes");

        assertThat(run("topic describe orders")).isEqualTo("""
                TOPIC               orders
                PARTITION-COUNT     3
                REPLICATION-FACTOR  1
                LEADERLESS          0
                UNDER-REPLICATED    0

                PARTITION  LEADER  REPLICAS  ISR  START-OFFSET  END-OFFSET
                0          1       1         1    0             0
                1          1       1         1    0             2
                2          1       1         1    0             0

                CONFIG          VALUE           SOURCE
                cleanup.policy  compact,delete  topic
                segment.ms      3600000         topic
                """);
        assertThat(command().run("topic describe orders --all-configs --json").column("configs", "name"))
                .contains("retention.ms");
        assertThat(run("topic --json list"))
                .containsPattern("\\{\"name\":\"orders\",\"id\":\"[^\"]+\",\"partitions\":3,\"replicationFactor\":1,");

        run("topic delete orders --yes");
        assertThat(run("topic list")).doesNotContain("orders");
    }

    @Test
    void createsSeveralTopicsWithDurationsAndSizes() {
        assertThat(run("topic create one two -c retention.ms=7d"))
                .isEqualTo("Created the topic one.\nCreated the topic two.\n");
        run("topic alter two -c retention.bytes=1GiB");

        assertThat(command().run("topic describe two --json").column("configs", "value"))
                .containsExactly("1073741824", "604800000");
    }

    @Test
    void trimsBeforeAnOffsetOrATime() {
        run("topic create long -p 2");
        command()
                .input("{\"value\":0,\"timestamp\":1}\n{\"value\":1,\"timestamp\":2}\n{\"value\":2}")
                .run("produce long -p 0 --from-json");
        command().input("other").run("produce long -p 1");

        assertThat(fail(2, "topic trim long --before 1")).contains("NEW-START-OFFSET", "confirm with --yes");
        assertThat(fail(1, "topic trim long --before 4 --yes")).contains("No partition has reached offset 4");
        assertThat(run("topic trim long --before latest --dry-run")).hasLineCount(3);
        assertThat(run("topic trim long --before 1 -p 0 --yes --json"))
                .isEqualTo("[{\"partition\":0,\"oldStartOffset\":0,\"newStartOffset\":1}]\n");
        assertThat(run("consume long -e").lines()).containsExactlyInAnyOrder("1", "2", "other");
        run("topic trim long --before 7d --yes");
        assertThat(run("consume long -e").lines()).containsExactlyInAnyOrder("2", "other");
        assertThat(command().run("consume long -e -p 0 --from 1").err()).contains("Offset 1 has been deleted");
        assertThat(command().run("consume long -e -p 0 --from 2").err()).isEmpty();
        assertThat(command().run("topic trim long --before 7d").err()).contains("no records before");

        run("topic alter long -c cleanup.policy=compact --yes");
        assertThat(fail(1, "topic trim long --before latest --yes")).contains("cleanup.policy must include delete");
    }

    @Test
    void doesNotTrimATopicThatWasCreatedAgainDuringTheConfirmation() {
        command().input("old").run("produce replaced");
        CommandRun trim = command().typing("y").beforeAnswering(() -> {
            run("topic delete replaced --yes");
            command().input("new").run("produce replaced");
        });

        assertThat(trim.start("topic trim replaced --before latest").expect(1).err())
                .contains("deleted in the meantime");
        assertThat(run("consume replaced -e")).isEqualTo("new\n");
    }

    @Test
    void deletesOnlyAfterConfirmation() {
        run("topic create precious");

        assertThat(fail(2, "topic delete precious")).contains("confirm with --yes");
        assertThat(command().typing("").start("topic delete precious").expect(1).err())
                .contains("[y/N]", "Nothing was changed.");
        assertThat(fail(1, "topic delete precious misspelled --yes")).contains("The topic misspelled does not exist");
        assertThat(fail(2, "topic alter precious -p 2 -c retention.ms=1")).contains("cannot be removed");
        assertThat(run("topic describe precious"))
                .contains("PARTITION-COUNT     1")
                .doesNotContain("retention.ms");

        assertThat(command().typing("y").run("topic delete precious").out()).isEqualTo("Deleted the topic precious.\n");
    }

    @Test
    void createsAnExistingTopicOnlyIfAllowed() {
        run("topic create twice");

        assertThat(fail(1, "topic create twice")).contains("TOPIC_ALREADY_EXISTS");
        assertThat(run("topic create twice --if-not-exists --json"))
                .isEqualTo("{\"topic\":\"twice\",\"created\":false}\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | topic create a/b                           | INVALID_TOPIC
            1 | topic create wide -r 2                     | INVALID_REPLICATION_FACTOR
            1 | topic create odd -c retention.msec=1       | retention.msec
            1 | topic describe missing                     | does not exist
            2 | topic alter missing                        | nothing to change
            2 | topic create                               | See rowlock topic create --help.
            2 | topic list extra                           | extra
            2 | topic                                      | Missing required subcommand
            2 | topic list --timeout soon                  | such as 30s
            2 | topic list -b no-port                      | use host:port
            2 | topic list --command-config missing.config | cannot be read
            """)
    void explainsAFailure(int exitCode, String line, String message) {
        assertThat(fail(exitCode, line)).contains(message).doesNotContain("\tat ");
    }

    @Test
    void failsAtOnceIfNoBootstrapServerListens() {
        String unused = "127.0.0.1:" + FreePorts.take();

        assertThat(fail(3, "topic list --timeout 1h -b", unused))
                .contains(unused, "Check --bootstrap-server")
                .hasLineCount(1);
        run("topic list -b", unused + "," + bootstrap());
    }

    @Test
    void everyCommandHasHelpAndCompletion() {
        for (String line : List.of(
                "topic create",
                "produce",
                "consume",
                "group reset-offsets",
                "transaction abort",
                "schema register",
                "quota set",
                "profile set",
                "user create",
                "acl delete",
                "cluster drain")) {
            assertThat(run(line + " --help")).contains("Usage: rowlock " + line, "--bootstrap-server");
        }
        assertThat(run("consume --help")).contains("%p partition", "'%s\\n'");
        assertThat(run("completion")).contains("complete -F _complete_rowlock", "reset-offsets", "--max-moves");
    }

    @Test
    void deletesAKeyInEveryPartitionThatHasIt() {
        run("topic create people -p 3 -c cleanup.policy=compact");
        command().input("42:old\n7:other").run("produce people -K : -p 0");
        command().input("42:new\n42:newer").run("produce people -K : -p 2");

        assertThat(run("topic delete-key people 42 --dry-run --json"))
                .isEqualTo("[{\"partition\":0,\"values\":1},{\"partition\":2,\"values\":2}]\n");
        assertThat(fail(2, "topic delete-key people 42")).contains("--yes").doesNotContain("for ever");
        assertThat(fail(1, "topic delete-key people 43 --yes")).contains("No partition");
        assertThat(fail(2, "topic delete-key people ! --base64")).contains("not Base64");
        assertThat(run("consume people -e --json")).doesNotContain("\"value\":null");

        run("topic delete-key people NDI= --base64 --yes");
        assertThat(run("consume people -e --json").lines().filter(line -> line.contains("\"value\":null")))
                .map(line -> line.replaceFirst(".*\"partition\":(\\d).*\"key\":\"(\\d+)\".*", "$1 $2"))
                .containsExactlyInAnyOrder("0 42", "2 42");
        run("topic create plain");
        assertThat(fail(1, "topic delete-key plain 42 --yes")).contains("not compacted");
    }

    @Test
    void aDryRunSaysWhatWouldBeLostAndChangesNothing() {
        run("topic create rehearsed -c retention.ms=-1");
        command().input("a").run("produce rehearsed");
        String before = run("topic describe rehearsed");

        assertThat(command().run("topic delete rehearsed --dry-run").err())
                .contains("up to 1 record of rehearsed", "nothing was changed");
        assertThat(command()
                        .run("topic alter rehearsed -c retention.ms=1ms -p 2 --dry-run")
                        .err())
                .contains("deletes about 1 record");
        assertThat(fail(1, "topic alter rehearsed -c segment.bytes=5 --dry-run"))
                .contains("segment.bytes");
        assertThat(run("topic describe rehearsed")).isEqualTo(before);
    }

    @Test
    void aProtectedTopicKeepsItsRecords() {
        run("topic create guarded -c deletion.protection=true -c retention.ms=30d");
        command().input("kept").run("produce guarded");
        for (String line : List.of(
                "delete guarded",
                "trim guarded --before latest",
                "alter guarded -c retention.ms=29d",
                "alter guarded --delete-config retention.ms",
                "alter guarded -c retention.bytes=1GiB",
                "alter guarded -c cleanup.policy=compact",
                "alter guarded -c deletion.protection=false -c retention.ms=1")) {
            assertThat(fail(1, "topic " + line + " --yes")).contains("deletion.protection", "POLICY_VIOLATION");
        }
        run("topic alter guarded -c retention.ms=-1");
        assertThat(run("consume guarded -e")).isEqualTo("kept\n");
        run("topic alter guarded -c deletion.protection=false");
        run("topic delete guarded --yes");
    }

    @Test
    void aCompactedTopicWithRecordsGrowsOnlyIfASettingNamesIt() {
        run("topic create keyed -c cleanup.policy=compact");
        run("topic alter keyed -p 2 --yes");
        command().input("{\"key\":\"k\",\"value\":1}").run("produce keyed --from-json");

        assertThat(fail(1, "topic alter keyed -p 3 --yes")).contains("added.partitions.compacted.topics=keyed");

        run("cluster config -c added.partitions.compacted.topics=keyed");
        run("topic alter keyed -p 3 --yes");
        run("cluster config --delete-config added.partitions.compacted.topics");
        assertThat(fail(1, "topic alter keyed -p 3 --yes")).contains("already has 3");
    }

    @Test
    void countsTheRecordsThatASettingDeletesAndNeedsAConfirmation() {
        run("topic create aged -c retention.ms=-1");
        long later = System.currentTimeMillis() + Duration.ofMinutes(30).toMillis();
        command()
                .input("{\"value\":0}\n{\"value\":1}\n{\"value\":2,\"timestamp\":" + later + "}")
                .run("produce aged --from-json");

        assertThat(command()
                        .typing("n")
                        .start("topic alter aged -c retention.ms=2ms")
                        .expect(1)
                        .err())
                .contains("deletes about 2 records.", "Nothing was changed.");
        assertThat(command()
                        .typing("n")
                        .start("topic alter aged -c cleanup.policy=compact")
                        .expect(1)
                        .err())
                .contains("Of about 3 records");
        assertThat(command()
                        .typing("n")
                        .run("topic alter aged -c retention.bytes=1GiB")
                        .err())
                .isEmpty();
        assertThat(fail(2, "topic alter aged -c retention.ms=2ms")).contains("deletes about 2 records.", "--yes");
        assertThat(fail(2, "topic alter aged -c cleanup.policy=compact")).contains("--yes");
        assertThat(run("topic describe aged")).doesNotContain("compact").containsPattern("retention.ms\\W+-1");
        assertThat(command().run("topic alter aged -c retention.ms=2ms --yes").err())
                .contains("deletes about 2 records.");
        assertThat(run("topic describe aged")).containsPattern("retention.ms\\W+2\\b");
    }

    @Test
    void aShorterRetentionCountsFromTheArrivalOfOldRecords() {
        run("topic create backfilled -c retention.ms=-1");
        command().input("{\"value\":0,\"timestamp\":1}").run("produce backfilled --from-json");

        assertThat(command().run("topic alter backfilled -c retention.ms=1d").err())
                .doesNotContain("deletes");
    }
}

package io.rowlock.cli.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.CommandRun;
import io.rowlock.cli.OnOneNode;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;

@SafetyTier
class GroupCommandTest extends OnOneNode {

    private static List<String> column(String group, String field) {
        return command().run("group describe --json", group).column("partitions", field);
    }

    @Test
    void showsLagAndResetsOffsetsAfterAPreview() {
        run("topic create lagging -p 2");
        command().input("1\n2\n3\n4\n").run("produce lagging -p 0");
        run("group reset-offsets slow --topic lagging --to 1 --yes");

        assertThat(run("group describe slow")).isEqualTo("""
                GROUP      slow
                TYPE       classic
                STATE      Empty
                TOTAL-LAG  3

                TOPIC    PARTITION  OFFSET  END-OFFSET  LAG  MEMBERS
                lagging  0          1       4           3    -
                lagging  1          0       0           0    -
                """);

        assertThat(run("group reset-offsets slow --to latest --dry-run")).containsPattern("lagging +0 +1 +4\n");
        assertThat(command()
                        .typing("n")
                        .start("group reset-offsets slow --to latest")
                        .expect(1)
                        .err())
                .contains("NEW-OFFSET", "Set 2 offsets of the group slow?");
        assertThat(column("slow", "offset")).containsExactly("1", "0");

        run("group reset-offsets slow --shift-by 2 -t lagging -p 0 --yes");
        assertThat(column("slow", "offset")).containsExactly("3", "0");
        run("group reset-offsets slow --shift-by -9 --yes");
        assertThat(column("slow", "offset")).containsExactly("0", "0");

        assertThat(fail(2, "group delete slow")).contains("--yes");
        run("group delete slow --yes");
        assertThat(fail(1, "group describe slow")).contains("does not exist");
    }

    @Test
    void countsTheRetainedRecordsOfPartitionsWithoutACommit() {
        run("topic create partly -p 3");
        command().input("1\n2\n3\n").run("produce partly -p 0");
        command().input("1\n2\n3\n4\n").run("produce partly -p 1");
        run("topic trim partly --before 1 --yes");
        run("group reset-offsets partial -t partly -p 0 --to 2 --yes");

        assertThat(column("partial", "offset")).containsExactly("2", "null", "null");
        assertThat(column("partial", "lag")).containsExactly("1", "3", "0");
        assertThat(run("group describe partial")).contains("TOTAL-LAG  4\n");
    }

    @Test
    void flagsAnOffsetBeyondTheEnd() {
        run("topic create short -p 2");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap()))) {
            Wait.result(admin.alterConsumerGroupOffsets(
                            "ahead",
                            Map.of(
                                    new TopicPartition("short", 0), new OffsetAndMetadata(0),
                                    new TopicPartition("short", 1), new OffsetAndMetadata(1)))
                    .all()
                    .toCompletionStage());
        }

        assertThat(column("ahead", "beyondEnd")).containsExactly("false", "true");
        assertThat(command().run("group describe ahead").err())
                .hasLineCount(1)
                .contains("Offset 1 is beyond the end of short-1, which is 0.");
    }

    @Test
    void showsMembersAndChangesNothingWhileTheyRun() {
        command().input("1\n").run("produce busy");
        CommandRun member = command().start("consume busy -g working");
        Wait.until("the record", () -> member.out().equals("1\n"));

        assertThat(command().run("group describe working --json").column("members", "assignment"))
                .containsExactly("[{\"topic\":\"busy\",\"partitions\":[0]}]");
        assertThat(column("working", "members").get(0)).contains("rowlock-cli");
        assertThat(fail(1, "group reset-offsets working --to earliest -t busy --yes"))
                .contains("has 1 member");
        assertThat(fail(1, "group delete working --yes")).contains("has 1 member");

        member.interrupt();
        assertThat(run("group list")).containsPattern("working +classic +Empty +1\n");
    }

    @Test
    void escapesControlCharactersInNames() {
        String name = "evil\u001b[2J\n\u202e";
        run("topic create named");
        run("group reset-offsets --topic named --to earliest --yes", name);

        assertThat(run("group list")).contains("evil\\u001b[2J\\n\\u202e  ").doesNotContain("\u001b");
        assertThat(command()
                        .run("group describe --json", name)
                        .json()
                        .getJsonObject("group")
                        .getString("id"))
                .isEqualTo(name);
        assertThat(fail(2, "group delete", name)).doesNotContain("\u001b").hasLineCount(3);
    }

    @Test
    @LongTier
    void describesAndResetsAShareGroup() {
        command().input("1\n2\n3\n").run("produce jobs");
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap(), "group.id", "workers");
        try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("jobs"));
            Wait.until("an assigned member with a start offset", () -> {
                consumer.poll(Duration.ofMillis(50));
                return run("group list").contains("workers")
                        && column("workers", "offset").contains("3")
                        && !column("workers", "members").contains("[]");
            });
            assertThat(run("group list")).containsPattern("workers +share +Stable");
        }
        run("group reset-offsets workers --to 1 --yes");

        assertThat(column("workers", "offset")).containsExactly("1");
        assertThat(column("workers", "lag")).containsExactly("2");
    }

    @Test
    void aWorkerAcceptsOnlyThePrintedRecords() {
        command().input("one\ntwo\nthree\n").run("produce chores");

        assertThat(run("consume chores --queue helpers -n 2")).isEqualTo("one\ntwo\n");
        assertThat(command().run("group delete helpers --dry-run").err()).containsPattern("chores +0 +2\n");
        assertThat(run("consume chores --queue helpers -n 1")).isEqualTo("three\n");
        assertThat(fail(2, "consume chores --queue helpers --exit")).contains("takes none of");
    }
}

package io.rowlock.cli.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.ClusterInProcess;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.cli.CommandRun;
import io.rowlock.cli.OnOneNode;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test has its own link, and a topic with the link's name. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@SafetyTier
class LinkCommandTest extends OnOneNode {

    private ClusterInProcess source;

    @BeforeAll
    void startSource(@TempDir Path data) throws IOException {
        source = new ClusterInProcess(data, 1, Durability.ASYNC, Map.of());
    }

    @AfterAll
    void stopSource() throws IOException {
        source.close();
    }

    private String address() {
        return source.node(1).bootstrap();
    }

    private CommandRun atSource() {
        return new CommandRun(address());
    }

    /** Returns once the link has copied the three records of a new topic. */
    private void link(String name) {
        atSource().run("topic create -p 1 " + name);
        atSource().input("a\nb\nc\n").run("produce " + name);
        assertThat(run("link create " + name + " --topic " + name + " --source " + address()))
                .startsWith("Created the link " + name + " for 1 topic.");
        awaitCopied(name, 3);
    }

    private static CommandRun status(String name) {
        return command().run("link status --json " + name);
    }

    private static JsonObject linkOf(String name) {
        return status(name).json().getJsonObject("link");
    }

    private static List<String> settings(String name, String field) {
        return linkOf(name).getJsonArray("settings").getValuesAs((JsonObject setting) -> setting.getString(field));
    }

    private static void awaitCopied(String name, int end) {
        Wait.await("the records are copied")
                .untilAsserted(() -> assertThat(status(name).column("partitions", "copiedEnd"))
                        .containsExactly(Integer.toString(end)));
    }

    @Test
    void promotesASealedTopicAndDeletesTheLink() {
        link("orders");
        assertThat(run("link list")).containsPattern("orders +running +" + address() + " +0 ");
        assertThat(run("link status orders --partitions"))
                .contains("LAG-RECORDS", "LAG-SECONDS", "COPIED-END")
                .containsPattern("orders +copying +1 +0 ");
        assertThat(command().input("x\n").start("produce orders").expect(1).err())
                .contains("POLICY_VIOLATION");
        assertThat(fail(1, "link delete orders --yes")).contains("orders");

        assertThat(atSource().run("link seal orders").out()).isEqualTo("Sealed orders.\n");
        assertThat(atSource().run("link list --sealed --json").out()).isEqualTo("[{\"topic\":\"orders\"}]\n");
        assertThat(fail(2, "link promote orders")).contains("confirm with --yes");
        assertThat(fail(1, "link promote orders --topic other")).contains("has no topic other");
        assertThat(command().typing("y").run("link promote orders").out()).startsWith("Promoted 1 topic");

        command().input("d\n").run("produce orders");
        assertThat(run("consume orders --exit --format %o=%s,")).isEqualTo("0=a,1=b,2=c,4=d,");
        assertThat(linkOf("orders").getString("state")).isEqualTo("promoted");
        run("link delete orders --yes");
        assertThat(fail(1, "link status orders")).contains("rowlock link list").doesNotContain("user list");
        atSource().run("link unseal orders");
        atSource().input("e\n").run("produce orders");
    }

    @Test
    void aClusterWithoutABucketCopiesATieredTopicWithoutTiering() {
        String topic = source.create(
                        1, List.of(1), Map.of("remote.storage.enable", "true", "remote.log.copy.disable", "true"))
                .name();
        CommandRun created = command().run("link create tiered --topic " + topic + " --source " + address());
        assertThat(created.out() + created.err())
                .contains("remote.storage.enable is not copied", "remote.log.copy.disable is not copied");
        awaitCopied("tiered", 0);
        assertThat(run("topic describe " + topic)).doesNotContain("remote.");
    }

    @Test
    void aPromotionWaitsForTheLagAndAFailoverReportsIt() {
        link("payments");
        run("link alter payments --throttle 1");
        Wait.await("the throttle holds records back").untilAsserted(() -> {
            atSource().input("x".repeat(10_000)).run("produce payments");
            assertThat(linkOf("payments").getInt("lagRecords")).isGreaterThan(2);
        });

        assertThat(fail(3, "link promote payments --yes --wait 200ms")).contains("Waiting: ", "in time: ", "payments");
        CommandRun waiting = command().start("link promote payments --yes");
        Wait.until("the promotion waits", () -> waiting.err().contains("Waiting: "));
        waiting.interrupt();
        assertThat(status("payments").column("topics", "state")).containsExactly("copying");

        assertThat(command()
                        .typing("n")
                        .start("link failover payments")
                        .expect(1)
                        .err())
                .contains("LAG-RECORDS", "Nothing was changed.");
        CommandRun failover = command().run("link failover payments --yes --json");
        assertThat(failover.json().getString("state")).isEqualTo("failed-over");
        assertThat(failover.json().getInt("knownLostOffsets")).isPositive();
        assertThat(failover.column("partitions", "boundary")).isEqualTo(failover.column("partitions", "copiedEnd"));
        assertThat(failover.err()).contains("is lost");
        command().input("d\n").run("produce payments");
    }

    @Test
    void altersPausesAndResumesALink(@TempDir Path directory) throws IOException {
        link("stock");
        Path config = Files.writeString(directory.resolve("source.properties"), "security.protocol=PLAINTEXT\nacks=1");
        assertThat(command()
                        .run("link alter stock -g a -g b.* --no-acls --throttle 1MB --source-config", config.toString())
                        .err())
                .contains("ignores these properties", "acks");
        assertThat(settings("stock", "value"))
                .containsExactlyInAnyOrder(address(), "stock", "a\nb.*", "false", "1048576", "PLAINTEXT");
        run("link alter stock --throttle off --reset group,no-acls,source-config");
        assertThat(settings("stock", "name")).containsExactly("bootstrap.servers", "topics");
        assertThat(fail(2, "link alter stock")).contains("nothing to change");
        assertThat(fail(2, "link alter stock --reset topic")).contains("--reset is 'topic'");
        assertThat(fail(1, "link create stock -t other --source " + address())).contains("rowlock link alter");

        run("link pause stock");
        assertThat(linkOf("stock").getString("state")).isEqualTo("paused");
        atSource().input("d\n").run("produce stock");
        run("link resume stock");
        awaitCopied("stock", 4);
        assertThat(command().run("link check stock --json").column("topics", "topic"))
                .containsExactly("stock");
    }

    @Test
    void aTopicThatExistsHereBlocksTheCheckAndIsAProblem() {
        atSource().run("topic create free taken");
        run("topic create taken");

        assertThat(run("link check -t free --source " + address())).containsPattern("BLOCKING-FINDINGS +0");
        CommandRun check = command()
                .start("link check -t free,taken --source " + address())
                .expect(1);
        assertThat(check.out()).containsPattern("true +topic taken ");
        assertThat(check.err()).contains("1 blocking finding.");

        assertThat(command()
                        .run("link create taken -t taken --source " + address())
                        .err())
                .contains("Problem: topic taken: ");
        Wait.await("the problem is listed")
                .untilAsserted(() -> assertThat(run("link status taken")).containsPattern("PROBLEM\ntopic taken "));
    }

    @Test
    void aWrongAddressCreatesNoLink() {
        String closed = "127.0.0.1:" + FreePorts.take();

        assertThat(fail(1, "link create lost -t any --source " + closed)).contains(closed, "Check the address");
        assertThat(fail(1, "link check lost")).contains("RESOURCE_NOT_FOUND");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            create a -t a                                              | pass --source
            create a --source @                                        | pass --topic
            create a --source @ -t *                                   | write '.*'
            create a --source @ -t a,                                  | write one name
            create a --source @ -t shop* --throttle fast               | For a prefix, write 'shop.*'
            create a --source @ -t a --throttle 0                      | write a rate
            create a --source @ -t a --source-config none.properties   | none.properties cannot be read
            create a --source @ -t a --source-registry-user a          | pass --source-registry-url
            create a --source @ -t a --source-registry-url http://a:s3cret@@ | without a login
            create a --source @ -t a --source-registry-url http://@ --source-registry-user a        | needs a password
            create a --source @ -t a --source-registry-url http://@ --source-registry-user a:s3cret | only the name
            promote a --wait 2d                                        | up to 1d
            seal                                                       | TOPIC
            """)
    void rejectsAnInvalidArgument(String line, String advice) {
        assertThat(fail(2, "link " + line.replaceAll("@(?!@)", address())))
                .contains(advice)
                .doesNotContain("s3cret");
    }
}

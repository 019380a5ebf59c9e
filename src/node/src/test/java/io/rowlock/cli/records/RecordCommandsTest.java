package io.rowlock.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.CommandRun;
import io.rowlock.cli.OnOneNode;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SafetyTier
class RecordCommandsTest extends OnOneNode {

    @ParameterizedTest
    @CsvSource({"UTF-8, false, false", "UTF-8, true, true", "UTF-16LE, true, true", "UTF-16BE, true, false"})
    void readsInputAsEditorsSaveIt(String charset, boolean mark, boolean crlf) {
        String topic = charset + mark + crlf;
        String text = (mark ? "\ufeff" : "") + "k1:zw\u00f6lf\n\nk2:a:b".replace("\n", crlf ? "\r\n" : "\n");

        assertThat(command()
                        .input(text.getBytes(Charset.forName(charset)))
                        .run("produce -K : -z zstd", topic)
                        .out())
                .isEqualTo("Produced 2 records to " + topic + ".\n");
        assertThat(run("consume -e -f", "%p %o %k=%s\\n", topic)).isEqualTo("0 0 k1=zw\u00f6lf\n0 1 k2=a:b\n");
    }

    @Test
    void jsonCopiesBinaryDataTombstonesHeadersAndTimestamps() {
        String lines = """
                {"topic":"copy","partition":0,"offset":0,"timestamp":7,"key":"a\\u001b\\"","valueBase64":"/wAK","headers":[{"name":"h","value":null}]}
                {"topic":"copy","partition":0,"offset":1,"timestamp":8,"key":null,"value":null,"headers":[]}
                """;
        command().input(lines).run("produce copy --from-json");

        assertThat(run("consume copy -e --json")).isEqualTo(lines);
        command()
                .input("{\"value\":1,\"headers\":[{\"name\":\"h\",\"valueBase64\":\"/w==\"}]}")
                .run("produce raw --from-json");
        assertThat(command().run("consume raw -e -f %h").bytes()).containsExactly('h', '=', 0xff);
        assertThat(command().run("consume copy -n 1").bytes()).containsExactly(0xff, 0, '\n', '\n');
        assertThat(command().typing().run("consume copy -n 1 -f %k").out()).isEqualTo("a\\u001b\"");
    }

    @Test
    void jsonKeepsNumbersAsWritten() {
        String value = "{\"a\":[1.2345678E7,-0.0,0.0000001,true,null,[]],\"b\\n\":{\"c\":\"\\\"\"}}";

        command().input("{\"key\": 1.0E7, \"value\": " + value + "}").run("produce numbers --from-json");

        assertThat(run("consume numbers -e -f %k=%s")).isEqualTo("1.0E7=" + value);
    }

    @Test
    void theDocumentedCopyKeepsThePartitionsOfAnyPartitioner() throws IOException {
        run("topic create orders -p 3");
        run("topic create orders-copy -p 3");
        for (int partition = 0; partition < 3; partition++) {
            command().input("k:" + partition).run("produce orders -K : -p " + partition);
        }
        String[] copy = Files.readAllLines(Path.of("../../docs/reference/command-line.md")).stream()
                .filter(line -> line.contains("| rowlock produce orders-copy"))
                .findFirst()
                .orElseThrow()
                .replace("rowlock ", "")
                .split(" \\| ", -1);
        String lines = run(copy[0]);

        command().input(lines).run(copy[1]);

        assertThat(run("consume orders-copy -e -f %p=%s\\n").lines()).containsExactlyInAnyOrder("0=0", "1=1", "2=2");
        assertThat(command().input(lines).run("produce narrow --from-json").err())
                .containsOnlyOnce("pass --keep-partitions");
        assertThat(command()
                        .input(lines)
                        .start("produce narrow --from-json --keep-partitions")
                        .expect(2)
                        .err())
                .contains("narrow has only 1 partition.");
        assertThat(command().input("{\"value\":1}").start(copy[1]).expect(2).err())
                .contains("the field \"partition\"");
        assertThat(fail(2, "produce narrow --keep-partitions")).contains("needs --from-json");
    }

    @Test
    void aBlankLineIsSkippedUnlessItIsARecord() {
        command().input("a:1\n  \n\t\u00a0\r\nb: \n ").run("produce spaced -K :");
        command().input(" \n{\"value\":2}\n\t\n").run("produce spaced --from-json");
        command().input("  \n\nlast\n").run("produce spaced");

        assertThat(run("consume spaced -e -f %k=%s|")).isEqualTo("a=1|b= |=2|=  |=|=last|");
    }

    @Test
    void startsAtAnOffsetADistanceOrATime() {
        command()
                .input("{\"value\":0,\"timestamp\":1000}\n{\"value\":1,\"timestamp\":2000}\n{\"value\":2}")
                .run("produce timed --from-json -H a=b");

        assertThat(run("consume timed -e --from 1")).isEqualTo("1\n2\n");
        assertThat(run("consume timed -e --from -1 -f %s/%h")).isEqualTo("2/a=b");
        assertThat(run("consume timed -e --from -100 -n 1")).isEqualTo("0\n");
        assertThat(run("consume timed -e --from 1970-01-01T00:00:01.5Z")).isEqualTo("1\n2\n");
        assertThat(run("consume timed -e --from 1d")).isEqualTo("2\n");
        assertThat(run("consume timed -e --from 2020-01-01")).isEqualTo("2\n");
        assertThat(run("group reset-offsets dated --topic timed --dry-run --json --to", "2020-01-01 12:00"))
                .contains("\"newOffset\":\"2\"");
        assertThat(run("consume timed -e --from latest")).isEmpty();
        assertThat(run("consume timed -e --from 1500000000000")).isEqualTo("2\n");
        assertThat(run("consume timed -e --from 1500000000")).isEqualTo("2\n");
        assertThat(run("group reset-offsets timing --topic timed --to 1500000000000 --yes --json"))
                .isNotEmpty();
        assertThat(run("consume timed -e -g timing")).isEqualTo("2\n");
        assertThat(run("consume timed -e --from 3")).isEmpty();
        assertThat(fail(1, "consume timed --from 4")).contains("the highest end offset is 3");
        assertThat(fail(1, "consume timed -e --from 1000000000000")).contains("No partition has reached");
    }

    @Test
    void producesAFileAndReportsANewTopic(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("lines.txt"), "\ufeffa\r\nb", StandardCharsets.UTF_16LE);

        assertThat(fail(2, "produce filed", file + ".missing")).contains("it does not exist");
        assertThat(fail(2, "produce filed", directory.toString())).contains("it is a directory");
        assertThat(command().typing().run("produce filed", file.toString()).err())
                .contains("Created the topic filed, which did not exist.")
                .doesNotContain("Ctrl-D");
        assertThat(command().input("c").run("produce filed -").err()).doesNotContain("Created");
        assertThat(run("consume filed -e")).isEqualTo("a\nb\nc\n");
    }

    @Test
    void acceptsTheFormsOfRpk() {
        String unused = "127.0.0.1:" + FreePorts.take();
        new CommandRun(unused).input("a\nb\n").run("-b " + bootstrap() + " topic produce consume");

        assertThat(new CommandRun(unused)
                        .run("topic --brokers=" + bootstrap() + " consume consume -o start --num 1")
                        .out())
                .isEqualTo("a\n");
        assertThat(run("topic consume consume --offset end -e")).isEmpty();
        assertThat(run("--json --timeout 1m topic describe consume")).startsWith("{\"topic\":{\"name\":\"consume\"");
        assertThat(fail(2, "--timeout 1m topik list")).contains("did you mean topic?");
        assertThat(fail(2, "--timeout")).contains("not understood");
    }

    @Test
    void aGroupContinuesAfterThePrintedRecords() {
        command().input("1\n2\n3\n").run("produce shared");

        assertThat(run("consume shared -g readers -n 2")).isEqualTo("1\n2\n");
        assertThat(run("consume shared -g readers -e")).isEqualTo("3\n");
        assertThat(run("consume shared -g readers -e")).isEmpty();
    }

    @Test
    void transfersMoreRecordsThanItBuffers() {
        String lines =
                IntStream.range(0, 30_000).mapToObj(number -> number + "\n").collect(Collectors.joining());
        command().input(lines).run("produce many");

        assertThat(run("consume many -e")).isEqualTo(lines);
    }

    @Test
    void exitsAtAnOpenTransactionAndNamesIt() {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap(), "transactional.id", "lingering");
        command().input("before\n").run("produce open");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            assertThat(producer.send(new ProducerRecord<>("open", "pending"))).succeedsWithin(Wait.TIMEOUT);
            CommandRun waiting = command().start("consume open -e --read-committed");

            CommandRun stopped = command().start("consume open -e").expect(3);
            assertThat(stopped.out()).isEqualTo("before\n");
            assertThat(stopped.err()).contains("Stopped at the open transaction lingering", "open-0 from offset 1");

            producer.commitTransaction();
            assertThat(waiting.expect(0).out()).isEqualTo("before\npending\n");
        }
    }

    @Test
    void exitsAtAnEndThatIsATransactionMarker() throws IOException {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap(), "transactional.id", "writer");
        run("topic create aborted");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var sent = producer.send(new ProducerRecord<>("aborted", "x"));
            assertThat(sent).succeedsWithin(Wait.TIMEOUT);
            producer.abortTransaction();
        }
        Wait.until(
                "the marker",
                () -> command()
                        .run("topic describe aborted --json")
                        .column("partitions", "endOffset")
                        .contains("2"));

        assertThat(run("consume aborted -e")).isEmpty();
        assertThat(run("consume aborted -e --read-uncommitted")).isEqualTo("x\n");
        assertThat(fail(2, "consume aborted --read-committed --read-uncommitted"))
                .contains("only one");
        assertThat(run("consume aborted -e --read-committed")).isEmpty();
        assertThat(Files.readAllLines(Path.of("../../docs/reference/command-line.md")))
                .filteredOn(line -> line.matches("rowlock consume orders .*\\| rowlock produce.*"))
                .singleElement()
                .satisfies(copy -> assertThat(
                                run(copy.replaceAll("^rowlock | \\|.*", "").replace("orders", "aborted")))
                        .isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"value":1} trailing        | not JSON
            {"value":1},{"value":2}     | not one JSON object
            [{"value":1},               | begins a JSON array
            {"id":1}                    | no field "value"
            {"valueBase64":"!"}         | base64
            {"value":"\\ud83d"}         | half of a surrogate pair
            {"value":1,"timestamp":18446744073709551617} | not a number
            {"value":1,"headers":{}}    | not an array
            {"value":1,"timestamp":"x"} | not a number
            """)
    void stopsAtAnInvalidLineAndSaysWhatWasWritten(String line, String problem) {
        assertThat(command()
                        .input("{\"value\":0}\n" + line)
                        .start("produce invalid --from-json")
                        .expect(2)
                        .err())
                .contains("line 2", problem, "produced 1 record.");
    }

    @Test
    void explainsOtherFailures() {
        run("topic create small -c max.message.bytes=100");

        assertThat(command()
                        .input("x".repeat(200))
                        .start("produce small")
                        .expect(1)
                        .err())
                .contains("Cannot produce line 1");
        assertThat(command()
                        .input(new byte[9 << 20])
                        .start("produce small")
                        .expect(2)
                        .err())
                .contains("longer than 8 MiB");
        assertThat(command().input("x").start("produce small -K :").expect(2).err())
                .contains("no key separator");
        assertThat(fail(1, "produce small -p 1")).contains("has no partition 1");
        assertThat(fail(1, "consume missing")).contains("does not exist");
        assertThat(fail(2, "consume small --from yesterday")).contains("earliest, latest");
        assertThat(fail(2, "consume small -f %x")).contains("unknown '%x'");
        assertThat(fail(2, "consume small -g g --from 3")).contains("reset-offsets");
    }
}

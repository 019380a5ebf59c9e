package io.rowlock.cli.records;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.OnOneNode;
import java.nio.charset.Charset;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ProduceCsvTest extends OnOneNode {
    private static final String FILE = """
            id,name,note
            007,"Zoë, \"\"Z\"\"\",
            ,Bob,"two
            lines"
            9,Eve
            """;

    private static final String RECORDS = """
            007={"id":"007","name":"Zoë, \\"Z\\"","note":""}
            ={"id":"","name":"Bob","note":"two\\nlines"}
            9={"id":"9","name":"Eve","note":""}
            """;

    static Stream<Arguments> files() {
        return Stream.of(
                Arguments.of("plain", FILE, "UTF-8"),
                Arguments.of("windows", "\ufeff" + FILE.strip().replace("\n", "\r\n"), "UTF-8"),
                Arguments.of("semicolons", separatedBy(";"), "UTF-8"),
                Arguments.of("declared", "sep=|\n" + separatedBy("|"), "UTF-8"),
                Arguments.of("unicode-text", "\ufeff" + separatedBy("\t"), "UTF-16LE"),
                Arguments.of("padded", "\n" + FILE.replace("note\n", " note ,,\n\n") + ",,,,\n\n", "UTF-8"));
    }

    private static String separatedBy(String separator) {
        return FILE.replaceAll(",(?! )", separator);
    }

    @ParameterizedTest
    @MethodSource("files")
    void readsAFileAsSpreadsheetsSaveIt(String topic, String text, String charset) {
        assertThat(command()
                        .input(text.getBytes(Charset.forName(charset)))
                        .run("produce --csv --key-column id", topic)
                        .out())
                .isEqualTo("Produced 3 records to " + topic + ".\n");
        assertThat(run("consume -e -f", "%k=%s\\n", topic)).isEqualTo(RECORDS);
    }

    static Stream<Arguments> badFiles() {
        return Stream.of(
                Arguments.of("", "the file is empty"),
                Arguments.of("key,name\n", "line 1: it has no column id. Pass --key-column with one of key, name"),
                Arguments.of("id,id\n", "two columns have the name id"),
                Arguments.of("id,\n1\n2,3\n", "line 3: its cell 2 has a value"),
                Arguments.of(
                        "id\nid;name\n1;Ada\n",
                        "line 2: it has several cells, but the first row has one. Remove a title"),
                Arguments.of("id\n1\n\"2\n3\n", "the row from line 3 is not CSV"),
                Arguments.of("id\nZo\u00eb\n", "line 2: it is not UTF-8. Save the file as CSV UTF-8"),
                Arguments.of("id\n\"" + ("x".repeat(1023) + "\n").repeat(8193), "longer than 8 MiB"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("badFiles")
    void namesWhatIsWrong(String text, String message) {
        assertThat(command()
                        .input(text.getBytes(ISO_8859_1))
                        .start("produce bad --csv --key-column id")
                        .expect(2)
                        .err())
                .contains(message)
                .doesNotContain("unchanged");
    }

    @Test
    void fromJsonTakesTheFormsOfTheHttpApi() {
        command()
                .input("{\"timestamp\":\"7\",\"key\":\"k\",\"value\":{\"base64\":\"/wAK\"}}")
                .run("produce api --from-json");

        assertThat(run("consume api -e --json")).contains("\"timestamp\":7,\"key\":\"k\",\"valueBase64\":\"/wAK\"");
    }
}

package io.rowlock.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLongValueKeepsItsCharactersAndItsWidth(boolean asBytes) {
        String text = "x" + "\ud83d\ude00".repeat(20_000);
        List<Row> rows = List.of(new Row()
                .with("a", asBytes ? (text + "\n").getBytes(UTF_8) : text + "\n")
                .with("b", null));

        assertThat(print(rows, true)).isEqualTo("[{\"a\":\"" + text + "\\n\",\"b\":null}]\n");
        assertThat(print(rows, false)).isEqualTo("A" + " ".repeat(20_004) + "B\n" + text + "\\n  -\n");
    }

    @Test
    void anOuterSpaceShowsInATable() {
        List<Row> rows = List.of(new Row().with("a", "User:ops ").with("b", "a b"));

        assertThat(print(rows, false)).endsWith("\n'User:ops '  a b\n");
        assertThat(print(rows, true)).isEqualTo("[{\"a\":\"User:ops \",\"b\":\"a b\"}]\n");
    }

    private static String print(List<Row> rows, boolean json) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(), out, new PrintWriter(new StringWriter()), Map.of(), () -> null);
        new Output(terminal, json).table(rows, "No rows.");
        return out.toString(UTF_8);
    }
}

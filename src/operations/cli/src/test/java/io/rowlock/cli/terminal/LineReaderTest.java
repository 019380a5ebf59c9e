package io.rowlock.cli.terminal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineReaderTest {

    private final List<String> warnings = new ArrayList<>();

    private List<String> lines(byte[] input, Charset shown) {
        LineReader reader = new LineReader(new ByteArrayInputStream(input), warnings::add);
        List<String> lines = new ArrayList<>();
        for (byte[] line = reader.next(); line != null; line = reader.next()) {
            lines.add(new String(line, shown));
        }
        return lines;
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void everyWayToSaveTextReadsAlike(String charset) {
        for (List<String> lines : List.of(
                List.of("Müller", "b"), List.of("東京", "", "上海 😀"), List.of("Привет", "мир"), List.of("only one"))) {
            for (String mark : charset.equals("UTF-8") ? List.of("", "\ufeff") : List.of("\ufeff")) {
                for (String separator : List.of("\n", "\r\n", "\r")) {
                    for (String end : List.of("", separator)) {
                        String text = mark + String.join(separator, lines) + end;
                        assertThat(lines(text.getBytes(Charset.forName(charset)), UTF_8))
                                .as(Escapes.visible(text))
                                .isEqualTo(lines);
                    }
                }
            }
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void linesThatEndWithCrMayExceedTheLimitOfOneLineTogether() {
        String line = "x".repeat(1 << 20);

        assertThat(lines((line + "\r").repeat(9).getBytes(UTF_8), UTF_8))
                .hasSize(9)
                .containsOnly(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\rb\nc", "k\0v\nl\0w", "\0\0\0\0\1a\n\0\0\0\0\1b", "\1\r\2", "ab\0\ncd\0\n", "a\0b\0"})
    void otherBytesStayAsTheyAre(String input) {
        assertThat(lines(input.getBytes(ISO_8859_1), ISO_8859_1)).containsExactly(input.split("\n"));
    }

    @Test
    void warnsOnceOfBytesThatAreNotUtf8() {
        assertThat(lines("a\nMüller\nÄ".getBytes(ISO_8859_1), ISO_8859_1)).containsExactly("a", "Müller", "Ä");
        assertThat(warnings).singleElement().asString().contains("Line 2 is not UTF-8");
    }

    @Test
    void rejectsWhatItWouldGarble() {
        assertThatThrownBy(() -> lines("\ufeffa\n".getBytes(Charset.forName("UTF-32LE")), UTF_8))
                .hasMessageContaining("UTF-32");
        assertThatThrownBy(() -> lines(new byte[] {-1, -2, 'a', 0, 'b'}, UTF_8))
                .hasMessageContaining("starts as UTF-16");
    }

    @Test
    void returnsALineWithoutWaitingForTheNext() {
        InputStream silent = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("this would block");
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return read();
            }
        };
        InputStream in = new SequenceInputStream(new ByteArrayInputStream("a\n".getBytes(UTF_8)), silent);

        assertThat(new LineReader(in, warnings::add).next()).containsExactly('a');
    }
}

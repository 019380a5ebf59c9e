package io.rowlock.node.config.files;

import static io.rowlock.node.config.files.WorkingDirectory.FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.node.config.NodeSettings;
import io.rowlock.ports.settings.InvalidConfigException;
import io.rowlock.ports.settings.SettingsFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings files as editors save them. */
class SettingsFilesTest {

    private final Path root;
    private final WorkingDirectory node;

    SettingsFilesTest(@TempDir Path root) {
        this.root = root;
        this.node = new WorkingDirectory(root);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,true", "UTF-8,false", "UTF-16LE,true", "UTF-16BE,true"})
    void aByteOrderMarkAndLineEndsChangeNothing(String charset, boolean mark) {
        for (String end : List.of("\n", "\r\n", "\r")) {
            String text = String.join(end, "rowlock.broker.log.retention.ms=-1", "rowlock.rack=Z\u00fcrich", "");
            node.write(FILE, ((mark ? "\ufeff" : "") + text).getBytes(Charset.forName(charset)));
            NodeConfigReader.Result result = node.read();
            assertThat(result.settings().broker().topicDefaults().retentionMs()).isEqualTo(-1);
            assertThat(result.settings().rack()).isEqualTo("Z\u00fcrich");
            assertThat(result.warnings()).isEmpty();
        }
    }

    @Test
    void quarkusSeesTheFirstLineToo() {
        node.write(FILE, "\ufeffquarkus.http.port=\"8181\" # metrics\n");
        assertThat(node.quarkusValue("quarkus.http.port")).isEqualTo("8181");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16LE", "UTF-16BE", "UTF-32LE", "X-UTF-32LE-BOM"})
    void rejectsAnotherEncoding(String charset) {
        node.write(FILE, "rowlock.rack=Z\u00fcrich\n".getBytes(Charset.forName(charset)));
        assertThatThrownBy(node::read).hasMessage(root.resolve(FILE) + " is not UTF-8: save the file as UTF-8.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rowlock.node-id=7 \t",
                "\ufeff# comment\nrowlock.node-id: 7",
                "rowlock.node-id=\\\n  7",
                "%prod.rowlock.node-id='7'"
            })
    void readsTheSyntaxOfProperties(String text) {
        node.environment.put("QUARKUS_PROFILE", "prod");
        assertThat(node.read(text).settings().nodeId()).isEqualTo(7);
        assertThat(node.read().warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rowlock.data-dir=C:\\rowlock\\data",
                "rowlock.data-dir=C:\\users\\me",
                "quarkus.log.file.path=logs\\node.log",
                "rowlock.data-dir=data\\\nrowlock.node-id=2"
            })
    void rejectsABackslashThatWouldChangeAValue(String text) {
        assertThatThrownBy(() -> node.read("", text))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("Line 2 of " + root.resolve(FILE), "backslash");
    }

    @Test
    void readsEscapesAsJavaDoes() {
        assertThat(node.read("rowlock.rack=a\\\\b\\:\\u00fc").settings().rack()).isEqualTo("a\\b:\u00fc");
    }

    @Test
    void rejectsTheSyntaxOfAShellInADotEnvFile() {
        node.write(".env", "export ROWLOCK_NODE_ID=4\n");
        assertThatThrownBy(node::read).hasMessageContainingAll(".env", "starts with export");
    }

    @Test
    void namesAnInvisibleCharacterInAKey() {
        assertThatThrownBy(() -> node.read("rowlock.node-id\u00a0=7")).hasMessageContaining("<U+00A0>");
    }

    @Test
    void readsADotEnvFile() {
        node.write(".env", "\ufeffROWLOCK_NODE_ID=\"4\"\r\nQUARKUS_DATASOURCE_JDBC_MAX_SIZE=7 # more\r\n");
        assertThat(node.read().settings().nodeId()).isEqualTo(4);
        assertThat(node.quarkusValue("quarkus.datasource.jdbc.max-size")).isEqualTo("7");
        assertThat(node.read().warnings()).isEmpty();
    }

    @Test
    void preservesThePrecedenceOfSources() {
        Path extra = root.resolve("extra.properties");
        node.write("extra.properties", "\ufeffrowlock.lease.ttl=9s\n".getBytes(StandardCharsets.UTF_16LE))
                .write("config/application-blue.properties", "\ufeffrowlock.rack=profile\n")
                .write(".env", "ROWLOCK_LOG_OPEN_FILES=20\nROWLOCK_NODE_ID=2\n");
        node.environment.putAll(Map.of("ROWLOCK_NODE_ID", "3", "QUARKUS_PROFILE", "blue"));
        NodeSettings settings = node.read(
                        "\ufeffquarkus.config.locations=" + extra.toUri(),
                        "rowlock.lease.ttl=8s",
                        "rowlock.rack=main",
                        "rowlock.log.open-files=30",
                        "rowlock.node-id=1",
                        "%blue.rowlock.broker.num.partitions=5",
                        "rowlock.broker.num.partitions=4")
                .settings();
        assertThat(settings.leaseTtl()).hasSeconds(9);
        assertThat(settings.rack()).isEqualTo("profile");
        assertThat(settings.openFiles()).isEqualTo(20);
        assertThat(settings.nodeId()).isEqualTo(3);
        assertThat(settings.broker().numPartitions()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"config/application.yaml", "config/application.properties.txt", "application.properties"})
    void namesAFileThatIsNotRead(String name) {
        NodeConfigReader.Result result = node.write(name, "rowlock.node-id=2").read();
        assertThat(name.startsWith("config") ? result.unused() : result.warnings())
                .containsExactly(
                        root.resolve(name) + " is not read: Rowlock takes key=value lines from " + root.resolve(FILE));
    }

    @Test
    void namesADirectoryInPlaceOfTheFile() throws IOException {
        Files.createDirectories(root.resolve(FILE));
        assertThat(node.read().unused()).singleElement().asString().contains("it is a directory");
    }

    @Test
    void namesALocationThatIsNotRead() {
        Path missing = root.resolve("missing.properties");
        assertThat(node.read("quarkus.config.locations=" + missing).unused())
                .singleElement()
                .asString()
                .contains(missing + ", which is not read");
        assertThatThrownBy(() -> node.read("quarkus.config.locations=" + missing.toUri()))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("missing.properties");
    }

    @Test
    void limitsTheSizeOfAFile() {
        assertThat(node.write(FILE, "#".repeat(SettingsFile.BYTES_MAX)).read().warnings())
                .isEmpty();
        assertThatThrownBy(node.write(FILE, "#".repeat(SettingsFile.BYTES_MAX + 1))::read)
                .hasMessageContaining("1 MiB");
    }

    @Test
    void namesTheDataDirectoryThatAByteOrderMarkCaused() {
        assertThat(node.read("\ufeffrowlock.data-dir=volume").settings().dataDir())
                .isEqualTo(Path.of("volume"));

        node.write("data/meta.properties", "");
        assertThatThrownBy(node::read).hasMessageContaining("a node's data in " + root.resolve("data"));
    }
}

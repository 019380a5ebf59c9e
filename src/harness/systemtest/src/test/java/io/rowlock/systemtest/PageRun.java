package io.rowlock.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.conventions.QuickstartTest;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the code blocks of a documentation page, in the environment that {@code docs/recipes/sql.md} describes. */
public final class PageRun implements AutoCloseable {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\n(.*?)^```$");
    private static final Pattern FILE_NAME = Pattern.compile("(?:#|//) (\\w+\\.\\w+)\n");

    /** kcat's default of 5 s for metadata is too short on a busy machine. */
    private static final String KCAT = "kcat() { command kcat -m 60 \"$@\"; }\n";

    private final Path directory;
    private final List<String> environment;
    private String functions;
    private final List<RunningCommand> background = new ArrayList<>();

    public PageRun(ServerProcess broker, PostgresAccess database) throws IOException {
        directory = Files.createDirectories(TestServers.freshHome("page"));
        functions = QuickstartTest.definitions(broker) + KCAT;
        URI url = URI.create(database.url().substring("jdbc:".length()));
        environment = new ArrayList<>(List.of(
                "PATH=" + Path.of(ServerProcess.java()).getParent() + ":/usr/bin:/bin:" + System.getenv("PATH"),
                "GOCACHE=" + DebianGo.GOCACHE,
                "CGO_CFLAGS=" + DebianGo.CGO_CFLAGS,
                "KAFKA_HOME=" + ProjectLayout.kafkaHome(),
                "BROKERS=" + broker.bootstrap(),
                "PGHOST=" + url.getHost(),
                "PGPORT=" + url.getPort(),
                "PGDATABASE=" + url.getPath().substring(1),
                "PGUSER=" + database.user(),
                "PGPASSWORD=" + database.password()));
    }

    /** Sets or replaces a variable for the later commands. */
    public void export(String name, String value) {
        environment.add(name + "=" + value);
    }

    /** Makes the later calls of {@code rowlock} read the node's settings, like those on the node's machine. */
    public void useSettingsOf(RowlockProcess node) {
        functions += "rowlock() { '" + String.join("' '", node.commandLine()) + "' \"$@\"; }\n";
    }

    /** Blocks of SQL need it. */
    public static void requirePsql() {
        RequiredTool.isThere(RequiredTool.isOnPath("psql"), "psql", "Debian: apt-get install postgresql-client");
    }

    /** The Python programs of the manual need these. */
    public static void requirePython() {
        String check = "psql --version && /usr/bin/python3 -c 'import confluent_kafka, psycopg2'";
        RequiredTool.isThere(
                CommandResult.of(List.of("sh", "-c", check), "").exitCode() == 0,
                "psql, and Python with confluent-kafka and psycopg2",
                "Debian: apt-get install postgresql-client python3-confluent-kafka python3-psycopg2");
    }

    /** Returns the code of the first block in that language. */
    public static String code(String markdown, String language) {
        return BLOCK.matcher(markdown)
                .results()
                .filter(block -> block.group(1).equals(language))
                .findFirst()
                .orElseThrow()
                .group(2);
    }

    /** Runs the blocks in order. A {@code console} block holds queries, which are repeated until they print the page's output. */
    public void run(String markdown) throws IOException {
        Matcher block = BLOCK.matcher(markdown);
        while (block.find()) {
            String code = block.group(2);
            switch (block.group(1)) {
                case "sql" ->
                    CommandResult.of(command("psql -X -v ON_ERROR_STOP=1"), code)
                            .expectSuccess();
                case "python", "java", "js", "go", "yaml" -> save(code);
                case "sh" -> shell(code.strip());
                case "console" -> queries(code).forEach(this::awaitOutput);
                default -> throw new AssertionError("Cannot run the block " + block.group());
            }
        }
    }

    /** Starts a program that runs until it is killed, or until {@link #close}. */
    public RunningCommand start(String program) {
        RunningCommand running = RunningCommand.start(command("exec " + program));
        background.add(running);
        return running;
    }

    public void shell(String script) {
        if (script.endsWith(" &")) {
            start(script.substring(0, script.length() - 2));
        } else {
            CommandResult.of(command(script), "").expectSuccess();
        }
    }

    /** Runs a command to its end, and returns its standard output. */
    public String output(String script) {
        return CommandResult.of(command(script), "").expectSuccess().out();
    }

    /** The working directory of the commands. */
    public Path directory() {
        return directory;
    }

    private void save(String code) throws IOException {
        Matcher name = FILE_NAME.matcher(code);
        assertThat(name.lookingAt())
                .as("the first line names the file: %s", code)
                .isTrue();
        Files.writeString(directory.resolve(name.group(1)), code);
    }

    private static List<String> queries(String console) {
        return Pattern.compile("(?m)^\\$ ").splitAsStream(console).skip(1).toList();
    }

    /** @param query a command on the first line, followed by its output */
    private void awaitOutput(String query) {
        String[] parts = query.split("\n", 2);
        Wait.await(parts[0]).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            CommandResult result = CommandResult.of(command(parts[0]), "");
            assertThat(result.out()).as("%s%n%s", result, background).isEqualTo(parts[1]);
        });
    }

    /** Clears the inherited environment, which could name another database. */
    private List<String> command(String script) {
        List<String> command = new ArrayList<>(List.of("env", "-i"));
        command.addAll(environment);
        command.addAll(List.of("bash", "-ec", "cd \"$0\"\n" + functions + script, directory.toString()));
        return command;
    }

    @Override
    public void close() {
        background.forEach(RunningCommand::close);
    }
}

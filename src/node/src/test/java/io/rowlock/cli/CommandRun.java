package io.rowlock.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.terminal.Terminal;
import io.rowlock.node.command.RowlockCommand;
import io.rowlock.testkit.wait.Wait;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.spi.JsonProvider;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Runs a command line in this process, on a thread of its own. */
public final class CommandRun {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final StringWriter err = new StringWriter();
    private final Map<String, String> environment = new HashMap<>();
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
    private final Deque<String> answers = new ArrayDeque<>();
    private byte[] input = {};
    private boolean interactive;
    private Runnable beforeAnswer = () -> {};
    private Thread thread = new Thread(() -> {});

    /** The address is mandatory, so that no test reaches the default one. */
    public CommandRun(String bootstrapServers) {
        environment.put("ROWLOCK_CLI_BOOTSTRAP_SERVER", bootstrapServers);
    }

    public CommandRun variable(String name, String value) {
        environment.put(name, value);
        return this;
    }

    public CommandRun input(byte[] bytes) {
        input = bytes.clone();
        return this;
    }

    public CommandRun input(String text) {
        return input(text.getBytes(UTF_8));
    }

    /** Runs at a terminal, where the user types these answers. */
    public CommandRun typing(String... typed) {
        interactive = true;
        answers.addAll(List.of(typed));
        return this;
    }

    /** Runs the action while the command waits for an answer. */
    public CommandRun beforeAnswering(Runnable action) {
        beforeAnswer = action;
        return this;
    }

    /** @param line is split at spaces; {@code more} is not */
    public CommandRun start(String line, String... more) {
        String[] arguments =
                Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new);
        PrintWriter errors = new PrintWriter(err, true);
        Terminal.Keyboard keyboard = (prompt, secret) -> {
            errors.println(prompt);
            beforeAnswer.run();
            return answers.poll();
        };
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(input), out, errors, environment, () -> interactive ? keyboard : null);
        ToIntFunction<Throwable> unexpected = failure -> {
            failure.printStackTrace(errors);
            return -1;
        };
        thread = new Thread(() -> exitCode.complete(RowlockCommand.execute(
                new PrintWriter(out, true, UTF_8), errors, unexpected, ClientCommands.all(terminal), arguments)));
        thread.setUncaughtExceptionHandler((any, failure) -> exitCode.completeExceptionally(failure));
        thread.setDaemon(true);
        thread.start();
        return this;
    }

    /** Runs a command that must succeed. */
    public CommandRun run(String line, String... more) {
        return start(line, more).expect(0);
    }

    public CommandRun expect(int code) {
        Wait.await("the end of the command")
                .untilAsserted(() -> assertThat(exitCode).as(this::err).isDone());
        assertThat(exitCode.join()).as(this::err).isEqualTo(code);
        return this;
    }

    /** Does what Ctrl-C does. */
    public CommandRun interrupt() {
        thread.interrupt();
        return expect(130);
    }

    public byte[] bytes() {
        return out.toByteArray();
    }

    public String out() {
        return out.toString(UTF_8);
    }

    public String err() {
        return err.toString();
    }

    public JsonObject json() {
        try (JsonReader reader = JsonProvider.provider().createReader(new StringReader(out()))) {
            return reader.readObject();
        }
    }

    /** Returns one field of each object in an array of the JSON output. */
    public List<String> column(String array, String field) {
        return json().getJsonArray(array).getValuesAs(JsonObject.class).stream()
                .map(row ->
                        row.get(field) instanceof JsonString text ? text.getString() : String.valueOf(row.get(field)))
                .toList();
    }
}

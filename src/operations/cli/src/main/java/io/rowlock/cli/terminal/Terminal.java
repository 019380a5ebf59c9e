package io.rowlock.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.admin.CommandException;
import io.rowlock.ports.settings.ProcessText;
import java.io.BufferedOutputStream;
import java.io.Console;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The standard streams and the environment of a command. Results go to standard output, and everything else to standard error. */
public final class Terminal {

    /** The file name that stands for standard input. */
    public static final String STANDARD_INPUT = "-";

    private final LineReader in;
    private final OutputStream out;
    private final @Nullable PipeOutput pipe;
    private final PrintWriter err;
    private final Map<String, String> environment;
    private final Supplier<@Nullable Keyboard> keyboard;

    /** The user at an interactive terminal. */
    public interface Keyboard {
        /** Returns null at the end of the input. */
        @Nullable
        String ask(String prompt, boolean secret);
    }

    /** @param keyboard supplies null if input or output is redirected */
    public Terminal(
            InputStream in,
            OutputStream out,
            PrintWriter err,
            Map<String, String> environment,
            Supplier<@Nullable Keyboard> keyboard) {
        this.in = new LineReader(in, this::note);
        this.out = new BufferedOutputStream(out, 1 << 16);
        this.pipe = out instanceof PipeOutput piped ? piped : null;
        this.err = err;
        this.environment = environment;
        this.keyboard = keyboard;
    }

    /** Returns the terminal of this process. It bypasses {@link System#out}, which hides a closed pipe. */
    public static Terminal ofProcess(PrintWriter err) {
        return new Terminal(
                System.in,
                PipeOutput.isStandardOutput() ? new PipeOutput() : new FileOutputStream(FileDescriptor.out),
                err,
                System.getenv(),
                Terminal::console);
    }

    @SuppressWarnings("SystemConsoleNull") // Only Java 22 to 24 return a console for redirected streams.
    private static @Nullable Keyboard console() {
        Console console = System.console();
        if (console == null) {
            return null;
        }
        return (prompt, secret) -> {
            if (!secret) {
                return console.readLine("%s", prompt);
            }
            char[] password = console.readPassword("%s", prompt);
            return password == null ? null : new String(password);
        };
    }

    public LineReader in() {
        return in;
    }

    /** Passes the lines of a file to the reader, or those of standard input for {@code -}. */
    public <T> T read(String file, Function<LineReader, T> reader) {
        if (file.equals(STANDARD_INPUT)) {
            return reader.apply(in);
        }
        if (new File(file).isDirectory()) {
            throw CommandException.usage("Cannot read " + file + ": it is a directory.");
        }
        try (InputStream opened = Files.newInputStream(Path.of(file))) {
            return reader.apply(new LineReader(opened, this::note));
        } catch (IOException | InvalidPathException e) {
            String cause = e instanceof NoSuchFileException
                    ? "it does not exist."
                    : e instanceof AccessDeniedException ? "give this user permission to read it." : e.getMessage();
            throw new CommandException(CommandException.Reason.USAGE, "Cannot read the file " + file + ": " + cause, e);
        }
    }

    public boolean isInteractive() {
        return keyboard.get() != null;
    }

    /** Returns null for a variable that is unset or empty. */
    public @Nullable String variable(String name) {
        String value = environment.get(name);
        return value == null || value.isEmpty() ? null : decoded(name, value);
    }

    private static String decoded(String subject, String text) {
        if (ProcessText.isDamaged(text)) {
            throw CommandException.usage(subject + ProcessText.ADVICE + ".");
        }
        return text;
    }

    public void write(byte[] bytes) {
        try {
            out.write(bytes);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    void print(String text) {
        write(text.getBytes(UTF_8));
    }

    public void flush() {
        try {
            out.flush();
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Like {@link #flush}, but waits for the reader of a pipe. Fails if it has exited, and returns false if it takes nothing. */
    public boolean flushToReader() {
        if (pipe == null) {
            flush();
            return true;
        }
        try {
            return pipe.flushToReader(out);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private static CommandException unwritable(IOException e) {
        boolean closed = String.valueOf(e.getMessage()).contains("Broken pipe");
        return new CommandException(
                closed ? CommandException.Reason.OUTPUT_CLOSED : CommandException.Reason.FAILED,
                "Cannot write the output: " + e.getMessage(),
                e);
    }

    /** Prints a line to standard error. */
    public void note(String line) {
        err.println(Escapes.visible(line));
        err.flush();
    }

    /** Returns only if the user agrees. */
    void confirm(String question) {
        Keyboard user = keyboard.get();
        if (user == null) {
            throw CommandException.usage(question + " There is no terminal to ask on: confirm with --yes.");
        }
        String answer = user.ask(Escapes.visible(question) + " [y/N] ", false);
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw CommandException.failed("Nothing was changed.");
        }
    }

    /** Asks for a password without showing it. Returns null without a terminal. */
    public @Nullable String askPassword(String prompt) {
        Keyboard user = keyboard.get();
        String password = user == null ? null : user.ask(Escapes.visible(prompt), true);
        return password == null ? null : decoded("The password", password);
    }
}

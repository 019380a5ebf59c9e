package io.rowlock.cli.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.declaration.Declarations.User;
import io.rowlock.cli.terminal.LineReader;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Terminal;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads passwords from a directory that has the layout of mounted Secrets. Its errors never quote a file's content. */
final class Passwords {

    private static final int BYTES_MAX = 4_096;

    private Passwords() {}

    /**
     * Returns the passwords by user. A user without one keeps its stored password.
     *
     * @param onlyChecks whether the command may go on without the directory, because it changes nothing
     */
    static Map<String, byte[]> read(
            Terminal terminal, List<User> users, @Nullable String directory, boolean onlyChecks) {
        if (directory != null && !new File(directory).isDirectory()) {
            throw CommandException.usage("--secrets-dir is " + directory + ", which is not a directory.");
        }
        Map<String, byte[]> passwords = new HashMap<>();
        for (User user : users) {
            find(terminal, user, directory, onlyChecks).ifPresent(password -> passwords.put(user.name(), password));
        }
        if (passwords.size() < users.size()) {
            terminal.note("The passwords of " + Output.count(users.size() - passwords.size(), "user")
                    + " have no file, and are neither compared nor changed.");
        }
        return passwords;
    }

    /** Returns one password. Fails like {@link #read} if the command cannot do without it. */
    static Optional<byte[]> find(Terminal terminal, User user, @Nullable String directory, boolean onlyChecks) {
        File file = new File(Objects.requireNonNullElse(directory, "DIR"), user.secret() + "/" + user.key());
        if (directory != null && !isMissing(file)) {
            return Optional.of(terminal.read(file.getPath(), lines -> password(file, lines)));
        }
        if (user.isRequired() && (directory != null || !onlyChecks)) {
            throw CommandException.usage(user.location() + ": The password of " + user.name() + " must be in the file "
                    + file + (directory == null ? ". Pass --secrets-dir DIR." : ", which does not exist."));
        }
        return Optional.empty();
    }

    /** Returns a message for each new user whose password is not known. */
    static List<String> missingFor(Set<String> created, List<User> users, Set<String> known) {
        return users.stream()
                .filter(user -> created.contains(user.name()) && !known.contains(user.name()))
                .map(user -> user.location() + ": The user " + user.name()
                        + " is new, and needs a password. Put it into the file " + user.secret() + "/" + user.key()
                        + " below --secrets-dir.")
                .toList();
    }

    /** A file in a directory that cannot be read is not missing. Otherwise a changed password would be ignored. */
    private static boolean isMissing(File file) {
        try {
            return Files.notExists(file.toPath());
        } catch (InvalidPathException e) {
            throw new CommandException(CommandException.Reason.USAGE, "Cannot read " + file + ": " + e.getReason(), e);
        }
    }

    private static byte[] password(File file, LineReader lines) {
        byte[] password = lines.next();
        byte[] second = lines.next();
        if (password == null
                || password.length == 0
                || password.length > BYTES_MAX
                || (second != null && (second.length > 0 || lines.next() != null))
                || new String(password, UTF_8).indexOf('\0') >= 0
                || !Arrays.equals(new String(password, UTF_8).getBytes(UTF_8), password)) {
            throw CommandException.usage(
                    "The password in " + file + " must be one line of UTF-8, with 1 to " + BYTES_MAX + " bytes.");
        }
        return password;
    }
}

package io.rowlock.node.config.files;

import io.rowlock.node.config.NodeKeys;
import io.rowlock.node.config.ValueParser;
import io.rowlock.ports.Disk;
import io.rowlock.ports.settings.InvalidConfigException;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Resolves {@code rowlock.data-dir}. The first release took quotes, {@code ~} and remarks literally, and missed the setting behind a
 * byte order mark. A node that stored its data under such a reading continues to use that directory.
 */
final class DataDirectory {

    private static final String KEY = NodeKeys.DATA_DIR.name();

    static final String IDENTITY_FILE = "meta.properties";

    /** Shell syntax that was not expanded, a stray quote, a control character or a URL. */
    private static final Pattern NOT_A_PATH =
            Pattern.compile("^[~$%" + ValueParser.QUOTES + "]|\"|\\$\\(|\\p{Cntrl}|^file:|://");

    private final Disk disk;
    private final Path workingDirectory;
    private final String literal;

    /** @param literal the value as SmallRye Config alone reads it */
    DataDirectory(Disk disk, Path workingDirectory, String literal) {
        this.disk = disk;
        this.workingDirectory = workingDirectory;
        this.literal = literal.strip();
    }

    Path resolve(String written, Consumer<String> warnings) {
        String meant = ValueCleanup.expandHome(ValueCleanup.clean(written));
        try {
            boolean sameText = literal.equals(written.strip());
            if (!literal.isEmpty() && (sameText ? exists(literal) : holdsData(literal))) {
                return keepLiteral(meant, warnings);
            }
            if (!meant.isBlank() && !NOT_A_PATH.matcher(meant).find()) {
                return Path.of(meant);
            }
        } catch (InvalidPathException | IOException e) {
            boolean unencodable =
                    e instanceof InvalidPathException && meant.chars().anyMatch(c -> c > 127);
            String advice = unencodable ? ", or set LC_ALL=C.UTF-8 for its non-ASCII characters" : "";
            throw ValueParser.invalid(KEY, written, "the path of a directory (" + e.getMessage() + ")" + advice);
        }
        throw ValueParser.invalid(
                KEY, written, "the path of a directory, such as /var/lib/rowlock, ~/rowlock or ${HOME}/rowlock");
    }

    private Path keepLiteral(String meant, Consumer<String> warnings) throws IOException {
        Path used = workingDirectory.resolve(literal).normalize();
        Path other = workingDirectory.resolve(meant).normalize();
        if (!used.equals(other)) {
            if (holdsData(meant)) {
                throw new InvalidConfigException(KEY + " can mean " + used + " or " + other
                        + ", and both exist: rename the one that this node must not use.");
            }
            warnings.accept(KEY + " reads as " + other + ", but the node uses the existing directory " + used
                    + ": to change that, stop the node and move the directory");
        }
        return Path.of(literal);
    }

    private boolean exists(String directory) throws IOException {
        return disk.exists(workingDirectory.resolve(directory));
    }

    private boolean holdsData(String directory) throws IOException {
        return disk.exists(workingDirectory.resolve(directory).resolve(IDENTITY_FILE));
    }
}

package io.rowlock.node.config.files;

import io.rowlock.node.config.NodeKeys;
import io.rowlock.node.config.ValueParser;
import io.rowlock.ports.Disk;
import io.rowlock.ports.settings.InvalidConfigException;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Resolves {@code rowlock.data-dir}. The first release took quotes, {@code ~} and remarks literally, and missed the setting behind a
 * byte order mark. A node that stored its data under such a reading does not start, because it would start empty.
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

    Path resolve(String written) {
        String meant = ValueCleanup.expandHome(ValueCleanup.clean(written));
        try {
            boolean isPath = !meant.isBlank() && !NOT_A_PATH.matcher(meant).find();
            Path misread = workingDirectory.resolve(literal).normalize();
            if (!(isPath && misread.equals(workingDirectory.resolve(meant).normalize()))
                    && disk.exists(misread.resolve(IDENTITY_FILE))) {
                throw new InvalidConfigException(KEY + " is '" + ValueParser.visible(written)
                        + "', but an earlier release has stored a node's data in " + misread
                        + ": move that directory, and set " + KEY + " to its new path.");
            }
            if (isPath) {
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
}

package io.rowlock.sql;

import io.rowlock.ports.RealDisk;
import io.rowlock.ports.settings.TextFiles;
import java.io.File;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;

/** A file with the password of a database role. It is read for each new connection, so that the password can change. */
public record PasswordFile(Path path) {
    /** Enough for the access tokens that managed services take as passwords. */
    private static final int BYTES_MAX = 64 << 10;

    /**
     * Returns the file's only line that is not empty. Spaces are part of the password.
     *
     * @throws PSQLException with the SQLSTATE of a rejected password. Its message never quotes the content
     */
    public String read() throws PSQLException {
        List<String> lines =
                decode(content()).lines().filter(line -> !line.isBlank()).toList();
        if (lines.size() != 1) {
            throw unusable(lines.isEmpty() ? "is empty" : "has several lines: keep only the password", null);
        }
        return lines.get(0);
    }

    private byte[] content() throws PSQLException {
        File file = path.toFile();
        // A pipe can be read only once, and a device may never end.
        if (file.exists() && !file.isFile()) {
            throw unusable("is not a regular file", null);
        }
        if (file.length() > BYTES_MAX) {
            throw unusable("is larger than the limit of 64 KiB", null);
        }
        try {
            return new RealDisk().readAll(path);
        } catch (NoSuchFileException e) {
            throw unusable("does not exist", e);
        } catch (IOException e) {
            throw unusable("cannot be read: check its permissions", e);
        }
    }

    private String decode(byte[] bytes) throws PSQLException {
        try {
            return TextFiles.decode(bytes);
        } catch (CharacterCodingException e) {
            throw unusable("has an unknown encoding: save it as UTF-8", e);
        }
    }

    private PSQLException unusable(String problem, @Nullable IOException cause) {
        return new PSQLException("The password file " + path + " " + problem + ".", PSQLState.INVALID_PASSWORD, cause);
    }
}

package io.rowlock.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The file which says that an embedded database has moved to a server. It is written before that server commits the copy, so that there
 * is no moment at which a node would start on either database.
 *
 * @param target the server's URL, without secrets
 * @param isFinished false while it is unknown whether the server has committed the copy
 */
public record MoveMark(String target, boolean isFinished) {

    private static final String FINISHED = "finished\n";
    private static final String UNFINISHED = "unfinished\n";

    public static Path fileIn(Path dataDirectory) {
        return PostgresHome.rootIn(dataDirectory).resolve("moved");
    }

    /** Null if the database has not moved. */
    public static @Nullable MoveMark read(Path dataDirectory) throws IOException {
        Path file = fileIn(dataDirectory);
        if (!Files.exists(file)) {
            return null;
        }
        String text = SmallFiles.read(file);
        return new MoveMark(text.substring(text.indexOf('\n') + 1).strip(), !text.startsWith(UNFINISHED));
    }

    /** The mark is durable when this returns. */
    public void write(Path dataDirectory) throws IOException {
        SmallFiles.write(fileIn(dataDirectory), (isFinished ? FINISHED : UNFINISHED) + target + "\n");
    }

    /** Why the embedded database must not be used, and what to do. */
    public String explain(Path dataDirectory) {
        return (isFinished
                        ? "The embedded PostgreSQL has moved to " + target
                                + ": set quarkus.datasource.jdbc.url and the login for that server."
                        : "The move of the embedded PostgreSQL to " + target
                                + " was interrupted: repeat 'rowlock sql --move-to' with that URL.")
                + " Only if no node has ever run on that server, you can delete " + fileIn(dataDirectory)
                + " to use the embedded PostgreSQL again.";
    }
}

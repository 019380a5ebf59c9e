package io.rowlock.systemtest.applications;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * An application for a server.
 *
 * @param name the context path, and for a test application also the last part of its package
 * @param properties are added to its configuration
 */
public record War(String name, String properties) {

    /** The example. */
    public static final String BANK = "bank";

    /** The only test application with properties of its own. */
    static final String SHOP = "microprofileapp";

    static final Path BUILD = ProjectLayout.root().resolve("src/harness/microprofile-app/target");

    void installIn(Path directory) throws IOException {
        Path classes = directory.resolve("WEB-INF/classes");
        if (name.equals(BANK)) {
            copy(ProjectLayout.root().resolve("src/example/bank/target/bank"), directory);
            Files.writeString(configuration(classes), properties, StandardOpenOption.APPEND);
        } else {
            copyClassesTo(classes);
            copy(BUILD.resolve("libs"), directory.resolve("WEB-INF/lib"));
            Path unit = classes.resolve("io/rowlock/" + name + "/persistence.xml");
            if (Files.exists(unit)) {
                Files.move(unit, classes.resolve("META-INF/persistence.xml"));
            }
        }
    }

    void copyClassesTo(Path directory) throws IOException {
        for (String part : List.of("META-INF", "io/rowlock/" + name)) {
            copy(BUILD.resolve("classes").resolve(part), directory.resolve(part));
        }
        Path file = configuration(directory);
        Files.writeString(file, (name.equals(SHOP) ? Files.readString(file) : "") + properties);
    }

    private static Path configuration(Path classes) {
        return classes.resolve("META-INF/microprofile-config.properties");
    }

    static void copy(Path from, Path to) throws IOException {
        CommandResult.of(
                        List.of(
                                "cp",
                                "-R",
                                from + "/.",
                                Files.createDirectories(to).toString()),
                        "")
                .expectSuccess();
    }
}

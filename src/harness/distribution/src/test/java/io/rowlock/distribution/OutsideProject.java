package io.rowlock.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A user's Maven project, with its own {@link LocalRepository}. */
record OutsideProject(Path directory, LocalRepository localRepository) {

    /** Creates an empty project. {@code scratch} must be outside the checkout, or Maven applies our {@code .mvn}. */
    static OutsideProject create(Path scratch) throws IOException {
        return new OutsideProject(
                Files.createDirectories(scratch.resolve("project")),
                LocalRepository.create(scratch.resolve("project-repository")));
    }

    void write(String file, String content) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content);
    }

    /** Runs the {@code mvn} on the PATH and returns its output. Throws if the build fails. */
    String maven(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("mvn", "-B", localRepository.option()));
        command.addAll(List.of(arguments));
        return Command.run(directory, command);
    }

    static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(OutsideProject.class.getResourceAsStream("/" + name), name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}

package io.rowlock.systemtest.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a local Java that can substitute for the image's Java, which has an ahead-of-time cache. */
public final class ImageJava {
    private static final int VERSION_MIN = 25;
    private static final Path INSTALLED = Path.of("/usr/lib/jvm");

    /** The message for when {@link #home} finds none. */
    public static final String MISSING = "no Java " + VERSION_MIN + " below " + INSTALLED;

    private ImageJava() {}

    /** The home of the newest one that is new enough. */
    public static Optional<Path> home() {
        if (!Files.isDirectory(INSTALLED)) {
            return Optional.empty();
        }
        try (Stream<Path> found = Files.list(INSTALLED)) {
            return found.filter(java -> version(java) >= VERSION_MIN).max(Comparator.comparingInt(ImageJava::version));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + INSTALLED, e);
        }
    }

    private static int version(Path java) {
        Path release = java.resolve("release");
        try {
            return Files.exists(release)
                    ? Files.readAllLines(release).stream()
                            .filter(line -> line.startsWith("JAVA_VERSION="))
                            .mapToInt(line -> Integer.parseInt(line.replaceAll("\\D*(\\d+).*", "$1")))
                            .findFirst()
                            .orElse(0)
                    : 0;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + release, e);
        }
    }
}

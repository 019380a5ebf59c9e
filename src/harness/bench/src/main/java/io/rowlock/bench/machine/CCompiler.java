package io.rowlock.bench.machine;

import io.rowlock.systemtest.process.CommandResult;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Builds the C sources among this package's resources with {@code cc}. */
public final class CCompiler {
    private CCompiler() {}

    public static boolean isInstalled() {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "cc")));
    }

    /** Returns a temporary file that all users can read, because PostgreSQL may run as another user. */
    static Path build(String name, String... options) {
        try (InputStream resource = Objects.requireNonNull(CCompiler.class.getResourceAsStream(name + ".c"))) {
            Path source = Files.createTempFile(name, ".c");
            Path output = Files.createTempFile(name, "");
            source.toFile().deleteOnExit();
            output.toFile().deleteOnExit();
            Files.copy(resource, source, StandardCopyOption.REPLACE_EXISTING);
            List<String> command = new ArrayList<>(List.of("cc", "-O2", "-o", output.toString(), source.toString()));
            command.addAll(List.of(options));
            CommandResult.of(command, "").expectSuccess();
            return Files.setPosixFilePermissions(output, PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot build " + name + ".c", e);
        }
    }
}

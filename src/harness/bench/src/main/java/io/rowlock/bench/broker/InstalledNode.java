package io.rowlock.bench.broker;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.ImageFiles;
import io.rowlock.systemtest.process.ImageJava;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs a node from the jar, the archive, a native executable or the image's files, with a PostgreSQL that is already running. */
public final class InstalledNode extends ServerProcess {
    private final Supplier<List<String>> program;
    private final String settingPrefix;
    private final List<String> entryPoint;
    private final PostgresAccess postgres;
    private final List<Integer> ports = FreePorts.take(3);

    /** The node's settings go between {@code program} and {@code entryPoint}. */
    private InstalledNode(
            Path home,
            Supplier<List<String>> program,
            String settingPrefix,
            List<String> entryPoint,
            PostgresAccess postgres) {
        super(home);
        this.program = program;
        this.settingPrefix = settingPrefix;
        this.entryPoint = entryPoint;
        this.postgres = postgres;
    }

    /** Runs the packaged jar on the current Java. */
    public static InstalledNode jar(Path home, PostgresAccess postgres) {
        return new InstalledNode(
                home,
                () -> List.of(java()),
                "-D",
                List.of("-jar", ProjectLayout.nodeJar().toString()),
                postgres);
    }

    /** Runs a build with its archive's launcher on the current Java. */
    public static InstalledNode archive(Path home, Build build, PostgresAccess postgres) {
        List<String> program = List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "sh",
                install(home, build).toString());
        return new InstalledNode(home, () -> program, "--", List.of(), postgres);
    }

    /** Installs a build as its archive does, and returns the launcher. */
    public static Path install(Path home, Build build) {
        Path launcher = home.resolve("archive/bin/rowlock");
        try {
            Files.createDirectories(launcher.resolveSibling(""));
            Files.writeString(launcher, build.launcher().get());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + launcher, e);
        }
        copyTree(build.node().resolveSibling(""), home.resolve("archive/lib"));
        return launcher;
    }

    public static InstalledNode nativeExecutable(Path home, Path executable, PostgresAccess postgres) {
        return new InstalledNode(
                home, () -> List.of(executable.toAbsolutePath().toString()), "-D", List.of(), postgres);
    }

    /**
     * Runs the node as the Docker image does, but without a container: with the same class path, options and AOT cache.
     * The first run writes the cache when it exits.
     */
    public static InstalledNode image(Path home, List<String> jvmOptions, PostgresAccess postgres) {
        Path java = imageJava();
        InstalledNode node = new InstalledNode(
                home, () -> imageProgram(home, java, jvmOptions), "-D", List.of(ImageFiles.MAIN_CLASS), postgres);
        ImageFiles.install(home);
        return node;
    }

    private static Path imageJava() {
        return ImageJava.home()
                .orElseThrow(() -> new IllegalStateException(ImageJava.MISSING + ": install one for this case"));
    }

    private static List<String> imageProgram(Path home, Path java, List<String> jvmOptions) {
        Path cache = home.resolve("node.aot");
        List<String> program = new ArrayList<>(ImageFiles.launcher(java, home));
        program.addAll(jvmOptions);
        program.addAll(
                Files.exists(cache)
                        ? List.of("-XX:AOTCache=" + cache, "-XX:AOTMode=on", "-XX:CompileThresholdScaling=10")
                        : List.of("-XX:AOTCacheOutput=" + cache, "-Xlog:disable", "-Xlog:all=error:stderr"));
        return program;
    }

    @Override
    protected List<String> command() {
        List<String> command = new ArrayList<>(program.get());
        Stream.of(
                        "rowlock.data-dir=" + dataDirectory(),
                        "rowlock.listeners.client.port=" + ports.get(0),
                        "rowlock.listeners.peer.port=" + ports.get(1),
                        "quarkus.http.host=127.0.0.1",
                        "quarkus.http.port=" + ports.get(2),
                        "quarkus.datasource.jdbc.url=" + postgres.url(),
                        "quarkus.datasource.username=" + postgres.user(),
                        "quarkus.datasource.password=" + postgres.password())
                .forEach(setting -> command.add(settingPrefix + setting));
        command.addAll(entryPoint);
        return command;
    }

    /** Runs a command such as {@code topic list} to its end, from the same installation. */
    public CommandResult run(String... arguments) {
        List<String> command = new ArrayList<>(program.get());
        command.addAll(entryPoint);
        command.addAll(List.of(arguments));
        return CommandResult.of(command, "");
    }

    @Override
    public int clientPort() {
        return ports.get(0);
    }

    @Override
    public Path dataDirectory() {
        return home().resolve("data");
    }
}

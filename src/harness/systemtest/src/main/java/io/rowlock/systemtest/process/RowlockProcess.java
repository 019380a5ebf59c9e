package io.rowlock.systemtest.process;

import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A Rowlock node, started from the packaged application as the README describes, or on an {@link ImageRuntime}. */
public final class RowlockProcess extends ServerProcess {
    private static final System.Logger LOG = System.getLogger(RowlockProcess.class.getName());

    private final List<String> jvmOptions;
    private final Map<String, String> settings;
    private Path jar = ProjectLayout.nodeJar();
    private @Nullable ImageRuntime runtime;
    private boolean fromTemplate;

    private RowlockProcess(Path home, List<String> jvmOptions, Map<String, String> settings) {
        super(home);
        this.jvmOptions = jvmOptions;
        this.settings = settings;
    }

    /**
     * A node on free ports with its data in {@code home/data}.
     *
     * @param settings passed on the command line as {@code -Dname=value}; wins over the ports and the data directory
     *     chosen here
     */
    public static RowlockProcess in(Path home, List<String> jvmOptions, Map<String, String> settings) {
        List<Integer> ports = FreePorts.take(4);
        Map<String, String> all = new LinkedHashMap<>();
        all.put("rowlock.data-dir", home.resolve("data").toString());
        all.put("rowlock.listeners.client.port", ports.get(0).toString());
        all.put("rowlock.listeners.peer.port", ports.get(1).toString());
        all.put("quarkus.http.port", ports.get(2).toString());
        all.put("quarkus.http.ssl-port", ports.get(3).toString());
        all.putAll(settings);
        return new RowlockProcess(home, List.copyOf(jvmOptions), all);
    }

    /** From its next start on, the node runs from this jar: for example that of an earlier release. */
    public void useJar(Path jar) {
        this.jar = jar;
    }

    /** From its next start on, the node runs on this runtime, unless it runs from another jar. */
    void useRuntime(ImageRuntime runtime) {
        this.runtime = runtime;
    }

    /** From its next start on, the node runs from its jar on the build's Java, in every tier. */
    public void useBuildsJava() {
        runtime = null;
    }

    /** Sets a value on the command line, from the next start on. */
    public void set(String name, String value) {
        settings.put(name, value);
    }

    /** Removes a value from the command line, from the next start on. */
    public void unset(String name) {
        settings.remove(name);
    }

    /** Spares the first start the set-up of its embedded PostgreSQL. A data directory that the test chose is left alone. */
    RowlockProcess withPostgresTemplate() {
        fromTemplate = !settings.containsKey("quarkus.datasource.jdbc.url")
                && dataDirectory().equals(home().resolve("data"));
        return this;
    }

    @Override
    protected void prepare() {
        if (fromTemplate) {
            PostgresTemplate.copyInto(dataDirectory());
        }
    }

    @Override
    protected List<String> command() {
        List<String> command = new ArrayList<>(nativeCommand().orElse(List.of()));
        if (!command.isEmpty()) {
            command.addAll(properties());
            return command;
        }
        if (jar.equals(ProjectLayout.nodeJar()) && NativeExecutable.configured().isPresent()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} runs from the jar, because it needs a JVM for {1}",
                    home(),
                    jvmOptions);
        }
        if (runtime != null && jar.equals(ProjectLayout.nodeJar())) {
            command.addAll(runtime.launcher());
            command.addAll(jvmOptions);
            command.removeIf(ClassArchives::isArchiveOption);
            command.addAll(properties());
            command.add(ImageFiles.MAIN_CLASS);
            return command;
        }
        command.add(java());
        command.addAll(jvmOptions);
        if (!jar.equals(ProjectLayout.nodeJar())) {
            command.removeIf(ClassArchives::isArchiveOption);
        }
        command.addAll(properties());
        command.add("-jar");
        command.add(jar.toString());
        return command;
    }

    private Optional<List<String>> nativeCommand() {
        return NativeExecutable.configured()
                .filter(any -> jar.equals(ProjectLayout.nodeJar()))
                .flatMap(executable -> executable.command(jvmOptions));
    }

    private List<String> properties() {
        return settings.entrySet().stream()
                .map(setting -> "-D" + setting.getKey() + "=" + setting.getValue())
                .toList();
    }

    /** Returns true if the node runs from a native executable, so that the JDK's tools cannot attach to it. */
    public boolean isNative() {
        return nativeCommand().isPresent();
    }

    /** Runs a command such as {@code rebuild} to its end, with this node's settings. */
    public CommandResult run(String... arguments) {
        return CommandResult.of(commandLine(arguments), "");
    }

    /** Returns the process's command line, followed by these arguments. */
    public List<String> commandLine(String... arguments) {
        List<String> command = new ArrayList<>(command());
        command.addAll(List.of(arguments));
        return command;
    }

    @Override
    public int clientPort() {
        return Integer.parseInt(setting("rowlock.listeners.client.port"));
    }

    /** The port of health and metrics. */
    public int httpPort() {
        return Integer.parseInt(setting("quarkus.http.port"));
    }

    /** The node binds it only if it has a certificate. */
    public int httpsPort() {
        return Integer.parseInt(setting("quarkus.http.ssl-port"));
    }

    @Override
    public Path dataDirectory() {
        return Path.of(setting("rowlock.data-dir"));
    }

    /** Returns the value of a setting on the command line. */
    public String setting(String name) {
        String value = settings.get(name);
        if (value == null) {
            throw new IllegalArgumentException(name + " is not on the command line");
        }
        return value;
    }

    /** The embedded PostgreSQL of this node, while it runs; also after the node itself was killed. */
    public Optional<ProcessHandle> postmaster() {
        Path file = dataDirectory().resolve("postgresql/data/postmaster.pid");
        try {
            // While PostgreSQL starts again the file is gone or empty for a moment.
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            return lines.stream()
                    .findFirst()
                    .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid.strip())))
                    .filter(ProcessHandle::isAlive);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /** How to connect to the embedded PostgreSQL of this node, while it runs. */
    public PostgresAccess postgres() {
        Path home = dataDirectory().resolve("postgresql");
        try {
            String port = Files.readString(home.resolve("port")).strip();
            return new PostgresAccess(
                    "jdbc:postgresql://127.0.0.1:" + port + "/postgres",
                    "rowlock",
                    Files.readString(home.resolve("password")).strip());
        } catch (IOException e) {
            throw new UncheckedIOException("no embedded PostgreSQL below " + home, e);
        }
    }

    /**
     * A killed node leaves its PostgreSQL running for the next start to adopt. After the last start it must be stopped
     * here.
     */
    @Override
    protected void endLeftovers() {
        postmaster().ifPresent(left -> {
            left.destroy();
            try {
                left.onExit().get(30, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (java.util.concurrent.ExecutionException | TimeoutException e) {
                left.destroyForcibly();
            }
        });
    }
}

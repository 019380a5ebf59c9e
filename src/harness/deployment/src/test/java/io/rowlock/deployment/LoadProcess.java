package io.rowlock.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.systemtest.process.ServerProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link ClientLoad} in its own JVM inside a {@link LocalKubernetes}. That JVM caches DNS records for the default 30 s. */
final class LoadProcess implements AutoCloseable {
    static final String TOPIC = "load";
    static final String TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";

    private static final String MEASURE = "measure";
    private static final String FINISH = "finish";

    private final Process process;
    private final Path log;

    LoadProcess(LocalKubernetes cluster, Installation installation) throws IOException {
        this(cluster, installation, Map.of());
    }

    /** Returns when records flow. {@code security} has further settings of the clients. */
    LoadProcess(LocalKubernetes cluster, Installation installation, Map<String, String> security) throws IOException {
        log = installation.files().resolve("clients.log");
        List<String> java = new ArrayList<>(List.of(
                ServerProcess.java(),
                "-Xmx768m",
                "-XX:TieredStopAtLevel=1",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
                "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + security.getOrDefault(TOKEN_URL, ""),
                "-cp",
                System.getProperty("java.class.path"),
                LoadProcess.class.getName(),
                "bootstrap.servers=" + installation.bootstrap()));
        security.forEach((name, value) -> java.add(name + "=" + value));
        process = new ProcessBuilder(cluster.inside(java))
                .redirectError(log.toFile())
                .start();
        request(MEASURE);
    }

    /** Runs one step of a scenario under load. Prints its duration, and the slowest acknowledgement and commit. */
    void during(String name, Step step) throws IOException {
        long start = System.nanoTime();
        step.run();
        long seconds = Math.round((System.nanoTime() - start) / 1e9);
        System.out.printf("%tT %s: %d s, %s%n", System.currentTimeMillis(), name, seconds, request(MEASURE));
    }

    interface Step {
        void run() throws IOException;
    }

    /** Stops the clients, and prints the number of records. Fails if a record is lost or duplicated, or if an operation failed. */
    void finish() throws IOException {
        System.out.println(request(FINISH));
    }

    private String request(String command) throws IOException {
        if (process.isAlive()) {
            Writer input = process.outputWriter(UTF_8);
            input.write(command + "\n");
            input.flush();
        }
        String response = process.inputReader(UTF_8).readLine();
        if (response == null) {
            throw new AssertionError("The clients failed:\n" + Files.readString(log));
        }
        return response;
    }

    /** The other JVM exits when its input ends. */
    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
    }

    /** Takes the clients' settings as {@code name=value}, and responds to each line of input with one line of output. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        Map<String, Object> settings = Stream.of(arguments)
                .map(argument -> argument.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        try (ClientLoad load = new ClientLoad(settings, TOPIC)) {
            for (String command = input.readLine(); command != null; command = input.readLine()) {
                System.out.println(command.equals(FINISH) ? load.finish() : load.takeSlowest());
            }
        }
    }
}

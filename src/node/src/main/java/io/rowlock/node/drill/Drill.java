package io.rowlock.node.drill;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Links;
import io.rowlock.admin.LogSizes;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Topics;
import io.rowlock.cli.session.ClientSession;
import io.rowlock.cli.session.Connection;
import io.rowlock.cli.terminal.InterruptOnShutdown;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.client.TopicPartition;
import io.rowlock.node.bucket.BucketSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Restores a backup into a temporary node, verifies its objects, waits until every partition can be read, and deletes the node. */
public final class Drill {

    private static final String HOST = "127.0.0.1";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration NOTE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration STALL_LIMIT = Duration.ofMinutes(5);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(60);

    private final Path root;
    private final Terminal terminal;
    private final DrillProcesses processes;
    private final DrillLogin login = new DrillLogin();

    public Drill(Path directory, Terminal terminal) {
        this.root = directory.toAbsolutePath().normalize();
        this.terminal = terminal;
        this.processes = new DrillProcesses(root);
    }

    /**
     * Returns the exit code.
     *
     * @param choice the options of {@code restore} that select the backup
     * @param serve whether the node runs until the process is interrupted
     */
    public int run(BucketSettings source, List<String> choice, boolean serve) throws IOException {
        try (InterruptOnShutdown signals = new InterruptOnShutdown();
                DrillDirectory directory = DrillDirectory.open(root)) {
            long began = System.nanoTime();
            List<String> restore =
                    new ArrayList<>(List.of("restore", "--from=" + source.url(), "--nodes=1", "--within-drill"));
            restore.addAll(choice);
            restore.addAll(directory.settings());
            int code = runToEnd(processes.of(restore, variablesOfRestore(source)));
            Duration restoring = Duration.ofNanos(System.nanoTime() - began);
            if (code == 0) {
                code = runToEnd(processes.of(List.of("check", "--bucket=" + directory.bucketUrl()), Map.of()));
            }
            if (code == 0) {
                runNode(directory, restoring, serve);
            }
            return code;
        } catch (CommandException e) {
            terminal.note(String.valueOf(e.getMessage()));
            return e.reason() == CommandException.Reason.USAGE ? 2 : 1;
        }
    }

    /** Passes the keys as variables, because other users can see a command line. */
    private Map<String, String> variablesOfRestore(BucketSettings source) {
        Map<String, String> variables = new HashMap<>(login.variables());
        BiConsumer<String, @Nullable String> pass =
                (name, value) -> variables.compute("ROWLOCK_OBJECT_STORAGE_" + name, (key, none) -> value);
        pass.accept("ENDPOINT", source.endpoint());
        pass.accept("REGION", source.region());
        pass.accept("ACCESS_KEY", source.accessKey());
        pass.accept("SECRET_KEY", source.secretKey());
        return variables;
    }

    private static int runToEnd(ProcessBuilder command) throws IOException {
        Process process = command.inheritIO().start();
        try {
            return AdminSession.await(process.onExit(), "run the drill").exitValue();
        } finally {
            stop(process);
        }
    }

    private void runNode(DrillDirectory directory, Duration restoring, boolean serve) throws IOException {
        long began = System.nanoTime();
        List<String> settings = new ArrayList<>(directory.settings());
        String address;
        String console;
        try (ServerSocket client = freePort();
                ServerSocket peer = freePort();
                ServerSocket http = freePort()) {
            settings.addAll(List.of(
                    "--rowlock.listeners.client.port=" + client.getLocalPort(),
                    "--rowlock.listeners.peer.port=" + peer.getLocalPort(),
                    "--quarkus.http.port=" + http.getLocalPort(),
                    "--quarkus.http.host=" + HOST));
            address = HOST + ":" + client.getLocalPort();
            console = "http://" + HOST + ":" + http.getLocalPort() + "/";
        }
        terminal.note("Starting the drill's node. Its log is " + directory.log() + ".");
        Process node = processes
                .of(settings, login.variables())
                .redirectErrorStream(true)
                .redirectOutput(directory.log())
                .start();
        try (ClientSession session = new Connection(login.clientProperties(address), REQUEST_TIMEOUT).open()) {
            Map<TopicPartition, Offsets.Range> ranges = awaitPartitions(session, node);
            Duration took = restoring.plusNanos(System.nanoTime() - began);
            // The links have lost their settings, and their topics would stay read-only.
            Links.list(session)
                    .forEach(link -> Links.failOver(session, link.name(), List.of(), STALL_LIMIT, reasons -> {}));
            report(ranges, took);
            if (serve) {
                terminal.note("The node serves clients at " + address + " and the console at " + console + ". "
                        + login.instructions() + " Press Ctrl-C to end the drill.");
                AdminSession.await(node.onExit(), "run the drill");
                throw nodeExited(node);
            }
        } finally {
            stop(node);
        }
    }

    private static ServerSocket freePort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private Map<TopicPartition, Offsets.Range> awaitPartitions(ClientSession session, Process node) {
        String state = "The node is starting.";
        long changed = System.nanoTime();
        long noted = changed;
        while (node.isAlive()) {
            String before = state;
            try {
                List<Topics.Partition> all = Topics.flatten(Topics.all(session));
                Map<TopicPartition, Offsets.Range> ranges = Offsets.ranges(session, all, false);
                if (ranges.size() == all.size()) {
                    return ranges;
                }
                LogSizes sizes = new LogSizes(session);
                sizes.update(session.cluster().live(), null);
                long bytes = all.stream()
                        .flatMap(each -> sizes.of(each.id()).values().stream())
                        .mapToLong(Long::longValue)
                        .sum();
                state = ranges.size() + " of " + all.size() + " partitions can be read, and the node has " + bytes
                        + " bytes.";
            } catch (CommandException e) {
                if (e.reason() != CommandException.Reason.UNAVAILABLE) {
                    throw e;
                }
            }
            long now = System.nanoTime();
            changed = state.equals(before) ? changed : now;
            if (now - changed > STALL_LIMIT.toNanos()) {
                throw CommandException.failed("The drill has made no progress for " + STALL_LIMIT.toMinutes()
                        + " minutes. " + state + " See its log.");
            }
            if (now - noted > NOTE_INTERVAL.toNanos()) {
                terminal.note(state);
                noted = now;
            }
            AdminSession.pause(POLL_INTERVAL);
        }
        throw nodeExited(node);
    }

    private static CommandException nodeExited(Process node) {
        return CommandException.failed("The drill's node has exited with code " + node.exitValue() + ". See its log.");
    }

    private void report(Map<TopicPartition, Offsets.Range> ranges, Duration took) {
        Map<String, LongSummaryStatistics> topics = ranges.entrySet().stream()
                .collect(Collectors.groupingBy(
                        each -> each.getKey().topic(),
                        TreeMap::new,
                        Collectors.summarizingLong(
                                each -> each.getValue().end() - each.getValue().start())));
        Output output = new Output(terminal, false);
        output.table(
                topics.entrySet().stream()
                        .map(each -> new Row()
                                .with("topic", each.getKey())
                                .with("partitions", each.getValue().getCount())
                                .with("offsets", each.getValue().getSum()))
                        .toList(),
                "The backup has no topics.");
        output.done(
                new Row(), "The drill has passed. The restore and the node's start took " + took.toSeconds() + " s.");
    }

    /** Also waits after an interrupt, because the directory is deleted next. */
    private static void stop(Process process) {
        process.destroy();
        process.onExit()
                .completeOnTimeout(process, STOP_LIMIT.toSeconds(), TimeUnit.SECONDS)
                .join();
        process.destroyForcibly().onExit().join();
    }
}

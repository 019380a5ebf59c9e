package io.rowlock.bench.measure;

import static java.util.Objects.requireNonNull;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Samples the CPU time of running brokers with async-profiler. Not thread-safe. */
public final class Profiler {
    private static final Path HOME = ProjectLayout.root().resolve("src/harness/bench/target/profiles");
    private static final Path LIBRARY = HOME.resolve("libasyncProfiler.so");

    private Profiler() {}

    /**
     * The stacks of all brokers during {@code work}, in the collapsed format. They stay in files that begin with {@code name}.
     *
     * @throws IllegalStateException if a broker does not take the profiler
     */
    public static List<String> stacks(BenchTarget target, String name, Runnable work) {
        return stacksOfEach(target.servers().stream().map(ServerProcess::pid).toList(), name, work).stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Like {@link #stacks}, with a separate result for each process id. */
    public static List<List<String>> stacksOfEach(List<Long> jvms, String name, Runnable work) {
        try {
            unpack();
            for (long pid : jvms) {
                sendCommand(pid, "start,event=cpu,interval=1ms");
            }
            work.run();
            List<List<String>> stacks = new ArrayList<>();
            for (long pid : jvms) {
                Path file = HOME.resolve(name + "-" + stacks.size() + ".collapsed");
                sendCommand(pid, "stop,collapsed,file=" + file);
                stacks.add(Files.readAllLines(file));
            }
            return stacks;
        } catch (IOException | AttachNotSupportedException | AgentLoadException | AgentInitializationException e) {
            throw new IllegalStateException("cannot profile " + name, e);
        }
    }

    private static void unpack() throws IOException {
        if (!Files.exists(LIBRARY)) {
            String platform = System.getProperty("os.arch").equals("aarch64") ? "/linux-arm64/" : "/linux-x64/";
            Files.createDirectories(HOME);
            try (InputStream packed =
                    requireNonNull(Profiler.class.getResourceAsStream(platform + LIBRARY.getFileName()))) {
                Files.copy(packed, LIBRARY);
            }
        }
    }

    private static void sendCommand(long pid, String command)
            throws IOException, AttachNotSupportedException, AgentLoadException, AgentInitializationException {
        VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
        try {
            jvm.loadAgentPath(LIBRARY.toString(), command);
        } finally {
            jvm.detach();
        }
    }
}

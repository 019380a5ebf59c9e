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
        try {
            unpack();
            for (ServerProcess server : target.servers()) {
                sendCommand(server, "start,event=cpu,interval=1ms");
            }
            work.run();
            List<String> stacks = new ArrayList<>();
            for (int i = 0; i < target.servers().size(); i++) {
                Path file = HOME.resolve(name + "-" + i + ".collapsed");
                sendCommand(target.servers().get(i), "stop,collapsed,file=" + file);
                stacks.addAll(Files.readAllLines(file));
            }
            return stacks;
        } catch (IOException | AttachNotSupportedException | AgentLoadException | AgentInitializationException e) {
            throw new IllegalStateException("cannot profile " + target.name(), e);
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

    private static void sendCommand(ServerProcess server, String command)
            throws IOException, AttachNotSupportedException, AgentLoadException, AgentInitializationException {
        VirtualMachine jvm = VirtualMachine.attach(Long.toString(server.pid()));
        try {
            jvm.loadAgentPath(LIBRARY.toString(), command);
        } finally {
            jvm.detach();
        }
    }
}

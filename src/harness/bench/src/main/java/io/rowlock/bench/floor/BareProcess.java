package io.rowlock.bench.floor;

import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.ServerProcess;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A {@link BareBroker} as a child process. */
public final class BareProcess extends ServerProcess {
    private final List<Integer> ports;
    private final int index;
    private final List<String> jvmOptions;
    private final boolean syncs;
    private final @Nullable PostgresAccess postgres;

    /**
     * @param ports of all nodes, among which this one has {@code place}
     * @param postgres for commits; null where there are none
     */
    public BareProcess(
            Path home,
            List<Integer> ports,
            int place,
            List<String> jvmOptions,
            boolean syncs,
            @Nullable PostgresAccess postgres) {
        super(home);
        this.ports = ports;
        this.index = place;
        this.jvmOptions = jvmOptions;
        this.syncs = syncs;
        this.postgres = postgres;
    }

    public Optional<PostgresAccess> postgres() {
        return Optional.ofNullable(postgres);
    }

    @Override
    protected List<String> command() {
        // It runs in another directory than this process.
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of(java(), "-cp", classPath));
        command.addAll(jvmOptions);
        postgres().map(BareCommits::properties).ifPresent(command::addAll);
        command.add(BareBroker.class.getName());
        command.addAll(List.of(dataDirectory().toString(), Boolean.toString(syncs), Integer.toString(index)));
        ports.forEach(port -> command.add(port.toString()));
        return command;
    }

    @Override
    public int clientPort() {
        return ports.get(index);
    }

    @Override
    public Path dataDirectory() {
        return home().resolve("data");
    }
}

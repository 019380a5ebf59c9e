package io.rowlock.cli;

import io.rowlock.broker.ClusterInProcess;
import io.rowlock.broker.partition.storage.Durability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The base of the tests that run commands against one broker in this process. */
public abstract class OnOneNode {

    private static @Nullable ClusterInProcess cluster;

    @BeforeAll
    static void startNode(@TempDir Path data) throws IOException {
        cluster = new ClusterInProcess(data, 1, Durability.ASYNC, Map.of("group.initial.rebalance.delay.ms", "0"));
    }

    @AfterAll
    static void stopNode() throws IOException {
        Objects.requireNonNull(cluster).close();
    }

    protected static String bootstrap() {
        return Objects.requireNonNull(cluster).node(1).bootstrap();
    }

    protected static CommandRun command() {
        return new CommandRun(bootstrap());
    }

    /** Returns the output of a command that must succeed. */
    protected static String run(String line, String... more) {
        return command().run(line, more).out();
    }

    /** Returns the errors of a command that must fail with this exit code. */
    protected static String fail(int exitCode, String line, String... more) {
        return command().start(line, more).expect(exitCode).err();
    }
}

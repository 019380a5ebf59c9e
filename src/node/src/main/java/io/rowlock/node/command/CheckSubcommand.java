package io.rowlock.node.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.log.check.CheckCommand;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.WorkerPool;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Parses the arguments of {@link CheckCommand}. */
@RegisterForReflection
@Command(
        name = "check",
        customSynopsis = "rowlock check DIRECTORY [--topic NAME] [--partition NUMBER] [--segments] [--json]",
        description = "Verify the data directory of a stopped node. Changes nothing.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:No damage", "1:Damage found", "2:The directory could not be checked"})
final class CheckSubcommand implements Callable<Integer> {

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "DIRECTORY", description = "The data directory.")
    Path directory = Path.of("");

    @Option(names = "--topic", paramLabel = "NAME", description = "Check only this topic.")
    @Nullable
    String topic;

    @Option(names = "--partition", paramLabel = "NUMBER", description = "Check only partitions with this number.")
    @Nullable
    Integer partition;

    @Option(names = "--segments", description = "Print a line for each segment.")
    boolean segments;

    @Option(names = "--json", description = "Print one JSON object instead of text.")
    boolean json;

    @Override
    public Integer call() throws Exception {
        CheckCommand.Options options = options();
        int threads = Runtime.getRuntime().availableProcessors();
        try (WorkerPool workers = new WorkerPool("rowlock-check", threads, Throwable::printStackTrace)) {
            return new CheckCommand(new RealDisk(), new SystemClock(), workers, System.out, System.err)
                    .run(directory, options);
        }
    }

    CheckCommand.Options options() {
        if (partition != null && partition < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--partition is " + partition + ": write a number of 0 or more.");
        }
        return new CheckCommand.Options(topic, partition, segments, json);
    }
}

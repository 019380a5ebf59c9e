package io.rowlock.node.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.log.check.CheckCommand;
import io.rowlock.node.backup.BackupException;
import io.rowlock.node.backup.BucketCheck;
import io.rowlock.node.bucket.BucketSettings;
import io.rowlock.node.bucket.ObjectStores;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.WorkerPool;
import io.rowlock.ports.objects.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** Parses the arguments of {@link CheckCommand} and of {@link BucketCheck}. */
@RegisterForReflection
@Command(
        name = "check",
        customSynopsis = {
            "rowlock check DIRECTORY [--topic NAME] [--partition NUMBER] [--segments] [--json]",
            "       rowlock check DIRECTORY --repair [OPTION]...",
            "       rowlock check --bucket URL [--cluster ID] [--SETTING=VALUE]..."
        },
        description = {
            "Verify the data directory of a stopped node, or the newest backup in a bucket.",
            "Only --repair changes anything. It prints its steps, and asks first."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:No damage, or none remains",
            "1:Damage found",
            "2:The directory or the bucket could not be checked"
        })
final class CheckSubcommand implements Callable<Integer> {

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "DIRECTORY", arity = "0..1", description = "The data directory.")
    @Nullable
    Path directory;

    @Option(
            names = "--bucket",
            paramLabel = "URL",
            description = "Check the backup at this rowlock.object-storage.url.")
    @Nullable
    String bucket;

    @Option(names = "--cluster", paramLabel = "ID", description = "Needed if the URL has several clusters.")
    @Nullable
    String cluster;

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

    @Mixin
    RepairOptions repair = new RepairOptions();

    @Unmatched
    List<String> settingArguments = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        if (bucket != null) {
            return checkBucket(bucket);
        }
        if (directory == null) {
            throw new ParameterException(spec.commandLine(), "Name a DIRECTORY, or a backup with --bucket.");
        }
        if (cluster != null || !settingArguments.isEmpty()) {
            String extra =
                    cluster != null ? "--cluster" : settingArguments.get(0).replaceFirst("(?s)=.*", "");
            throw new ParameterException(spec.commandLine(), "The check of a directory does not take '" + extra + "'.");
        }
        CheckCommand.Options options = options();
        int threads = Runtime.getRuntime().availableProcessors();
        try (WorkerPool workers = new WorkerPool("rowlock-check", threads, Throwable::printStackTrace)) {
            if (repair.isRequested(spec.commandLine())) {
                return repair.run(spec.commandLine(), directory, options, workers);
            }
            return new CheckCommand(new RealDisk(), new SystemClock(), workers, System.out, System.err)
                    .run(directory, options);
        }
    }

    private int checkBucket(String url) throws InterruptedException {
        if (directory != null
                || topic != null
                || partition != null
                || segments
                || json
                || repair.isRequested(spec.commandLine())) {
            throw new ParameterException(spec.commandLine(), "--bucket takes only --cluster and settings.");
        }
        CommandSettings.apply(spec, settingArguments);
        System.setProperty("rowlock.object-storage.url", url);
        BucketSettings settings = NodeConfigReader.read().settings().bucket();
        if (settings == null) {
            throw new ParameterException(spec.commandLine(), "--bucket is empty: write the backup's URL.");
        }
        try (ObjectStore store = ObjectStores.open(settings)) {
            boolean intact =
                    new BucketCheck(store, new SystemClock(), spec.commandLine().getOut()).run(cluster);
            return intact ? CheckCommand.INTACT : CheckCommand.DAMAGED;
        } catch (BackupException e) {
            spec.commandLine().getErr().println(e.getMessage());
        } catch (IOException e) {
            spec.commandLine().getErr().println("The backup cannot be checked: " + e.getMessage());
        }
        return CheckCommand.NOT_CHECKED;
    }

    CheckCommand.Options options() {
        if (partition != null && partition < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--partition is " + partition + ": write a number of 0 or more.");
        }
        return new CheckCommand.Options(topic, partition, segments, json);
    }
}

package io.rowlock.node.boot;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.node.backup.BackupException;
import io.rowlock.node.backup.BackupException.Subject;
import io.rowlock.node.backup.Restore;
import io.rowlock.node.backup.RestoreDirectory;
import io.rowlock.node.backup.RestoreGuards;
import io.rowlock.node.backup.RestoreOptions;
import io.rowlock.node.bucket.BucketSettings;
import io.rowlock.node.bucket.ObjectStores;
import io.rowlock.node.command.CommandSettings;
import io.rowlock.node.config.ListenerSettings;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.node.drill.Drill;
import io.rowlock.ports.Disk;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.store.database.DatabaseUrl;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** Parses the arguments of a {@link Restore}, and opens the buckets and the data directory for it. */
@RegisterForReflection
@Command(
        name = "restore",
        customSynopsis = "rowlock restore --from URL [OPTION]... [--SETTING=VALUE]...",
        description = {
            "Create a new cluster from a backup in a bucket.",
            "Run it once, with the settings of one new node, and then start the nodes. Repeat it to continue after an"
                    + " interruption. See docs/manage/backup-and-restore.md.",
            "With --drill, it restores into a temporary node instead, and uses only the settings that open the bucket.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Done; the nodes can start",
            "1:A bucket cannot be used, or has no usable backup",
            "2:Invalid setting or argument",
            "3:The data directory is in use or is not new",
            "4:PostgreSQL cannot be used, or holds a cluster"
        })
final class RestoreCommand implements Callable<Integer> {

    private static final String NEXT_STEPS =
            "Start the nodes. Attach each application's database before its consumers start,"
                    + " so that the nodes lower the SQL positions that are beyond the restored end offsets.";

    private static final int DRILL_MAX_AGE_MINUTES = 60;

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--from",
            paramLabel = "URL",
            required = true,
            description = "The original's rowlock.object-storage.url. It is only read.")
    String from = "";

    @Option(
            names = "--from-region",
            paramLabel = "REGION",
            description = "The region of that bucket. Default: rowlock.object-storage.region.")
    @Nullable
    String fromRegion;

    @Option(
            names = "--cluster",
            paramLabel = "ID",
            description = "The original's id. Needed if the URL has several clusters.")
    @Nullable
    String cluster;

    @Option(names = "--manifest", paramLabel = "NUMBER", description = "Restore this backup instead of the newest.")
    @Nullable
    Long manifest;

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description = "Restore the newest backup that began before this time, such as 2026-03-01T14:30:00Z.")
    @Nullable
    String before;

    @Option(
            names = "--nodes",
            paramLabel = "ID",
            split = ",",
            description =
                    "The new cluster's nodes. Default: this node has all partitions until the original nodes start.")
    Set<Integer> nodes = new HashSet<>();

    @Option(names = "--ignore-damage", description = "Read all objects, and restore what is intact at its offsets.")
    boolean ignoreDamage;

    @Option(names = "--dry-run", description = "Print what the backup has. Change nothing.")
    boolean dryRun;

    @Option(
            names = "--drill",
            paramLabel = "DIRECTORY",
            description = "Test the backup with a temporary node in this new directory.")
    @Nullable
    Path drill;

    @Option(names = "--serve", description = "Let the drill's node serve clients on this machine until Ctrl-C.")
    boolean serve;

    @Option(
            names = "--max-age-minutes",
            paramLabel = "NUMBER",
            description = "Fail if the recoverable time is older. Default: 60 in a drill of the newest backup.")
    @Nullable
    Integer maxAgeMinutes;

    @Option(names = "--without-security", description = "Restore a secured cluster although this node needs no login.")
    boolean allowsOpen;

    /** A drill runs this command for its own node, to which no operator must attach a database. */
    @Option(names = "--within-drill", hidden = true)
    boolean isWithinDrill;

    @Unmatched
    List<String> settingArguments = new ArrayList<>();

    private final Terminal terminal;

    RestoreCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Instant limit = checkArguments();
        CommandSettings.apply(spec, settingArguments);
        if (drill != null) {
            return runDrill(drill);
        }
        NodeSettings settings = NodeConfigReader.read().settings();
        try {
            run(
                    settings,
                    new RestoreOptions(
                            cluster,
                            manifest,
                            limit,
                            settings.nodeId(),
                            nodes,
                            ignoreDamage,
                            settings.broker(),
                            isWithinDrill));
            return ExitCode.OK.code();
        } catch (BackupException e) {
            throw withExitCode(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BackupException rejection ? withExitCode(rejection) : e;
        }
    }

    private int runDrill(Path directory) throws IOException {
        System.setProperty("rowlock.object-storage.url", from);
        BucketSettings source = NodeConfigReader.read().settings().bucket();
        if (source == null) {
            throw new ParameterException(spec.commandLine(), "--from is empty: write the backup's URL.");
        }
        List<String> choice = new ArrayList<>(ignoreDamage ? List.of("--ignore-damage") : List.of());
        BiConsumer<String, @Nullable Object> pass =
                (option, value) -> choice.addAll(value == null ? List.of() : List.of(option + "=" + value));
        pass.accept("--cluster", cluster);
        pass.accept("--manifest", manifest);
        pass.accept("--before", before);
        if (maxAgeMinutes == null && manifest == null && before == null) {
            pass.accept("--max-age-minutes", DRILL_MAX_AGE_MINUTES);
        }
        pass.accept("--max-age-minutes", maxAgeMinutes);
        return new Drill(directory, terminal).run(source.withRegion(fromRegion), choice, serve);
    }

    /** Returns the time of {@code --before}. */
    private @Nullable Instant checkArguments() {
        if (drill == null ? serve : dryRun || !nodes.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "--serve needs --drill, which takes neither --nodes nor --dry-run.");
        }
        if (nodes.stream().anyMatch(id -> id < 0)) {
            throw new ParameterException(spec.commandLine(), "A node id is negative: write numbers of 0 or more.");
        }
        if (maxAgeMinutes != null && maxAgeMinutes < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--max-age-minutes is " + maxAgeMinutes + ": write a number of 0 or more.");
        }
        if (fromRegion != null && !fromRegion.matches("[A-Za-z0-9][\\w-]{0,62}")) {
            throw new ParameterException(
                    spec.commandLine(), "--from-region is '" + fromRegion + "': write a name such as eu-west-1.");
        }
        if (manifest != null && before != null) {
            throw new ParameterException(
                    spec.commandLine(), "--manifest and --before exclude each other: give one of them.");
        }
        try {
            return before == null ? null : OffsetDateTime.parse(before).toInstant();
        } catch (DateTimeParseException e) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--before is '" + before + "': write a time with its zone, such as 2026-03-01T14:30:00Z.",
                    e);
        }
    }

    private static StartupException withExitCode(BackupException rejection) {
        ExitCode code = switch (rejection.subject()) {
            case BUCKET -> ExitCode.UNEXPECTED;
            case ARGUMENTS -> ExitCode.CONFIGURATION;
            case DIRECTORY -> ExitCode.DATA_DIRECTORY;
            case DATABASE -> ExitCode.DATABASE;
        };
        return new StartupException(code, String.valueOf(rejection.getMessage()), rejection);
    }

    private void run(NodeSettings settings, RestoreOptions options) throws Exception {
        BucketSettings own = settings.bucket();
        if (own == null) {
            throw new BackupException(
                    Subject.ARGUMENTS,
                    "The restored cluster needs a bucket, from which its nodes download the records: set"
                            + " rowlock.object-storage.url here and on every node. It may be the URL of --from.");
        }
        try (ObjectStore source = ObjectStores.open(own.withUrl(from).withRegion(fromRegion));
                ObjectStore target = ObjectStores.open(own)) {
            Restore restore = new Restore(
                    source,
                    target,
                    options,
                    new RestoreGuards(
                            settings.listeners(false).stream().anyMatch(ListenerSettings::authenticates),
                            allowsOpen,
                            maxAgeMinutes == null ? null : Duration.ofMinutes(maxAgeMinutes)),
                    new SystemClock(),
                    spec.commandLine().getOut());
            if (dryRun) {
                restore.preview();
            } else {
                restore(restore, settings);
                if (!isWithinDrill) {
                    spec.commandLine().getOut().println(NEXT_STEPS);
                }
            }
        }
    }

    private void restore(Restore restore, NodeSettings settings) throws Exception {
        RestoreDirectory directory = new RestoreDirectory(
                new RealDisk(), settings.dataDir().toAbsolutePath().normalize());
        DatabaseApplication.Task task =
                (database, migration) -> restore.run(database, migration, directory::requireUnused);
        PrintWriter out = spec.commandLine().getOut();
        if (settings.databaseUrl() != null) {
            out.println("Database: " + DatabaseUrl.withoutSecrets(settings.databaseUrl()));
            DatabaseApplication.execute(task, settings, null);
            return;
        }
        if (!Set.of(settings.nodeId()).containsAll(nodes)) {
            throw new BackupException(
                    Subject.ARGUMENTS,
                    "--nodes names other nodes than " + settings.nodeId()
                            + ", but no database is configured: set quarkus.datasource.jdbc.url as for the nodes.");
        }
        if (!EmbeddedPostgres.existsIn(directory.path())) {
            directory.requireUnused();
        }
        try (Disk.DiskLock lock = directory.lock()) {
            out.println("Database: the embedded PostgreSQL in " + directory.path());
            DatabaseApplication.execute(task, settings, new EmbeddedPostgresStep(directory.path()));
        }
    }
}

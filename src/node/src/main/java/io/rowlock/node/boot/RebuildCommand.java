package io.rowlock.node.boot;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.node.command.CommandSettings;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.node.rebuild.Inventory;
import io.rowlock.node.rebuild.InventoryReader;
import io.rowlock.node.rebuild.Rebuild;
import io.rowlock.node.rebuild.RebuildException;
import io.rowlock.node.rebuild.RebuildOptions;
import io.rowlock.ports.Disk;
import io.rowlock.ports.RealDisk;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.store.database.DatabaseUrl;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** Parses the arguments of a {@link Rebuild}, and reads the data directories for it. */
@RegisterForReflection
@Command(
        name = "rebuild",
        customSynopsis = "rowlock rebuild [OPTION]... [--SETTING=VALUE]... [[NODE_ID=]DIRECTORY]...",
        description = {
            "Rebuild a lost database from the data directories of stopped nodes.",
            "Run it once on each node with that node's settings, or once with all directories. The run that adds the last"
                    + " directory writes the cluster. See docs/manage/postgresql-failover.md#rebuild-a-lost-database.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Done; the last line says whether more directories are needed",
            "2:Invalid setting or argument",
            "3:A directory is in use, unreadable, or conflicts with another",
            "4:PostgreSQL cannot be used, or holds a cluster that is in use"
        })
final class RebuildCommand implements Callable<Integer> {

    private static final Pattern WITH_NODE_ID = Pattern.compile("(\\d{1,9})=(.+)");

    /** @param nodeId null if the argument gives none */
    private record Directory(Path path, @Nullable Integer nodeId) {}

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "[NODE_ID=]DIRECTORY",
            description = "Default: rowlock.data-dir. NODE_ID is needed only if the directory does not record it.")
    List<String> directories = new ArrayList<>();

    @Option(names = "--dry-run", description = "Print what can and cannot be recovered. Change nothing.")
    boolean dryRun;

    @Option(
            names = "--without-node",
            paramLabel = "ID",
            split = ",",
            description = "Do not wait for this node, whose data is lost.")
    Set<Integer> withoutNodes = new HashSet<>();

    @Option(
            names = "--nodes",
            paramLabel = "ID",
            split = ",",
            description = "Also wait for these nodes, though no directory names them.")
    Set<Integer> nodes = new HashSet<>();

    @Option(
            names = "--skip-topic",
            paramLabel = "NAME_OR_ID",
            split = ",",
            description = "Do not restore this topic. Its directories stay on disk.")
    Set<String> skippedTopics = new HashSet<>();

    @Unmatched
    List<String> settingArguments = new ArrayList<>();

    private final List<Disk.DiskLock> locks = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        applyArguments();
        try {
            run(NodeConfigReader.read().settings());
            return ExitCode.OK.code();
        } catch (RebuildException e) {
            throw withExitCode(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RebuildException rejection ? withExitCode(rejection) : e;
        } finally {
            for (Disk.DiskLock lock : locks) {
                lock.close();
            }
        }
    }

    private static StartupException withExitCode(RebuildException rejection) {
        ExitCode code = switch (rejection.subject()) {
            case ARGUMENTS -> ExitCode.CONFIGURATION;
            case DIRECTORY -> ExitCode.DATA_DIRECTORY;
            case DATABASE -> ExitCode.DATABASE;
        };
        return new StartupException(code, String.valueOf(rejection.getMessage()), rejection);
    }

    private void applyArguments() {
        if (nodes.stream().anyMatch(id -> id < 0) || withoutNodes.stream().anyMatch(id -> id < 0)) {
            throw new ParameterException(spec.commandLine(), "A node id is negative: write numbers of 0 or more.");
        }
        CommandSettings.apply(spec, settingArguments);
    }

    private void run(NodeSettings settings) throws Exception {
        List<Directory> given = directories.isEmpty()
                ? List.of(new Directory(settings.dataDir().toAbsolutePath().normalize(), null))
                : directories.stream().map(RebuildCommand::parse).toList();
        boolean embedded = settings.databaseUrl() == null;
        List<Inventory> inventories = new ArrayList<>();
        for (Directory directory : given) {
            InventoryReader reader = new InventoryReader(new RealDisk(), directory.path());
            if (!dryRun || embedded) {
                locks.add(reader.lock());
            }
            inventories.add(
                    directories.isEmpty() ? reader.readOwn(settings.nodeId()) : reader.read(directory.nodeId()));
        }
        PrintWriter out = spec.commandLine().getOut();
        Rebuild rebuild = new Rebuild(inventories, new RebuildOptions(dryRun, nodes, withoutNodes, skippedTopics), out);
        Path home = given.get(0).path();
        if (embedded) {
            rebuild.requireSingleNode();
        }
        out.println("Database: "
                + (settings.databaseUrl() == null
                        ? "the embedded PostgreSQL in " + home
                        : DatabaseUrl.withoutSecrets(settings.databaseUrl())));
        if (embedded && dryRun && !EmbeddedPostgres.existsIn(home)) {
            rebuild.preview();
        } else {
            DatabaseApplication.execute(rebuild::run, settings, embedded ? new EmbeddedPostgresStep(home) : null);
        }
    }

    private static Directory parse(String argument) {
        Matcher withId = WITH_NODE_ID.matcher(argument);
        boolean hasId = withId.matches();
        Path path = Path.of(hasId ? withId.group(2) : argument);
        return new Directory(path.toAbsolutePath().normalize(), hasId ? Integer.valueOf(withId.group(1)) : null);
    }
}

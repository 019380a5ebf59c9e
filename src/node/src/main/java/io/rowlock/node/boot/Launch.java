package io.rowlock.node.boot;

import io.rowlock.log.LogEnvironment;
import io.rowlock.log.file.FileHandleCache;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.ports.PermissionRepairingDisk;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.postgres.EmbeddedPostgres;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The startup steps before Quarkus: reading the settings, locking the data directory and launching the embedded
 * PostgreSQL. {@link RowlockApplication} continues from there.
 *
 * @param begunAtMillis wall-clock time when the process began
 * @param embedded null for an external PostgreSQL
 */
record Launch(
        long begunAtMillis,
        NodeSettings settings,
        List<String> warnings,
        LogEnvironment environment,
        StartupSteps steps,
        DirectoryStep directory,
        ClusterGuard guard,
        @Nullable EmbeddedPostgresStep embedded) {

    /** @param argumentNames the names of the settings on the command line */
    static Launch begin(List<String> argumentNames) throws Exception {
        SystemClock clock = new SystemClock();
        // ProcessHandle's start time is up to 1 s early, because Linux reports its boot time in whole seconds.
        long begunAtMillis =
                clock.wallMillis() - ManagementFactory.getRuntimeMXBean().getUptime();
        DnsCache.shorten();
        NodeConfigReader.Result config = NodeConfigReader.read(argumentNames);
        config.requireAllUsed();
        NodeSettings settings = config.settings();
        settings.checkLogins();
        settings.httpServer().forQuarkus().forEach(System::setProperty);
        LogEnvironment environment = new LogEnvironment(
                new PermissionRepairingDisk(new RealDisk(), settings.dataDir()),
                clock,
                new SystemRandom(),
                new FileHandleCache(settings.openFiles()));
        StartupSteps steps = new StartupSteps(clock);
        DirectoryStep directory =
                new DirectoryStep(environment, settings.dataDir(), settings.journalDir(), settings.nodeId());
        steps.start(directory);
        settings.checkDiskSize(
                environment.disk().totalBytes(directory.directory().root()));
        ClusterGuard guard = ClusterGuard.of(
                environment.disk(),
                directory.directory().root(),
                settings.nodeId(),
                directory.seen().latest());
        KeyConversionStep.startAll(settings.pemKeyStores(), steps);
        EmbeddedPostgresStep embedded = null;
        if (settings.databaseUrl() == null) {
            guard.checkEmbedded();
            if (!EmbeddedPostgres.existsIn(directory.directory().root())) {
                // The log holds its lines back until Quarkus has started.
                System.out.println(
                        "This is the first start, which takes longer because it creates the embedded PostgreSQL.");
            }
            embedded = new EmbeddedPostgresStep(directory.directory().root());
            steps.start(embedded);
        }
        return new Launch(begunAtMillis, settings, config.warnings(), environment, steps, directory, guard, embedded);
    }
}

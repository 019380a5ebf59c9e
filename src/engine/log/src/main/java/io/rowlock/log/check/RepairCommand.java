package io.rowlock.log.check;

import io.rowlock.log.CorruptLogException;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.directory.ForeignDirectories;
import io.rowlock.log.directory.StoppedDirectory;
import io.rowlock.log.journal.JournalDirectory;
import io.rowlock.log.journal.JournalDirectoryException;
import io.rowlock.log.journal.JournalReader;
import io.rowlock.ports.Disk;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Checks the data directory of a stopped node, prints the steps of its repair, and applies them. Has the exit codes of {@link CheckCommand}. */
public final class RepairCommand {

    /** What a repair may give up. Without any of them, it only deletes files that a start rebuilds. */
    public enum Loss {
        /** The first damaged batch of a log, and all later ones. */
        LOG_END,
        /** The records of a log's missing first segments. */
        FIRST_SEGMENTS,
        /** The checksums of transaction indexes that do not match, and that damaged batches keep a start from rebuilding. */
        TRANSACTION_CHECKSUMS,
        /** The journal, and with it every ISR membership. */
        JOURNAL,
        /** Every ISR membership. */
        ISR
    }

    private final LogEnvironment environment;
    private final Executor workers;
    private final PrintStream out;
    private final PrintStream err;

    /** @param workers see {@link DirectoryCheck#run} */
    public RepairCommand(LogEnvironment environment, Executor workers, PrintStream out, PrintStream err) {
        this.environment = environment;
        this.workers = workers;
        this.out = out;
        this.err = err;
    }

    /**
     * Returns the exit code.
     *
     * @param confirmation returns only if the user agrees to the printed steps; null for a dry run
     */
    public int run(Path root, CheckCommand.Options selection, Set<Loss> accepted, @Nullable Runnable confirmation) {
        Disk disk = environment.disk();
        try {
            // Neither a lock file nor a replay may appear in a directory that is not a node's.
            disk.readAll(root.resolve(DirectoryCheck.META));
            ForeignDirectories.requireNotForeign(disk, root);
            try (Disk.DiskLock lock = disk.tryLock(root.resolve(".lock"))) {
                if (lock == null) {
                    err.println(root + " is in use by a node. Stop the node first.");
                    return CheckCommand.NOT_CHECKED;
                }
                return repair(root, selection, accepted, confirmation);
            }
        } catch (NoSuchFileException | NotDirectoryException e) {
            err.println(CheckCommand.notADataDirectory(root, e));
        } catch (IOException e) {
            err.println(root + " cannot be repaired: " + e + ". Correct that, and repeat the command.");
        }
        return CheckCommand.NOT_CHECKED;
    }

    private int repair(Path root, CheckCommand.Options selection, Set<Loss> accepted, @Nullable Runnable confirmation)
            throws IOException {
        if (!accepted.contains(Loss.JOURNAL) && !replayJournal(root, confirmation == null)) {
            return CheckCommand.DAMAGED;
        }
        err.println("Checking " + root + ".");
        DirectoryReport report = new DirectoryCheck(environment.disk(), root).run(selection::includes, workers);
        if (selection.topic() != null && report.partitions().isEmpty()) {
            err.println(root + " has no such partition. Check --topic and --partition.");
            return CheckCommand.NOT_CHECKED;
        }
        RepairPlan plan = new RepairPlan(new StoppedDirectory(environment, root), report, accepted);
        List<RepairPlan.Step> steps = plan.steps();
        for (int i = 0; i < steps.size(); i++) {
            out.println((i + 1) + ". " + steps.get(i).description());
        }
        if (!plan.remaining().isEmpty()) {
            out.println("This damage stays:");
            plan.remaining().forEach(new TextReport(out, false)::print);
        }
        if (steps.isEmpty()) {
            out.println(plan.remaining().isEmpty() ? "There is nothing to repair." : "Nothing was changed.");
        } else if (confirmation == null) {
            out.println("This was a dry run, and nothing was changed.");
            return report.isIntact() ? CheckCommand.INTACT : CheckCommand.DAMAGED;
        } else {
            confirmation.run();
            for (int i = 0; i < steps.size(); i++) {
                steps.get(i).change().apply();
                err.println("Finished step " + (i + 1) + " of " + steps.size() + ".");
            }
            out.println("Start the node, and run rowlock doctor.");
        }
        return plan.remaining().isEmpty() ? CheckCommand.INTACT : CheckCommand.DAMAGED;
    }

    /** Replays as a start does, because the journal may hold the batches that look damaged. Returns false if the journal is unusable. */
    private boolean replayJournal(Path root, boolean isDryRun) throws IOException {
        long bytes;
        try {
            bytes = JournalReader.open(environment.disk(), root).pendingBytes();
        } catch (CorruptLogException | JournalDirectoryException e) {
            out.println("The journal cannot be replayed: " + e.getMessage());
            out.println("Nothing was changed. To give up its records, add --discard-journal.");
            return false;
        }
        if (bytes > 0 && isDryRun) {
            out.println("A repair first replays " + bytes + " bytes from the journal, so it may need fewer steps.");
        } else if (bytes > 0) {
            JournalDirectory.open(environment, root, null).close();
        }
        return true;
    }
}

package io.rowlock.node.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.check.CheckCommand;
import io.rowlock.log.check.RepairCommand;
import io.rowlock.log.check.RepairCommand.Loss;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of {@code check --repair}. */
@RegisterForReflection
final class RepairOptions {

    @Option(
            names = "--repair",
            description = "Repair the directory. Alone, it deletes only files that a start rebuilds.")
    boolean repair;

    @Option(names = "--truncate", description = "Give up one partition's records from its first damage on.")
    boolean truncate;

    @Option(
            names = "--skip-first-segments",
            description = "Give up the records of one partition's missing first segments.")
    boolean skipFirstSegments;

    @Option(
            names = "--trust-transaction-index",
            description = "In one damaged partition, accept an index that fails its checksum.")
    boolean trustTransactionIndex;

    @Option(names = "--discard-journal", description = "Give up a damaged or lost journal. Includes --leave-isr.")
    boolean discardJournal;

    @Option(
            names = "--leave-isr",
            description = "Make all replicas leave the ISR, because the directory may lack records.")
    boolean leaveIsr;

    @Mixin
    Preview preview = new Preview();

    /** Rejects the options of a repair without {@code --repair}. */
    boolean isRequested(CommandLine line) {
        if (!repair && !losses().isEmpty()) {
            throw new ParameterException(line, "This option changes the directory: add --repair.");
        }
        return repair;
    }

    private Set<Loss> losses() {
        Set<Loss> losses = EnumSet.noneOf(Loss.class);
        Map.of(
                        Loss.LOG_END,
                        truncate,
                        Loss.FIRST_SEGMENTS,
                        skipFirstSegments,
                        Loss.TRANSACTION_CHECKSUMS,
                        trustTransactionIndex,
                        Loss.JOURNAL,
                        discardJournal,
                        Loss.ISR,
                        leaveIsr)
                .forEach((loss, accepted) -> {
                    if (accepted) {
                        losses.add(loss);
                    }
                });
        return losses;
    }

    int run(CommandLine line, Path directory, CheckCommand.Options selection, Executor workers) throws IOException {
        if (selection.json() || selection.segments()) {
            throw new ParameterException(line, "--repair takes neither --json nor --segments.");
        }
        if ((truncate || skipFirstSegments || trustTransactionIndex)
                && (selection.topic() == null || selection.partition() == null)) {
            throw new ParameterException(
                    line, "This option applies to one partition: name it with --topic and --partition.");
        }
        Terminal terminal = Terminal.ofProcess(line.getErr());
        Runnable confirmation = () -> preview.proceeds(terminal, "Apply these steps?");
        try {
            requireOwner(directory);
            return new RepairCommand(
                            new LogEnvironment(new RealDisk(), new SystemClock(), new SystemRandom()),
                            workers,
                            System.out,
                            System.err)
                    .run(directory, selection, losses(), preview.isDryRun() ? null : confirmation);
        } catch (CommandException e) {
            terminal.note(String.valueOf(e.getMessage()));
            return e.reason() == CommandException.Reason.USAGE ? CheckCommand.NOT_CHECKED : CheckCommand.DAMAGED;
        }
    }

    /** The node skips a checkpoint that it may not read, so it could miss that a log has lost records. */
    private static void requireOwner(Path directory) throws IOException {
        Path lock = directory.resolve(".lock");
        if (!Files.exists(lock)) {
            return;
        }
        Path probe = Files.createTempFile("rowlock-user", null);
        try {
            UserPrincipal owner = Files.getOwner(lock);
            if (!owner.equals(Files.getOwner(probe))) {
                throw CommandException.usage(
                        directory + " belongs to the user " + owner.getName() + ": run the repair as that user.");
            }
        } finally {
            Files.delete(probe);
        }
    }
}

package io.rowlock.node.boot;

import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.QuarkusBindException;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.rowlock.node.cli.RowlockCommand;
import io.rowlock.node.cli.SettingArguments;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The process: begins the start, hands over to Quarkus, and turns whatever ends it into a sentence and an exit code. */
@QuarkusMain
public final class Rowlock {

    private static final System.Logger LOG = System.getLogger(Rowlock.class.getName());

    private static volatile @Nullable Launch launch;

    private Rowlock() {}

    public static void main(String... args) {
        if (!SettingArguments.areSettings(List.of(args))) {
            PrintWriter out = new PrintWriter(System.out, true, Charset.defaultCharset());
            PrintWriter err = new PrintWriter(System.err, true, Charset.defaultCharset());
            System.exit(RowlockCommand.execute(out, err, Rowlock::report, List.of(new RebuildCommand()), args));
        }
        try {
            SettingArguments.apply(List.of(args));
            launch = Launch.begin();
        } catch (Exception e) {
            System.exit(report(e));
        }
        Class<? extends QuarkusApplication> application = RowlockApplication.class;
        Quarkus.run(application, Rowlock::ended, args);
    }

    /** What was begun before Quarkus. */
    static Launch launched() {
        return Objects.requireNonNull(launch, "the node was not started by its main method");
    }

    /** Stops the node, if this process runs one and not a command. */
    static void stopNode() {
        Launch node = launch;
        if (node != null) {
            node.steps().stop();
        }
    }

    private static void ended(Integer code, @Nullable Throwable failure) {
        int exitCode = failure == null ? code : report(failure);
        stopNode();
        System.exit(exitCode);
    }

    /** One sentence on stderr for what the operator can mend; everything for a defect. */
    private static int report(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof StartupException known) {
                LOG.log(System.Logger.Level.DEBUG, "Why the start failed", failure);
                System.err.println(known.getMessage());
                return known.exitCode().code();
            }
            if (cause instanceof QuarkusBindException taken) {
                System.err.println("Rowlock cannot serve HTTP on " + taken.getHost() + ":" + taken.getPort()
                        + ": stop what listens there, or set another quarkus.http.port.");
                return ExitCode.ADDRESS.code();
            }
        }
        System.err.println("Rowlock failed to start for a reason that it does not know:");
        failure.printStackTrace(System.err);
        return ExitCode.UNEXPECTED.code();
    }
}

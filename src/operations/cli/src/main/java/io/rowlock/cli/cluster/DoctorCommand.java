package io.rowlock.cli.cluster;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.AdvertisedAddresses;
import io.rowlock.admin.ClusterProblems;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.result.Alert;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.message.DescribeProblemsResponse.DescribedProblem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code rowlock doctor}. */
@RegisterForReflection
@Command(
        name = "doctor",
        description = {
            "List the cluster's problems with what to do, and its risky settings.",
            "Exits with code 1 if there is a problem. Risky settings do not count."
        })
public final class DoctorCommand extends ClientCommand implements Callable<Integer> {

    @Option(
            names = "--acknowledge",
            paramLabel = "ID",
            split = ",",
            description = "Stop listing these losses, or all of them with 'all'.")
    List<String> acknowledged = new ArrayList<>();

    @Option(names = "--skip-addresses", description = "Do not connect to the nodes' advertised addresses.")
    boolean skipsAddresses;

    public DoctorCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        return run(acknowledged.isEmpty() ? this::list : this::acknowledge);
    }

    private void list(AdminSession session) {
        List<DescribedProblem> all = new ArrayList<>(ClusterProblems.describe(session, true));
        if (!skipsAddresses) {
            all.addAll(0, AdvertisedAddresses.check(session, all));
        }
        List<DescribedProblem> problems =
                all.stream().filter(each -> !each.severity().equals("risk")).toList();
        List<DescribedProblem> risks = all.subList(problems.size(), all.size());
        List<ProblemGroup> groups = ProblemGroup.of(problems);
        if (output().isJson()) {
            output().details(new Row().with("problems", alerts(problems)).with("risks", alerts(risks)));
        } else {
            groups.forEach(this::print);
            if (problems.isEmpty()) {
                printLine("No problems.");
            }
            if (!risks.isEmpty()) {
                printLine("Risky settings. " + risks.get(0).remedy());
            }
            risks.forEach(risk -> printLine("  " + risk.message()));
        }
        if (!problems.isEmpty()) {
            throw CommandException.failed("The cluster has " + Output.count(groups.size(), "problem") + ".");
        }
    }

    private void acknowledge(AdminSession session) {
        List<DescribedProblem> losses = ClusterProblems.describe(session, false).stream()
                .filter(each -> !each.lossId().isEmpty())
                .filter(each -> acknowledged.contains("all") || acknowledged.contains(each.lossId()))
                .toList();
        List<String> ids = losses.stream().map(DescribedProblem::lossId).toList();
        for (String id : acknowledged) {
            if (!id.equals("all") && !ids.contains(id)) {
                throw CommandException.failed(
                        "There is no loss with the id '" + id + "'. Run rowlock doctor for the ids.");
            }
        }
        ClusterProblems.acknowledge(session, ids);
        if (output().isJson()) {
            output().details(new Row().with("acknowledged", alerts(losses)));
        } else if (losses.isEmpty()) {
            printLine("There are no losses.");
        } else {
            losses.forEach(loss -> printLine("Acknowledged: " + loss.message()));
        }
    }

    private void print(ProblemGroup group) {
        print("", group.cause());
        printLine("  " + group.cause().remedy());
        if (!group.consequences().isEmpty()) {
            printLine("  These probably have the same cause:");
        }
        Set<String> shown = new HashSet<>(Set.of(group.cause().remedy()));
        for (DescribedProblem each : group.consequences()) {
            print("    ", each);
            // The grouping is a guess, so it must not hide what to do about an outage.
            if (each.severity().equals("critical") && shown.add(each.remedy())) {
                printLine("      " + each.remedy());
            }
        }
        printLine("");
    }

    private void print(String indent, DescribedProblem problem) {
        printLine(indent + problem.severity().toUpperCase(Locale.ROOT) + " " + problem.kind()
                + (problem.node() < 0 ? "" : " on node " + problem.node())
                + (problem.lossId().isEmpty() ? "" : ", id " + problem.lossId()));
        printLine(indent + "  " + problem.message());
    }

    private void printLine(String text) {
        output().done(new Row(), text);
    }

    private static List<Alert> alerts(List<DescribedProblem> problems) {
        return problems.stream().map(Alert::of).toList();
    }
}

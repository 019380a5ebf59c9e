package io.rowlock.cli.apply;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.cli.cluster.FactorMoves;
import io.rowlock.cli.declaration.DeclarationFiles;
import io.rowlock.cli.declaration.Declarations;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.session.ClientSession;
import io.rowlock.cli.session.Connection;
import io.rowlock.cli.terminal.Confirmation;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.cli.yaml.Field;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ApplyDeclarationsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock apply}. */
@RegisterForReflection
@Command(
        name = "apply",
        description = "Make topics, users, ACLs, quotas, schemas and databases match YAML files.",
        footer =
                "%nReads Strimzi's KafkaTopic and KafkaUser. Deletes the owner's users, ACLs and quotas that the files omit, and detaches its databases."
                        + " Only a TopicTombstone deletes a topic.")
public final class ApplyCommand extends ClientCommand implements Callable<Integer> {

    private static final int DRIFT = 5;

    @Option(
            names = {"-f", "--filename"},
            paramLabel = "PATH",
            required = true,
            description = "A file, a directory, or - for standard input; repeatable.")
    List<String> sources = new ArrayList<>();

    @Parameters(paramLabel = "PATH", description = "Further paths, as after -f *.yaml.")
    List<String> furtherSources = new ArrayList<>();

    @Option(
            names = {"--check", "--dry-run"},
            description = "Only print the plan. Exits with 5 if the cluster differs.")
    boolean onlyChecks;

    @Option(
            names = "--owner",
            paramLabel = "NAME",
            description =
                    "Who declares these objects. Without it, the owner is default, and no user, ACL or quota is deleted.")
    @Nullable
    String givenOwner;

    @Option(names = "--revision", paramLabel = "NUMBER", description = "Fail if the owner has applied a higher one.")
    @Nullable
    Long revision;

    @Option(names = "--reset-revision", description = "Accept a lower revision, as after a rollback.")
    boolean resetsRevision;

    @Option(names = "--take-over", description = "Take the declared objects from other owners.")
    boolean takesOver;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "The namespace of the services' accounts in Kubernetes.")
    @Nullable
    String namespace;

    @Option(names = "--secrets-dir", paramLabel = "DIR", description = "Has each password in the file SECRET/KEY.")
    @Nullable
    String secrets;

    @Option(
            names = "--allow-data-loss",
            description =
                    "Allow changes that can lose or reorder records, such as shorter retention, more partitions, fewer replicas or less protection.")
    boolean allowsDataLoss;

    @Mixin
    Confirmation confirmation = new Confirmation();

    private boolean hasDrift;

    public ApplyCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        int code = exitCode(() -> {
            ApplyDeclarationsRequest request = request();
            Connection connection = connection();
            List<String> paths =
                    Stream.concat(sources.stream(), furtherSources.stream()).toList();
            // Loading the client's classes takes as long as reading 1,000 topics. The client connects with its first
            // request.
            CompletableFuture<Declarations> files =
                    CompletableFuture.supplyAsync(() -> DeclarationFiles.read(terminal, paths, namespace));
            inSession(connection, session -> {
                Declarations declared = await(files);
                apply(session, request, declared, Passwords.read(terminal, declared.users(), secrets, onlyChecks));
            });
        });
        return code == 0 && hasDrift ? DRIFT : code;
    }

    private static Declarations await(CompletableFuture<Declarations> files) {
        try {
            return files.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof CommandException invalid ? invalid : e;
        }
    }

    private String owner() {
        return givenOwner == null ? "default" : givenOwner;
    }

    private ApplyDeclarationsRequest request() {
        if (revision != null && revision < 0) {
            throw CommandException.usage("--revision is " + revision + ": write a number from 0.");
        }
        if (owner().length() > Field.TEXT_CHARS_MAX) {
            throw CommandException.usage("--owner is too long: write up to 253 characters.");
        }
        return new ApplyDeclarationsRequest()
                .setOwner(owner())
                .setKeepOmitted(givenOwner == null)
                .setRevision(revision == null ? -1 : revision)
                .setResetRevision(resetsRevision)
                .setTakeOver(takesOver);
    }

    private void apply(
            ClientSession session,
            ApplyDeclarationsRequest request,
            Declarations declared,
            Map<String, byte[]> passwords) {
        TopicPlan topics = new TopicPlan(session, declared, terminal::note);
        RightsPlan rights = new RightsPlan(session, request, declared, topics.deletedTopics(), passwords);
        SchemaPlan schemas = new SchemaPlan(session.connection(), declared.schemas());
        DatabasePlan databases = new DatabasePlan(
                session,
                request,
                declared.databases(),
                login -> Passwords.find(terminal, login, secrets, onlyChecks),
                onlyChecks,
                terminal::note);
        validate(topics);
        List<Step> steps = new ArrayList<>(merge(rights.steps(), topics.steps(), schemas.steps()));
        steps.addAll(databases.steps());
        output().table(
                        steps.stream().map(Step::toRow).toList(),
                        rights.missingAcls().isEmpty() ? "The cluster matches the files." : "There are no changes.");
        rights.missingAcls().forEach(acl -> terminal.note("Missing: " + acl));

        List<String> obstacles = new ArrayList<>(topics.obstacles());
        obstacles.addAll(schemas.obstacles());
        if (givenOwner == null) {
            noteOmitted(rights, obstacles);
        }
        if (!onlyChecks) {
            obstacles.addAll(Passwords.missingFor(rights.createdUsers(), declared.users(), passwords.keySet()));
        }
        if (!allowsDataLoss) {
            topics.dangers().forEach(danger -> obstacles.add(danger + " Pass --allow-data-loss to allow it."));
        }
        obstacles.forEach(terminal::note);
        if (onlyChecks) {
            hasDrift = !rights.missingAcls().isEmpty()
                    || steps.stream().anyMatch(step -> !step.action().changesOnlyTheOwner());
            return;
        }
        if (!obstacles.isEmpty()) {
            throw CommandException.failed("Nothing was changed.");
        }
        if (!steps.isEmpty()) {
            confirmation.require(
                    terminal, "Make " + Output.count(steps.size(), "change") + " as the owner " + owner() + "?");
            execute(rights, topics, schemas, databases);
            terminal.note("Made " + Output.count(steps.size(), "change") + ".");
        } else if (rights.changesRevision()) {
            rights.execute();
        }
        if (!rights.missingAcls().isEmpty()) {
            throw new CommandException(
                    CommandException.Reason.DENIED,
                    "The services lack " + Output.count(rights.missingAcls().size(), "ACL")
                            + " that your team may not grant. Ask the team of each resource for an AccessRules, or an"
                            + " administrator to add the resource to your team. Then run the command again.",
                    null);
        }
    }

    /** Without an owner, the objects that the files omit may be those of another repository. */
    private void noteOmitted(RightsPlan rights, List<String> obstacles) {
        String advice =
                " To delete them, pass --owner default. If other files declare them, give each set its own --owner.";
        if (!RightsPlan.deletions(rights.steps()).isEmpty()) {
            obstacles.add("The node's release would delete the users, ACLs and quotas that the files omit." + advice);
            return;
        }
        List<Step> kept = rights.omitted();
        if (!kept.isEmpty()) {
            terminal.note("Users, ACLs and quotas that the files omit stay in effect: " + kept.size() + ", such as "
                    + kept.get(0).kind().label() + " " + kept.get(0).name() + "." + advice);
        }
    }

    /** A user who may only describe the cluster can still check for drift. */
    private void validate(TopicPlan topics) {
        try {
            topics.validate();
            topics.preview(terminal::note);
        } catch (CommandException e) {
            if (!onlyChecks || e.reason() != CommandException.Reason.DENIED) {
                throw e;
            }
            terminal.note("The changes of topics are not validated. " + e.getMessage());
        }
    }

    /** Omits the change of an owner if another step has the same topic or subject. */
    private static List<Step> merge(List<Step> rights, List<Step> topics, List<Step> schemas) {
        List<Step> others = Stream.concat(topics.stream(), schemas.stream()).toList();
        Set<List<Object>> changed = others.stream()
                .map(step -> List.<Object>of(step.kind(), step.name()))
                .collect(Collectors.toSet());
        return Stream.concat(
                        rights.stream().filter(step -> !changed.contains(List.<Object>of(step.kind(), step.name()))),
                        others.stream())
                .toList();
    }

    /** The rights come first. Their transaction rejects a stale revision, and protects a topic before it exists. */
    private void execute(RightsPlan rights, TopicPlan topics, SchemaPlan schemas, DatabasePlan databases) {
        rights.execute();
        try {
            topics.execute();
            schemas.execute();
            databases.execute();
            topics.resized().forEach(change -> FactorMoves.complete(change, terminal));
        } catch (CommandException e) {
            throw new CommandException(
                    e.reason(),
                    e.getMessage()
                            + " The users, ACLs and quotas are applied, but only some topics, schemas and databases."
                            + " Run the command again to finish.",
                    e);
        }
    }

    /** The advice of the other commands does not fit declared objects. */
    @Override
    protected String advice(ErrorCode error) {
        return "";
    }
}

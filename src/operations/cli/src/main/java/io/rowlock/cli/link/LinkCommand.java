package io.rowlock.cli.link;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Links;
import io.rowlock.admin.result.LinkStatus;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterLinkResponse;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedTopic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock link}. */
@RegisterForReflection
@Command(name = "link", description = "Copy topics from another cluster with their offsets, and promote them.")
public final class LinkCommand extends ClientCommand {

    private static final String NAME = "The link.";

    public LinkCommand(Terminal terminal) {
        super(terminal);
    }

    /** The node's messages about links already say what to do. */
    @Override
    protected String advice(ErrorCode error) {
        return "";
    }

    @Command(description = "Start to copy topics, group offsets, topic settings, ACLs and schemas from a source.")
    int create(@Parameters(paramLabel = "NAME", description = NAME) String name, @Mixin LinkOptions link) {
        return run(session -> {
            AlterLinkResponse created = Links.create(session, name, link.forNewLink(terminal));
            output().done(
                            new Row()
                                    .with("link", name)
                                    .with("topics", LinkRows.topicNames(created.topics()))
                                    .with("findings", LinkRows.findings(created)),
                            "Created the link " + name + " for "
                                    + Output.count(created.topics().size(), "topic")
                                    + ". See rowlock link status " + name + ".");
            note(created.findings());
        });
    }

    @Command(
            description = {
                "Show what a link cannot carry over. Changes nothing.",
                "Takes an existing link, or the options of create. Exits with code 1 if a finding blocks."
            })
    int check(
            @Parameters(paramLabel = "NAME", arity = "0..1", description = NAME) @Nullable String name,
            @Mixin LinkOptions link) {
        return run(session -> {
            DescribedLink existing = name == null
                    ? null
                    : link.source == null ? Links.describe(session, name) : Links.find(session, name);
            AlterLinkResponse checked = Links.check(
                    session,
                    Objects.requireNonNullElse(name, ""),
                    existing == null ? link.forNewLink(terminal) : link.changesTo(existing, List.of(), terminal));
            long blocking =
                    checked.findings().stream().filter(LinkFinding::blocking).count();
            output().details(new Row()
                    .with("matchingTopics", checked.topics().size())
                    .with("blockingFindings", blocking)
                    .with("topics", LinkRows.topicNames(checked.topics()))
                    .with("findings", LinkRows.findings(checked)));
            if (blocking > 0) {
                throw CommandException.failed(
                        "The link cannot copy everything: fix " + Output.count(blocking, "blocking finding") + ".");
            }
        });
    }

    @Command(description = "List the links, with their lag and their numbers of problems.")
    int list(@Option(names = "--sealed", description = "List the sealed topics instead.") boolean sealed) {
        return run(session -> {
            if (sealed) {
                output().table(LinkRows.topicNames(Links.sealedTopics(session)), "There are no sealed topics.");
            } else {
                output().table(
                                Links.list(session).stream().map(LinkStatus::of).toList(),
                                LinkRows::overview,
                                "There are no links.");
            }
        });
    }

    @Command(description = "Show a link's lag, settings and topics, and its problems with what to do.")
    int status(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Option(names = "--partitions", description = "Also show each partition.") boolean partitions) {
        return run(session -> LinkRows.printStatus(Links.describe(session, name), partitions, output()));
    }

    @Command(description = {"Change a link.", "Each given option replaces all of its earlier values."})
    int alter(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Mixin LinkOptions link,
            @Option(
                            names = "--reset",
                            paramLabel = "OPTION",
                            split = ",",
                            description = "Return options to their defaults, as in --reset group,no-acls.")
                    @Nullable
                    List<String> resets) {
        return run(session -> {
            Map<String, @Nullable String> changes = link.changesTo(
                    Links.describe(session, name), Objects.requireNonNullElse(resets, List.of()), terminal);
            if (changes.isEmpty() && resets == null) {
                throw CommandException.usage("There is nothing to change: pass an option such as --throttle.");
            }
            note(Links.update(session, name, changes));
            done(name, "Changed the link " + name + ".");
        });
    }

    @Command(description = "Stop copying until the link is resumed. Its topics stay read-only.")
    int pause(@Parameters(paramLabel = "NAME", description = NAME) String name) {
        return run(session -> {
            Links.pause(session, name);
            done(name, "Paused the link " + name + ".");
        });
    }

    @Command(description = "Continue copying where the link was paused.")
    int resume(@Parameters(paramLabel = "NAME", description = NAME) String name) {
        return run(session -> {
            Links.resume(session, name);
            done(name, "Resumed the link " + name + ".");
        });
    }

    @Command(
            description = {
                "Verify that nothing is missing, and make the link's topics writable.",
                "First stop the writes in the source: with a DENY ACL in Kafka, or with link seal in Rowlock.",
                "With allow.everyone.if.no.acl.found=true, a DENY can also lock out readers."
                        + " See docs/deploy/migrating-from-kafka.md."
            })
    int promote(@Parameters(paramLabel = "NAME", description = NAME) String name, @Mixin PromotionOptions promotion) {
        return run(session -> {
            Duration limit = promotion.limit();
            if (!promotion.proceeds(
                    Links.describe(session, name), terminal, "Stop copying for good, and make the topics writable?")) {
                return;
            }
            note(Links.promote(session, name, promotion.topics, limit, new WaitingNotes(terminal)));
            DescribedLink link = Links.describe(session, name);
            List<DescribedTopic> topics = promotion.selectedIn(link);
            output().done(
                            LinkRows.promotion(link, topics),
                            "Promoted " + Output.count(topics.size(), "topic") + " of the link " + name
                                    + ". Restart the clients with this cluster's address.");
        });
    }

    @Command(
            description = {
                "Make the link's topics writable without the source, and report what may be lost.",
                "Use promote while the source is reachable."
            })
    int failover(@Parameters(paramLabel = "NAME", description = NAME) String name, @Mixin PromotionOptions promotion) {
        return run(session -> {
            Duration limit = promotion.limit();
            if (!promotion.proceeds(
                    Links.describe(session, name),
                    terminal,
                    "Give up all records that are not copied yet, abort open transactions, and make the topics writable?")) {
                return;
            }
            note(Links.failOver(session, name, promotion.topics, limit, new WaitingNotes(terminal)));
            DescribedLink link = Links.describe(session, name);
            List<DescribedTopic> topics = promotion.selectedIn(link);
            output().details(LinkRows.promotion(link, topics));
            terminal.note("Failed over " + Output.count(topics.size(), "topic") + " of the link " + name
                    + ". Restart the clients with this cluster's address.");
            terminal.note("Besides the known offsets, all that the source accepted after it was last read is lost."
                    + " Groups may read records again.");
            if (topics.stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .anyMatch(partition -> !partition.abortedProducers().isEmpty())) {
                terminal.note("The last transaction of an aborted producer may be committed in other partitions.");
            }
        });
    }

    @Command(description = "Delete a link whose topics are promoted or deleted. Promoted topics stay.")
    int delete(@Parameters(paramLabel = "NAME", description = NAME) String name, @Mixin Preview preview) {
        return run(session -> {
            Links.describe(session, name);
            if (!preview.proceeds(terminal, "Delete the link " + name + ", and stop copying group offsets?")) {
                return;
            }
            Links.delete(session, name);
            done(name, "Deleted the link " + name + ".");
        });
    }

    @Command(description = "Reject writes to topics of this cluster, so that another cluster can promote its copies.")
    int seal(@Parameters(paramLabel = "TOPIC", arity = "1..*", description = "The topics.") List<String> topics) {
        return run(session -> {
            Links.seal(session, topics);
            done(topics, "Sealed");
        });
    }

    @Command(description = "Accept writes to sealed topics again.")
    int unseal(@Parameters(paramLabel = "TOPIC", arity = "1..*", description = "The topics.") List<String> topics) {
        return run(session -> {
            Links.unseal(session, topics);
            done(topics, "Unsealed");
        });
    }

    private void note(List<LinkFinding> findings) {
        for (LinkFinding finding : findings) {
            terminal.note((finding.blocking() ? "Problem: " : "Note: ") + finding.subject() + ": " + finding.message());
        }
    }

    private void done(String link, String sentence) {
        output().done(new Row().with("link", link), sentence);
    }

    private void done(List<String> topics, String verb) {
        output().done(
                        new Row().with("topics", LinkRows.topicNames(topics)),
                        verb + " " + String.join(", ", topics) + ".");
    }
}

package io.rowlock.cli.topic;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Configs;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Producers;
import io.rowlock.admin.RecordDeletion;
import io.rowlock.admin.TopicChanges;
import io.rowlock.admin.Topics;
import io.rowlock.admin.result.ConfigEntry;
import io.rowlock.admin.result.DeletedTopic;
import io.rowlock.admin.result.PartitionLogs;
import io.rowlock.admin.result.PartitionStatus;
import io.rowlock.admin.result.TopicConsumer;
import io.rowlock.admin.result.TopicSummary;
import io.rowlock.cli.records.KeyDeletion;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.settings.SettingOptions;
import io.rowlock.cli.terminal.Confirmation;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.ErrorCode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock topic}. */
@RegisterForReflection
@Command(
        name = "topic",
        description = "List, describe, create, alter, trim, delete and restore topics.",
        footer = "%n'topic produce' and 'topic consume' run 'produce' and 'consume'.")
public final class TopicCommand extends ClientCommand {

    public TopicCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "List the topics.")
    int list(
            @Option(names = "--deleted", description = "List the deleted topics that can be restored.")
                    boolean deleted) {
        if (deleted) {
            return run(session -> output().table(
                            DeletedTopic.list(session),
                            TopicColumns::of,
                            "There are no deleted topics. Only a cluster with a bucket keeps them."));
        }
        return run(session -> output().table(
                        Topics.all(session).values().stream()
                                .map(partitions -> TopicSummary.of(partitions, PartitionLogs.UNREAD))
                                .toList(),
                        TopicColumns::of,
                        "There are no topics."));
    }

    @Command(description = "Show a topic's partitions, offsets, settings and consumers.")
    int describe(
            @Parameters(paramLabel = "TOPIC", description = "The topic.") String topic,
            @Option(names = "--all-configs", description = "Also show the settings that the topic inherits.")
                    boolean all) {
        return run(session -> {
            List<Topics.Partition> partitions = Topics.of(session, topic);
            PartitionLogs logs = new PartitionLogs(Offsets.ranges(session, partitions, false), null);
            TopicSummary summary = TopicSummary.of(partitions, logs);
            List<PartitionStatus> statuses = partitions.stream()
                    .map(each -> PartitionStatus.of(each, logs))
                    .toList();
            List<ConfigEntry> configs = configs(session, topic, all);
            List<TopicConsumer> consumers = ConsumerRows.of(session, topic, terminal);
            output().details(
                            new Row()
                                    .with("topic", summary)
                                    .with("partitions", statuses)
                                    .with("configs", configs)
                                    .with("consumers", consumers),
                            TopicColumns.of(summary)
                                    .with("partitions", Row.of(statuses, TopicColumns::of))
                                    .with("configs", Row.of(configs, TopicColumns::of))
                                    .with("consumers", Row.of(consumers, TopicColumns::of)));
        });
    }

    /** A user who may only read the topic still sees its partitions. */
    private List<ConfigEntry> configs(AdminSession session, String topic, boolean all) {
        try {
            return ConfigEntry.list(Configs.ofTopic(session, topic)).stream()
                    .filter(config -> all || config.source().equals("topic"))
                    .toList();
        } catch (CommandException e) {
            if (all || e.reason() != CommandException.Reason.DENIED) {
                throw e;
            }
            terminal.note(String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    @Command(description = "Show the size of each replica, and which offsets are on disk and in the bucket.")
    int storage(@Parameters(paramLabel = "TOPIC", description = "The topic.") String topic) {
        return run(session -> output().table(PartitionDetails.storage(session, topic), ""));
    }

    @Command(description = "List a topic's idempotent and transactional producers.")
    int producers(@Parameters(paramLabel = "TOPIC", description = "The topic.") String topic) {
        return run(session -> output().table(
                        Producers.of(session, Topics.of(session, topic)).stream()
                                .map(PartitionDetails::row)
                                .toList(),
                        "The partitions with a leader know no such producer."));
    }

    @Command(description = "Create topics.")
    int create(
            @Parameters(paramLabel = "TOPIC", arity = "1..*", description = "A topic.") List<String> topics,
            @Option(
                            names = {"-p", "--partitions"},
                            paramLabel = "COUNT",
                            defaultValue = "-1",
                            description = "Default: the cluster's num.partitions.")
                    int partitions,
            @Option(
                            names = {"-r", "--replication-factor", "--replicas"},
                            paramLabel = "COUNT",
                            defaultValue = "-1",
                            description = "Default: the cluster's default.replication.factor.")
                    short replicas,
            @Option(
                            names = {"-c", "--config", "--topic-config"},
                            paramLabel = "NAME=VALUE",
                            description =
                                    "A topic setting, such as retention.ms=7d or retention.bytes=1GiB; repeatable.")
                    @Nullable
                    Map<String, String> configs,
            @Option(names = "--if-not-exists", description = "Succeed if the topic exists.") boolean mayExist) {
        Map<String, String> settings = SettingOptions.inBaseUnits(Objects.requireNonNullElse(configs, Map.of()));
        return run(session -> {
            for (String topic : new LinkedHashSet<>(topics)) {
                boolean created = true;
                try {
                    TopicChanges.create(session, topic, partitions, replicas, settings);
                } catch (CommandException e) {
                    if (!mayExist || e.error() != ErrorCode.TOPIC_ALREADY_EXISTS) {
                        throw e;
                    }
                    created = false;
                }
                output().done(
                                new Row().with("topic", topic).with("created", created),
                                created ? "Created the topic " + topic + "." : "The topic " + topic + " exists.");
            }
        });
    }

    @Command(description = "Change a topic's settings or its replication factor, or add partitions.")
    int alter(
            @Parameters(paramLabel = "TOPIC", description = "The topic.") String topic,
            @Mixin AlterOptions alter,
            @Mixin Confirmation confirmation) {
        return runInterruptibly(session -> alter.run(session, topic, terminal, output(), confirmation));
    }

    @Command(name = "delete-key", description = "Write a tombstone to each partition that has a value for a key.")
    int deleteKey(@Mixin KeyDeletion deletion, @Mixin Confirmation confirmation) {
        return runInterruptibly(session -> deletion.run(session, terminal, output(), confirmation));
    }

    @Command(description = "Delete a topic's oldest records.")
    int trim(
            @Parameters(paramLabel = "TOPIC", description = "The topic.") String topic,
            @Mixin TrimOptions trim,
            @Mixin Confirmation confirmation) {
        return run(session -> {
            List<TrimOptions.Change> changes = trim.plan(session, topic);
            List<Row> rows = changes.stream()
                    .map(change -> new Row()
                            .with("partition", change.partition().id().partition())
                            .with("oldStartOffset", change.oldStart())
                            .with("newStartOffset", change.newStart()))
                    .toList();
            if (!changes.isEmpty()) {
                ConsumerRows.warnOfTrim(session, topic, changes, terminal);
            }
            if (trim.dryRun) {
                terminal.note(Preview.NOTHING_CHANGED);
            } else if (!changes.isEmpty()) {
                confirmation.require(
                        terminal, rows, "Delete the records of " + topic + " before the new start offsets?");
                RecordDeletion.deleteBefore(
                        session,
                        changes.stream()
                                .collect(
                                        Collectors.toMap(TrimOptions.Change::partition, TrimOptions.Change::newStart)));
            }
            output().table(rows, "There are no records before that position.");
        });
    }

    @Command(description = "Delete topics and their records.")
    int delete(
            @Parameters(paramLabel = "TOPIC", arity = "1..*", description = "A topic.") List<String> topics,
            @Option(names = "--dry-run", description = "Say what would be lost, and change nothing.") boolean dryRun,
            @Mixin Confirmation confirmation) {
        return run(session -> {
            Map<String, List<Topics.Partition>> found = Topics.named(session, topics);
            found.forEach((name, partitions) -> ConsumerRows.warnOfDeletion(session, name, partitions, terminal));
            if (dryRun) {
                terminal.note(Preview.NOTHING_CHANGED);
                return;
            }
            Set<String> names = found.keySet();
            confirmation.require(terminal, "Delete " + String.join(", ", names) + " with all records?");
            for (String name : names) {
                TopicChanges.delete(session, name).ifPresent(waiting -> {
                    throw CommandException.failed("The deletion of " + name + " has begun. " + waiting);
                });
                output().done(new Row().with("topic", name), "Deleted the topic " + name + ".");
            }
        });
    }

    @Command(description = "Restore a deleted or trimmed topic from the bucket, and wait until it can be read.")
    int restore(
            @Parameters(paramLabel = "TOPIC", description = "The topic.") String topic,
            @Mixin TopicRestoreOptions options,
            @Mixin Confirmation confirmation) {
        return run(session -> options.run(session, topic, terminal, output(), confirmation));
    }
}

package io.rowlock.node.cli.topic;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.client.TopicPartition;
import io.rowlock.node.cli.session.ClientCommand;
import io.rowlock.node.cli.session.Configs;
import io.rowlock.node.cli.session.Errors;
import io.rowlock.node.cli.session.Offsets;
import io.rowlock.node.cli.session.Session;
import io.rowlock.node.cli.session.Topics;
import io.rowlock.node.cli.terminal.CommandException;
import io.rowlock.node.cli.terminal.Confirmation;
import io.rowlock.node.cli.terminal.Row;
import io.rowlock.node.cli.terminal.Terminal;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.CreatePartitionsRequest;
import io.rowlock.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.rowlock.protocol.message.CreatePartitionsResponse;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.rowlock.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.rowlock.protocol.message.CreateTopicsResponse;
import io.rowlock.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock topic}. */
@RegisterForReflection
@Command(name = "topic", description = "List, describe, create, alter and delete topics.")
public final class TopicCommand extends ClientCommand {

    private static final byte SET_ON_THE_TOPIC = 1;
    private static final byte DEFAULT_VALUE = 5;

    public TopicCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "List the topics.")
    int list() {
        return run(session -> output().table(
                        Topics.all(session).entrySet().stream()
                                .map(topic -> summary(topic.getKey(), topic.getValue()))
                                .toList(),
                        "There are no topics."));
    }

    private static Row summary(String topic, List<Topics.Partition> partitions) {
        return new Row()
                .with("topic", topic)
                .with("partitionCount", partitions.size())
                .with(
                        "replicationFactor",
                        partitions.stream()
                                .mapToInt(each -> each.replicas().size())
                                .min()
                                .orElse(0))
                .with(
                        "leaderless",
                        partitions.stream()
                                .filter(each -> each.leader() == null)
                                .count())
                .with(
                        "underReplicated",
                        partitions.stream()
                                .filter(Topics.Partition::isUnderReplicated)
                                .count());
    }

    @Command(description = "Show a topic's partitions, offsets and settings.")
    int describe(
            @Parameters(paramLabel = "TOPIC", description = "The topic.") String topic,
            @Option(names = "--all-configs", description = "Also show the settings that the topic inherits.")
                    boolean all) {
        return run(session -> {
            List<Topics.Partition> partitions = Topics.flatten(Topics.named(session, List.of(topic)));
            Map<TopicPartition, Long> starts = Offsets.starts(session, partitions);
            Map<TopicPartition, Long> ends = Offsets.ends(session, partitions);
            List<Row> rows = partitions.stream()
                    .map(each -> new Row()
                            .with("partition", each.id().partition())
                            .with("leader", each.leader())
                            .with("replicas", each.replicas())
                            .with("isr", each.isr())
                            .with("startOffset", starts.get(each.id()))
                            .with("endOffset", ends.get(each.id())))
                    .toList();
            output().details(summary(topic, partitions)
                    .with("partitions", rows)
                    .with("configs", configs(session, topic, all)));
        });
    }

    /** A user who may only read the topic still sees its partitions. */
    private List<Row> configs(Session session, String topic, boolean all) {
        try {
            return Configs.ofTopic(session, topic).describe().stream()
                    .filter(config -> all || config.configSource() == SET_ON_THE_TOPIC)
                    .sorted(Comparator.comparing(config -> config.name()))
                    .map(config -> new Row()
                            .with("config", config.name())
                            .with("value", config.value())
                            .with("source", source(config.configSource())))
                    .toList();
        } catch (CommandException e) {
            if (all || e.reason() != CommandException.Reason.DENIED) {
                throw e;
            }
            terminal.note(String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    private static String source(byte code) {
        return switch (code) {
            case SET_ON_THE_TOPIC -> "topic";
            case DEFAULT_VALUE -> "default";
            default -> "broker";
        };
    }

    @Command(description = "Create a topic.")
    int create(
            @Parameters(paramLabel = "TOPIC", description = "The topic.") String topic,
            @Option(
                            names = {"-p", "--partitions"},
                            paramLabel = "COUNT",
                            defaultValue = "-1",
                            description = "Default: the cluster's num.partitions.")
                    int partitions,
            @Option(
                            names = {"-r", "--replication-factor"},
                            paramLabel = "COUNT",
                            defaultValue = "-1",
                            description = "Default: the cluster's default.replication.factor.")
                    short replicas,
            @Option(
                            names = {"-c", "--config"},
                            paramLabel = "NAME=VALUE",
                            description = "A topic setting; repeatable.")
                    @Nullable
                    Map<String, String> configs,
            @Option(names = "--if-not-exists", description = "Succeed if the topic exists.") boolean mayExist) {
        CreatableTopic wanted = new CreatableTopic()
                .setName(topic)
                .setNumPartitions(partitions)
                .setReplicationFactor(replicas)
                .setConfigs(Objects.requireNonNullElse(configs, Map.<String, String>of()).entrySet().stream()
                        .map(config -> new CreatableTopicConfig()
                                .setName(config.getKey())
                                .setValue(config.getValue()))
                        .toList());
        return run(session -> {
            CreateTopicsRequest request = new CreateTopicsRequest()
                    .setTimeoutMs(session.requestTimeoutMs())
                    .setTopics(List.of(wanted));
            boolean created = session.call(request, CreateTopicsResponse.class, response -> {
                CreatableTopicResult result = response.topics().get(0);
                if (mayExist && result.errorCode() == ErrorCode.TOPIC_ALREADY_EXISTS.code()) {
                    return false;
                }
                Errors.check(result.errorCode(), result.errorMessage(), "create the topic " + topic);
                return true;
            });
            output().done(
                            new Row().with("topic", topic).with("created", created),
                            created ? "Created the topic " + topic + "." : "The topic " + topic + " exists.");
        });
    }

    @Command(description = "Change a topic's settings, or add partitions.")
    int alter(
            @Parameters(paramLabel = "TOPIC", description = "The topic.") String topic,
            @Option(
                            names = {"-c", "--config"},
                            paramLabel = "NAME=VALUE",
                            description = "Set a setting; repeatable.")
                    @Nullable
                    Map<String, String> configs,
            @Option(
                            names = "--delete-config",
                            paramLabel = "NAME",
                            description = "Restore a setting's default; repeatable.")
                    @Nullable
                    List<String> deleted,
            @Option(
                            names = {"-p", "--partitions"},
                            paramLabel = "COUNT",
                            description = "The new number of partitions.")
                    @Nullable
                    Integer partitions,
            @Mixin Confirmation confirmation) {
        List<IncrementalAlterConfigsRequest.AlterableConfig> changes = new ArrayList<>();
        if (configs != null) {
            configs.forEach((name, value) -> changes.add(Configs.Operation.SET.of(name, value)));
        }
        if (deleted != null) {
            deleted.forEach(name -> changes.add(Configs.Operation.DELETE.of(name, null)));
        }
        return run(session -> {
            if (changes.isEmpty() && partitions == null) {
                throw CommandException.usage(
                        "There is nothing to change: pass --config, --delete-config or --partitions.");
            }
            if (partitions != null) {
                addPartitions(session, topic, partitions, true);
                confirmation.require(
                        terminal,
                        "More partitions change where keys go, and cannot be removed. Grow " + topic + " to "
                                + partitions + "?");
            }
            if (!changes.isEmpty()) {
                Configs.ofTopic(session, topic).alter(changes);
            }
            if (partitions != null) {
                addPartitions(session, topic, partitions, false);
            }
            output().done(new Row().with("topic", topic), "Altered the topic " + topic + ".");
        });
    }

    private static void addPartitions(Session session, String topic, int count, boolean validateOnly) {
        CreatePartitionsRequest request = new CreatePartitionsRequest()
                .setTimeoutMs(session.requestTimeoutMs())
                .setValidateOnly(validateOnly)
                .setTopics(List.of(new CreatePartitionsTopic()
                        .setName(topic)
                        .setCount(count)
                        .setAssignments(null)));
        session.execute(
                request,
                CreatePartitionsResponse.class,
                response -> response.results()
                        .forEach(result ->
                                Errors.check(result.errorCode(), result.errorMessage(), "add partitions to " + topic)));
    }

    @Command(description = "Delete topics and their records.")
    int delete(
            @Parameters(paramLabel = "TOPIC", arity = "1..*", description = "A topic.") List<String> topics,
            @Mixin Confirmation confirmation) {
        return run(session -> {
            Set<String> names = Topics.named(session, topics).keySet();
            confirmation.require(terminal, "Delete " + String.join(", ", names) + " with all records?");
            for (String name : names) {
                DeleteTopicsRequest request = new DeleteTopicsRequest()
                        .setTimeoutMs(session.requestTimeoutMs())
                        .setTopics(List.of(new DeleteTopicState().setName(name)));
                session.execute(
                        request,
                        DeleteTopicsResponse.class,
                        response -> response.responses()
                                .forEach(result -> Errors.check(
                                        result.errorCode(), result.errorMessage(), "delete the topic " + name)));
                output().done(new Row().with("topic", name), "Deleted the topic " + name + ".");
            }
        });
    }
}

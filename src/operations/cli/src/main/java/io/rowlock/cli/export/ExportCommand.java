package io.rowlock.cli.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AclBinding;
import io.rowlock.admin.Acls;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.AutomaticFactors;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Quotas;
import io.rowlock.admin.TopicDefinitions;
import io.rowlock.admin.Topics;
import io.rowlock.admin.Users;
import io.rowlock.cli.declaration.Resources;
import io.rowlock.cli.declaration.RightsResources;
import io.rowlock.cli.declaration.Vocabulary;
import io.rowlock.cli.registry.Registry;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.session.Connection;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.cli.yaml.YamlWriter;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code rowlock export}. It uses only Kafka's own requests, so it also reads an Apache Kafka cluster. */
@RegisterForReflection
@Command(name = "export", description = "Print topics, users, ACLs, quotas and schemas as YAML for apply.")
public final class ExportCommand extends ClientCommand implements Callable<Integer> {

    private static final String TOPICS = "topics";
    private static final String RIGHTS = "rights";
    private static final String SCHEMAS = "schemas";
    private static final List<String> PARTS = List.of(TOPICS, RIGHTS, SCHEMAS);

    @Option(
            names = "--only",
            paramLabel = "PART",
            split = ",",
            description = "topics, rights (users, ACLs and quotas) or schemas; repeatable. Default: all.")
    List<String> only = new ArrayList<>();

    public ExportCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        return run(session -> {
            if (!PARTS.containsAll(only)) {
                throw CommandException.usage(
                        "--only is " + String.join(",", only) + ": write topics, rights or schemas.");
            }
            List<String> parts = only.isEmpty() ? PARTS : only;
            // Nothing is printed until everything is read. Applying half of an export would delete the other half's
            // rights.
            List<Map<String, Object>> resources = new ArrayList<>();
            if (parts.contains(TOPICS)) {
                resources.addAll(topics(session));
            }
            if (parts.contains(RIGHTS)) {
                List<AclBinding> acls = acls(session);
                acls.stream()
                        .flatMap(acl -> Stream.ofNullable(acl.mismatch()))
                        .distinct()
                        .forEach(mismatch -> terminal.note(
                                "The export has an ACL that cannot match, which rowlock apply rejects. " + mismatch));
                resources.addAll(
                        RightsResources.of(Users.list(session).keySet(), acls, Quotas.list(session, List.of(), false)));
            }
            if (parts.contains(SCHEMAS)) {
                resources.addAll(schemas(session.connection()));
            }
            print(resources);
        });
    }

    private static Collection<Map<String, Object>> topics(AdminSession session) {
        Map<String, List<Topics.Partition>> topics = new TreeMap<>(Topics.all(session));
        topics.keySet().removeIf(Vocabulary::isInternalTopic);
        Map<String, Integer> replicas = TopicDefinitions.replicationFactors(session, topics);
        replicas.keySet().removeAll(AutomaticFactors.among(session, List.copyOf(topics.keySet())));
        Map<String, Map<String, Object>> resources = new TreeMap<>();
        TopicDefinitions.readSettings(session, List.copyOf(topics.keySet()), false, (name, settings) -> {
            Map<String, String> own = new HashMap<>();
            settings.values().stream()
                    .filter(each -> each.configSource() == TopicDefinitions.SET_ON_THE_TOPIC)
                    .filter(each -> each.value() != null && !Vocabulary.isThrottle(each.name()))
                    .forEach(each -> own.put(each.name(), String.valueOf(each.value())));
            List<Topics.Partition> partitions = Objects.requireNonNull(topics.get(name));
            resources.put(
                    name,
                    Resources.topic(name, partitions.get(0).topicId(), partitions.size(), replicas.get(name), own));
        });
        return resources.values();
    }

    /** Apache Kafka without an authorizer has no ACLs. */
    private static List<AclBinding> acls(AdminSession session) {
        try {
            return Acls.find(session, acl -> true);
        } catch (CommandException e) {
            if (e.error() != ErrorCode.SECURITY_DISABLED) {
                throw e;
            }
            return List.of();
        }
    }

    /** Apache Kafka has no registry, so only one that the user has named must respond. */
    private List<Map<String, Object>> schemas(Connection connection) {
        if (only.contains(SCHEMAS)
                || !connection
                        .properties()
                        .getOrDefault(Connection.REGISTRY_URL, "")
                        .isBlank()) {
            return SchemaExport.resources(new Registry(connection));
        }
        String reason = "Pass --registry-url to include them.";
        if (Registry.isUsableByDefault(connection)) {
            try {
                return SchemaExport.resources(new Registry(connection));
            } catch (CommandException e) {
                reason = String.valueOf(e.getMessage());
            }
        }
        terminal.note("The export has no schemas. " + reason);
        return List.of();
    }

    private void print(List<Map<String, Object>> resources) {
        if (output().isJson()) {
            output().details((Row) toJson(Resources.list(resources)));
            return;
        }
        for (Map<String, Object> resource : resources.isEmpty() ? List.of(Resources.list(resources)) : resources) {
            terminal.write(YamlWriter.document(resource).getBytes(UTF_8));
        }
        terminal.flush();
    }

    private static Object toJson(Object value) {
        if (value instanceof Map<?, ?> fields) {
            Row row = new Row();
            fields.forEach((name, field) -> row.with(name.toString(), toJson(field)));
            return row;
        }
        return value instanceof List<?> items
                ? items.stream().map(ExportCommand::toJson).toList()
                : value;
    }
}

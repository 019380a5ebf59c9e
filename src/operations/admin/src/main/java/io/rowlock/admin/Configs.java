package io.rowlock.admin;

import io.rowlock.client.wire.AdminRequest;
import io.rowlock.protocol.message.DescribeConfigsRequest;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.rowlock.protocol.message.PreviewConfigsRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes and alters the settings of a topic, a group or a node, or the dynamic settings for all nodes. */
public final class Configs {

    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte LOGGERS = 8;
    private static final byte CLIENT_METRICS = 16;
    private static final byte GROUP = 32;

    /** The operations of IncrementalAlterConfigs. */
    public enum Operation {
        SET(0),
        DELETE(1),
        APPEND(2),
        SUBTRACT(3);

        private final byte code;

        Operation(int code) {
            this.code = (byte) code;
        }

        public AlterableConfig of(String name, @Nullable String value) {
            return new AlterableConfig().setName(name).setConfigOperation(code).setValue(value);
        }
    }

    private final AdminSession session;
    private final byte type;
    private final String name;
    private final String subject;

    private Configs(AdminSession session, byte type, String name, String subject) {
        this.session = session;
        this.type = type;
        this.name = name;
        this.subject = subject;
    }

    public static Configs ofTopic(AdminSession session, String topic) {
        return new Configs(session, TOPIC, topic, "the settings of the topic " + topic);
    }

    public static Configs ofAllNodes(AdminSession session) {
        return new Configs(session, BROKER, "", "the cluster's settings");
    }

    public static Configs ofGroup(AdminSession session, String group) {
        return new Configs(session, GROUP, group, "the settings of the group " + group);
    }

    /** Only the node itself describes its settings. */
    public static Configs ofNode(AdminSession session, int node) {
        return new Configs(session, BROKER, Integer.toString(node), "the settings of node " + node);
    }

    /** The log levels of a node, by logger. */
    public static Configs ofLoggers(AdminSession session, int node) {
        return new Configs(session, LOGGERS, Integer.toString(node), "the log levels of node " + node);
    }

    public static Configs ofClientMetrics(AdminSession session, String subscription) {
        return new Configs(session, CLIENT_METRICS, subscription, "the subscription " + subscription);
    }

    /** Names the settings in a message. */
    public String subject() {
        return subject;
    }

    public List<DescribeConfigsResourceResult> describe() {
        return call(AdminRequest.describeConfigs(type, name), "describe " + subject);
    }

    /** Returns the settings that have a visible value. */
    public Map<String, String> values() {
        return describe().stream()
                .filter(config -> config.value() != null)
                .collect(Collectors.toMap(
                        DescribeConfigsResourceResult::name, config -> String.valueOf(config.value())));
    }

    /** Like {@link #describe}, but a topic also has Rowlock's own settings that are not set. Apache Kafka finds none for that request. */
    public List<DescribeConfigsResourceResult> describeAll() {
        List<DescribeConfigsResourceResult> all = type == TOPIC ? describe("*") : List.of();
        return all.isEmpty() ? describe() : all;
    }

    /** Returns a value that the cluster derives, and lists only for a request that names it. It is empty if the cluster has none. */
    String derived(String key) {
        return describe(key).stream()
                .filter(config -> config.name().equals(key))
                .map(config -> Objects.requireNonNullElse(config.value(), ""))
                .findFirst()
                .orElse("");
    }

    private List<DescribeConfigsResourceResult> describe(String key) {
        var request = AdminRequest.describeConfigs(type, name);
        ((DescribeConfigsRequest) request.message()).resources().get(0).setConfigurationKeys(List.of(key));
        return call(request, "describe " + subject);
    }

    /** Applies all changes or none. */
    public void alter(List<AlterableConfig> changes) {
        call(AdminRequest.alterConfigs(type, name, changes), "change " + subject);
    }

    /** Fails as {@link #alter} would, and changes nothing. */
    public void validate(List<AlterableConfig> changes) {
        var request = AdminRequest.alterConfigs(type, name, changes);
        ((IncrementalAlterConfigsRequest) request.message()).setValidateOnly(true);
        call(request, "change " + subject);
    }

    /** Counts the records that the changes would delete. Each must set or delete a value. */
    public DeletionPreview preview(List<AlterableConfig> changes) {
        return (type == TOPIC || type == BROKER)
                        && changes.stream().anyMatch(each -> DeletionPreview.canDelete(each.name()))
                ? checkAndPreview(changes)
                : new DeletionPreview(0, 0, 0, true);
    }

    /** Like {@link #preview}, but the nodes also check the rights and values of changes that delete nothing. */
    public DeletionPreview checkAndPreview(List<AlterableConfig> changes) {
        PreviewConfigsRequest request = new PreviewConfigsRequest()
                .setResourceType(type)
                .setResourceName(name)
                .setConfigs(changes.stream()
                        .map(each -> new PreviewConfigsRequest.PreviewedConfig()
                                .setName(each.name())
                                .setValue(each.value()))
                        .toList());
        return DeletionPreview.of(
                session,
                () -> type == BROKER && !name.isEmpty()
                        ? List.of(Integer.parseInt(name))
                        : session.cluster().live(),
                request,
                "change " + subject);
    }

    private <T> T call(AdminRequest<T> request, String action) {
        return (type == BROKER || type == LOGGERS) && !name.isEmpty()
                ? session.send(Integer.parseInt(name), request, action)
                : session.call(request, action);
    }
}

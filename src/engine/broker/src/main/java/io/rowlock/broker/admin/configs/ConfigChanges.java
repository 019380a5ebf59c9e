package io.rowlock.broker.admin.configs;

import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.group.GroupConfigs;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.broker.telemetry.Subscription;
import io.rowlock.protocol.message.AlterConfigsRequest;
import io.rowlock.protocol.message.AlterConfigsResponse;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsResponse;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The {@link ChangeAudit} of the APIs that alter configs. Their handlers respond in the order of the request. */
public final class ConfigChanges {

    private static final List<String> OPERATIONS = List.of("set", "delete", "append", "subtract");

    private ConfigChanges() {}

    public static void alterConfigs(
            AlterConfigsRequest request, AlterConfigsResponse response, ChangeAudit.Attempts attempts) {
        for (int i = 0; !request.validateOnly() && i < request.resources().size(); i++) {
            var resource = request.resources().get(i);
            byte type = resource.resourceType();
            attempts.add(
                    response.responses().get(i).errorCode(),
                    () -> "replace configs of " + resource(type, resource.resourceName()) + ": "
                            + resource.configs().stream()
                                    .map(config -> config(type, config.name(), config.value()))
                                    .collect(Collectors.joining(", ")));
        }
    }

    public static void incrementalAlterConfigs(
            IncrementalAlterConfigsRequest request,
            IncrementalAlterConfigsResponse response,
            ChangeAudit.Attempts attempts) {
        for (int i = 0; !request.validateOnly() && i < request.resources().size(); i++) {
            var resource = request.resources().get(i);
            byte type = resource.resourceType();
            attempts.add(
                    response.responses().get(i).errorCode(),
                    () -> "alter configs of " + resource(type, resource.resourceName()) + ": "
                            + resource.configs().stream()
                                    .map(config -> operation(config.configOperation()) + " "
                                            + config(type, config.name(), config.value()))
                                    .collect(Collectors.joining(", ")));
        }
    }

    private static String operation(byte code) {
        return code >= 0 && code < OPERATIONS.size() ? OPERATIONS.get(code) : "operation " + code;
    }

    private static String resource(byte type, String name) {
        return switch (type) {
            case ResourceTypes.TOPIC -> "topic " + name;
            case ResourceTypes.GROUP -> "group " + name;
            case ResourceTypes.CLIENT_METRICS -> "client metrics subscription " + name;
            case ResourceTypes.BROKER -> name.isEmpty() ? "all nodes" : "node " + name;
            case ResourceTypes.BROKER_LOGGER -> "the loggers of node " + name;
            default -> "resource " + name + " of type " + type;
        };
    }

    /** Shows a value only if it is known not to be a secret. */
    private static String config(byte type, String name, @Nullable String value) {
        if (value == null) {
            return name;
        }
        Setting setting = switch (type) {
            case ResourceTypes.TOPIC -> TopicConfigs.find(name);
            case ResourceTypes.GROUP -> GroupConfigs.find(name);
            case ResourceTypes.CLIENT_METRICS -> Subscription.setting(name);
            default -> BrokerConfigs.find(name);
        };
        boolean visible = type == ResourceTypes.BROKER_LOGGER || (setting != null && !setting.sensitive());
        return name + "=" + (visible ? value : "[hidden]");
    }
}

package io.rowlock.node.cli.session;

import io.rowlock.protocol.message.DescribeConfigsRequest;
import io.rowlock.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.rowlock.protocol.message.DescribeConfigsResponse;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.rowlock.protocol.message.IncrementalAlterConfigsResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes and alters the settings of one topic, or the dynamic settings for all nodes. */
public final class Configs {

    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;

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

    private final Session session;
    private final byte type;
    private final String name;
    private final String subject;

    private Configs(Session session, byte type, String name, String subject) {
        this.session = session;
        this.type = type;
        this.name = name;
        this.subject = subject;
    }

    public static Configs ofTopic(Session session, String topic) {
        return new Configs(session, TOPIC, topic, "the settings of the topic " + topic);
    }

    public static Configs ofAllNodes(Session session) {
        return new Configs(session, BROKER, "", "the cluster's settings");
    }

    public List<DescribeConfigsResourceResult> describe() {
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(type)
                        .setResourceName(name)
                        .setConfigurationKeys(null)));
        return session.call(request, DescribeConfigsResponse.class, response -> {
            DescribeConfigsResult result = response.results().get(0);
            Errors.check(result.errorCode(), result.errorMessage(), "describe " + subject);
            return result.configs();
        });
    }

    /** Returns the settings that have a visible value. */
    public Map<String, String> values() {
        return describe().stream()
                .filter(config -> config.value() != null)
                .collect(Collectors.toMap(
                        DescribeConfigsResourceResult::name, config -> String.valueOf(config.value())));
    }

    /** Applies all changes or none. */
    public void alter(List<AlterableConfig> changes) {
        IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest()
                .setResources(List.of(new AlterConfigsResource()
                        .setResourceType(type)
                        .setResourceName(name)
                        .setConfigs(changes)));
        session.execute(
                request,
                IncrementalAlterConfigsResponse.class,
                response -> response.responses()
                        .forEach(result ->
                                Errors.check(result.errorCode(), result.errorMessage(), "change " + subject)));
    }
}

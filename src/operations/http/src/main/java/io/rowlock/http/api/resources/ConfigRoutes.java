package io.rowlock.http.api.resources;

import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.Configs;
import io.rowlock.admin.DeletionPreview;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.ConfigEntry;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationBuilder;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Routes;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The settings of topics, groups, nodes and the cluster. */
public final class ConfigRoutes {

    private static final Parameter<Integer> NODE = Parameter.integer("node", 0, Integer.MAX_VALUE, "");

    record ConfigChanges(
            @Schema("Null removes a value, so that the default applies.") @Input(required = true, nullValues = true)
            Map<String, @Nullable String> configs) {}

    record ConfigPreview(
            @Schema("An estimate of the records that the changes delete.")
            long records,

            @Schema("Those of them that only the bucket has.")
            long bucketRecords,

            @Schema("The other records for which compaction begins.")
            long compactedRecords,

            @Schema("False if some partition was not counted.")
            boolean complete,

            @Schema("The same in words. Null if the changes delete nothing now.") @Nullable
            String warning) {}

    private ConfigRoutes() {}

    public static void register(Routes routes) {
        OperationGroup api = routes.group("Settings");
        serve(
                api.get("/cluster/configs", "listClusterConfigs", "List the settings of all nodes")
                        .description(
                                "Lists only the settings that were changed at run time. The settings of a node include the rest."),
                api.patch("/cluster/configs", "alterClusterConfigs", "Change the settings of all nodes"),
                call -> Configs.ofAllNodes(call.session()));
        serve(
                api.get("/nodes/{node}/configs", "listNodeConfigs", "List the settings of a node")
                        .parameters(NODE),
                api.patch("/nodes/{node}/configs", "alterNodeConfigs", "Change the settings of a node")
                        .parameters(NODE),
                ConfigRoutes::ofNode);
        serve(
                api.get("/topics/{topic}/configs", "listTopicConfigs", "List the settings of a topic"),
                api.patch("/topics/{topic}/configs", "alterTopicConfigs", "Change the settings of a topic"),
                call -> Configs.ofTopic(call.session(), call.name("topic")));
        serve(
                api.get("/groups/{group}/configs", "listGroupConfigs", "List the settings of a group"),
                api.patch("/groups/{group}/configs", "alterGroupConfigs", "Change the settings of a group"),
                call -> Configs.ofGroup(call.session(), call.name("group")));
        servePreview(
                api.post("/cluster/configs/preview", "previewClusterConfigs", "Preview a change of all nodes"),
                call -> Configs.ofAllNodes(call.session()));
        servePreview(
                api.post("/nodes/{node}/configs/preview", "previewNodeConfigs", "Preview a change of a node")
                        .parameters(NODE),
                ConfigRoutes::ofNode);
        servePreview(
                api.post("/topics/{topic}/configs/preview", "previewTopicConfigs", "Preview a change of a topic"),
                call -> Configs.ofTopic(call.session(), call.name("topic")));
    }

    private static void servePreview(OperationBuilder post, Function<Call, Configs> configs) {
        post.accepts(ConfigChanges.class)
                .returns(200, ConfigPreview.class, "The records that the changes would delete.", (call, body) -> {
                    DeletionPreview found = configs.apply(call).checkAndPreview(changes(body));
                    return new ConfigPreview(
                            found.records(),
                            found.bucketRecords(),
                            found.compactedRecords(),
                            found.complete(),
                            found.warning().orElse(null));
                });
    }

    private static void serve(OperationBuilder get, OperationBuilder patch, Function<Call, Configs> configs) {
        get.parameters(Parameters.FILTERED)
                .returnsPage(ConfigEntry.class, "by name", call -> list(call, configs.apply(call)));
        patch.accepts(ConfigChanges.class)
                .returnsNothing(
                        "All changes are applied.",
                        (call, body) -> configs.apply(call).alter(changes(body)));
    }

    private static Configs ofNode(Call call) {
        int node = call.parameters().get(NODE);
        if (!call.session().cluster().nodes().containsKey(node)) {
            throw AdminErrors.failure(ErrorCode.BROKER_ID_NOT_REGISTERED, "There is no node " + node + ".");
        }
        return Configs.ofNode(call.session(), node);
    }

    private static Page<ConfigEntry> list(Call call, Configs configs) {
        Predicate<String> filter = call.parameters().filter();
        return call.parameters()
                .page(ConfigEntry.list(configs).stream()
                        .filter(config -> filter.test(config.name()))
                        .toList());
    }

    private static List<AlterableConfig> changes(ConfigChanges body) {
        List<AlterableConfig> changes = new ArrayList<>();
        body.configs()
                .forEach((name, value) -> changes.add(
                        (value == null ? Configs.Operation.DELETE : Configs.Operation.SET).of(name, value)));
        return changes;
    }
}

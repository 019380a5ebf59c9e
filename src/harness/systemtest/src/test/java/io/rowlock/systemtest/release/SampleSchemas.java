package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.RegistryHttp;
import io.rowlock.systemtest.process.RowlockProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;

/** Schemas of all three formats, with a reference, deleted versions and settings. JSON in this class has single quotes. */
final class SampleSchemas {
    private static final String AVRO = "{'type':'record','name':'Order','fields':[{'name':'id','type':'%s'}]}";
    private static final String JSON = "{'type':'object','properties':{'price':{'type':'number'}}}";
    private static final String MONEY = "syntax = 'proto3'; message Money { int64 cents = 1; }";
    private static final String INVOICE =
            "syntax = 'proto3'; import 'money.proto'; message Invoice { Money total = 1; }";
    private static final int LAST_ID = 7;

    private final RegistryHttp registry;

    SampleSchemas(RowlockProcess node) {
        registry = new RegistryHttp(node, SampleState.ADMIN + ":" + SampleState.ADMIN_PASSWORD);
        registry.awaitServing();
    }

    void write() {
        registerAll();
        assertThat(registry.register("soft-deleted", "string")).startsWith("200");
        assertThat(registry.register("deleted", "bytes")).startsWith("200 {'id':" + LAST_ID);
        send("DELETE", "/subjects/soft-deleted", "");
        send("DELETE", "/subjects/deleted", "");
        send("DELETE", "/subjects/deleted?permanent=true", "");
        send("PUT", "/config", "{'compatibility':'BACKWARD_TRANSITIVE'}");
        send("PUT", "/config/prices-value", "{'compatibility':'FULL'}");
        send("PUT", "/mode/money", "{'mode':'READONLY'}");
    }

    private void registerAll() {
        register(1, "orders-value", schema("AVRO", AVRO.formatted("int")));
        register(2, "orders-value", schema("AVRO", AVRO.formatted("long")));
        register(3, "prices-value", schema("JSON", JSON));
        register(4, "money", schema("PROTOBUF", MONEY));
        JsonObject reference = JsonObject.of("name", "money.proto", "subject", "money", "version", 1);
        register(5, "invoices-value", schema("PROTOBUF", INVOICE).put("references", JsonArray.of(reference)));
    }

    /** One line for each stored schema version and setting. It names the fields, so that a response may gain others. */
    List<String> read() {
        List<String> lines = new ArrayList<>();
        JsonArray versions = new JsonArray(send("GET", "/schemas?deleted=true", ""));
        for (int i = 0; i < versions.size(); i++) {
            JsonObject version = versions.getJsonObject(i);
            lines.add(new JsonArray(List.of("subject", "version", "id", "schemaType", "references", "schema").stream()
                            .map(version::getValue)
                            .toList())
                    .encode());
        }
        lines.add("subjects " + send("GET", "/subjects", ""));
        for (String path : List.of("/config", "/config/prices-value")) {
            lines.add(path + " " + field(path, "compatibilityLevel"));
        }
        lines.add("/mode/money " + field("/mode/money", "mode"));
        return lines;
    }

    /** Known schemas keep their ids, a new one gets an id that was never used, and an incompatible one is rejected. */
    void assertRegistrationsContinue() {
        registerAll();
        // Loading a dump is a restore, after which the registry may skip ids.
        assertThat(registry.register("new", "boolean")).matches("200 \\{'id':(" + (LAST_ID + 1) + "|\\d{5})\\b.*");
        assertThat(registry.register("orders-value", "boolean")).startsWith("409");
    }

    private String field(String path, String name) {
        return new JsonObject(send("GET", path, "")).getString(name);
    }

    private static JsonObject schema(String type, String text) {
        return JsonObject.of("schemaType", type, "schema", text.replace('\'', '"'));
    }

    private void register(int id, String subject, JsonObject schema) {
        assertThat(send("POST", "/subjects/" + subject + "/versions", schema.encode()))
                .matches("\\{\"id\":" + id + "\\b.*");
    }

    private String send(String method, String path, String body) {
        HttpResponse<String> response = registry.exchange(method, path, body);
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isEqualTo(200);
        return response.body();
    }
}

package io.rowlock.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.testkit.project.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Compares the OpenAPI document with the previous release's. The other tests of this package check the node against the document. */
class ReleasedOperationsTest {

    @Test
    void operationsKeepTheirParametersAndFieldsAndRequireNoNewOnes() throws IOException {
        String document = Files.readString(Release.newest().file("openapi.yaml"));
        Outline released = new Outline(OpenApi.JSON.valueToTree(new Yaml().<Object>load(document)));
        Outline today = new Outline(OpenApi.DOCUMENT);

        assertThat(released.names).contains("get /topics/{topic} response 200 application/json.name");
        assertThat(released.names)
                .as("removed or changed")
                .filteredOn(name -> !today.names.contains(name))
                .isEmpty();
        assertThat(today.requiredInputs)
                .as("newly required")
                .filteredOn(input -> released.names.contains(input.parent()))
                .isSubsetOf(released.requiredInputs);
    }

    private record Input(String parent, String name) {}

    /** A line for each operation, parameter, status and field of a document, and for each type, default and enum value of those. */
    private static final class Outline {
        final Set<String> names = new TreeSet<>();
        final Set<Input> requiredInputs = new HashSet<>();
        private final JsonNode document;

        Outline(JsonNode document) {
            this.document = document;
            document.get("servers").forEach(server -> names.add("server " + server.get("url")));
            for (var path : document.get("paths").properties()) {
                for (var method : path.getValue().properties()) {
                    if (method.getValue().has("responses")) {
                        String operation = method.getKey() + " " + path.getKey();
                        addParameters(operation, path.getValue());
                        addOperation(operation, method.getValue());
                    }
                }
            }
        }

        private void addOperation(String name, JsonNode operation) {
            names.add(name);
            names.add(name + " is " + operation.path("operationId").asText());
            addParameters(name, operation);
            JsonNode body = resolve(operation.path("requestBody"));
            if (body.path("required").asBoolean()) {
                requiredInputs.add(new Input(name, "a body"));
            }
            addContent(name + " request", body, true);
            for (var response : operation.get("responses").properties()) {
                addContent(name + " response " + response.getKey(), resolve(response.getValue()), false);
            }
        }

        private void addParameters(String operation, JsonNode owner) {
            for (JsonNode reference : owner.path("parameters")) {
                JsonNode parameter = resolve(reference);
                String name = parameter.get("in").asText() + " "
                        + parameter.get("name").asText();
                addSchema(operation + " " + name, parameter.path("schema"), true);
                if (parameter.path("required").asBoolean()) {
                    requiredInputs.add(new Input(operation, name));
                }
            }
        }

        private void addContent(String name, JsonNode message, boolean input) {
            if (!message.isMissingNode()) {
                names.add(name);
            }
            resolve(message.path("headers"))
                    .fieldNames()
                    .forEachRemaining(header -> names.add(name + " header " + header));
            for (var content : message.path("content").properties()) {
                addSchema(name + " " + content.getKey(), content.getValue().path("schema"), input);
            }
        }

        private void addSchema(String name, JsonNode reference, boolean input) {
            JsonNode schema = resolve(reference);
            if (!schema.isObject()) {
                return;
            }
            names.add(name);
            for (String keyword : List.of("type", "enum", "default")) {
                JsonNode value = schema.path(keyword);
                if (value.isValueNode()) {
                    names.add(name + " " + keyword + " " + value);
                }
                value.forEach(each -> names.add(name + " " + keyword + " " + each));
            }
            for (JsonNode field : schema.path("required")) {
                if (input) {
                    requiredInputs.add(new Input(name, field.asText()));
                } else {
                    names.add(name + " always has " + field);
                }
            }
            for (var field : schema.path("properties").properties()) {
                addSchema(name + "." + field.getKey(), field.getValue(), input);
            }
            addSchema(name + "[]", schema.path("items"), input);
            addSchema(name + ".*", schema.path("additionalProperties"), input);
        }

        private JsonNode resolve(JsonNode node) {
            return node.has("$ref") ? document.at(node.get("$ref").asText().substring(1)) : node;
        }
    }
}

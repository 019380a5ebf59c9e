package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the chart accepts every released value, and that the chart, the overlays and the components keep their paths. */
class ReleasedValuesTest {

    @Test
    void valuesKeepTheirNamesTypesAndChoices() throws IOException {
        List<String> released = values(Release.newest().file("chart-values.schema.json"));
        assertThat(released).contains("$.postgresql.mode enum bundled");
        assertThat(values(ProjectLayout.root().resolve("kubernetes/chart/values.schema.json")))
                .containsAll(released);
    }

    @Test
    void manifestsKeepTheirPaths() {
        assertThat(Release.newest().lines("paths.txt"))
                .allSatisfy(
                        path -> assertThat(ProjectLayout.root().resolve(path)).isRegularFile());
    }

    private static List<String> values(Path schema) throws IOException {
        List<String> lines = new ArrayList<>();
        add("$", JsonParser.parseString(Files.readString(schema)).getAsJsonObject(), lines);
        return lines;
    }

    private static void add(String name, JsonObject schema, List<String> lines) {
        lines.add(name);
        for (var keyword : schema.entrySet()) {
            JsonElement value = keyword.getValue();
            switch (keyword.getKey()) {
                case "type", "enum" -> {
                    List<JsonElement> choices =
                            value.isJsonArray() ? value.getAsJsonArray().asList() : List.of(value);
                    choices.forEach(choice -> lines.add(name + " " + keyword.getKey() + " " + choice.getAsString()));
                }
                case "properties" ->
                    value.getAsJsonObject()
                            .entrySet()
                            .forEach(field -> add(
                                    name + "." + field.getKey(),
                                    field.getValue().getAsJsonObject(),
                                    lines));
                case "items", "additionalProperties" -> {
                    if (value.isJsonObject()) {
                        add(name + ".*", value.getAsJsonObject(), lines);
                    }
                }
                default -> {}
            }
        }
    }
}

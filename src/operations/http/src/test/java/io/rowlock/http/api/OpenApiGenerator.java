package io.rowlock.http.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.SkippedRecord;
import io.rowlock.http.api.request.Operation;
import io.rowlock.http.api.request.Operation.Response;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.json.Login;
import io.rowlock.http.json.SessionStatus;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Writes the OpenAPI document for the declarations of operations, and registers their records for the native executable. */
final class OpenApiGenerator {

    private static final String INTRODUCTION = """
            Every node responds for the whole cluster. A request has the rights of its user, as on a Kafka connection.

            - Offsets, ids and record timestamps are decimal strings, because JavaScript rounds integers above 2^53.
              Requests may give them as numbers. Counts, sizes and durations are numbers.
            - Percent-encode names in paths, including `/` as `%2F`.
            - An unknown query parameter or JSON field is an error.
            - A request that exceeds a quota succeeds. The user's next requests fail with 429 and `Retry-After`, and its streams pause.
            - A value is null if the user may not see it, or if its node does not respond in time.
            """;

    private static final String STATUSES =
            "400 invalid input, 401 no login, 403 denied, 404 not found, 409 conflict, 413 too large, "
                    + "422 unprocessable, 429 throttled, 503 temporarily unavailable.";

    private static final Pattern PATH_VARIABLE = Pattern.compile("\\{(\\w+)}");

    /** The members of an {@code HttpProblem}. The other tests of this package validate each problem against them. */
    @Schema("Problem details (RFC 9457).")
    @JsonInclude(NON_NULL)
    private record Problem(
            @Nullable String type,
            String title,
            int status,
            String detail,

            @Schema("Kafka's name of the error, such as UNKNOWN_TOPIC_OR_PARTITION.") @Nullable
            String error,

            @Schema("The records that a redrive sent before it failed.") @Nullable
            Integer redriven,

            @Schema("The records that a redrive skipped before it failed.") @Nullable
            Integer skipped,

            @Schema("The first 100 records that a redrive skipped before it failed.") @Nullable
            List<SkippedRecord> skippedRecords) {}

    private final JsonSchemas schemas = new JsonSchemas();
    private final Map<String, Object> sharedParameters = new TreeMap<>();
    private final List<Operation> operations;
    private final Map<String, Object> document;

    OpenApiGenerator(List<Operation> routed) {
        operations = Stream.concat(sessionOperations(), routed.stream()).toList();
        Map<String, Map<String, Object>> paths = new LinkedHashMap<>();
        for (Operation operation : operations) {
            paths.computeIfAbsent(operation.path(), path -> map("parameters", pathParameters(operation)))
                    .put(operation.method().name().toLowerCase(Locale.ROOT), describe(operation));
        }
        Map<String, Object> problem =
                map("description", STATUSES, "content", content("application/problem+json", schemas.of(Problem.class)));
        Map<String, Object> logins =
                map("basic", map("type", "http", "scheme", "basic"), "bearer", map("type", "http", "scheme", "bearer"));
        document = map("openapi", "3.1.0");
        document.put("info", map("title", "Rowlock HTTP API", "version", "1", "description", INTRODUCTION));
        document.put("servers", List.of(map("url", "/api/v1")));
        document.put("security", List.of(Map.of(), Map.of("basic", List.of()), Map.of("bearer", List.of())));
        document.put("paths", paths);
        document.put(
                "components",
                map(
                        "securitySchemes",
                        logins,
                        "responses",
                        map("Problem", problem),
                        "parameters",
                        sharedParameters,
                        "schemas",
                        schemas.named()));
    }

    /** {@code SessionFeature} serves these on a router of its own, because they need no login. */
    private static Stream<Operation> sessionOperations() {
        return Stream.of(
                session(
                        HttpMethod.GET,
                        "getSession",
                        "Show the current user",
                        null,
                        new Response(200, "The session. This operation needs no login.", SessionStatus.class)),
                session(
                        HttpMethod.POST,
                        "logIn",
                        "Log in, and receive a cookie that every node accepts",
                        Login.class,
                        new Response(200, "The new session.", SessionStatus.class)),
                session(
                        HttpMethod.DELETE,
                        "logOut",
                        "Log out",
                        null,
                        new Response(204, "The cookie is removed, and no node accepts it any longer.", null)));
    }

    private static Operation session(
            HttpMethod method, String id, String summary, @Nullable Class<?> body, Response response) {
        return new Operation(method, "/session", id, "Session", summary, "", List.of(), body, List.of(response));
    }

    String yaml() {
        DumperOptions options = new DumperOptions();
        options.setSplitLines(false);
        options.setDereferenceAliases(true);
        return new Yaml(options).dump(document);
    }

    String reachabilityMetadata() {
        String members = "\"allDeclaredConstructors\": true, \"allDeclaredFields\": true, \"allDeclaredMethods\": true";
        List<String> types = schemas.reflected().stream()
                .filter(name -> !name.equals(Problem.class.getName()))
                .map(name -> "    {\"type\": \"" + name + "\", " + members + "}")
                .toList();
        return "{\n  \"reflection\": [\n" + String.join(",\n", types) + "\n  ]\n}\n";
    }

    private Map<String, Object> describe(Operation operation) {
        List<Object> parameters = new ArrayList<>();
        operation.parameters().stream()
                .filter(each -> !operation.isInPath(each))
                .forEach(each -> parameters.add(queryParameter(each)));
        Map<String, Object> responses = new LinkedHashMap<>();
        for (Response response : operation.responses()) {
            responses.put(
                    Integer.toString(response.status()),
                    map("description", response.description(), "content", content(response)));
            if (!response.events().isEmpty()) {
                parameters.add(map(
                        "name",
                        "Last-Event-ID",
                        "in",
                        "header",
                        "description",
                        "Overrides `cursor`.",
                        "schema",
                        schemas.of(String.class)));
            }
        }
        responses.put("default", map("$ref", "#/components/responses/Problem"));
        Map<String, Object> described =
                map("operationId", operation.id(), "tags", List.of(operation.tag()), "summary", operation.summary());
        described.putAll(map("description", operation.description(), "parameters", parameters));
        if (operation.body() != null) {
            described.put(
                    "requestBody",
                    map("required", true, "content", content("application/json", schemas.of(operation.body()))));
        }
        described.put("responses", responses);
        return described;
    }

    private @Nullable Map<String, Object> content(Response response) {
        if (response.body() != null) {
            return content("application/json", schemas.record(response.body(), response.item()));
        }
        response.events().forEach(schemas::of);
        return response.events().isEmpty() ? null : content("text/event-stream", schemas.of(String.class));
    }

    private static Map<String, Object> content(String mediaType, Map<String, Object> schema) {
        return map(mediaType, map("schema", schema));
    }

    private List<Map<String, Object>> pathParameters(Operation operation) {
        return PATH_VARIABLE
                .matcher(operation.path())
                .results()
                .map(variable -> operation.parameters().stream()
                        .filter(each -> each.name().equals(variable.group(1)))
                        .findFirst()
                        .orElseGet(() -> Parameter.requiredText(variable.group(1), "")))
                .map(parameter -> share(parameter.name(), describe(parameter, "path", true)))
                .toList();
    }

    private Map<String, Object> queryParameter(Parameter<?> parameter) {
        Map<String, Object> described = describe(parameter, "query", parameter.required());
        long users = operations.stream()
                .filter(each -> each.parameters().contains(parameter))
                .count();
        return users > 1 ? share(parameter.name(), described) : described;
    }

    /** Returns a reference, unless another parameter has taken the name. */
    private Map<String, Object> share(String name, Map<String, Object> parameter) {
        boolean isShared =
                sharedParameters.computeIfAbsent(name, any -> parameter).equals(parameter);
        return isShared ? map("$ref", "#/components/parameters/" + name) : parameter;
    }

    private Map<String, Object> describe(Parameter<?> parameter, String location, boolean required) {
        Map<String, Object> schema =
                parameter.type() == Long.class ? schemas.int64(false) : schemas.of(parameter.type());
        if (!parameter.choices().isEmpty()) {
            schema.put("enum", parameter.choices());
        } else if (parameter.type() == String.class) {
            schema.putAll(map("minLength", parameter.required() ? 1 : null, "maxLength", parameter.max()));
        } else if (parameter.type() == Integer.class) {
            schema.putAll(map(
                    "minimum",
                    parameter.min(),
                    "maximum",
                    parameter.max() == Integer.MAX_VALUE ? null : parameter.max()));
        }
        schema.putAll(map("default", parameter.defaultValue()));
        return map(
                "name",
                parameter.name(),
                "in",
                location,
                "required",
                required ? true : null,
                "description",
                parameter.description(),
                "schema",
                schema);
    }

    /** Returns an ordered map of alternating keys and values, without the values that are null, empty strings or empty lists. */
    static Map<String, Object> map(@Nullable Object... entries) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < entries.length; i += 2) {
            Object value = entries[i + 1];
            if (value != null && !value.equals("") && !value.equals(List.of())) {
                map.put(String.valueOf(entries[i]), value);
            }
        }
        return map;
    }
}

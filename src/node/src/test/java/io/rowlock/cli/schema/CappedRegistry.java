package io.rowlock.cli.schema;

import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Another product's registry, whose lists of subjects and versions end after 10 items. */
public final class CappedRegistry implements AutoCloseable {

    public static final int VERSIONS_OF_A = 12;

    /** The highest id. Its subject was deleted permanently. */
    public static final int WITHOUT_SUBJECT = 90;

    private static final int CAP = 10;

    public enum Behavior {
        /** Honors the offset, and clamps the limit, like Confluent's. */
        PAGES,
        /** Like earlier releases of Apicurio. */
        IGNORES_OFFSET,
        /** Applies the offset to the capped list, as Apicurio does for versions. */
        PAGES_WITHIN_THE_CAP,
        /** Ignores the offset, and lacks the route that names the versions of an id. */
        NAMES_NO_VERSIONS
    }

    private final Vertx vertx = Vertx.vertx();
    private final Behavior behavior;
    private final int port;

    /** The id of each version, by subject. */
    private final Map<String, List<Integer>> ids = new ConcurrentSkipListMap<>();

    public CappedRegistry(Behavior behavior) {
        this.behavior = behavior;
        add("x-lowest-id", 1);
        IntStream.range(0, VERSIONS_OF_A).forEach(index -> add("a", 2 + index));
        IntStream.range(20, 32).forEach(id -> add("s" + id, id));
        add("y-shared-id", 20);
        add("z-after-a-gap", 80);
        port = Wait.result(vertx.createHttpServer()
                        .requestHandler(this::respond)
                        .listen(0, "127.0.0.1")
                        .toCompletionStage())
                .actualPort();
    }

    public void add(String subject, int id) {
        ids.computeIfAbsent(subject, any -> new CopyOnWriteArrayList<>()).add(id);
    }

    public List<String> subjects() {
        return List.copyOf(ids.keySet());
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    private void respond(HttpServerRequest request) {
        Optional<Object> body = find(request);
        request.response()
                .setStatusCode(body.isPresent() ? 200 : 404)
                .end(body.map(Json::encode).orElse("{\"error_code\":404,\"message\":\"Not found\"}"));
    }

    private Optional<Object> find(HttpServerRequest request) {
        String path = request.path();
        String[] parts = path.split("/", -1);
        if (path.equals("/subjects")) {
            return Optional.of(page(subjects(), request));
        }
        if (path.startsWith("/subjects/")) {
            List<Integer> own = ids.getOrDefault(parts[2], List.of());
            if (parts.length == 4) {
                return Optional.of(
                        page(IntStream.rangeClosed(1, own.size()).boxed().toList(), request));
            }
            int number = Integer.parseInt(parts[4]);
            int id = own.get(number - 1);
            return Optional.of(schema(id).put("id", id).put("version", number));
        }
        if (path.startsWith("/schemas/ids/")) {
            int id = Integer.parseInt(parts[3]);
            List<JsonObject> versions = ids.entrySet().stream()
                    .filter(subject -> subject.getValue().contains(id))
                    .map(subject -> new JsonObject()
                            .put("subject", subject.getKey())
                            .put("version", subject.getValue().indexOf(id) + 1))
                    .toList();
            if (id == WITHOUT_SUBJECT || !versions.isEmpty()) {
                if (parts.length == 4) {
                    return Optional.of(schema(id));
                }
                return behavior == Behavior.NAMES_NO_VERSIONS ? Optional.empty() : Optional.of(versions);
            }
        }
        return Optional.empty();
    }

    private static JsonObject schema(int id) {
        return new JsonObject().put("schema", "{\"type\":\"fixed\",\"name\":\"F\",\"size\":" + id + "}");
    }

    private <T> List<T> page(List<T> all, HttpServerRequest request) {
        int offset = Integer.parseInt(request.getParam("offset", "0"));
        return switch (behavior) {
            case PAGES -> all.stream().skip(offset).limit(CAP).toList();
            case PAGES_WITHIN_THE_CAP -> all.stream().limit(CAP).skip(offset).toList();
            case IGNORES_OFFSET, NAMES_NO_VERSIONS -> all.stream().limit(CAP).toList();
        };
    }

    @Override
    public void close() {
        Wait.result(vertx.close().toCompletionStage());
    }
}

package io.rowlock.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.broker.gateway.RequestGateway;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.http.Gateways;
import io.rowlock.http.HttpFeature;
import io.rowlock.http.HttpFixture;
import io.rowlock.http.api.records.RecordDecoder;
import io.rowlock.http.api.resources.OutboxDatabase;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Calls one node's API, and checks each response and event against the OpenAPI document. JSON may use single quotes. */
record ApiClient(HttpFixture.Server server, @Nullable String authorization) {

    private static final RecordDecoder DECODER = new CountingSchemas();

    static final ApiRoutes.StreamLimits LIMITS = new ApiRoutes.StreamLimits(3, 3, Duration.ofMillis(100));

    private static final Map<String, String> EVENT_SCHEMAS = Map.of(
            "position", "TailPosition",
            "records", "RecordsEvent",
            "progress", "SearchProgress",
            "end", "SearchEnd",
            "problem", "Problem");

    static ApiClient serve(HttpFixture fixture, int node, Map<String, OutboxDatabase> outboxes) {
        NodeStats stats = fixture.cluster().node(node).stats();
        return serve(
                fixture,
                node,
                ApiRoutes.create(fixture.vertx(), () -> stats, DECODER, outboxes::get, LIMITS)
                        .router());
    }

    /** @param beforeSend sees each Kafka request on its worker thread, and may block or throw */
    static ApiClient intercepting(HttpFixture fixture, Consumer<ApiMessage> beforeSend) {
        InvocationHandler calls = (proxy, method, arguments) -> {
            if (method.getName().equals("send")) {
                beforeSend.accept((ApiMessage) arguments[2]);
            }
            return method.invoke(fixture.gateway(1), arguments);
        };
        RequestGateway gateway = (RequestGateway)
                Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {RequestGateway.class}, calls);
        Router router = ApiRoutes.create(
                        fixture.vertx(), fixture.cluster().node(1)::stats, DECODER, name -> null, LIMITS)
                .router();
        router.route().order(-1).handler(context -> {
            Gateways.set(context, gateway);
            context.next();
        });
        return serve(fixture, 1, router);
    }

    static ApiClient serve(HttpFixture fixture, int node, Router router) {
        HttpFeature api = new HttpFeature() {
            @Override
            public String path() {
                return "/api/v1";
            }

            @Override
            public Router createRouter(Vertx vertx) {
                return router;
            }
        };
        return new ApiClient(fixture.serve(node, api, new OpenApiFeature()), null);
    }

    ApiClient as(String user, String password) {
        return new ApiClient(server, HttpFixture.basic(user, password));
    }

    static JsonNode json(String text) {
        return OpenApi.parse(text.replace('\'', '"'));
    }

    /** Returns the text at a JSON pointer in each item of a list. */
    static List<String> each(JsonNode list, String pointer) {
        return list.path("items")
                .valueStream()
                .map(item -> item.at(pointer).asText())
                .toList();
    }

    JsonNode get(String path) {
        return expect(200, "GET", path, "");
    }

    JsonNode post(String path, String body) {
        return expect(200, "POST", path, body);
    }

    /** Returns the detail of a problem. */
    String problem(int status, String method, String path, String body) {
        JsonNode problem = expect(status, method, path, body);
        return problem.get("detail").asText() + " " + problem.path("error").asText();
    }

    JsonNode expect(int status, String method, String path, String body) {
        String sent = body.replace('\'', '"');
        HttpResponse<String> response = server.send(request(path)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(sent)));
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isEqualTo(status);
        JsonNode operation = OpenApi.operation(method, path);
        if (status < 300 && !sent.isEmpty()) {
            OpenApi.checkContent(operation.get("requestBody"), "application/json", OpenApi.parse(sent));
        }
        JsonNode described = operation.path("responses").path(status < 400 ? Integer.toString(status) : "default");
        assertThat(described.isObject())
                .as("%s %s has a response %d", method, path, status)
                .isTrue();
        JsonNode received = OpenApi.parse(response.body());
        if (status != 204) {
            OpenApi.checkContent(
                    described, response.headers().firstValue("Content-Type").orElseThrow(), received);
        }
        return received;
    }

    HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = server.request("/api/v1" + path);
        return authorization == null ? request : request.header("Authorization", authorization);
    }

    /** Creates a topic. */
    String topic(String name, int partitions) {
        expect(201, "POST", "/topics", "{'name':'%s','partitions':%d}".formatted(name, partitions));
        return "/topics/" + name;
    }

    JsonNode produce(String topicPath, String... records) {
        return post(topicPath + "/records", "{'records':[" + String.join(",", records) + "]}");
    }

    /** @param type "" for a comment, or "closed" after the stream's end */
    record Event(String type, String id, JsonNode data) {}

    Events events(String path, String... headers) {
        HttpRequest.Builder request =
                headers.length == 0 ? request(path) : request(path).headers(headers);
        HttpResponse<InputStream> response =
                Wait.result(server.client().sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream()));
        return new Events(response.statusCode(), response.body());
    }

    /** An event stream. It reads only on demand. */
    static final class Events implements AutoCloseable {

        final int status;
        private final InputStream body;
        private final BufferedReader lines;

        Events(int status, InputStream body) {
            this.status = status;
            this.body = body;
            this.lines = new BufferedReader(new InputStreamReader(body, UTF_8));
        }

        Event next() throws IOException {
            assertThat(status).isEqualTo(200);
            Map<String, String> fields = new HashMap<>();
            String line = lines.readLine();
            for (; line != null && !line.isEmpty(); line = lines.readLine()) {
                fields.put(
                        line.substring(0, line.indexOf(':')),
                        line.substring(line.indexOf(':') + 1).strip());
            }
            Event event = new Event(
                    line == null ? "closed" : fields.getOrDefault("event", ""),
                    fields.getOrDefault("id", ""),
                    OpenApi.parse(fields.getOrDefault("data", "")));
            if (fields.containsKey("event")) {
                OpenApi.check(Objects.requireNonNull(EVENT_SCHEMAS.get(event.type())), event.data());
            }
            return event;
        }

        /** Skips other events. */
        Event next(String type) throws IOException {
            Event event = next();
            while (!event.type().equals(type)) {
                assertThat(event.type()).as("%s", event).isNotIn("closed", "problem", "end");
                event = next();
            }
            return event;
        }

        /** Reads events until it has at least this many records, and returns their values. */
        List<String> values(int count) throws IOException {
            List<String> values = new ArrayList<>();
            while (values.size() < count) {
                values.addAll(each(next("records").data(), "/value/text"));
            }
            return values;
        }

        @Override
        public void close() throws IOException {
            body.close();
        }
    }
}

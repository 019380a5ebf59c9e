package io.rowlock.registry.rest;

import io.rowlock.registry.rules.Deadline;
import io.rowlock.registry.rules.RegistryAccess;
import io.rowlock.registry.rules.RegistryError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The table of routes. A pattern's segment that starts with a colon is a variable. */
final class Routes {

    /** Returns the response's body: a string is sent as it is, and any other value as JSON. */
    interface Handler {
        CompletionStage<?> handle(Call call);
    }

    private record Route(String method, List<String> pattern, Handler handler) {

        @Nullable
        Map<String, String> match(List<String> segments) {
            if (segments.size() != pattern.size()) {
                return null;
            }
            Map<String, String> variables = new HashMap<>();
            for (int i = 0; i < pattern.size(); i++) {
                if (pattern.get(i).startsWith(":")) {
                    variables.put(pattern.get(i).substring(1), segments.get(i));
                } else if (!pattern.get(i).equals(segments.get(i))) {
                    return null;
                }
            }
            return variables;
        }
    }

    private final List<Route> routes = new ArrayList<>();

    void add(String method, String pattern, Handler handler) {
        routes.add(new Route(method, segments(pattern), handler));
    }

    CompletionStage<?> dispatch(RestRequest request, RegistryAccess access, Deadline deadline) {
        List<String> segments = segments(request.path());
        List<String> methods = new ArrayList<>();
        for (Route route : routes) {
            Map<String, String> variables = route.match(segments);
            if (variables != null && route.method().equals(request.method())) {
                return route.handler().handle(new Call(request, access, deadline, variables));
            } else if (variables != null) {
                methods.add(route.method());
            }
        }
        if (!methods.isEmpty()) {
            throw RegistryError.METHOD_NOT_ALLOWED.exception(
                    request.path() + " does not support " + request.method() + ". Use one of " + methods + ".");
        }
        // Serializers probe for associations, and continue after a 404.
        throw RegistryError.NO_SUCH_ROUTE.exception(
                "The registry has no resource " + request.path()
                        + ". Contexts, metadata, tags, rule sets, associations, exporters and encryption keys are not supported.");
    }

    /** A plus sign in a path is not a space. */
    private static List<String> segments(String path) {
        return Arrays.stream(path.split("/"))
                .filter(segment -> !segment.isEmpty())
                .map(segment -> Call.decode(segment.replace("+", "%2B")))
                .toList();
    }
}

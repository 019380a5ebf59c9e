package io.rowlock.systemtest.release;

import io.rowlock.systemtest.RegistryHttp;
import io.rowlock.systemtest.process.RowlockProcess;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;

/** Sends the requests of {@code registry-requests.txt} to an empty registry, and lists the status and the fields of each response. */
final class RegistryResponses {
    private RegistryResponses() {}

    /** @param requests each has a method, a path and optionally a body, separated by spaces; GUID is the last one received */
    static List<String> of(RowlockProcess node, List<String> requests) {
        RegistryHttp registry = new RegistryHttp(node, null);
        registry.awaitServing();
        List<String> lines = new ArrayList<>();
        String guid = "";
        for (int i = 0; i < requests.size(); i++) {
            String[] parts = requests.get(i).split(" ", 3);
            String label = (i + 1) + " " + parts[0] + " " + parts[1] + ": ";
            HttpResponse<String> response =
                    registry.exchange(parts[0], parts[1].replace("GUID", guid), parts.length > 2 ? parts[2] : "");
            if (response.body().startsWith("{")) {
                guid = new JsonObject(response.body()).getString("guid", guid);
            }
            lines.add(label + "status " + response.statusCode());
            if (response.statusCode() != 200) {
                lines.add(label + "error code " + new JsonObject(response.body()).getInteger("error_code"));
            } else if (response.body().matches("\\[[-\\w\",.]*]|\\d+")) {
                // A list of names or numbers shows the effect of the query parameters.
                lines.add(label + response.body());
            } else {
                JsonFields.of(response.body()).forEach(field -> lines.add(label + field));
            }
        }
        return lines;
    }
}

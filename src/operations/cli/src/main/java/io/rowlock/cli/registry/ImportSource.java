package io.rowlock.cli.registry;

import io.rowlock.admin.CommandException;
import io.rowlock.schema.source.SourceApi;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A registry whose whole content an import or an export reads. */
final class ImportSource implements SourceApi {

    private final RegistryHttp http;

    /** Whether a resource that the login may not read counts as absent. */
    private final boolean skipsForbidden;

    ImportSource(RegistryHttp http, boolean skipsForbidden) {
        this.http = http;
        this.skipsForbidden = skipsForbidden;
    }

    @Override
    public Optional<List<String>> subjects(String path) {
        return read(path, json -> json.asJsonArray().getValuesAs(JsonString::getString));
    }

    @Override
    public Optional<List<Version>> versions(String path) {
        return read(
                path,
                json -> json.asJsonArray()
                        .getValuesAs(
                                (JsonObject each) -> new Version(each.getString("subject"), each.getInt("version"))));
    }

    @Override
    public Optional<Integer> maxId(String path) {
        return read(path, json -> json.asJsonObject().getInt("maxId", 0));
    }

    /** Empty if the source has no such resource. */
    <T> Optional<T> read(String path, Function<JsonValue, T> reader) {
        try {
            return Optional.of(http.send(path, null, reader));
        } catch (RegistryException e) {
            if (e.isNotFound() || (skipsForbidden && e.code() == RegistryException.FORBIDDEN)) {
                return Optional.empty();
            }
            throw new CommandException(
                    CommandException.Reason.FAILED,
                    "Cannot read " + path + " in the source: " + e.getMessage()
                            + " A login belongs in --source-config.",
                    e);
        }
    }
}

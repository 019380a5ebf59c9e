package io.rowlock.registry.rest;

import io.rowlock.registry.SchemaRegistry;
import io.rowlock.registry.rules.Decision;
import io.rowlock.registry.rules.RegistryAccess.Right;
import io.rowlock.registry.rules.RegistryError;
import io.rowlock.registry.rules.SkippedIds;
import io.rowlock.registry.store.Mode;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.SettingsEntry;
import io.rowlock.registry.store.VersionEntry;
import io.rowlock.schema.SchemaType;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** The routes below {@code /schemas}. */
record SchemaRoutes(SchemaRegistry registry, SchemaJson json) {

    void addTo(Routes routes) {
        addGuids(routes);
        routes.add("PUT", "/schemas/max-id", call -> registry.write(image -> skipIds(call, image)));
        routes.add("GET", "/schemas", call -> registry.read(image -> list(call, image)));
        routes.add(
                "GET",
                "/schemas/types",
                call -> CompletableFuture.completedFuture(Arrays.stream(SchemaType.values())
                        .map(SchemaType::name)
                        .sorted()
                        .toList()));
        routes.add(
                "GET",
                "/schemas/ids/:id",
                call -> byId(call, image -> {
                    JsonObject schema = json.write(call, image, call.id(), new JsonObject());
                    return call.flag("fetchMaxId") ? schema.put("maxId", image.lastId()) : schema;
                }));
        routes.add("GET", "/schemas/ids/:id/schema", call -> byId(call, image -> json.text(call, image, call.id())));
        routes.add(
                "GET",
                "/schemas/ids/:id/subjects",
                call -> registry.read(image ->
                        call.page(uses(call, image).map(VersionEntry::subject).distinct())));
        routes.add(
                "GET",
                "/schemas/ids/:id/versions",
                call -> registry.read(image -> call.page(uses(call, image).map(SchemaJson::name))));
    }

    private static Decision<JsonObject> skipIds(Call call, RegistryImage image) {
        Body body = call.body(Right.ADMINISTER, SettingsEntry.GLOBAL);
        body.allowOnly(Set.of("maxId"));
        int id = body.get("maxId", Integer.class, "an id")
                .orElseThrow(() -> RegistryError.BAD_REQUEST.exception("Set the field 'maxId'."));
        if (image.settings(SettingsEntry.GLOBAL).mode() != Mode.IMPORT) {
            throw RegistryError.OPERATION_NOT_PERMITTED.exception("Only an import skips ids. Set the mode IMPORT.");
        }
        return SkippedIds.upTo(image, id).map(last -> new JsonObject().put("maxId", last));
    }

    private void addGuids(Routes routes) {
        routes.add(
                "GET",
                "/schemas/guids/:guid",
                call -> registry.readSchema(
                        call.guid(),
                        call.access(),
                        image -> json.write(
                                call,
                                image,
                                call.queries(image).ids(call.guid()).get(0),
                                new JsonObject())));
        routes.add(
                "GET",
                "/schemas/guids/:guid/ids",
                call -> registry.read(image -> call.page(
                        call.queries(image).ids(call.guid()).stream(),
                        id -> new JsonObject().put("context", ".").put("id", id))));
    }

    private CompletionStage<?> byId(Call call, Function<RegistryImage, ?> response) {
        return registry.readSchema(call.id(), call.access(), image -> {
            call.queries(image).schema(call.id());
            return response.apply(image);
        });
    }

    private static Stream<VersionEntry> uses(Call call, RegistryImage image) {
        return call.queries(image).uses(call.id(), call.filter());
    }

    private String list(Call call, RegistryImage image) {
        return call.page(
                call.queries(image).allVersions(call.subjectPrefix(), call.filter(), call.flag("latestOnly")),
                version -> json.write(call, image, version));
    }
}

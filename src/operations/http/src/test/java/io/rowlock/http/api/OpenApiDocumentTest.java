package io.rowlock.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.http.api.request.Operation;
import io.rowlock.testkit.project.ProjectLayout;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the files that are generated from the operations. To update them, use {@code -Dtest=OpenApiDocumentTest -Drowlock.docs.write=true}. */
class OpenApiDocumentTest {

    private final OpenApiGenerator generator = new OpenApiGenerator(operations());

    private static List<Operation> operations() {
        Vertx vertx = Vertx.vertx();
        try {
            return ApiRoutes.create(
                            vertx,
                            () -> {
                                throw new AssertionError("No operation runs");
                            },
                            new CountingSchemas(),
                            name -> null,
                            ApiRoutes.StreamLimits.DEFAULTS)
                    .operations();
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    @Test
    void theDocumentDescribesTheDeclaredOperations() throws IOException {
        check("openapi.yaml", generator.yaml());
    }

    @Test
    void everyRecordOfAnOperationIsRegisteredForTheNativeExecutable() throws IOException {
        check(
                "META-INF/native-image/io.rowlock/rowlock-http/reachability-metadata.json",
                generator.reachabilityMetadata());
    }

    @Test
    void everyReferenceHasATarget() {
        assertThat(OpenApi.DOCUMENT.findParents("$ref"))
                .isNotEmpty()
                .allMatch(each -> OpenApi.resolve(each).isObject());
    }

    private static void check(String resource, String expected) throws IOException {
        Path file = ProjectLayout.root()
                .resolve("src/operations/http/src/main/resources")
                .resolve(resource);
        if (Boolean.getBoolean("rowlock.docs.write")) {
            Files.writeString(file, expected);
        }
        assertThat(Files.readString(file))
                .as("regenerate %s with -Dtest=OpenApiDocumentTest -Drowlock.docs.write=true", resource)
                .isEqualTo(expected);
    }
}

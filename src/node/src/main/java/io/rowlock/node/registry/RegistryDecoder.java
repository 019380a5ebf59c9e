package io.rowlock.node.registry;

import io.rowlock.broker.gateway.Caller;
import io.rowlock.broker.gateway.RequestGateway;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.records.RecordDecoder;
import io.rowlock.registry.rules.RegistryException;
import io.rowlock.registry.rules.RegistryQueries;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.VersionEntry;
import io.rowlock.schema.ParsedSchema;
import io.rowlock.schema.UndecodableRecordException;
import io.rowlock.schema.UnencodableRecordException;
import jakarta.inject.Singleton;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Decodes and encodes records with the node's schema registry. */
@Singleton
class RegistryDecoder implements RecordDecoder {

    private static final System.Logger LOG = System.getLogger(RegistryDecoder.class.getName());
    private static final int HEADER_BYTES = 5;

    private final NodeRegistry node;

    RegistryDecoder(NodeRegistry node) {
        this.node = node;
    }

    @Override
    public Optional<Decoded> decode(RequestGateway gateway, Caller caller, Field field, byte[] keyOrValue) {
        if (keyOrValue.length < HEADER_BYTES || keyOrValue[0] != 0) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(keyOrValue).position(1);
        int id = bytes.getInt();
        RegistryImage image = node.registry().image();
        if (!new RegistryQueries(image, new AclAccess(gateway, caller)).mayReadSchema(id)
                || !field.mayHave(image.uses(id).stream().map(VersionEntry::subject), keyOrValue.length)) {
            return Optional.empty();
        }
        try {
            ParsedSchema schema = node.registry().parser().parse(image, id);
            return Optional.of(new Decoded(id, schema.type().name(), schema.toJson(bytes.slice())));
        } catch (UndecodableRecordException | RegistryException e) {
            // Any binary value may begin with a zero and a known id.
            LOG.log(System.Logger.Level.DEBUG, "Cannot decode a record with schema {0}: {1}", id, e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public Encoder encoder(RequestGateway gateway, Caller caller, String subject) {
        AclAccess access = new AclAccess(gateway, caller);
        RegistryImage image = currentImage();
        try {
            VersionEntry latest = new RegistryQueries(image, access)
                    .version(subject, RegistryQueries.LATEST, RegistryQueries.Filter.LIVE);
            ParsedSchema schema = node.registry().parser().parse(image, latest.schemaId());
            return (json, message) -> encode(latest, schema, json, message);
        } catch (RegistryException e) {
            throw new HttpProblem(e.error().status(), String.valueOf(e.getMessage()));
        }
    }

    /** Has the versions that other nodes have registered, unless PostgreSQL is down. */
    private RegistryImage currentImage() {
        try {
            return node.registry().read(image -> image).toCompletableFuture().join();
        } catch (CompletionException | RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the schema registry", e);
            throw new HttpProblem(503, "The schema registry is busy or stopping: try again later.");
        }
    }

    private static byte[] encode(VersionEntry version, ParsedSchema schema, String json, @Nullable String message) {
        try {
            byte[] payload = schema.fromJson(json, message);
            return ByteBuffer.allocate(HEADER_BYTES + payload.length)
                    .put((byte) 0)
                    .putInt(version.schemaId())
                    .put(payload)
                    .array();
        } catch (UnencodableRecordException e) {
            throw new HttpProblem(400, String.valueOf(e.getMessage()));
        }
    }
}

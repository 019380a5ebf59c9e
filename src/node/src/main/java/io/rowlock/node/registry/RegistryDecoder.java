package io.rowlock.node.registry;

import io.rowlock.broker.gateway.Caller;
import io.rowlock.broker.gateway.RequestGateway;
import io.rowlock.registry.rules.Queries;
import io.rowlock.registry.rules.RegistryException;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.VersionEntry;
import io.rowlock.schema.ParsedSchema;
import io.rowlock.schema.UndecodableRecordException;
import jakarta.inject.Singleton;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Decodes records with the node's schema registry. */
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
        if (!new Queries(image, new AclAccess(gateway, caller)).mayReadSchema(id)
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
}

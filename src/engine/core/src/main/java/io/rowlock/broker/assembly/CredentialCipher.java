package io.rowlock.broker.assembly;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Encrypts the passwords of other systems that the metadata stores. Neither PostgreSQL nor the bucket has the keys. Thread-safe.
 *
 * <p>A value is bound to a context, which names its destination. Otherwise someone who can write to PostgreSQL could have it sent to
 * another server.
 */
public interface CredentialCipher {

    /** Fails while the nodes have different keys in their settings. */
    CompletionStage<String> encrypt(List<String> context, String plain);

    /** Empty if this node lacks the key, or if the value or its context was edited. */
    Optional<String> decrypt(List<String> context, String encrypted);

    /** Whether the node's settings have a key that should replace the one of this value. */
    boolean isOutdated(String encrypted);

    /** Calls the listener whenever this node has received keys. It must not block. */
    void onNewKeys(Runnable listener);
}

package io.rowlock.broker.link.control;

import io.rowlock.broker.assembly.CredentialCipher;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.LinkKeyring;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets other features encrypt with the keys of links.
 *
 * @param keyring available once the broker starts
 * @param node supplies null until the links have started
 */
public record KeyringCipher(Supplier<LinkKeyring> keyring, Supplier<@Nullable LinkEnvironment> node)
        implements CredentialCipher {

    @Override
    public CompletionStage<String> encrypt(List<String> context, String plain) {
        LinkEnvironment started = node.get();
        return started == null
                ? CompletableFuture.failedFuture(new LinkException(ErrorCode.NOT_CONTROLLER, "this node is starting"))
                : new CredentialEncryption(started).keys().thenApply(keys -> keys.encrypt(context, plain));
    }

    @Override
    public Optional<String> decrypt(List<String> context, String encrypted) {
        return keyring.get().keys().decrypt(context, encrypted);
    }

    @Override
    public boolean isOutdated(String encrypted) {
        return !keyring.get().keys().protects(encrypted);
    }

    @Override
    public void onNewKeys(Runnable listener) {
        keyring.get().addListener(listener);
    }
}

package io.rowlock.node.bucket;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;

/** AWS's standard credential chain, whose failures are told apart from those of the bucket. Thread-safe. */
final class CredentialChain implements AwsCredentialsProvider, AutoCloseable {

    /** Its message has the failure of each source, and no secret. */
    static final class UnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnavailableException(String message) {
            super(message);
        }
    }

    private static final int TEXT_LENGTH_MAX = 4_000;

    private final BucketSettings settings;
    private final AtomicReference<DefaultCredentialsProvider> provider =
            new AtomicReference<>(DefaultCredentialsProvider.builder().build());

    CredentialChain(BucketSettings settings) {
        this.settings = settings;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return Objects.requireNonNull(provider.get()).resolveCredentials();
        } catch (RuntimeException e) {
            throw new UnavailableException("there are no AWS credentials. Set rowlock.object-storage.access-key and"
                    + " secret-key, or correct one of the sources of AWS's credential chain. "
                    + S3Failures.redact(String.valueOf(e.getMessage()), settings, TEXT_LENGTH_MAX));
        }
    }

    /** A provider whose renewal fails keeps returning its expired credentials. A new one throws the cause. */
    void discardCredentials() {
        provider.getAndSet(DefaultCredentialsProvider.builder().build()).close();
    }

    @Override
    public void close() {
        discardCredentials();
    }
}

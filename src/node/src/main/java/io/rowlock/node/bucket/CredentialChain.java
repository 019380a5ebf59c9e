package io.rowlock.node.bucket;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * AWS's standard credential chain, which keeps using the first source that works. The SDK's own joins the failures of all sources into one text, and so hides which one the operator has set up. Thread-safe.
 */
final class CredentialChain implements AwsCredentialsProvider, AutoCloseable {

    /** Its message has the cause and the remedy, and no secret. */
    static final class UnavailableException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        UnavailableException(String message) {
            super(message);
        }
    }

    /** @param skipped the failures of the configured sources before it */
    record Choice(CredentialSource source, List<String> skipped) {}

    private final BucketSettings settings;
    private final Map<CredentialSource, AwsCredentialsProvider> providers = new ConcurrentHashMap<>();
    private volatile @Nullable Choice choice;

    CredentialChain(BucketSettings settings) {
        this.settings = settings;
    }

    /** Null until a source has provided credentials. */
    @Nullable
    Choice choice() {
        return choice;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        Choice chosen = choice;
        if (chosen == null) {
            return search();
        }
        try {
            return resolve(chosen.source());
        } catch (RuntimeException e) {
            throw new UnavailableException(explain(chosen.source(), e));
        }
    }

    private AwsCredentials search() {
        List<String> failures = new ArrayList<>();
        for (CredentialSource source : CredentialSource.values()) {
            try {
                AwsCredentials credentials = resolve(source);
                choice = new Choice(source, List.copyOf(failures));
                return credentials;
            } catch (RuntimeException e) {
                if (source.isConfigured()) {
                    failures.add(explain(source, e));
                } else if (source == CredentialSource.INSTANCE && failures.isEmpty()) {
                    failures.add(
                            "the environment has no AWS credentials. Set rowlock.object-storage.access-key and secret-key. If the node runs on EC2: "
                                    + explain(source, e));
                }
            }
        }
        throw new UnavailableException(String.join(". Also, ", failures));
    }

    private AwsCredentials resolve(CredentialSource source) {
        return providers.computeIfAbsent(source, CredentialSource::open).resolveCredentials();
    }

    private String explain(CredentialSource source, RuntimeException failure) {
        AwsServiceException response = S3Failures.responseIn(failure);
        Throwable root = S3Failures.rootOf(failure);
        String status = root instanceof SdkServiceException service
                ? "HTTP " + service.statusCode()
                : root.getClass().getSimpleName();
        String cause = response == null
                ? S3Failures.redact(status + (root.getMessage() == null ? "" : ": " + root.getMessage()), settings)
                : "STS responds with " + S3Failures.statusOf(response, settings);
        return "loading credentials from " + source.label() + " failed (" + cause + "). " + source.remedy(failure);
    }

    /** A provider whose renewal fails keeps returning its expired credentials. A new one throws the cause. */
    void discardCredentials() {
        for (CredentialSource source : CredentialSource.values()) {
            if (providers.remove(source) instanceof SdkAutoCloseable closeable) {
                closeable.close();
            }
        }
    }

    @Override
    public void close() {
        discardCredentials();
    }
}

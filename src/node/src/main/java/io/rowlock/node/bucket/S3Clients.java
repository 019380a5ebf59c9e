package io.rowlock.node.bucket;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Configures AWS's SDK so that it also works with other S3 servers. */
final class S3Clients {

    static final int ATTEMPTS = 3;
    /** A header that makes an upload send its body without waiting for the server's consent. */
    static final String WITHOUT_EXPECT = "Rowlock-Without-Expect";

    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    private static final int READ_TIMEOUT_MILLIS = 20_000;

    private S3Clients() {}

    /** Blocks while the SDK looks for a region that the settings do not have. It looks for credentials at the first request. */
    static S3Client create(BucketSettings settings, CredentialChain chain) {
        SSLSocketFactory sockets = new AbortableTlsSockets();
        S3ClientBuilder builder = S3Client.builder()
                .defaultsMode(DefaultsMode.STANDARD)
                .httpClient(new LargeWritesHttpClient(uri -> open(uri, sockets)))
                .overrideConfiguration(client -> client.addExecutionInterceptor(new ExpectRemover())
                        .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(ATTEMPTS)
                                .build()))
                // Many servers reject checksums in trailers, and Rowlock's objects have their own.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                // DeleteObjects needs a checksum, and older servers know only Content-MD5.
                .addPlugin(LegacyMd5Plugin.create())
                .putAuthScheme(new UnsignedUploads());
        if (settings.endpoint() != null) {
            builder.endpointOverride(URI.create(settings.endpoint()))
                    .forcePathStyle(true)
                    .region(Region.US_EAST_1);
        }
        if (settings.region() != null) {
            builder.region(Region.of(settings.region()));
        }
        if (settings.accessKey() != null && settings.secretKey() != null) {
            builder.credentialsProvider(StaticCredentialsProvider.create(
                    AwsBasicCredentials.create(settings.accessKey(), settings.secretKey())));
        } else {
            builder.credentialsProvider(chain);
        }
        return builder.build();
    }

    private static HttpURLConnection open(URI uri, SSLSocketFactory sockets) {
        try {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
            connection.setReadTimeout(READ_TIMEOUT_MILLIS);
            connection.setInstanceFollowRedirects(false);
            if (connection instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(sockets);
            }
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class ExpectRemover implements ExecutionInterceptor {
        @Override
        public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
            return context.request()
                            .overrideConfiguration()
                            .filter(own -> own.headers().containsKey(WITHOUT_EXPECT))
                            .isPresent()
                    ? context.httpRequest().toBuilder().removeHeader("Expect").build()
                    : context.httpRequest();
        }
    }
}

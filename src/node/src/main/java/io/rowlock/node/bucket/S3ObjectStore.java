package io.rowlock.node.bucket;

import io.rowlock.ports.Clock;
import io.rowlock.ports.GrowingTimeout;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.objects.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.NonRetryableException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectsRequest;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Error;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A prefix in a bucket of an S3 server. The first request creates the SDK's client, so that opening can neither block nor fail. */
final class S3ObjectStore implements ObjectStore {

    private static final System.Logger LOG = System.getLogger(S3ObjectStore.class.getName());

    /** The time for a call with all its attempts, besides the time for its bytes. */
    private static final Duration BASE_TIMEOUT = Duration.ofSeconds(45);

    private static final long SLOWEST_BYTES_PER_SECOND = 256 << 10;
    private static final long TRANSFER_SECONDS_MAX = 900;
    private static final int SERVER_ERROR = 500;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final int NOT_IMPLEMENTED = 501;
    private static final String NO_SUCH_KEY = "NoSuchKey";

    /** MD5 takes as much CPU time as storing the records, so uploads of this size use CRC32C if the server can. */
    private static final int CRC_BYTES_MIN = 1 << 20;

    private static final int COMPARED_BYTES = 4 << 20;

    /** An upload with CRC32C may also have failed because of an outage. */
    private static final Duration CRC_PAUSE = Duration.ofHours(1);

    /** Some servers reject the header of a CRC32C, and some ignore it. */
    private enum CrcUpload {
        CONFIRMED,
        UNCONFIRMED,
        FAILED
    }

    private final BucketSettings settings;
    private final BucketUrl.S3 url;
    private final CredentialChain credentials;
    private final LongFunction<Duration> timeouts;
    private final Clock clock = new SystemClock();
    private final GrowingTimeout timeout = new GrowingTimeout(clock);
    private final Object creation = new Object();
    private volatile @Nullable S3Client client;
    private volatile boolean closed;
    private volatile long nextCrcAttemptNanos = clock.monotonicNanos();

    /** @param timeouts the time limit of a call, by the bytes that it may transfer */
    S3ObjectStore(BucketSettings settings, BucketUrl.S3 url, LongFunction<Duration> timeouts) {
        this.settings = settings;
        this.url = url;
        this.credentials = new CredentialChain(settings);
        this.timeouts = timeouts;
    }

    /** Returns the interface, so that verifying the caller loads neither this class nor the SDK. */
    static ObjectStore open(BucketSettings settings, BucketUrl.S3 url) {
        return new S3ObjectStore(
                settings,
                url,
                bytes -> BASE_TIMEOUT.plusSeconds(Math.min(TRANSFER_SECONDS_MAX, bytes / SLOWEST_BYTES_PER_SECOND)));
    }

    @Override
    public void put(String key, List<byte[]> parts) throws IOException {
        boolean triesCrc = clock.monotonicNanos() - nextCrcAttemptNanos >= 0 && sizeOf(parts) >= CRC_BYTES_MIN;
        if (!triesCrc) {
            putWithMd5(key, parts);
            return;
        }
        CrcUpload upload = send("write " + key + " to", null, s3 -> putWithCrc(s3, key, parts));
        if (upload == CrcUpload.UNCONFIRMED) {
            pauseCrc();
            // The object exists, and the bucket may forbid a second upload.
            if (!hasContent(key, parts)) {
                putWithMd5(key, parts);
            }
        } else if (upload == CrcUpload.FAILED) {
            putWithMd5(key, parts);
            pauseCrc();
        }
    }

    private void pauseCrc() {
        nextCrcAttemptNanos = clock.monotonicNanos() + CRC_PAUSE.toNanos();
    }

    /** @throws NoSuchFileException if there is no such object */
    private boolean hasContent(String key, List<byte[]> parts) throws IOException {
        InputStream expected = concatenate(parts);
        for (long position = 0; position <= sizeOf(parts); position += COMPARED_BYTES) {
            if (!Arrays.equals(get(key, position, COMPARED_BYTES), expected.readNBytes(COMPARED_BYTES))) {
                return false;
            }
        }
        return true;
    }

    private CrcUpload putWithCrc(S3Client s3, String key, List<byte[]> parts) {
        CRC32C crc = new CRC32C();
        parts.forEach(crc::update);
        String checksum = Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(Integer.BYTES)
                        .putInt((int) crc.getValue())
                        .array());
        PutObjectRequest request = PutObjectRequest.builder()
                .bucket(url.bucket())
                .key(url.prefix() + key)
                .checksumAlgorithm(ChecksumAlgorithm.CRC32_C)
                .checksumCRC32C(checksum)
                .overrideConfiguration(timeoutFor(sizeOf(parts)))
                .build();
        try {
            return checksum.equals(s3.putObject(request, bodyOf(parts)).checksumCRC32C())
                    ? CrcUpload.CONFIRMED
                    : CrcUpload.UNCONFIRMED;
        } catch (ApiCallTimeoutException e) {
            throw e;
        } catch (SdkException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "Repeating an upload with Content-MD5 after {0}",
                    e.getClass().getSimpleName());
            return CrcUpload.FAILED;
        }
    }

    private static long sizeOf(List<byte[]> parts) {
        return parts.stream().mapToLong(part -> part.length).sum();
    }

    private static RequestBody bodyOf(List<byte[]> parts) {
        return RequestBody.fromContentProvider(() -> concatenate(parts), sizeOf(parts), "application/octet-stream");
    }

    /** An earlier attempt may have stored the object and lost its response. A bucket that forbids overwrites then rejects all later ones. */
    private void putWithMd5(String key, List<byte[]> parts) throws IOException {
        String md5 = md5Of(parts);
        String action = "write " + key + " to";
        Optional<SdkException> rejection = send(action, null, s3 -> putUnlessRejected(s3, key, parts, md5));
        if (rejection.isEmpty()) {
            return;
        }
        IOException failure = describe(action, rejection.get());
        try {
            if (hasContent(key, parts)) {
                return;
            }
        } catch (IOException unread) {
            failure.addSuppressed(unread);
            throw failure;
        }
        throw new IOException(
                failure.getMessage()
                        + ". The object exists with other content. If the bucket forbids overwrites, allow them, or delete the object");
    }

    private Optional<SdkException> putUnlessRejected(S3Client s3, String key, List<byte[]> parts, String md5) {
        try {
            putWithCause(s3, key, parts, md5);
            return Optional.empty();
        } catch (SdkException e) {
            if (e instanceof S3Exception response ? response.statusCode() < SERVER_ERROR : wasCutOff(e)) {
                return Optional.of(e);
            }
            throw e;
        }
    }

    private static boolean wasCutOff(SdkException failure) {
        return String.valueOf(failure.getMessage()).contains("Error writing request body");
    }

    /** Sends a further request if the failure does not show its cause. */
    private PutObjectResponse putWithCause(S3Client s3, String key, List<byte[]> parts, String md5) {
        try {
            return put(s3, key, parts, md5, false);
        } catch (S3Exception e) {
            if (!S3Failures.codeOf(e).isEmpty()) {
                throw e;
            }
            return putAgainForItsCause(s3, key, parts, md5, e);
        } catch (SdkClientException e) {
            if (wasCutOff(e)) {
                // The server has closed the connection, and its response is lost. A listing may fail for the same
                // reason.
                s3.listObjectsV2(list ->
                        list.bucket(url.bucket()).prefix(url.prefix() + key).overrideConfiguration(timeoutFor(0)));
            }
            throw e;
        }
    }

    /** The JDK drops the body of a response to "Expect: 100-continue". Without that header, a server may close the connection instead. */
    private PutObjectResponse putAgainForItsCause(
            S3Client s3, String key, List<byte[]> parts, String md5, S3Exception first) {
        try {
            return put(s3, key, parts, md5, true);
        } catch (SdkClientException noResponse) {
            first.addSuppressed(noResponse);
            throw first;
        }
    }

    private PutObjectResponse put(S3Client s3, String key, List<byte[]> parts, String md5, boolean withoutExpect) {

        PutObjectRequest request = PutObjectRequest.builder()
                .bucket(url.bucket())
                .key(url.prefix() + key)
                .contentMD5(md5)
                .overrideConfiguration(timeoutFor(sizeOf(parts)).toBuilder()
                        .headers(withoutExpect ? Map.of(S3Clients.WITHOUT_EXPECT, List.of("true")) : Map.of())
                        .build())
                .build();
        return s3.putObject(request, bodyOf(parts));
    }

    /** Object Lock requires a checksum, and this is the one that all servers know. It also makes them reject an upload that was damaged on its way. */
    private static String md5Of(List<byte[]> parts) throws IOException {
        try {
            MessageDigest md5 = MessageDigest.getInstance("MD5");
            parts.forEach(md5::update);
            return Base64.getEncoder().encodeToString(md5.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IOException("This Java has no MD5, which the bucket's server needs", e);
        }
    }

    private static InputStream concatenate(List<byte[]> parts) {
        return new SequenceInputStream(Collections.enumeration(
                parts.stream().map(ByteArrayInputStream::new).toList()));
    }

    @Override
    public byte[] get(String key, long position, int length) throws IOException {
        // HTTP has no empty range.
        int requested = Math.max(1, length);
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(url.bucket())
                .key(url.prefix() + key)
                .range("bytes=" + position + "-" + (position + requested - 1))
                .overrideConfiguration(timeoutFor(length))
                .build();
        byte[] bytes = send("read " + key + " from", key, s3 -> {
            try {
                return s3.getObject(request, (response, body) -> read(response, body, position, requested));
            } catch (S3Exception e) {
                if (e.statusCode() == RANGE_NOT_SATISFIABLE) {
                    return new byte[0];
                }
                throw e;
            }
        });
        return length == 0 ? new byte[0] : bytes;
    }

    /** A connection that breaks is retried. It must not look like a short object, which the caller would report as damaged. */
    private static byte[] read(GetObjectResponse response, AbortableInputStream body, long position, int length) {
        Long size = response.contentLength();
        String range = response.contentRange();
        boolean empty = size != null && size == 0;
        if (!empty && !(range == null ? position == 0 : range.startsWith("bytes " + position + "-"))) {
            body.abort();
            throw NonRetryableException.create("The server ignores the range of a request");
        }
        try {
            if (size == null) {
                return body.readNBytes(length);
            }
            byte[] bytes = new byte[(int) Math.min(size, length)];
            int count = body.readNBytes(bytes, 0, bytes.length);
            if (count < bytes.length) {
                throw new EOFException("The response ended after " + count + " of " + bytes.length + " bytes");
            }
            return bytes;
        } catch (IOException e) {
            throw RetryableException.create("Cannot read the response", e);
        }
    }

    /** A server may return a short page although more keys follow. */
    @Override
    public SortedMap<String, Long> sizes(String prefix, String after) throws IOException {
        SortedMap<String, Long> keys = new TreeMap<>();
        String token = null;
        while (true) {
            ListObjectsV2Request request = ListObjectsV2Request.builder()
                    .bucket(url.bucket())
                    .prefix(url.prefix() + prefix)
                    .startAfter(after.compareTo(prefix) > 0 ? url.prefix() + after : null)
                    .continuationToken(token)
                    .maxKeys(KEYS_MAX)
                    .overrideConfiguration(timeoutFor(0))
                    .build();
            ListObjectsV2Response page = send("list", null, s3 -> s3.listObjectsV2(request));
            if (page.isTruncated() == null) {
                throw new IOException("Cannot list " + location()
                        + ": the response is not from an S3 server. Check rowlock.object-storage.endpoint");
            }
            page.contents().stream()

                    // Consoles and some servers represent a folder as an object.
                    .filter(object -> object.key().startsWith(request.prefix())
                            && !object.key().endsWith("/"))
                    .filter(object -> object.key().compareTo(url.prefix() + after) > 0)
                    .limit(KEYS_MAX - keys.size())
                    .forEach(object -> keys.put(
                            object.key().substring(url.prefix().length()),
                            Objects.requireNonNullElse(object.size(), 0L)));
            if (keys.size() == KEYS_MAX || !page.isTruncated()) {
                return keys;
            }
            token = page.nextContinuationToken();
            if (token == null || token.equals(request.continuationToken())) {
                throw new IOException(
                        "Cannot list " + location()
                                + ": the server does not continue a truncated listing. Use a server that supports ListObjectsV2");
            }
        }
    }

    @Override
    public void delete(List<String> keys) throws IOException {
        if (keys.isEmpty()) {
            return;
        }
        List<ObjectIdentifier> objects = keys.stream()
                .map(key -> ObjectIdentifier.builder().key(url.prefix() + key).build())
                .toList();
        DeleteObjectsRequest request = DeleteObjectsRequest.builder()
                .bucket(url.bucket())
                .delete(delete -> delete.objects(objects).quiet(true))
                .overrideConfiguration(timeoutFor(0))
                .build();
        List<S3Error> errors = send("delete objects from", null, s3 -> s3.deleteObjects(request)).errors().stream()
                .filter(error -> !NO_SUCH_KEY.equals(error.code()))
                .toList();
        if (!errors.isEmpty()) {
            throw new IOException("Cannot delete " + errors.size() + " of " + keys.size() + " objects from "
                    + location() + ": the server responds with " + errors.get(0).code() + " for "
                    + errors.get(0).key() + ". Allow s3:DeleteObject");
        }
    }

    @Override
    public void copyFrom(ObjectStore source, String sourceKey, String key, int length) throws IOException {
        boolean copied = source instanceof S3ObjectStore other
                && Objects.equals(other.settings.endpoint(), settings.endpoint())
                && Objects.equals(other.settings.accessKey(), settings.accessKey())
                && copyOnServer(other, sourceKey, key, length);
        if (!copied) {
            ObjectStore.super.copyFrom(source, sourceKey, key, length);
        }
    }

    /** Returns false if the server rejects the copy, as between regions behind a VPC endpoint. A download and an upload may work, or show the cause. */
    private boolean copyOnServer(S3ObjectStore other, String sourceKey, String key, int length) throws IOException {
        CopyObjectRequest request = CopyObjectRequest.builder()
                .sourceBucket(other.url.bucket())
                .sourceKey(other.url.prefix() + sourceKey)
                .destinationBucket(url.bucket())
                .destinationKey(url.prefix() + key)
                .overrideConfiguration(timeoutFor(length))
                .build();
        return send("copy " + other.url + "/" + sourceKey + " to", sourceKey, s3 -> {
            try {
                s3.copyObject(request);
                return true;
            } catch (S3Exception e) {
                if (e.statusCode() < SERVER_ERROR || e.statusCode() == NOT_IMPLEMENTED) {
                    return false;
                }
                throw e;
            }
        });
    }

    private AwsRequestOverrideConfiguration timeoutFor(long bytes) {
        return AwsRequestOverrideConfiguration.builder()
                .apiCallTimeout(timeout.limit(timeouts.apply(bytes)))
                .build();
    }

    /** @param readKey the object that the request reads, if any */
    private <T> T send(String action, @Nullable String readKey, Function<S3Client, T> request) throws IOException {
        long start = clock.monotonicNanos();
        Duration limit = timeout.limit(timeouts.apply(Integer.MAX_VALUE));
        try {
            T response = request.apply(client());
            timeout.onEnd(start, limit);
            return response;
        } catch (SdkException e) {
            if (e instanceof ApiCallTimeoutException) {
                timeout.onEnd(start, limit);
            }
            if (S3Failures.codeOf(e).equals("ExpiredToken")) {
                credentials.discardCredentials();
            }
            if (readKey != null && S3Failures.codeOf(e).equals(NO_SUCH_KEY)) {
                throw new NoSuchFileException(readKey);
            }
            throw describe(action, e);
        } catch (CredentialChain.UnavailableException e) {
            throw new IOException("Cannot " + action + " " + location() + ": " + e.getMessage());
        } catch (RuntimeException e) {
            // The SDK also throws these, such as for a malformed profile file, or after it has been closed.
            throw new IOException("Cannot " + action + " " + location() + ": " + e, e);
        }
    }

    private IOException describe(String action, SdkException failure) {
        return S3Failures.describe(
                action,
                location() + (settings.endpoint() == null ? "" : " at " + settings.endpoint()),
                failure,
                settings);
    }

    private S3Client client() throws IOException {
        synchronized (creation) {
            if (client == null && !closed) {
                client = S3Clients.create(settings, credentials);
            }
            S3Client current = client;
            if (closed || current == null) {
                close();
                throw new IOException("The connection to " + location() + " is closed");
            }
            return current;
        }
    }

    @Override
    public String location() {
        return url.toString();
    }

    /** Does not wait for the creation of the client, which then closes it. */
    @Override
    public synchronized void close() {
        closed = true;
        S3Client open = client;
        client = null;
        if (open != null) {
            open.close();
            credentials.close();
        }
    }
}

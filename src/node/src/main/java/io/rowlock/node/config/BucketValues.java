package io.rowlock.node.config;

import io.rowlock.node.bucket.BucketSettings;
import io.rowlock.node.bucket.BucketUrl;
import io.rowlock.ports.settings.InvalidConfigException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** Reads the settings below {@code rowlock.object-storage}. No message repeats a key, or a URL that may contain one. */
final class BucketValues {

    private static final Pattern REGION = Pattern.compile("[A-Za-z0-9][\\w-]{0,62}");
    private static final Pattern ACCESS_KEY = Pattern.compile("[!-~&&[^/,]]{1,256}");
    private static final int SECRET_KEY_LENGTH_MAX = 1_024;

    private BucketValues() {}

    /** Returns null if no URL is set. */
    static @Nullable BucketSettings read(Config config, Path dataDir, Remarks remarks) {
        Duration interval = NodeKeys.BACKUP_INTERVAL.read(config);
        Duration retention = NodeKeys.BACKUP_RETENTION.read(config);
        BucketUrl url = NodeKeys.BUCKET_URL.find(config).orElse(null);
        if (url == null) {
            noteUnusedS3Settings(config, remarks);
            return null;
        }
        if (url instanceof BucketUrl.Directory directory) {
            requireOutside(dataDir, directory);
        }
        String accessKey = NodeKeys.BUCKET_ACCESS_KEY.find(config).orElse(null);
        String secretKey = NodeKeys.BUCKET_SECRET_KEY.find(config).orElse(null);
        if ((accessKey == null) != (secretKey == null)) {
            throw new InvalidConfigException(
                    (accessKey == null ? NodeKeys.BUCKET_ACCESS_KEY : NodeKeys.BUCKET_SECRET_KEY).name()
                            + " is not set: set both the access key and the secret key, or neither for AWS's standard credentials.");
        }
        // The S3 settings are kept with a directory too, because a restore may read from an S3 server.
        return new BucketSettings(
                url.toString(),
                NodeKeys.BUCKET_ENDPOINT.find(config).orElse(null),
                NodeKeys.BUCKET_REGION.find(config).orElse(null),
                accessKey,
                secretKey,
                interval,
                retention);
    }

    private static void noteUnusedS3Settings(Config config, Remarks remarks) {
        for (NodeKey<String> key : List.of(
                NodeKeys.BUCKET_ENDPOINT,
                NodeKeys.BUCKET_REGION,
                NodeKeys.BUCKET_ACCESS_KEY,
                NodeKeys.BUCKET_SECRET_KEY)) {
            if (key.text(config).isPresent()) {
                remarks.unused(key.name() + " would be ignored: " + NodeKeys.BUCKET_URL.name()
                        + " is not set, so the node has no bucket");
            }
        }
    }

    private static void requireOutside(Path dataDir, BucketUrl.Directory bucket) {
        Path data = dataDir.toAbsolutePath().normalize();
        if (bucket.path().startsWith(data)) {
            throw ValueParser.invalid(
                    NodeKeys.BUCKET_URL.name(),
                    bucket.toString(),
                    "a directory outside the data directory " + data + ", so that the backup survives its loss");
        }
    }

    static String parseEndpoint(String key, String value) {
        String expected = "a URL such as https://s3.example.com:9000, without the bucket's name";
        if (value.length() > BucketUrl.LENGTH_MAX) {
            throw new InvalidConfigException(
                    key + " is longer than " + BucketUrl.LENGTH_MAX + " characters: write " + expected + ".");
        }
        if (value.contains("@") || value.contains("?")) {
            throw new InvalidConfigException(
                    key + " has an @ or a ?: leave out credentials and parameters, and write " + expected + ".");
        }
        URI uri;
        try {
            uri = new URI(value.strip().replaceFirst("/$", ""));
        } catch (URISyntaxException e) {
            throw ValueParser.invalid(key, value, expected);
        }
        String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
        if (!List.of("http", "https").contains(scheme)
                || uri.getHost() == null
                || uri.getPort() == 0
                || uri.getPort() > 65_535
                || uri.getFragment() != null) {
            throw ValueParser.invalid(key, value, expected);
        }
        return scheme + ":" + uri.getRawSchemeSpecificPart();
    }

    static String parseRegion(String key, String value) {
        if (!REGION.matcher(value.strip()).matches()) {
            throw ValueParser.invalid(key, value, "a name such as eu-west-1");
        }
        return value.strip();
    }

    static String parseAccessKey(String key, String value) {
        if (!ACCESS_KEY.matcher(value.strip()).matches()) {
            throw new InvalidConfigException(
                    key + " is invalid: write up to 256 ASCII characters, without blanks, slashes and commas.");
        }
        return value.strip();
    }

    static String parseSecretKey(String key, String value) {
        if (value.isBlank() || value.length() > SECRET_KEY_LENGTH_MAX) {
            throw new InvalidConfigException(
                    key + " is invalid: write 1 to " + SECRET_KEY_LENGTH_MAX + " characters, not only blanks.");
        }
        return value;
    }
}

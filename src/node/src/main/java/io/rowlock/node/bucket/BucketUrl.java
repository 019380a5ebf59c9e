package io.rowlock.node.bucket;

import io.rowlock.ports.settings.InvalidConfigException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where a bucket is. {@code toString} returns a URL that {@link #parse} accepts. */
public sealed interface BucketUrl {

    /** S3 limits a key to 1,024 bytes, and Rowlock's keys take up to 200 of them. */
    int LENGTH_MAX = 800;

    /**
     * A prefix in a bucket of an S3 server.
     *
     * @param prefix empty, or ends with a slash
     */
    record S3(String bucket, String prefix) implements BucketUrl {

        private static final Pattern URL =
                Pattern.compile("(?i:s3)://([a-z0-9][a-z0-9._-]{1,61}[a-z0-9])((?:/(?!\\.{1,2}(?:/|$))[\\w.=-]+)*+)/?");

        @Override
        public String toString() {
            return "s3://" + bucket + (prefix.isEmpty() ? "" : "/" + prefix.substring(0, prefix.length() - 1));
        }
    }

    /**
     * A directory.
     *
     * @param path absolute
     */
    record Directory(Path path) implements BucketUrl {

        private static final Pattern URL =
                Pattern.compile("(?i:file):(?://)?(?:/(?=[A-Za-z]:/)|(?=/[^/]))(\\P{Cntrl}+)");

        @Override
        public String toString() {
            return path.toUri().toString().replaceFirst("/$", "");
        }
    }

    /**
     * @param subject what an error calls the URL, such as the name of its setting
     * @throws InvalidConfigException if it is neither {@code s3://bucket/prefix} nor {@code file:///directory}
     */
    static BucketUrl parse(String subject, String text) {
        if (text.length() > LENGTH_MAX) {
            throw new InvalidConfigException(
                    subject + " is longer than " + LENGTH_MAX + " characters: write a shorter prefix.");
        }
        String url = text.strip();
        Matcher s3 = S3.URL.matcher(url);
        if (s3.matches()) {
            return new S3(s3.group(1), s3.group(2).isEmpty() ? "" : s3.group(2).substring(1) + "/");
        }
        Matcher file = Directory.URL.matcher(url);
        if (file.matches()) {
            return directory(subject, url, file.group(1));
        }
        throw invalid(subject, url, adviceFor(url));
    }

    private static Directory directory(String subject, String url, String encodedPath) {
        Path path;
        try {
            path = Path.of(URLDecoder.decode(encodedPath.replace("+", "%2B"), StandardCharsets.UTF_8))
                    .normalize();
        } catch (IllegalArgumentException e) {
            throw invalid(subject, url, "a valid path, with %25 for each percent sign");
        }
        if (!path.isAbsolute() || path.getParent() == null) {
            throw invalid(subject, url, adviceFor(url));
        }
        return new Directory(path);
    }

    private static String adviceFor(String url) {
        if (url.regionMatches(true, 0, "s3:", 0, 3)) {
            return "s3://bucket/prefix. The bucket's name has 3 to 63 lowercase letters, digits, periods and hyphens."
                    + " The prefix is optional, and has letters, digits and . _ - = between single slashes";
        }
        if (url.regionMatches(true, 0, "http", 0, 4)) {
            return "s3://bucket/prefix, and set rowlock.object-storage.endpoint to the server's URL";
        }
        return url.regionMatches(true, 0, "file:", 0, 5) || url.startsWith("/")
                ? "file:// and the absolute path of a directory, such as file:///mnt/backup/rowlock"
                : "s3://bucket/prefix or file:///directory";
    }

    /** Does not repeat a URL that may have credentials in it. */
    private static InvalidConfigException invalid(String subject, String url, String instead) {
        if (url.contains("@") || url.contains("?")) {
            return new InvalidConfigException(
                    subject + " has an @ or a ?: leave out credentials and parameters, and write " + instead + ".");
        }
        return new InvalidConfigException(
                subject + " is '" + url.replaceAll("\\p{C}", "?") + "': write " + instead + ".");
    }
}

package io.rowlock.node.bucket;

import java.io.IOException;
import java.util.Arrays;
import javax.net.ssl.SSLHandshakeException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;

/** Describes a failed request by its cause and its remedy. It removes the keys from the server's own text. */
final class S3Failures {

    private static final String SETTINGS = "rowlock.object-storage.";

    private static final int TEXT_LENGTH_MAX = 300;

    private S3Failures() {}

    /** Returns S3's error code, or an empty string. */
    static String codeOf(SdkException failure) {
        if (failure instanceof AwsServiceException response && response.awsErrorDetails() != null) {
            String code = response.awsErrorDetails().errorCode();
            return code != null && code.matches("[A-Za-z0-9.]{1,64}") ? code : "";
        }
        return "";
    }

    /** @param action such as "read KEY from" */
    static IOException describe(String action, String location, SdkException failure, BucketSettings settings) {
        String start = "Cannot " + action + " " + location + ": ";
        if (failure instanceof AwsServiceException response) {
            String keys = settings.accessKey() == null
                    ? "the credentials from AWS's credential chain"
                    : SETTINGS + "access-key and secret-key";
            return new IOException(start
                    + explain(response.statusCode(), codeOf(failure)).formatted(statusOf(response, settings), keys));
        }
        return new IOException(start + explainWithoutResponse(failure));
    }

    /** The innermost cause, or a failed TLS handshake on the way to it. */
    private static Throwable rootOf(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null || failure instanceof SSLHandshakeException ? failure : rootOf(cause);
    }

    private static String statusOf(AwsServiceException response, BucketSettings settings) {
        String code = codeOf(response);
        String text = code.isEmpty() ? null : response.awsErrorDetails().errorMessage();
        return ("HTTP " + response.statusCode() + " " + code).strip()
                + (text == null || text.isBlank() ? "" : ": " + redact(text, settings, TEXT_LENGTH_MAX));
    }

    /** The credential chain's secrets are unknown here, so JSON web tokens and long runs of a key's characters are removed too. */
    static String redact(String message, BucketSettings settings, int lengthMax) {
        String text = message;
        for (String key : Arrays.asList(settings.secretKey(), settings.accessKey())) {
            text = key == null ? text : text.replace(key, "***");
        }
        text = text.replaceAll("eyJ[\\w.-]+|(?=\\d*[A-Z])[A-Z0-9]{20,}|(?=[\\d+/=]*[A-Za-z])[A-Za-z0-9+/=]{40,}", "***")
                .replaceAll("\\p{C}", " ");
        return text.substring(0, Math.min(text.length(), lengthMax));
    }

    /** Returns a format with places for the status and the credentials. A rejected upload may have no code. */
    private static String explain(int status, String code) {
        if (status == 301 || status == 307 || code.equals("AuthorizationHeaderMalformed")) {
            return "the bucket is in another region (%s). Correct " + SETTINGS
                    + "region, or --from-region for the source of a restore";
        }
        if (code.equals("RequestTimeTooSkewed")) {
            return "the node's clock differs from the server's (%s). Synchronize the clocks";
        }
        if (code.equals("InvalidObjectState")) {
            return "the object is archived (%s). Restore it, and remove the lifecycle rule that archives objects";
        }
        if (code.equals("ExpiredToken")) {
            return "the credentials have expired (%s). Renew %s";
        }
        if (code.matches("InvalidAccessKeyId|SignatureDoesNotMatch|InvalidToken")) {
            return "the server rejects the credentials (%s). Correct %s";
        }
        if (status == 401 || status == 403) {
            return "access is denied (%s). Check that the bucket exists, check %s"
                    + ", and allow s3:GetObject, s3:PutObject, s3:DeleteObject and s3:ListBucket";
        }
        if (status == 404) {
            return "the bucket does not exist (%s). Create it, or correct " + SETTINGS + "url";
        }
        if (status == 429 || (status >= 500 && status != 501)) {
            return "the server has failed or is overloaded (%s). Check its state and its free space";
        }
        return "the server rejects the request (%s). Check " + SETTINGS + "endpoint and region, and the server's log";
    }

    private static String explainWithoutResponse(SdkException failure) {
        String message = String.valueOf(failure.getMessage());
        if (message.startsWith("Unable to load region")) {
            return "the environment names no region. Set " + SETTINGS + "region";
        }
        String network = "Check " + SETTINGS + "endpoint, the server and the network";
        if (failure instanceof ApiCallTimeoutException) {
            return "the request timed out. " + network;
        }
        Throwable cause = rootOf(failure);
        return cause + ". "
                + (cause instanceof SSLHandshakeException
                        ? "Check the server's certificate, and that the JVM's trust store has its authority"
                        : network);
    }
}

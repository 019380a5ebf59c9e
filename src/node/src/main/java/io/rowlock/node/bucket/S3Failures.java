package io.rowlock.node.bucket;

import java.io.IOException;
import javax.net.ssl.SSLHandshakeException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;

/** Describes a failed request by its cause and its remedy. It omits the server's own text, which may repeat the access key. */
final class S3Failures {

    private static final String SETTINGS = "rowlock.object-storage.";

    private S3Failures() {}

    /** Returns S3's error code, or an empty string. */
    static String codeOf(SdkException failure) {
        if (failure instanceof AwsServiceException response && response.awsErrorDetails() != null) {
            String code = response.awsErrorDetails().errorCode();
            return code != null && code.matches("[A-Za-z.]{1,64}") ? code : "";
        }
        return "";
    }

    /** @param action such as "read KEY from" */
    static IOException describe(String action, String location, SdkException failure) {
        String start = "Cannot " + action + " " + location + ": ";
        if (failure instanceof AwsServiceException response) {
            String code = codeOf(failure);
            String status = ("HTTP " + response.statusCode() + " " + code).strip();
            return new IOException(start + explain(response.statusCode(), code).formatted(status));
        }
        return new IOException(start + explainWithoutResponse(failure));
    }

    /** Returns a format with a place for the status. A rejected upload has a status, but no code. */
    private static String explain(int status, String code) {
        String keys = SETTINGS + "access-key and secret-key";
        if (status == 301 || status == 307 || code.equals("AuthorizationHeaderMalformed")) {
            return "the bucket is in another region (%s). Correct " + SETTINGS + "region";
        }
        if (code.equals("RequestTimeTooSkewed")) {
            return "the node's clock differs from the server's (%s). Synchronize the clocks";
        }
        if (code.equals("InvalidObjectState")) {
            return "the object is archived (%s). Restore it, and remove the lifecycle rule that archives objects";
        }
        if (code.matches("InvalidAccessKeyId|SignatureDoesNotMatch|ExpiredToken|InvalidToken")) {
            return "the server rejects the credentials (%s). Correct " + keys;
        }
        if (status == 401 || status == 403) {
            return "access is denied (%s). Check that the bucket exists, check " + keys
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
        if (message.startsWith("Unable to load credentials")) {
            return "the environment has no AWS credentials. Set " + SETTINGS + "access-key and secret-key";
        }
        String network = "Check " + SETTINGS + "endpoint, the server and the network";
        if (failure instanceof ApiCallTimeoutException) {
            return "the request timed out. " + network;
        }
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof SSLHandshakeException)) {
            cause = cause.getCause();
        }
        return cause + ". "
                + (cause instanceof SSLHandshakeException
                        ? "Check the server's certificate, and that the JVM's trust store has its authority"
                        : network);
    }
}

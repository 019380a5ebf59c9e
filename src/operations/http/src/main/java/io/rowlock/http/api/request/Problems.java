package io.rowlock.http.api.request;

import io.rowlock.admin.CommandException;
import io.rowlock.http.HttpProblem;
import io.rowlock.protocol.ErrorCode;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/** Turns failures into problem details. */
public final class Problems {

    private Problems() {}

    public static HttpProblem invalid(String detail) {
        return new HttpProblem(400, detail);
    }

    /** Returns an {@link HttpProblem}, or the failure itself if it is a bug. */
    static Throwable translate(Throwable thrown) {
        Throwable failure =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        return failure instanceof CommandException rejected ? of(rejected) : failure;
    }

    public static HttpProblem of(CommandException rejected) {
        HttpProblem problem = new HttpProblem(status(rejected), String.valueOf(rejected.getMessage()));
        ErrorCode error = rejected.error();
        return error == null ? problem : problem.with("error", error.name());
    }

    private static int status(CommandException failure) {
        ErrorCode error = Objects.requireNonNullElse(failure.error(), ErrorCode.NONE);
        return switch (failure.reason()) {
            case USAGE -> 400;
            case DENIED -> 403;
            case FAILED -> status(error);
            case UNAVAILABLE, INTERRUPTED, OUTPUT_CLOSED -> error == ErrorCode.THROTTLING_QUOTA_EXCEEDED ? 429 : 503;
        };
    }

    private static int status(ErrorCode error) {
        return switch (error) {
            case UNKNOWN_TOPIC_OR_PARTITION,
                    GROUP_ID_NOT_FOUND,
                    RESOURCE_NOT_FOUND,
                    BROKER_ID_NOT_REGISTERED,
                    OFFSET_OUT_OF_RANGE -> 404;
            case TOPIC_ALREADY_EXISTS,
                    DUPLICATE_RESOURCE,
                    NON_EMPTY_GROUP,
                    GROUP_SUBSCRIBED_TO_TOPIC,
                    UNKNOWN_MEMBER_ID,
                    UNRELEASED_INSTANCE_ID,
                    FENCED_INSTANCE_ID,
                    DUPLICATE_SEQUENCE_NUMBER,
                    OUT_OF_ORDER_SEQUENCE_NUMBER,
                    INVALID_PRODUCER_EPOCH,
                    REASSIGNMENT_IN_PROGRESS,
                    SECURITY_DISABLED,
                    TOPIC_DELETION_DISABLED,
                    UNSUPPORTED_VERSION -> 409;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> 413;
            case CORRUPT_MESSAGE -> 422;
            case UNKNOWN_SERVER_ERROR -> 500;
            default -> 400;
        };
    }
}

package io.rowlock.cli.registry;

import io.rowlock.admin.CommandException;
import io.rowlock.admin.CommandException.Reason;

/** An error response of the registry. */
final class RegistryException extends Exception {

    private static final long serialVersionUID = 1L;

    static final int FORBIDDEN = 40301;
    static final int SUBJECT_NOT_FOUND = 40401;
    static final int SCHEMA_NOT_FOUND = 40403;
    static final int NO_SUBJECT_LEVEL = 40408;

    private final int status;
    private final int code;

    /** @param code the response's {@code error_code} */
    RegistryException(int status, int code, String message) {
        super(message);
        this.status = status;
        this.code = code;
    }

    int code() {
        return code;
    }

    boolean isNotFound() {
        return status == 404;
    }

    boolean isRetriable() {
        return status == 429 || status >= 500;
    }

    /** @param action completes "Cannot" */
    CommandException toFailure(String action) {
        Reason reason = isRetriable() ? Reason.UNAVAILABLE : Reason.FAILED;
        String advice = "";
        if (status == 401) {
            advice = " Log in with --user, or set basic.auth.user.info or bearer.auth.token in --command-config.";
        } else if (code == SUBJECT_NOT_FOUND) {
            advice = " See rowlock schema list.";
        }
        return new CommandException(
                status == 401 || status == 403 ? Reason.DENIED : reason,
                "Cannot " + action + ": " + getMessage() + advice,
                this);
    }
}

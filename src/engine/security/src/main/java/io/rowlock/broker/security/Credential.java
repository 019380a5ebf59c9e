package io.rowlock.broker.security;

/** The password, token, certificate or session with which a client has logged in. Whatever outlasts a request checks it again. */
@FunctionalInterface
public interface Credential {

    /** For a credential that nothing can revoke before its expiry. */
    Credential IRREVOCABLE = () -> true;

    /** Whether the credential would still be accepted. Never blocks. */
    boolean isValid();
}

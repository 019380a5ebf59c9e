package io.rowlock.broker.security.token;

import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.Layout;
import java.util.List;

/**
 * A delegation token without its HMAC, which {@link TokenKey} derives. All principals are users, and are given by name.
 *
 * @param owner the user as whom the token logs in
 * @param requester the user who created the token
 * @param maxMillis the time beyond which the token cannot be renewed
 */
public record DelegationToken(
        String id,
        String owner,
        String requester,
        List<String> renewers,
        long issuedMillis,
        long expiryMillis,
        long maxMillis) {

    static final Layout<String> KEY = Layout.of("id", TEXT);

    static final Layout<DelegationToken> VALUE = Layout.of(f -> {
        String owner = f.field("owner", TEXT, DelegationToken::owner);
        String requester = f.field("requester", TEXT, DelegationToken::requester);
        long issued = f.field("issuedAt", LONG, DelegationToken::issuedMillis);
        long expiry = f.field("expiresAt", LONG, DelegationToken::expiryMillis);
        long max = f.field("renewableUntil", LONG, DelegationToken::maxMillis);
        List<String> renewers = f.rest("renewer", TEXT, DelegationToken::renewers);
        return new DelegationToken(f.key(KEY, DelegationToken::id), owner, requester, renewers, issued, expiry, max);
    });

    public DelegationToken {
        renewers = List.copyOf(renewers);
    }

    /** The value of the stored entry. The view {@code rowlock.v_delegation_tokens} reads it too. */
    List<String> encode() {
        return VALUE.encode(this);
    }

    public boolean isExpired(long nowMillis) {
        return expiryMillis <= nowMillis;
    }

    /** Whether the user is the owner, the requester or a renewer. */
    public boolean involves(String user) {
        return requester.equals(user) || isRenewableBy(user);
    }

    /** As in Kafka, the requester of another user's token cannot renew it unless it is also a renewer. */
    boolean isRenewableBy(String user) {
        return owner.equals(user) || renewers.contains(user);
    }

    DelegationToken expiringAt(long millis) {
        return new DelegationToken(
                id, owner, requester, renewers, issuedMillis, Math.min(millis, maxMillis), maxMillis);
    }
}

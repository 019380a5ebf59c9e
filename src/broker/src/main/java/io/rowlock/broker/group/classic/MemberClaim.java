package io.rowlock.broker.group.classic;

import org.jspecify.annotations.Nullable;

/**
 * The member identity and generation that a request claims.
 *
 * @param memberId assigned by the coordinator; empty for a non-member
 * @param instanceId of a static member (KIP-345), or null
 * @param generation the client's generation; negative for a non-member
 */
public record MemberClaim(String memberId, @Nullable String instanceId, int generation) {}

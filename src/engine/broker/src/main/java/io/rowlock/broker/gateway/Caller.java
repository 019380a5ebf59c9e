package io.rowlock.broker.gateway;

import io.rowlock.broker.access.Principal;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated sender of a request. ACLs, quotas and the audit log use it.
 *
 * @param address null if it is unknown
 */
public record Caller(Principal principal, @Nullable InetSocketAddress address) {}

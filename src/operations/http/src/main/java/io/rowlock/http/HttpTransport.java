package io.rowlock.http;

/**
 * How requests reach the node's HTTP server.
 *
 * @param needsTls whether plain HTTP from another host is limited to health checks and metrics without names
 * @param httpsPort the port to which such clients are sent; 0 if it is random
 * @param bindsOneAddress whether the server binds a single address, and not a wildcard
 */
public record HttpTransport(boolean needsTls, int httpsPort, boolean bindsOneAddress) {}

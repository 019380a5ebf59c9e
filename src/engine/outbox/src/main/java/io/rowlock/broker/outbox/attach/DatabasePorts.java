package io.rowlock.broker.outbox.attach;

/** What a broker needs from its host to attach databases. */
public record DatabasePorts(DatabaseDriver driver, RelayHost relays) {}

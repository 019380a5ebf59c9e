package io.rowlock.admin.result;

import io.rowlock.admin.json.Int64;

/** A dead letter that a redrive has not sent. */
public record SkippedRecord(int partition, @Int64 long offset, String reason) {}

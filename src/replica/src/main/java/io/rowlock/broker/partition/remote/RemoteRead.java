package io.rowlock.broker.partition.remote;

import io.rowlock.log.ReadResult;
import java.util.concurrent.CompletionStage;

/** The result of a read below a tiered partition's local start. */
public sealed interface RemoteRead {

    /** The caller must release the records. */
    record Found(ReadResult.FetchSlice slice) implements RemoteRead {}

    /** @param ready completes normally when the read is worth repeating */
    record Pending(CompletionStage<Void> ready) implements RemoteRead {}

    /** The records are deleted. */
    record OutOfRange() implements RemoteRead {}

    /** The records may exist, so the client must retry instead of skipping them. The cause has been logged. */
    record Unavailable() implements RemoteRead {}
}

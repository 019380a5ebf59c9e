package io.rowlock.client.internal.consumer;

import io.rowlock.protocol.ErrorCode;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** How a consumer comes to its partitions. Confined. */
public interface ConsumerMembership {

    /**
     * As whom a consumer commits.
     *
     * @param generation of the group that it is a member of; -1 for none
     */
    record Identity(
            int generation, String memberId, @Nullable String instanceId) {

        /** Of nobody who is a member. */
        public static final Identity NONE = new Identity(-1, "", null);
    }

    /** Once. */
    void start();

    /** Gives up all partitions; completes when that is done. */
    CompletionStage<Void> leave();

    Identity identity();

    /**
     * A coordinator does not take {@code identity} for a member.
     *
     * @return whether there will be another one, so that it is worth to try again
     */
    boolean onIdentityRejected(Identity identity, ErrorCode error);
}

package io.rowlock.broker.admin.configs;

import io.rowlock.protocol.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The requested changes to one config resource.
 *
 * @param type Kafka's resource type code; not validated yet
 * @param replacesAll whether settings that the request omits are removed, as in AlterConfigs; see {@link OmittedSettings}
 */
record ConfigAlteration(byte type, String name, boolean replacesAll, List<ConfigOp> ops) {

    /** The result for one resource. */
    record Outcome(ErrorCode error, @Nullable String message) {

        static final Outcome DONE = new Outcome(ErrorCode.NONE, null);

        static Outcome invalidRequest(String message) {
            return new Outcome(ErrorCode.INVALID_REQUEST, message);
        }
    }
}

package io.rowlock.http.api.records;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import io.rowlock.http.json.ShownBytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A record in a response, within the limits of {@link RecordJson}. */
@Schema(name = "Record")
record ShownRecord(
        int partition,
        @Int64 long offset,
        @Schema("Milliseconds since 1970, or -1.") @Int64 long timestamp,
        @Schema(oneOf = {"CreateTime", "LogAppendTime"}) String timestampType,
        @Nullable ShownBytes key,
        @Nullable ShownBytes value,

        @Schema("Lists have only the first 100, and a single record the first 1,000.")
        List<Header> headers,

        @JsonInclude(NON_NULL) @Nullable Origin deadLetter,

        @Schema("Whether any part is incomplete. A single record has higher limits than a list.")
        boolean truncated) {

    record Header(String name, @Nullable ShownBytes value) {}

    @Schema(name = "DeadLetter", value = "The origin of a record that has dead-letter headers, and can be redriven.")
    record Origin(
            @Schema(oneOf = {"reactive-messaging", "share-group", "kafka-connect", "kafka-streams", "spring-kafka"})
            String format,

            String topic,
            @Nullable Integer partition,
            @Int64 @Nullable Long offset,
            @Nullable String reason) {}
}

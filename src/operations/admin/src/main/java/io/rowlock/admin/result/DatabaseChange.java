package io.rowlock.admin.result;

import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.message.AlterDatabaseResponse;
import java.util.List;

/** What a request has done to an application's database. */
public record DatabaseChange(
        String name,
        @Schema("Whether the name was not attached before.") boolean created,

        @Schema("What has changed, such as password or functions.")
        List<String> changes,

        @Schema("What the operator should know, such as a node that was down.")
        List<String> notes)
        implements Result {

    public static DatabaseChange of(String name, AlterDatabaseResponse response) {
        return new DatabaseChange(name, response.created(), response.changes(), response.notes());
    }
}

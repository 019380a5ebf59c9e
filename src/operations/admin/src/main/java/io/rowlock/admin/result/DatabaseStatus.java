package io.rowlock.admin.result;

import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.message.DescribeDatabasesResponse.DescribedDatabase;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An application's database that the nodes serve. It never has a password. */
@Schema(name = "Database")
public record DatabaseStatus(
        String name,
        @Schema("attached, paused or failing.") String state,

        @Schema("One from a node's settings lacks its parameters.")
        String url,

        String username,

        @Schema("The principal of all rows. Null for the role that wrote each row.") @Nullable
        String principal,

        @Nullable String tableOwner,
        List<String> grantedRoles,

        @Schema("The owner of its declaration, if rowlock apply manages it.") @Nullable
        String owner,

        @Schema("Whether a node's settings attach it. Requests cannot change it then.")
        boolean inSettings,

        @Schema("Null while no node relays the outbox.") @Nullable
        Integer relayNode,

        @Schema("Why a node cannot use the database.") @Nullable
        String problem)
        implements Result {

    public static DatabaseStatus of(DescribedDatabase database) {
        return new DatabaseStatus(
                database.name(),
                database.paused() ? "paused" : database.problem().isEmpty() ? "attached" : "failing",
                database.url(),
                database.username(),
                orNull(database.principal()),
                orNull(database.tableOwner()),
                database.grantedRoles(),
                orNull(database.owner()),
                database.inSettings(),
                database.relayNode() < 0 ? null : database.relayNode(),
                orNull(database.problem()));
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}

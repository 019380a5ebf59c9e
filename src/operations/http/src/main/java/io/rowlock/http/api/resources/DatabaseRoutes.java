package io.rowlock.http.api.resources;

import io.rowlock.admin.Databases;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.DatabaseChange;
import io.rowlock.admin.result.DatabaseStatus;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.PartialPage;
import io.rowlock.http.api.request.Routes;
import io.rowlock.protocol.database.DatabaseOperation;
import io.rowlock.protocol.message.AlterDatabaseRequest;
import io.rowlock.protocol.message.DescribeDatabasesResponse;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code /databases}. */
public final class DatabaseRoutes {

    private static final String TO_CHANGE = "Needs Alter on the cluster.";
    private static final Parameter<Boolean> FORCE =
            Parameter.flag("force", "Detach it although records wait, or although the nodes cannot check that.");
    private static final Parameter<Boolean> TAKE_OVER = Parameter.flag(
            "takeOver", "Confirm that the cluster which relayed the outbox last will not use the database again.");

    record DatabaseLogin(
            @Schema("Such as jdbc:postgresql://db:5432/shop.")
            @Input(required = true, notEmpty = true, maxLength = 2_000)
            String url,

            @Schema("A role that owns the schema rowlock, or may create it.") @Input(required = true, notEmpty = true)
            String username,

            @Input(required = true, maxLength = 4_096) String password,

            @Schema("The principal of all rows, such as User:shop. Empty for the role that wrote each row.")
            @Input
            @Nullable
            String principal,

            @Schema("The login for the tables of rowlock.materialize_as_owner. Empty for none.") @Input @Nullable
            String tableOwner,

            @Input(maxLength = 4_096) @Nullable String tableOwnerPassword,

            @Schema("The roles that may call Rowlock's functions. A role that is left out keeps its access.") @Input
            List<String> grantedRoles) {}

    private DatabaseRoutes() {}

    public static void register(Routes routes) {
        OperationGroup api = routes.group("Databases");
        api.get("/databases", "listDatabases", "List the applications' databases that are attached")
                .description("Needs Describe on the cluster.")
                .parameters(Parameters.PAGED)
                .returnsPartialPage(DatabaseStatus.class, "by name", DatabaseRoutes::list);
        api.put("/databases/{database}", "attachDatabase", "Attach a database, or change its login")
                .description(TO_CHANGE + " Every running node logs in first, and one installs or updates the functions."
                        + " An optional field that is absent keeps its value.")
                .parameters(TAKE_OVER)
                .accepts(DatabaseLogin.class)
                .returns(200, DatabaseChange.class, "The database is attached.", DatabaseRoutes::attach);
        api.delete("/databases/{database}", "detachDatabase", "Detach a database")
                .description(TO_CHANGE + " Fails while outbox rows or scheduled records wait. It deletes none of them.")
                .parameters(FORCE)
                .returns(
                        DatabaseChange.class,
                        "The database is detached.",
                        call -> alter(
                                call,
                                request(call, DatabaseOperation.DETACH)
                                        .setForce(call.parameters().get(FORCE))));
        api.post("/databases/{database}/pause", "pauseDatabase", "Stop using a database until it is resumed")
                .description(TO_CHANGE + " Its rows wait meanwhile.")
                .returns(
                        DatabaseChange.class,
                        "The database is paused.",
                        call -> alter(call, request(call, DatabaseOperation.PAUSE)));
        api.post("/databases/{database}/resume", "resumeDatabase", "Use a paused database again")
                .description(TO_CHANGE + " It makes the same checks as attaching.")
                .parameters(TAKE_OVER)
                .returns(
                        DatabaseChange.class,
                        "The nodes serve the database.",
                        call -> alter(
                                call,
                                request(call, DatabaseOperation.RESUME)
                                        .setForce(call.parameters().get(TAKE_OVER))));
    }

    private static PartialPage<DatabaseStatus> list(Call call) {
        DescribeDatabasesResponse found = Databases.list(call.session());
        return call.parameters()
                .page(found.databases())
                .map(DatabaseStatus::of)
                .withUnreachable(found.unreachableNodes());
    }

    private static DatabaseChange attach(Call call, DatabaseLogin login) {
        return alter(
                call,
                request(call, DatabaseOperation.ATTACH)
                        .setUrl(login.url())
                        .setUsername(login.username())
                        .setPassword(login.password())
                        .setPrincipal(login.principal())
                        .setTableOwner(login.tableOwner())
                        .setTableOwnerPassword(Objects.requireNonNullElse(login.tableOwnerPassword(), ""))
                        .setGrantedRoles(login.grantedRoles().isEmpty() ? null : login.grantedRoles())
                        .setForce(call.parameters().get(TAKE_OVER)));
    }

    private static AlterDatabaseRequest request(Call call, DatabaseOperation operation) {
        return Databases.request(operation, call.name("database"));
    }

    private static DatabaseChange alter(Call call, AlterDatabaseRequest request) {
        return DatabaseChange.of(request.name(), Databases.alter(call.session(), request));
    }
}

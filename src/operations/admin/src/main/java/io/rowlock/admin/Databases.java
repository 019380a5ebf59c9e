package io.rowlock.admin;

import io.rowlock.protocol.database.DatabaseOperation;
import io.rowlock.protocol.message.AlterDatabaseRequest;
import io.rowlock.protocol.message.AlterDatabaseResponse;
import io.rowlock.protocol.message.DescribeDatabasesRequest;
import io.rowlock.protocol.message.DescribeDatabasesResponse;
import java.util.Locale;

/** Attaches and detaches applications' databases. */
public final class Databases {

    private Databases() {}

    public static DescribeDatabasesResponse list(AdminSession session) {
        return session.call(new DescribeDatabasesRequest(), DescribeDatabasesResponse.class, response -> {
            AdminErrors.check(response.errorCode(), response.errorMessage(), "list the databases");
            return response;
        });
    }

    /** Starts a request for {@link #alter}. */
    public static AlterDatabaseRequest request(DatabaseOperation operation, String name) {
        return new AlterDatabaseRequest().setOperation(operation.code()).setName(name);
    }

    /** Returns once the running nodes have applied the change. */
    public static AlterDatabaseResponse alter(AdminSession session, AlterDatabaseRequest request) {
        String verb =
                String.valueOf(DatabaseOperation.forCode(request.operation())).toLowerCase(Locale.ROOT);
        return session.call(request, AlterDatabaseResponse.class, response -> {
            AdminErrors.check(response.errorCode(), response.errorMessage(), verb + " the database " + request.name());
            return response;
        });
    }
}

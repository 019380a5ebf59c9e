package io.rowlock.http.api.resources;

import io.rowlock.admin.Transactions;
import io.rowlock.admin.result.OpenTransaction;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.PartialPage;
import io.rowlock.http.api.request.Routes;
import java.util.List;

/** {@code /transactions}. */
public final class TransactionRoutes {

    private TransactionRoutes() {}

    public static void register(Routes routes) {
        routes.group("Transactions")
                .get("/transactions", "listTransactions", "List the open transactions")
                .parameters(Parameters.FILTERED)
                .returnsPartialPage(OpenTransaction.class, "oldest first", TransactionRoutes::list);
    }

    private static PartialPage<OpenTransaction> list(Call call) {
        Transactions.Listing open =
                Transactions.gather(call.bestEffort(), false, call.parameters().filter());
        return call.parameters()
                .page(open.transactions())
                .map(OpenTransaction::of)
                .withUnreachable(List.copyOf(open.failures().keySet()));
    }
}

package io.rowlock.store.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.store.LastSeenMetadata;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.coordinator.store.CoordinatorStore;
import io.rowlock.broker.coordinator.store.TransactionStoreContract;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionState;
import io.rowlock.broker.coordinator.store.transaction.TransactionStore;
import io.rowlock.broker.coordinator.store.transaction.TransactionalOffsets;
import io.rowlock.store.coordinator.PostgresCoordinatorStore;
import io.rowlock.store.jdbc.Sql;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The contract, both orders of the race between a decision and pending offsets, and the operator's SQL. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class PostgresTransactionStoreTest extends TransactionStoreContract {

    private final AgroalDataSource dataSource;
    private final PostgresMetadataStore metadata;
    private final PostgresCoordinatorStore groups;

    @Inject
    PostgresTransactionStoreTest(
            AgroalDataSource dataSource, PostgresMetadataStore metadata, PostgresCoordinatorStore groups) {
        this.dataSource = dataSource;
        this.metadata = metadata;
        this.groups = groups;
    }

    @BeforeEach
    void resetTheCluster() throws SQLException {
        TestDatabase.empty(dataSource);
        createNodeAndTopic();
    }

    @Override
    protected MetadataStore metadata() {
        return metadata;
    }

    @Override
    protected MetadataStore seenBy(LastSeenMetadata node) {
        metadata.detectRollbacks(node);
        return metadata;
    }

    @AfterEach
    void forgetTheNode() {
        metadata.detectRollbacks(LastSeenMetadata.NONE);
    }

    @Override
    protected CoordinatorStore groups() {
        return groups;
    }

    /** Without the share lock, the offsets would be accepted and stay pending. */
    @Test
    void offsetsThatArriveDuringTheDecisionAreRejected() throws SQLException {
        write(1, TransactionState.ONGOING);
        List<TransactionSnapshot> decision = List.of(state(1, TransactionState.PREPARE_COMMIT));
        CompletionStage<TransactionStore.PendingResult> late = Sql.inTransaction(dataSource, sql -> {
            TransactionRows.write(sql, held, decision, MARK, 0);
            sql.update(PendingOffsetRows.RESOLVE, PendingOffsetRows.decisions(decision));
            return blocked(groups.transactions().addPendingOffsets(held, List.of(offsets(1, 10))));
        });
        assertThat(Wait.result(late).accepted()).isEmpty();
        assertThat(fetch()).isEmpty();
    }

    /** A decision in a single statement would not see the offsets. */
    @Test
    void aDecisionAppliesTheOffsetsThatItWaitedFor() throws SQLException {
        write(1, TransactionState.ONGOING);
        CompletionStage<Set<Integer>> decision = Sql.inTransaction(dataSource, sql -> {
            PendingOffsetRows.add(sql, held, List.of(offsets(1, 10)));
            return blocked(
                    groups.transactions().write(held, List.of(state(1, TransactionState.PREPARE_COMMIT)), MARK, 0));
        });
        assertThat(Wait.result(decision)).isEmpty();
        assertThat(fetch()).containsExactly(10L);
    }

    @Test
    void theViewListsUnfinishedTransactions() throws SQLException {
        write(1, TransactionState.ONGOING);
        Wait.result(groups.transactions().addPendingOffsets(held, List.of(offsets(1, 10))));
        write(2, TransactionState.PREPARE_ABORT);
        write(3, TransactionState.COMPLETE_COMMIT);

        assertThat(TestDatabase.ask(dataSource, """
                        SELECT string_agg(concat_ws(' ', transactional_id, transaction_number, state, timeout, partitions,
                            groups, coordinator, age > '1 year', abort_requested_at), ', ' ORDER BY transactional_id)
                        FROM rowlock.v_transactions
                        """))
                .isEqualTo("id-1 1 Ongoing 00:01:00 {t-0} {g} 1 t, id-2 1 PrepareAbort 00:01:00 {t-0} {} 1 t");
    }

    @Test
    void anAbortRequestAppliesOnlyToTheOngoingTransactionThatItNames() throws SQLException {
        write(1, TransactionState.ONGOING);
        write(2, TransactionState.PREPARE_COMMIT);
        assertThat(List.of(abort("id-1", 0), abort("id-2", 1), abort("unknown", 1)))
                .containsOnly(false);
        assertThat(Wait.result(groups.transactions().findAbortRequests())).isEmpty();

        assertThat(List.of(abort("id-1", 1), abort("id-1", 1))).containsOnly(true);
        assertThat(Wait.result(groups.transactions().findAbortRequests()))
                .containsExactly(state(1, TransactionState.ONGOING));
        assertThat(TestDatabase.ask(dataSource, "SELECT count(abort_requested_at) FROM rowlock.v_transactions"))
                .isEqualTo("1");

        TestDatabase.run(dataSource, "UPDATE rowlock.producer_transaction SET transaction_number = 2");
        assertThat(Wait.result(groups.transactions().findAbortRequests())).isEmpty();
        assertThat(abort("id-1", 1)).isFalse();
        assertThat(TestDatabase.ask(dataSource, "SELECT count(*) FROM rowlock.abort_request"))
                .isEqualTo("0");
    }

    @Test
    void aTransactionCannotCommitAPosition() throws SQLException {
        assertThat(TestDatabase.ask(dataSource, "SELECT rowlock.consume('g', 't', 0, 2)"))
                .isEqualTo("t");
        write(1, TransactionState.ONGOING);
        TransactionalOffsets offsets = offsets(1, 10);

        assertThat(Wait.result(groups.transactions().addPendingOffsets(held, List.of(offsets)))
                        .positions())
                .containsExactly(offsets.offsets().get(0).key());
        write(1, TransactionState.PREPARE_COMMIT);
        assertThat(fetch()).containsExactly(3L);
    }

    /** The view also lists the aborted V1 commit, whose output an operator must recover. */
    @Test
    @Override
    protected void aMissingMarkStartsOneTimelineThatRetainsOnlyV2Commits() throws Exception {
        super.aMissingMarkStartsOneTimelineThatRetainsOnlyV2Commits();
        assertThat(TestDatabase.ask(dataSource, """
                        SELECT concat_ws(' ', outcome, possibly_partial, restored_state)
                        FROM rowlock.v_restored_transactions WHERE transactional_id = 'id-2'
                        """)).isEqualTo("ABORTED t PrepareCommit");
    }

    private boolean abort(String id, long number) throws SQLException {
        return TestDatabase.ask(dataSource, "SELECT rowlock.abort_transaction('" + id + "', " + number + ")")
                .equals("t");
    }

    private <T> CompletionStage<T> blocked(CompletionStage<T> call) {
        String waiting =
                "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'rowlock-coordinator' AND wait_event_type = 'Lock'";
        Wait.until(
                "the statement waits for a lock",
                () -> TestDatabase.ask(dataSource, waiting).equals("1"));
        return call;
    }
}

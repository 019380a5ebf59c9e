package io.rowlock.cli.transaction;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Producers;
import io.rowlock.admin.Topics;
import io.rowlock.admin.Transactions;
import io.rowlock.admin.Transactions.Transaction;
import io.rowlock.admin.result.OpenTransaction;
import io.rowlock.admin.result.TopicPartitions;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.cli.topic.PartitionDetails;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock transaction}. */
@RegisterForReflection
@Command(name = "transaction", description = "List, describe and abort transactions.")
public final class TransactionCommand extends ClientCommand {

    public TransactionCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "List the open transactions, oldest first.")
    int list(
            @Option(
                            names = {"-t", "--topic"},
                            paramLabel = "TOPIC",
                            description = "Only those that write to this topic.")
                    @Nullable
                    String topic,
            @Option(names = "--all", description = "Also list the transactional ids without an open transaction.")
                    boolean all) {
        return run(session -> output().table(
                        Transactions.list(session, all).stream()
                                .map(OpenTransaction::of)
                                .filter(each -> topic == null || topics(each).contains(topic))
                                .toList(),
                        TransactionCommand::overview,
                        all ? "There are no transactional ids." : "There are no open transactions."));
    }

    private static List<String> topics(OpenTransaction transaction) {
        return transaction.topics().stream()
                .map(TopicPartitions::topic)
                .sorted()
                .toList();
    }

    private static Row overview(OpenTransaction transaction) {
        return summary(transaction).with("topics", topics(transaction));
    }

    private static Row summary(OpenTransaction transaction) {
        return new Row()
                .with("transactionalId", transaction.transactionalId())
                .with("state", transaction.state())
                .with("ageMs", Transactions.isOpen(transaction.state()) ? transaction.ageMs() : null)
                .with("timeoutMs", transaction.timeoutMs())
                .with("coordinator", transaction.coordinator());
    }

    @Command(description = "Show the producer and the partitions of a transactional id.")
    int describe(@Parameters(paramLabel = "ID", description = "The transactional id.") String id) {
        return run(session -> {
            Transaction transaction = Transactions.describe(session, id);
            OpenTransaction result = OpenTransaction.of(transaction);
            output().details(
                            result,
                            summary(result)
                                    .with(
                                            "startTime",
                                            transaction.isOpen()
                                                    ? Instant.ofEpochMilli(transaction.startTimeMs())
                                                    : null)
                                    .with("producerId", transaction.producerId())
                                    .with("producerEpoch", transaction.producerEpoch())
                                    .with(
                                            "partitions",
                                            transaction.partitions().stream()
                                                    .sorted(Topics.ORDER)
                                                    .map(each -> new Row()
                                                            .with("topic", each.topic())
                                                            .with("partition", each.partition()))
                                                    .toList()));
        });
    }

    @Command(description = "Abort an ongoing transaction, and fence its producer.")
    int abort(@Parameters(paramLabel = "ID", description = "The transactional id.") String id, @Mixin Preview preview) {
        return run(session -> {
            Transaction transaction = Transactions.describe(session, id);
            if (!transaction.isOngoing()) {
                throw CommandException.failed("The transactional id " + id
                        + " has no ongoing transaction: its state is " + transaction.state() + ".");
            }
            if (!preview.proceeds(
                    terminal,
                    List.of(overview(OpenTransaction.of(transaction))),
                    "Discard the records of this transaction, and fence its producer?")) {
                return;
            }
            Transactions.abort(session, transaction);
            output().done(
                            new Row().with("transactionalId", id),
                            "Aborted the transaction of " + id + ", and fenced its producer.");
        });
    }

    @Command(
            name = "abort-hanging",
            description = "Abort a producer's open transaction in a topic, if no coordinator will end it.")
    int abortHanging(
            @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.") String topic,
            @Parameters(index = "1", paramLabel = "PRODUCER_ID", description = "As rowlock topic producers lists it.")
                    long producerId,
            @Mixin Preview preview) {
        return run(session -> {
            List<Producers.Producer> open = Producers.of(session, Topics.of(session, topic)).stream()
                    .filter(each -> each.state().producerId() == producerId && each.hasOpenTransaction())
                    .toList();
            for (Transaction live :
                    Transactions.gather(session, false, id -> true).transactions()) {
                if (live.producerId() == producerId
                        && open.stream()
                                .anyMatch(each -> live.partitions()
                                        .contains(each.partition().id()))) {
                    throw CommandException.failed(
                            "The transaction has a coordinator, so it is not hanging. To end it, run"
                                    + " rowlock transaction abort with its id, " + live.id() + ".");
                }
            }
            List<Row> rows = open.stream().map(PartitionDetails::row).toList();
            if (open.isEmpty()
                    || preview.proceeds(terminal, rows, "Discard this transaction's records in " + topic + "?")) {
                open.forEach(each -> Producers.abort(session, each));
                output().table(rows, "That producer has no open transaction in the partitions with a leader.");
            }
        });
    }
}

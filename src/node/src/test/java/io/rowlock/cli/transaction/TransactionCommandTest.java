package io.rowlock.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.cli.CommandRun;
import io.rowlock.cli.OnOneNode;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ApplicationRecoverableException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

@SafetyTier
class TransactionCommandTest extends OnOneNode {

    /** Uses the name for the topic and the transactional id. */
    private static KafkaProducer<String, String> producer(String name) {
        run("topic create", name);
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap(), "transactional.id", name),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private static void begin(KafkaProducer<String, String> producer, String topic) {
        producer.beginTransaction();
        assertThat(producer.send(new ProducerRecord<>(topic, "pending"))).succeedsWithin(Wait.TIMEOUT);
    }

    @Test
    void findsAndAbortsABlockingTransaction() {
        try (KafkaProducer<String, String> producer = producer("stuck")) {
            assertThat(fail(1, "transaction abort stuck --yes")).contains("its state is Empty");
            assertThat(run("transaction list")).doesNotContain("stuck");
            assertThat(run("transaction list --all")).containsPattern("stuck +Empty +- ");
            begin(producer, "stuck");
            command().input("behind").run("produce stuck");

            assertThat(run("transaction list --topic stuck"))
                    .containsPattern("\nstuck +Ongoing +\\d+ +60000 +1 +stuck\n");
            assertThat(run("transaction list --topic other")).isEmpty();
            assertThat(command().run("transaction describe stuck --json").column("topics", "topic"))
                    .containsExactly("stuck");
            assertThat(fail(2, "transaction abort stuck")).contains("confirm with --yes");

            run("transaction abort stuck --yes");
            assertThat(run("consume stuck -n 1 --read-committed")).isEqualTo("behind\n");
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(ApplicationRecoverableException.class);
        }
        assertThat(fail(1, "transaction describe missing")).contains("does not exist", "transaction list --all");
    }

    @Test
    void sparesATransactionThatBeginsDuringTheConfirmation() {
        try (KafkaProducer<String, String> producer = producer("busy")) {
            begin(producer, "busy");
            CommandRun abort = command().typing("y").beforeAnswering(() -> {
                producer.commitTransaction();
                begin(producer, "busy");
            });

            assertThat(abort.start("transaction abort busy").expect(1).err()).contains("no longer ongoing");
            producer.commitTransaction();
        }
        assertThat(run("consume busy -n 2 --read-committed")).isEqualTo("pending\npending\n");
    }

    @Test
    void listsProducersAndLeavesALiveTransactionToItsCoordinator() {
        try (KafkaProducer<String, String> producer = producer("live")) {
            begin(producer, "live");
            String id = command().run("transaction describe live --json").json().getString("producerId");

            assertThat(run("topic producers live")).containsPattern("\n0 +" + id + " +\\d+ +0 +\\S+ +0\n");
            assertThat(run("topic storage live")).containsPattern("\n0 +1 +leader +[1-9]\\d* +0 +-\n");
            assertThat(command().run("transaction abort live --dry-run").err())
                    .contains("Ongoing", "nothing was changed");
            assertThat(fail(1, "transaction abort-hanging live --dry-run", id))
                    .contains("it is not hanging", "its id, live");
            assertThat(fail(1, "transaction abort-hanging live --yes", id)).contains("it is not hanging");
            producer.commitTransaction();
        }
        assertThat(run("consume live -n 1 --read-committed")).isEqualTo("pending\n");
    }
}

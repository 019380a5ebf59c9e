package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Scope;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.TimeoutException;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

/** Tests requests on one topic with replies on another. */
@WithRowlock(topics = "questions:3")
class RequestReplyTest {

    public record Question(String item, int count) {}

    public record Price(String item, long cents) {}

    @ApplicationScoped
    static class Customer {

        @Inject
        @Channel("out")
        KafkaRequestReply<Question, Price> prices;

        Uni<Price> ask(String item, int count) {
            return prices.request(new Question(item, count));
        }

        Uni<Set<TopicPartition>> assignment() {
            return prices.waitForAssignments();
        }

        Uni<Message<Price>> askByMessage(String item) {
            return prices.request(Message.of(new Question(item, 1)));
        }

        Multi<Price> askAll(String item) {
            return prices.requestMulti(new Question(item, 1));
        }
    }

    @ApplicationScoped
    static class Shop {

        @Incoming("in")
        @Outgoing("answers")
        Price answer(Question question) {
            return new Price(question.item(), 100L * question.count());
        }
    }

    /** Has nothing, and says so by a record without a value. */
    @ApplicationScoped
    static class EmptyShop {

        @Incoming("in")
        @Outgoing("answers")
        Message<Price> answer(Message<Question> question) {
            return question.withPayload(null);
        }
    }

    /** Says all of its records itself. */
    @ApplicationScoped
    static class ExactCustomer {

        @Inject
        @Channel("out")
        KafkaRequestReply<ProducerRecord<String, Question>, Price> prices;

        Uni<Price> ask(String item) {
            return prices.request(new ProducerRecord<>("questions", item, new Question(item, 1)));
        }
    }

    private static Map<String, String> customer(EmbeddedBroker broker, String... attributes) {
        Map<String, String> config = new HashMap<>(Map.of(
                "mp.messaging.connector.rowlock.bootstrap.servers", broker.bootstrapServers(),
                "mp.messaging.outgoing.out.connector", "rowlock",
                "mp.messaging.outgoing.out.topic", "questions",
                "mp.messaging.outgoing.out.reply.timeout", "60000"));
        for (int i = 0; i < attributes.length; i += 2) {
            config.put("mp.messaging.outgoing.out." + attributes[i], attributes[i + 1]);
        }
        return config;
    }

    private static Map<String, String> shop(EmbeddedBroker broker, String group) {
        return Map.of(
                "mp.messaging.connector.rowlock.bootstrap.servers", broker.bootstrapServers(),
                "mp.messaging.incoming.in.connector", "rowlock",
                "mp.messaging.incoming.in.topic", "questions",
                "mp.messaging.incoming.in.group.id", group,
                "mp.messaging.incoming.in.auto.offset.reset", "earliest",
                "mp.messaging.outgoing.answers.connector", "rowlock");
    }

    @Test
    void eachRequestGetsItsOwnReply(EmbeddedBroker broker) {
        try (Application shop = Application.start(shop(broker, "shop"), Shop.class);
                Application one = Application.start(customer(broker), Customer.class);
                Application other = Application.start(customer(broker, "reply.partition", "2"), Customer.class)) {
            assertThat(other.bean(Customer.class).assignment().await().atMost(Topics.PATIENCE))
                    .containsExactly(new TopicPartition("questions-replies", 2));
            List<Uni<Price>> questions = new ArrayList<>();
            List<Price> expected = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                questions.add((i % 2 == 0 ? one : other).bean(Customer.class).ask("item " + i, i));
                expected.add(new Price("item " + i, 100L * i));
            }
            assertThat(Uni.join().all(questions).andFailFast().await().atMost(Topics.PATIENCE))
                    .isEqualTo(expected);
            Message<Price> answer =
                    other.bean(Customer.class).askByMessage("tea").await().atMost(Topics.PATIENCE);
            assertThat(answer.getMetadata(IncomingRecord.class).orElseThrow().partition())
                    .isEqualTo(2);
            assertThat(shop.isAlive()).isTrue();
        }
    }

    @Test
    void aRequestMayGetSeveralReplies(EmbeddedBroker broker) {
        try (Application shop = Application.start(shop(broker, "shop"), Shop.class);
                Application another = Application.start(shop(broker, "another"), Shop.class);
                Application customer = Application.start(customer(broker), Customer.class)) {
            assertThat(customer.bean(Customer.class)
                            .askAll("tea")
                            .select()
                            .first(2)
                            .collect()
                            .asList()
                            .await()
                            .atMost(Topics.PATIENCE))
                    .containsExactly(new Price("tea", 100), new Price("tea", 100));
            assertThat(shop.isAlive() && another.isAlive()).isTrue();
        }
    }

    /** As when both sides are started for the first time. */
    @Test
    void missingReplyTopicsAreCreated(EmbeddedBroker broker) {
        Map<String, String> questions = new HashMap<>(shop(broker, "shop"));
        questions.put("mp.messaging.incoming.in.topic", "new-questions");
        Map<String, String> patient = customer(broker, "topic", "new-questions", "reply.timeout", "60000");
        try (Application customer = Application.start(patient, Customer.class)) {
            Uni<Price> price =
                    customer.bean(Customer.class).ask("tea", 1).memoize().indefinitely();
            price.subscribe().with(answer -> {}, failure -> {});
            try (Application shop = Application.start(questions, Shop.class)) {
                assertThat(price.await().atMost(Topics.PATIENCE)).isEqualTo(new Price("tea", 100));
                assertThat(shop.isAlive()).isTrue();
            }
        }
    }

    @Test
    void theFirstRequestContinuesTheCallersTrace(EmbeddedBroker broker) {
        Span caller = Span.wrap(
                SpanContext.create("a".repeat(32), "b".repeat(16), TraceFlags.getSampled(), TraceState.getDefault()));
        try (Application shop = Application.start(shop(broker, "shop"), Shop.class);
                Application customer =
                        Application.start(customer(broker), Customer.class, PropagationContract.Telemetry.class);
                Scope current = caller.makeCurrent()) {
            customer.bean(Customer.class).ask("tea", 1).await().atMost(Topics.PATIENCE);
            assertThat(Topics.header(new Topics(broker).read("questions", 1).get(0), "traceparent"))
                    .contains("a".repeat(32));
        }
    }

    @Test
    void aReplyMayBeNull(EmbeddedBroker broker) {
        try (Application shop = Application.start(shop(broker, "shop"), EmptyShop.class);
                Application customer = Application.start(customer(broker), Customer.class)) {
            assertThat(customer.bean(Customer.class).ask("tea", 1).await().atMost(Topics.PATIENCE))
                    .isNull();
            assertThat(shop.isAlive()).isTrue();
        }
    }

    @Test
    void aRequestMayBeAWholeRecord(EmbeddedBroker broker) {
        try (Application shop = Application.start(shop(broker, "shop"), Shop.class);
                Application customer = Application.start(customer(broker), ExactCustomer.class)) {
            assertThat(customer.bean(ExactCustomer.class).ask("tea").await().atMost(Topics.PATIENCE))
                    .isEqualTo(new Price("tea", 100));
            assertThat(shop.isAlive()).isTrue();
        }
    }

    @Test
    void aReplyArrivesOnTheContextOfItsRequest(EmbeddedBroker broker) throws Exception {
        Vertx vertx = Vertx.vertx();
        Context context = vertx.getOrCreateContext();
        CompletableFuture<Context> where = new CompletableFuture<>();
        try (Application shop = Application.start(shop(broker, "shop"), Shop.class);
                Application customer = Application.start(customer(broker), Customer.class)) {
            Customer asker = customer.bean(Customer.class);
            context.runOnContext(any -> asker.ask("tea", 1)
                    .subscribe()
                    .with(price -> where.complete(Vertx.currentContext()), where::completeExceptionally));
            assertThat(where.get(Topics.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isSameAs(context);
            assertThat(shop.isAlive()).isTrue();
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    /** Also the first one, which waits until answers can be heard. */
    @Test
    void aRequestTimesOutWithoutABroker(EmbeddedBroker broker) {
        Map<String, String> alone = customer(broker, "reply.timeout", "100");
        alone.put("mp.messaging.connector.rowlock.bootstrap.servers", "127.0.0.1:1");
        try (Application customer = Application.start(alone, Customer.class)) {
            CompletableFuture<Price> price =
                    customer.bean(Customer.class).ask("tea", 1).subscribeAsCompletionStage();
            assertThatThrownBy(() -> price.get(Topics.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .hasCauseInstanceOf(TimeoutException.class);
        }
    }

    @Test
    void aRequestTimesOutWithoutAReply(EmbeddedBroker broker) {
        try (Application customer = Application.start(customer(broker, "reply.timeout", "100"), Customer.class)) {
            Uni<Price> price = customer.bean(Customer.class).ask("tea", 1);
            assertThatThrownBy(() -> price.await().atMost(Topics.PATIENCE)).isInstanceOf(TimeoutException.class);
        }
    }
}

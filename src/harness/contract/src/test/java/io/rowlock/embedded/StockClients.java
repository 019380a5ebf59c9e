package io.rowlock.embedded;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Common operations with Kafka's clients at their default settings. */
public final class StockClients {

    private StockClients() {}

    /** Writes values to a topic, each acknowledged. */
    public static void produce(EmbeddedBroker broker, String topic, String... values) {
        Map<String, Object> config = Map.of("bootstrap.servers", broker.bootstrapServers());
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, value)).get();
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    public static KafkaConsumer<String, String> consumer(EmbeddedBroker broker, String group, String topic) {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        broker.bootstrapServers(),
                        "group.id",
                        group,
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    /** Reads the next {@code count} values. */
    public static List<String> next(KafkaConsumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        Wait.await(count + " values are received").untilAsserted(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            assertThat(values).hasSizeGreaterThanOrEqualTo(count);
        });
        return values;
    }

    /** Reads as a group member, commits, and closes. */
    public static List<String> consume(EmbeddedBroker broker, String group, String topic, int count) {
        try (KafkaConsumer<String, String> consumer = consumer(broker, group, topic)) {
            List<String> values = next(consumer, count);
            consumer.commitSync();
            return values;
        }
    }

    public static Set<String> topics(EmbeddedBroker broker) {
        try (Admin admin = admin(broker)) {
            return admin.listTopics().names().get();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    public static void delete(EmbeddedBroker broker, String topic) {
        try (Admin admin = admin(broker)) {
            admin.deleteTopics(List.of(topic)).all().get();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    public static Set<String> groups(EmbeddedBroker broker) {
        try (Admin admin = admin(broker)) {
            return admin.listGroups().all().get().stream()
                    .map(GroupListing::groupId)
                    .collect(toSet());
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    /** A setting of a topic. */
    public static String config(EmbeddedBroker broker, String topic, String name) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = admin(broker)) {
            Config config = admin.describeConfigs(List.of(resource)).all().get().get(resource);
            return Objects.requireNonNull(config).get(name).value();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    static Admin admin(EmbeddedBroker broker) {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }
}

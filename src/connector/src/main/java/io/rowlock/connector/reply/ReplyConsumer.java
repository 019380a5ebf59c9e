package io.rowlock.connector.reply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.client.Consumer;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.NewTopic;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.RecordHeader;
import io.rowlock.client.RowlockClient;
import io.rowlock.client.StartOffset;
import io.rowlock.client.Subscription;
import io.rowlock.client.TopicDescription;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.fault.FailedRecordWriter;
import io.rowlock.connector.support.AuxiliaryTopics;
import io.rowlock.connector.support.Timers;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.SystemRandom;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.TimeoutException;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.MultiEmitter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Listens for answers to requests, and brings each to who asked. Every application hears all answers in the topic, or in its partition of it,
 * from when it first asked on; those to others it leaves. Thread-safe.
 */
public final class ReplyConsumer {

    public static final String CORRELATION_ID = "REPLY_CORRELATION_ID";
    static final String TOPIC = "REPLY_TOPIC";
    static final String PARTITION = "REPLY_PARTITION";

    private static final System.Logger LOG = System.getLogger(ReplyConsumer.class.getName());

    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(20);
    private static final int ATTEMPTS_MAX = 8;
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

    private final RowlockClient client;
    private final String requestTopic;
    private final String topic;
    private final int partition;
    private final RandomSource random = new SystemRandom();
    private final Map<String, MultiEmitter<? super IncomingRecord>> pending = new ConcurrentHashMap<>();
    private final Uni<Void> listening;
    private volatile boolean hasFailed;
    private volatile @Nullable Consumer consumer;

    /** @param partition the one where this application hears answers; -1 for all */
    ReplyConsumer(RowlockClient client, String requestTopic, String topic, int partition) {
        this.client = client;
        this.requestTopic = requestTopic;
        this.topic = topic;
        this.partition = partition;
        this.listening = Uni.createFrom()
                .deferred(this::listen)
                .onTermination()
                .invoke((done, failure, isCancelled) -> hasFailed = failure != null)
                .memoize()
                .until(() -> hasFailed);
    }

    /** Completes when no answer can be missed any more. */
    private Uni<Void> listen() {
        return new AuxiliaryTopics(client.admin())
                .ensureExists(topic, requestTopic)
                .chain(count -> count == AuxiliaryTopics.UNKNOWN
                        ? createTopic()
                        : Uni.createFrom().item(count))
                .chain(count -> client.admin().latestOffsets(partitions(count)))
                .invoke(ends -> {
                    Map<TopicPartition, StartOffset> starts = ends.entrySet().stream()
                            .collect(Collectors.toMap(Map.Entry::getKey, end -> StartOffset.at(end.getValue())));
                    Consumer reading = client.consumer(
                            ConsumerConfig.defaults().withAutoOffsetReset(OffsetReset.EARLIEST),
                            Subscription.partitions(starts));
                    consumer = reading;
                    reading.records().subscribe().with(this::onReply, this::onConsumerFailure);
                })
                .replaceWithVoid();
    }

    /** For a topic whose requests nobody has written yet, so that there is none to be like. Completes with its partitions. */
    private Uni<Integer> createTopic() {
        return client.admin()
                .createTopics(List.of(NewTopic.of(topic)))
                .chain(() -> client.admin().describeTopics(List.of(topic)))
                .map(found -> {
                    TopicDescription made = found.get(topic);
                    if (made == null) {
                        throw new IllegalStateException("topic " + topic + " is made, and not known everywhere yet");
                    }
                    return made.partitions();
                })
                .onFailure(IllegalStateException.class)
                .retry()
                .withBackOff(INITIAL_BACKOFF)
                .withExecutor(Timers.SCHEDULER)
                .atMost(ATTEMPTS_MAX);
    }

    private List<TopicPartition> partitions(int count) {
        return IntStream.range(0, count)
                .filter(each -> partition < 0 || each == partition)
                .mapToObj(each -> new TopicPartition(topic, each))
                .toList();
    }

    private void onReply(IncomingRecord record) {
        String id = FailedRecordWriter.text(record, CORRELATION_ID);
        MultiEmitter<? super IncomingRecord> asker = id == null ? null : pending.get(id);
        if (asker != null) {
            asker.emit(record);
        }
    }

    /** The next request begins to listen anew. */
    private void onConsumerFailure(Throwable why) {
        LOG.log(System.Logger.Level.ERROR, "No answers come from " + topic, why);
        hasFailed = true;
        List.copyOf(pending.values()).forEach(asker -> asker.fail(why));
    }

    /**
     * Sends a request when subscribed to, and gives its answers until it is cancelled.
     *
     * @param send gets the headers that the request is to have, and completes when it is written
     * @param limit for each answer, from the sending or the last one on; whoever asks first waits at most as long for the topic before that
     */
    Multi<IncomingRecord> sendRequest(Function<List<RecordHeader>, Uni<Void>> send, Duration limit) {
        return listening
                // The listening itself goes on, for later requests.
                .ifNoItem()
                .after(limit)
                .on(Timers.SCHEDULER)
                .failWith(TimeoutException::new)
                .onItem()
                .transformToMulti(ready -> repliesTo(send)
                        .ifNoItem()
                        .after(limit)
                        .on(Timers.SCHEDULER)
                        .failWith(TimeoutException::new))
                // The application must not run on the timer's thread.
                .onFailure()
                .call(() -> Uni.createFrom().voidItem().emitOn(client.eventLoop()));
    }

    private Multi<IncomingRecord> repliesTo(Function<List<RecordHeader>, Uni<Void>> send) {
        return Multi.createFrom().emitter(asker -> {
            String id = random.uuid().toString();
            pending.put(id, asker);
            asker.onTermination(() -> pending.remove(id));
            send.apply(headers(id)).subscribe().with(sent -> {}, asker::fail);
        });
    }

    private List<RecordHeader> headers(String id) {
        List<RecordHeader> headers = new ArrayList<>();
        headers.add(new RecordHeader(CORRELATION_ID, id.getBytes(UTF_8)));
        headers.add(new RecordHeader(TOPIC, topic.getBytes(UTF_8)));
        if (partition >= 0) {
            headers.add(new RecordHeader(
                    PARTITION,
                    ByteBuffer.allocate(Integer.BYTES).putInt(partition).array()));
        }
        return headers;
    }

    /** Where an answer to a record with these headers is to go; null if it asks for none. */
    public static @Nullable String topic(List<RecordHeader> request) {
        return FailedRecordWriter.text(request, TOPIC);
    }

    /** The same for the partition; -1 for any. */
    public static int partition(List<RecordHeader> request) {
        for (RecordHeader header : request) {
            byte[] value = header.value();
            if (value != null && value.length == Integer.BYTES && header.name().equals(PARTITION)) {
                return ByteBuffer.wrap(value).getInt();
            }
        }
        return -1;
    }

    Uni<Void> close() {
        Consumer reading = consumer;
        Uni<Void> closed = reading == null ? Uni.createFrom().voidItem() : reading.close(CLOSE_LIMIT);
        return closed.onItemOrFailure().transformToUni((done, failure) -> client.close());
    }
}

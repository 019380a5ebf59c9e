package io.rowlock.connector.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

/** Uses strings as records, with their first letter as the ordering key. */
class KeyOrderedDispatcherTest {

    private static final int LANES_MAX = 3;
    private static final int WAITING_MAX = 4;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Map<String, IntConsumer> inProcess = new HashMap<>();
    private final AtomicInteger asked = new AtomicInteger();
    private final KeyOrderedDispatcher<String, String> lanes = new KeyOrderedDispatcher<>(
            text -> text.substring(0, 1),
            (text, behind, over) -> {
                inProcess.put(text, over);
                return text.endsWith("-")
                        ? Uni.createFrom().nullItem()
                        : Uni.createFrom().item(text);
            },
            LANES_MAX,
            WAITING_MAX,
            tasks::add);

    private AssertSubscriber<String> read(String... lists) {
        List<List<String>> all = new ArrayList<>();
        for (String list : lists) {
            all.add(List.of(list.split(" ")));
        }
        Multi<List<String>> source = Multi.createFrom().iterable(all).invoke(asked::incrementAndGet);
        AssertSubscriber<String> subscriber = AssertSubscriber.create();
        lanes.dispatch(source.onCompletion().switchTo(Multi.createFrom().nothing()))
                .subscribe(subscriber);
        return subscriber;
    }

    private void run() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    private void end(String text) {
        end(text, 1);
    }

    private void end(String text, int finished) {
        Objects.requireNonNull(inProcess.remove(text)).accept(finished);
        run();
    }

    @Test
    void aRecordIsRepeatedOrFinishesThoseBehindIt() {
        AssertSubscriber<String> subscriber = read("a1 a2 a3 a4 a5", "a6");
        subscriber.request(100);
        run();
        end("a1", 0);
        assertThat(asked).hasValue(1);
        end("a1", 3);
        assertThat(asked).hasValue(2);
        end("a4", 2);
        subscriber.assertItems("a1", "a1", "a4", "a6");
    }

    @Test
    void keysProgressIndependently() {
        AssertSubscriber<String> subscriber = read("a1 a2 b1 a3");
        subscriber.request(100);
        run();
        subscriber.assertItems("a1", "b1");
        end("a1");
        subscriber.assertItems("a1", "b1", "a2");
        end("b1");
        subscriber.assertItems("a1", "b1", "a2");
        end("a2");
        subscriber.assertItems("a1", "b1", "a2", "a3");
    }

    @Test
    void respectsDemandAndMaxConcurrency() {
        AssertSubscriber<String> subscriber = read("a1 b1 c1 d1 e1");
        run();
        assertThat(asked).hasValue(0);
        subscriber.request(2);
        run();
        subscriber.assertItems("a1", "b1");
        subscriber.request(100);
        run();
        subscriber.assertItems("a1", "b1", "c1");
        end("b1");
        subscriber.assertItems("a1", "b1", "c1", "d1");
    }

    /** They take nobody's place. */
    @Test
    void skippedRecordReleasesItsKeyAtOnce() {
        AssertSubscriber<String> subscriber = read("a- a- a1 b- b1");
        subscriber.request(2);
        run();
        assertThat(subscriber.getItems()).containsExactlyInAnyOrder("a1", "b1");
    }

    @Test
    void stopsRequestingWhileTheQueueIsFull() {
        AssertSubscriber<String> subscriber = read("a1 a2 a3", "a4 a5 a6", "b1");
        subscriber.request(100);
        run();
        assertThat(asked).hasValue(2);
        end("a1");
        assertThat(asked).hasValue(2);
        end("a2");
        assertThat(asked).hasValue(3);
        assertThat(subscriber.getItems()).containsExactly("a1", "a2", "a3", "b1");
    }

    @Test
    void repeatedCompletionCountsOnce() {
        AssertSubscriber<String> subscriber = read("a1 a2 a3");
        subscriber.request(100);
        run();
        IntConsumer first = Objects.requireNonNull(inProcess.get("a1"));
        first.accept(1);
        first.accept(1);
        run();
        subscriber.assertItems("a1", "a2");
    }
}

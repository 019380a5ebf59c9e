package io.rowlock.connector.redrive;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import io.smallrye.mutiny.operators.multi.processors.UnicastProcessor;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SideMergeTest {

    private final UnicastProcessor<String> main = UnicastProcessor.create();
    private final AtomicLong requested = new AtomicLong();
    private final AssertSubscriber<String> application = AssertSubscriber.create();
    private final SideMerge<String> merge = new SideMerge<>(application);

    @BeforeEach
    void subscribe() {
        Multi<String> counted = main.onRequest().invoke(requested::addAndGet);
        counted.subscribe(merge);
    }

    @Test
    void theStreamReceivesNoDemandThatAnInsertedItemHasUsed() {
        CompletionStage<Void> early = merge.insert("early");
        assertThat(early).isNotDone();

        application.request(1).assertItems("early");
        assertThat(early).isDone();
        assertThat(requested).hasValue(0);

        application.request(2);
        assertThat(requested).hasValue(2);
    }

    @Test
    void anItemWaitsForDemandIfAnInsertedOneHasOvertakenIt() {
        application.request(1);
        var unused = merge.insert("copy");
        main.onNext("record");
        main.onComplete();
        application.assertItems("copy").assertNotTerminated();

        application.request(1).assertItems("copy", "record").assertCompleted();
        assertThat(requested).hasValue(1);
    }
}

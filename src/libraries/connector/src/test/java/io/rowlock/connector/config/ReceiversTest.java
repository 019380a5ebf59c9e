package io.rowlock.connector.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.operators.multi.split.MultiSplitter;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import java.lang.reflect.Method;
import java.util.concurrent.Flow;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

class ReceiversTest {

    interface Methods {
        @Outgoing("out")
        Multi<String> splits(String payload);

        @Outgoing("out")
        Flow.Publisher<String> mapsAStream(Multi<String> payloads);

        @Outgoing("out")
        Multi<String> groupsByKey(KeyedMulti<String, String> payloads);

        @Outgoing("out")
        Multi<String> dropsTheMessages(Multi<Message<String>> messages);

        @Outgoing("out")
        Multi<Message<String>> keepsTheMessages(Multi<Message<String>> messages);

        @Outgoing("out")
        Flow.Processor<String, Message<String>> wrapsPayloads();

        @Outgoing("out")
        MultiSplitter<String, Thread.State> routes(Multi<String> payloads);

        @Acknowledgment(Acknowledgment.Strategy.PRE_PROCESSING)
        void optsIn(String payload);

        @Acknowledgment(Acknowledgment.Strategy.POST_PROCESSING)
        @Outgoing("out")
        Multi<String> optsOut(String payload);

        @Outgoing("out")
        String maps(String payload);

        @Outgoing("out")
        Multi<Message<String>> splitsAMessage(Message<String> message);
    }

    @Test
    void findsTheMethodsWhoseRecordsAreAcknowledgedEarly() {
        assertThat(Methods.class.getMethods())
                .filteredOn(Receivers::acknowledgesEarly)
                .extracting(Method::getName)
                .containsExactlyInAnyOrder(
                        "splits", "mapsAStream", "groupsByKey", "dropsTheMessages", "wrapsPayloads", "routes");
    }
}

package io.rowlock.connector.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.mutiny.Multi;
import java.lang.reflect.Method;
import java.util.concurrent.Flow;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;

class GuaranteeLogTest {

    interface Methods {
        Multi<String> splits(String payload);

        Flow.Publisher<String> mapsAStream(Multi<String> payloads);

        @Acknowledgment(Acknowledgment.Strategy.PRE_PROCESSING)
        void optsIn(String payload);

        @Acknowledgment(Acknowledgment.Strategy.POST_PROCESSING)
        Multi<String> optsOut(String payload);

        String maps(String payload);

        Multi<Message<String>> splitsAMessage(Message<String> message);
    }

    @Test
    void findsTheMethodsWhoseRecordsAreAcknowledgedEarly() {
        assertThat(Methods.class.getMethods())
                .filteredOn(GuaranteeLog::acknowledgesEarly)
                .extracting(Method::getName)
                .containsExactlyInAnyOrder("splits", "mapsAStream", "optsIn");
    }
}

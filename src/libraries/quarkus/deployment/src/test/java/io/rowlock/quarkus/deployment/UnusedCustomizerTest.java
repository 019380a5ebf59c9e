package io.rowlock.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.QuarkusUnitTest;
import io.rowlock.testkit.tier.LongTier;
import io.smallrye.reactive.messaging.ClientCustomizer;
import jakarta.inject.Singleton;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nothing injects the bean, so Quarkus would remove it before the connector could see it. */
@LongTier
class UnusedCustomizerTest {

    @RegisterExtension
    static final QuarkusUnitTest APP = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Listener.class, Customizer.class))
            .assertException(failure ->
                    assertThat(failure).hasStackTraceContaining("cannot apply [" + Customizer.class.getName()));

    @Singleton
    public static class Listener {

        @Incoming("orders")
        void listen(String order) {}
    }

    @Singleton
    public static class Customizer implements ClientCustomizer<Map<String, Object>> {

        @Override
        public Map<String, Object> customize(String channel, Config channelConfig, Map<String, Object> config) {
            return config;
        }
    }

    @Test
    void failsTheStart() {
        throw new AssertionError("The application must not start");
    }
}

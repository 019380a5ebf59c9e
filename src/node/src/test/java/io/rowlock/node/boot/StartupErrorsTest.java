package io.rowlock.node.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.runtime.configuration.ConfigurationException;
import io.rowlock.ports.settings.InvalidConfigException;
import java.net.UnknownHostException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class StartupErrorsTest {

    private static Throwable thrownIn(String className, Throwable failure) {
        failure.setStackTrace(new StackTraceElement[] {new StackTraceElement(className, "run", null, 1)});
        return failure;
    }

    private static void assertExplained(Throwable cause, ExitCode code, String part) {
        StartupException explained =
                Objects.requireNonNull(StartupErrors.explain(new RuntimeException("Failed to start quarkus", cause)));
        assertThat(explained.exitCode()).isEqualTo(code);
        assertThat(explained.getMessage()).hasLineCount(1).contains(part);
    }

    @Test
    void explainsInvalidSettings() {
        assertExplained(new InvalidConfigException("Wrong."), ExitCode.CONFIGURATION, "Wrong.");
        assertExplained(new ConfigurationException("Set a\nor b."), ExitCode.CONFIGURATION, "Set a or b");
    }

    @Test
    void namesTheSettingsOfTheLibraryThatFailed() {
        Throwable pool = thrownIn("io.quarkus.agroal.runtime.DataSources", new IllegalArgumentException("max size"));
        assertExplained(
                new ConfigurationException("Error creating synthetic bean", pool),
                ExitCode.CONFIGURATION,
                "quarkus.datasource.* is invalid (max size)");
        String http = "io.quarkus.vertx.http.runtime.VertxHttpRecorder";
        assertExplained(thrownIn(http, new NoSuchFileException("key.p12")), ExitCode.CONFIGURATION, "key.p12");
        assertExplained(thrownIn(http, new UnknownHostException("nowhere")), ExitCode.ADDRESS, "quarkus.http.host");
    }

    @Test
    void aDefectRetainsItsStackTrace() {
        assertThat(StartupErrors.explain(new IllegalStateException("a defect"))).isNull();
        assertThat(StartupErrors.explain(thrownIn("io.quarkus.agroal.X", new NullPointerException())))
                .isNull();
    }
}

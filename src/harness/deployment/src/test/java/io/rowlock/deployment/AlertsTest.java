package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The Prometheus operator gets the same alerts as Prometheus, wrapped as it wants them. After a change of
 * {@code docker/prometheus/alerts.yaml}: {@code -Dtest=AlertsTest -Drowlock.docs.write=true}.
 */
class AlertsTest {
    private static final Path ROOT = ProjectLayout.root();
    private static final Path WRAPPED = ROOT.resolve("kubernetes/components/monitoring/alerts.yaml");
    private static final String HEAD = """
            # Written by AlertsTest from docker/prometheus/alerts.yaml.
            apiVersion: monitoring.coreos.com/v1
            kind: PrometheusRule
            metadata:
              name: rowlock
            spec:
            """;

    @Test
    void theOperatorHasTheAlertsOfPrometheus() throws IOException {
        String expected = HEAD
                + Files.readString(ROOT.resolve("docker/prometheus/alerts.yaml"))
                        .lines()
                        .map(line -> line.isEmpty() ? "" : "  " + line)
                        .collect(Collectors.joining("\n", "", "\n"));
        if (Boolean.getBoolean("rowlock.docs.write")) {
            Files.writeString(WRAPPED, expected);
        }
        assertThat(WRAPPED)
                .as("write it anew with -Dtest=AlertsTest -Drowlock.docs.write=true")
                .hasContent(expected);
    }
}

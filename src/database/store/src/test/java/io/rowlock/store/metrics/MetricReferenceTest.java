package io.rowlock.store.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.metrics.Metric;
import io.rowlock.testkit.docs.GeneratedParts;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@code docs/reference/metrics.md} lists the definition of every metric. A node can report only these
 * definitions. To update the page, run this test with {@code -Drowlock.docs.write=true}.
 */
class MetricReferenceTest {

    @Test
    void thePageHasTheHelpOfEveryMetric() {
        MarkdownTable table = new MarkdownTable("metric", "kind", "labels", "meaning");
        for (Metric metric : NodeMetrics.all()) {
            table.row(
                    "`" + metric.name() + "`",
                    metric.kind().name().toLowerCase(Locale.ROOT),
                    String.join(", ", metric.labels()),
                    metric.help());
        }

        GeneratedParts page = new GeneratedParts(ProjectLayout.root().resolve("docs/reference/metrics.md"));
        String expected = page.with("metrics", table.toString());
        if (Boolean.getBoolean("rowlock.docs.write")) {
            page.write(expected);
        } else {
            assertThat(page.text())
                    .as("regenerate the page with -Dtest=MetricReferenceTest -Drowlock.docs.write=true")
                    .isEqualTo(expected);
        }
    }
}

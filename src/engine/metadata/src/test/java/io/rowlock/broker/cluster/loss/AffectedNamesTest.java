package io.rowlock.broker.cluster.loss;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AffectedNamesTest {

    @Test
    void groupsThatAreHiddenOrNotPrintableAreOnlyCounted() {
        AffectedNames groups =
                AffectedNames.of(AffectedNames.Kind.GROUP, "Groups", List.of("billing", "payroll", "a\0b"));
        Loss loss = new Loss("a test", "", List.of(), "Lost.", List.of(groups));

        assertThat(loss.describe(topic -> true, group -> !group.equals("payroll")))
                .isEqualTo("Lost. Groups: billing and 2 more.");
        assertThat(loss.describe(topic -> true, group -> false)).isEqualTo("Lost.");
        assertThat(loss.id()).isEqualTo(new Loss("a test", "", "Lost.").id());
    }
}

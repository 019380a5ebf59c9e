package io.rowlock.node.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Test;

class NativeHeapStepTest {

    @Test
    void theJvmKnowsTheCommand() {
        assumeTrue(Runtime.version().compareTo(Runtime.Version.parse("17.0.9")) >= 0, "it came with Java 17.0.9");
        assertThat(NativeHeapStep.trim()).isTrue();
    }
}

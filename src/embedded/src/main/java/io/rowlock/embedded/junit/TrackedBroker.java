package io.rowlock.embedded.junit;

import io.rowlock.embedded.EmbeddedBroker;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** A broker, and whether anybody has used it since it was last as at its start. Thread-safe. */
final class TrackedBroker {

    private final EmbeddedBroker broker;
    /** These are guarded by this. */
    private boolean usedByClass;

    private boolean usedByTest;
    private @Nullable String runningTest;

    TrackedBroker(EmbeddedBroker broker) {
        this.broker = broker;
    }

    EmbeddedBroker broker() {
        return broker;
    }

    /** Before a class prepares anything: what other classes left must be gone, also if none of their tests ran. */
    synchronized void beginClass() {
        if (usedByClass) {
            reset();
        }
        usedByClass = true;
    }

    /** Before a class within another prepares anything: what that one has prepared stays if no test has seen it. */
    synchronized void beginNestedClass() {
        if (usedByTest) {
            reset();
        }
    }

    /** Before each test: the first of a class finds what the class has prepared. */
    synchronized void beginTest(String id) {
        if (usedByTest) {
            reset();
        }
        usedByTest = true;
        runningTest = id;
    }

    /** Also after a test that was refused, while another still runs. */
    synchronized void endTest(String id) {
        if (id.equals(runningTest)) {
            runningTest = null;
        }
    }

    private void reset() {
        if (runningTest != null) {
            throw new ExtensionConfigurationException(
                    "Another test still uses this broker, and would lose everything in it. Run the tests of a class with @WithRowlock one"
                            + " after the other, by @Execution(ExecutionMode.SAME_THREAD); classes that run beside each other need scope = CLASS");
        }
        broker.reset();
        usedByTest = false;
    }
}

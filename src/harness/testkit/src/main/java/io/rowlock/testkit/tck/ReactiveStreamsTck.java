package io.rowlock.testkit.tck;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;

/** Runs a verification of the Reactive Streams TCK, which is written for TestNG, as JUnit's dynamic tests. */
public final class ReactiveStreamsTck {

    /** For a signal that must arrive. */
    public static final long SIGNAL_MILLIS = 30_000;

    /** For a signal that must not arrive. */
    public static final long SILENCE_MILLIS = 100;

    /** Until a publisher must have let go of a subscriber that has cancelled. */
    public static final long RELEASE_MILLIS = 2_000;

    private ReactiveStreamsTck() {}

    /** A case is aborted if its rule is optional and not met, or needs a stream that ends. */
    public static Stream<DynamicTest> cases(Object verification) {
        return Arrays.stream(verification.getClass().getMethods())
                .filter(method -> method.getName().matches("(required|optional|stochastic)_.*"))
                .sorted(Comparator.comparing(Method::getName))
                .map(method -> DynamicTest.dynamicTest(method.getName(), () -> run(verification, method)));
    }

    private static void run(Object verification, Method test) throws Throwable {
        try {
            callAll(verification, "setUp|startPublisherExecutorService");
            test.invoke(verification);
        } catch (InvocationTargetException e) {
            Throwable cause = e.getTargetException();
            if (cause.getClass().getName().equals("org.testng.SkipException")) {
                Assumptions.abort(cause.toString());
            }
            throw new AssertionError(test.getName() + ": " + cause, cause);
        } finally {
            callAll(verification, "shutdownPublisherExecutorService");
        }
    }

    private static void callAll(Object verification, String names) throws ReflectiveOperationException {
        for (Method method : verification.getClass().getMethods()) {
            if (method.getName().matches(names)) {
                method.invoke(verification);
            }
        }
    }
}

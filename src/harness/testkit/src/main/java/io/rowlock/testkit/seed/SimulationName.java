package io.rowlock.testkit.seed;

import io.rowlock.testkit.project.ProjectLayout;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Identifies a {@link Simulation} for Maven.
 *
 * @param module the module's directory, relative to the project's root
 * @param test the class and the method, as {@code -Dtest} takes them
 */
record SimulationName(String module, String test) {

    /** The simulation that runs on this thread. */
    static SimulationName ofCaller() {
        StackWalker.StackFrame frame = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(SimulationName::isSimulation).findFirst())
                .orElseThrow(() -> new IllegalStateException(
                        "Mark the test method with @Simulation, so that the search for failing seeds includes it"));
        return new SimulationName(
                ProjectLayout.root().relativize(Path.of("").toAbsolutePath()).toString(),
                frame.getDeclaringClass().getSimpleName() + "#" + frame.getMethodName());
    }

    private static boolean isSimulation(StackWalker.StackFrame frame) {
        return frame.getClassName().startsWith("io.rowlock.")
                && Arrays.stream(frame.getDeclaringClass().getDeclaredMethods())
                        .anyMatch(method -> method.getName().equals(frame.getMethodName())
                                && method.isAnnotationPresent(Simulation.class));
    }

    /** The command that runs one seed, from the project's root. */
    String command(long seed) {
        return "mvn -pl %s -am test -Psafety -Dtest='%s' -D%s=1 -D%s=%s"
                .formatted(module, test, Seeds.COUNT, Seeds.FIRST, seed);
    }
}

package io.rowlock.bench.broker;

import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.project.ProjectLayout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The build and the configuration of the Rowlock nodes under test.
 *
 * @param jar a {@code quarkus-run.jar}
 * @param settings added to those of the case
 * @param jvmOptions added to those of the case
 */
public record NodeVariant(Path jar, Map<String, String> settings, List<String> jvmOptions) {
    /** Returns this checkout's node at its defaults. */
    public static NodeVariant packaged() {
        return new NodeVariant(ProjectLayout.nodeJar(), Map.of(), List.of());
    }

    void applyTo(RowlockProcess node) {
        node.useJar(jar);
        settings.forEach(node::set);
    }
}

package io.rowlock.systemtest.process;

import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs test nodes on the image's Java, with an AOT cache. Such a node starts with about 60 % of the CPU time, and starts are the
 * largest cost of the fault tests.
 *
 * @param launcher the start of the command line, before the node's own options
 */
record ImageRuntime(List<String> launcher) {
    private static final String CACHE = "node.aot";

    /** Java does not start unless the cache's objects fit into the initial heap, which is small on a small machine. */
    private static final String INITIAL_HEAP = "-Xms256m";

    /** Empty outside the safety tier, and on a machine without that Java. */
    static Optional<ImageRuntime> ofThisTier() {
        if (!Tier.isSafety() || NativeExecutable.configured().isPresent()) {
            return Optional.empty();
        }
        return ImageJava.home().map(java -> {
            String version = BuildCache.versionOf(java.resolve("release")) + "\n"
                    + BuildCache.versionOf(ProjectLayout.nodeJar());
            Path home = BuildCache.get("image", version, directory -> train(java, directory));
            return of(java, home, "-XX:AOTCache=" + home.resolve(CACHE), "-XX:AOTMode=on");
        });
    }

    private static ImageRuntime of(Path java, Path home, String... cacheOptions) {
        List<String> launcher = new ArrayList<>(ImageFiles.launcher(java, home));
        launcher.add(INITIAL_HEAP);
        // Java writes its warnings about the cache to standard output, which tests of commands parse.
        launcher.add("-Xlog:aot*=error");
        launcher.addAll(List.of(cacheOptions));
        return new ImageRuntime(List.copyOf(launcher));
    }

    private static void train(Path java, Path home) throws IOException {
        ImageFiles.install(home);
        try (RowlockProcess node = RowlockProcess.in(home.resolve("training"), TestServers.nodeOptions(), Map.of())
                .withPostgresTemplate()) {
            node.useRuntime(of(java, home, "-XX:AOTCacheOutput=" + home.resolve(CACHE)));
            node.start();
            ClassArchives.produceAndConsume(node, TestServers.kafkaOptions());
            node.stop();
            if (!Files.exists(home.resolve(CACHE))) {
                throw new IOException("the training run wrote no AOT cache\n" + node.output());
            }
        }
    }
}

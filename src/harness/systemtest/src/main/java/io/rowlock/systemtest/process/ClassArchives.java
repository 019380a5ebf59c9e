package io.rowlock.systemtest.process;

import static io.rowlock.systemtest.process.ShortLivedJvm.options;

import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * JVM options for short-lived test processes: no optimizing compiler, and a class-data archive. The archives come from one training
 * run for each build of the node, in which one of Kafka's tools produces to a node and consumes from it.
 */
final class ClassArchives {
    private static final String NODE = "node.jsa";
    private static final String KAFKA = "kafka.jsa";
    private static final String USE_ARCHIVE = "-XX:SharedArchiveFile=";

    private ClassArchives() {}

    /** For the packaged node. */
    static List<String> nodeOptions() {
        return options(USE_ARCHIVE + directory().resolve(NODE));
    }

    /** For a JVM whose class path begins with {@link ProjectLayout#kafkaClassPath}. */
    static List<String> kafkaOptions() {
        return options(USE_ARCHIVE + directory().resolve(KAFKA));
    }

    /** An archive fits only the jars that it was trained with. */
    static boolean isArchiveOption(String option) {
        return option.startsWith(USE_ARCHIVE);
    }

    private static Path directory() {
        String version = String.join(
                "\n",
                ServerProcess.java(),
                Runtime.version().toString(),
                BuildCache.versionOf(ProjectLayout.nodeJar()),
                ProjectLayout.kafkaJars().stream()
                        .map(jar -> BuildCache.versionOf(jar.toPath()))
                        .toList()
                        .toString());
        return BuildCache.get("class-archives", version, ClassArchives::train);
    }

    /** The load of a training run. */
    static void produceAndConsume(RowlockProcess node, List<String> toolOptions) {
        List<String> tool = KafkaTool.command(
                toolOptions,
                ProjectLayout.kafkaClassPath(),
                "org.apache.kafka.tools.EndToEndLatency",
                List.of(
                        "--bootstrap-server", node.bootstrap(),
                        "--topic", "training",
                        "--num-records", "10",
                        "--producer-acks", "all",
                        "--record-size", "10"));
        CommandResult.of(tool, "").expectSuccess();
    }

    private static void train(Path directory) throws IOException {
        try (RowlockProcess node = RowlockProcess.in(
                        directory.resolve("training"),
                        options("-XX:ArchiveClassesAtExit=" + directory.resolve(NODE)),
                        Map.of())
                .withPostgresTemplate()) {
            node.start();
            produceAndConsume(node, options("-XX:ArchiveClassesAtExit=" + directory.resolve(KAFKA)));
            node.stop();
            if (!Files.exists(directory.resolve(NODE)) || !Files.exists(directory.resolve(KAFKA))) {
                throw new IOException("the training run wrote no class-data archive\n" + node.output());
            }
        }
    }
}

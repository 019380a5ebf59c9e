package io.rowlock.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.GuideSection;
import io.rowlock.systemtest.PageRun;
import io.rowlock.systemtest.Proves;
import io.rowlock.systemtest.process.EngineLibraries;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The recipe of a stream processing engine, run on a cluster. The test starts and kills the recipe's job. */
final class EngineRecipe implements AutoCloseable {

    /** The recipes' topics get three replicas. */
    static final Map<String, String> NODE_SETTINGS =
            Map.of("rowlock.broker.default.replication.factor", "3", "rowlock.broker.min.insync.replicas", "2");

    private static final Map<String, String> HEADINGS =
            Map.of("flink", "Exactly once with Flink", "spark", "Parquet files with Spark");

    private static final Pattern JOB = Pattern.compile("```sh\n(java .*) &\n```\n");
    private static final String JVM_OPTIONS = "-Xmx1g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    /** An engine takes about a minute to start on a busy machine. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final PageRun run;
    private final String jobCommand;
    private final String queries;
    private final List<RunningCommand> jobs = new ArrayList<>();

    /**
     * Runs the page up to the start of its job.
     *
     * @param test declares the versions that the page and the libraries must have
     * @param edit changes the page for a variant
     */
    EngineRecipe(Cluster cluster, String engine, Class<?> test, UnaryOperator<String> edit) throws IOException {
        String heading = Objects.requireNonNull(HEADINGS.get(engine), engine);
        String page = edit.apply(GuideSection.read("recipes/streaming.md", heading));
        Path libraries = EngineLibraries.of(engine);
        String[] jars = libraries.toFile().list();
        String versions = test.getAnnotation(Proves.class).version();
        for (String version : Pattern.compile("\\d[\\d.-]+\\d")
                .matcher(versions)
                .results()
                .map(found -> found.group())
                .toList()) {
            assertThat(jars).anyMatch(jar -> jar.matches("(" + engine + "|kafka)-.*-" + version + "\\.jar"));
        }
        assertThat(page).contains("| " + versions.split(" ")[0] + " |");

        Matcher start = JOB.matcher(page);
        assertThat(start.find()).as("the page starts a job").isTrue();
        jobCommand = start.group(1);
        queries = page.substring(start.end());
        run = new PageRun(cluster.node(1), cluster.processes().postgres().access());
        run.export("BROKERS", cluster.bootstrap());
        run.export(engine.toUpperCase(Locale.ROOT) + "_LIBS", libraries.toString());
        run.export("JDK_JAVA_OPTIONS", JVM_OPTIONS);
        // Spark would listen on the address of the machine's name.
        run.export("SPARK_LOCAL_IP", "127.0.0.1");
        run.run(page.substring(0, start.start()));
    }

    /** Starts the job with the page's command. It accepts a {@link Debugger}. */
    RunningCommand startJob() {
        RunningCommand job =
                run.start("env JDK_JAVA_OPTIONS='" + JVM_OPTIONS + " " + Debugger.JVM_OPTION + "' " + jobCommand);
        jobs.add(job);
        return job;
    }

    /** Runs the rest of the page. */
    void checkQueries() throws IOException {
        run.run(queries);
    }

    PageRun page() {
        return run;
    }

    /** Fails if the job ends, or the condition does not become true. */
    void await(String description, Callable<Boolean> condition) {
        String output = "the job's output is in " + run.directory();
        Wait.await(description + "; " + output)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    assertThat(jobs.get(jobs.size() - 1).isAlive())
                            .as("the job runs; %s", output)
                            .isTrue();
                    return condition.call();
                });
    }

    @Override
    public void close() throws IOException {
        try (run) {
            for (int i = 0; i < jobs.size(); i++) {
                Files.writeString(
                        run.directory().resolve("job-" + i + ".log"),
                        jobs.get(i).toString());
            }
        }
    }
}

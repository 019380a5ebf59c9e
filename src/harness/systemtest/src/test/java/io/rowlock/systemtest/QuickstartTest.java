package io.rowlock.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands in the {@code console} blocks of a page, and compares their output with the page. */
@ExtendWith(SharedBroker.class)
class QuickstartTest {
    private static final String DOCUMENTED_BROKER = "-b 127.0.0.1:9092";

    /** Starts the lines that kcat prints to standard error. */
    private static final String NOTICE = "% ";

    private record Step(String command, List<String> output, List<String> notices) {}

    @BeforeAll
    static void kcatIsInstalled() {
        KcatTest.kcatIsInstalled();
    }

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/get-started/quickstart.md"})
    void commandsPrintWhatThePageShows(String page, ServerProcess server) throws IOException {
        String text = Files.readString(ProjectLayout.root().resolve(page))
                .replace("greetings", Clients.uniqueName("greetings"))
                .replace("readers", Clients.uniqueName("readers"));
        List<Step> steps = steps(text);
        assertThat(steps).anyMatch(step -> !step.output().isEmpty());

        for (Step step : steps) {
            // A command without this address could reach a broker that does not belong to the test.
            assertThat(step.command()).contains(DOCUMENTED_BROKER);
            // kcat's default of 5 s for metadata is too short on a busy machine.
            String command = step.command().replace(DOCUMENTED_BROKER, "-m 60 -b " + server.bootstrap());
            CommandResult result = CommandResult.of(List.of("sh", "-c", command), "");
            result.expectSuccess();
            assertThat(result.out().lines()).as("%s", result).containsExactlyElementsOf(step.output());
            for (String notice : step.notices()) {
                assertThat(result.err()).as("%s", result).contains(notice);
            }
        }
    }

    private static List<Step> steps(String page) {
        List<Step> steps = new ArrayList<>();
        boolean inConsole = false;
        for (String line : page.lines().toList()) {
            if (line.startsWith("```")) {
                inConsole = line.equals("```console");
            } else if (inConsole && line.startsWith("$ ")) {
                steps.add(new Step(line.substring(2), new ArrayList<>(), new ArrayList<>()));
            } else if (inConsole) {
                Step last = steps.get(steps.size() - 1);
                List<String> expected = line.startsWith(NOTICE) ? last.notices() : last.output();
                expected.add(line);
            }
        }
        return steps;
    }
}

package io.rowlock.systemtest.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.DebianGo;
import io.rowlock.systemtest.NpmClient;
import io.rowlock.systemtest.PageRun;
import io.rowlock.systemtest.applications.ExactlyOnceConsumerTest;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.RequiredTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lints test scripts, samples and browser code with Ruff, ESLint, TypeScript and Go's tools. List each new script here. */
class ScriptLintTest {
    private static final Path SOURCES = ProjectLayout.root().resolve("src/harness/systemtest/src/test");
    private static final String DEV_UI = "src/libraries/quarkus/deployment/src/main/resources/dev-ui";
    private static final String CONSOLE = "src/operations/http/src/main/resources/console";
    private static final String SITE = "src/harness/site";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "python/member.py",
                "python/secured.py",
                "python/transactions.py",
                "python/registry.py",
                "../../../site/hooks.py"
            })
    void ruffAccepts(String script) {
        RequiredTool.isThere(RequiredTool.isOnPath("ruff"), "ruff", "conda-forge or PyPI: ruff");
        String file = SOURCES.resolve(script).toString();

        CommandResult result = CommandResult.of(
                List.of("ruff", "check", "--isolated", "--no-cache", "--select=E,F,W,B", "--line-length=120", file),
                "");

        assertThat(result.exitCode()).as(result::toString).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "javascript/kafkajs/secured.js",
                "javascript/kafkajs/transactions.js",
                "javascript/confluent-schema-registry/registry.js",
                "javascript/eslint/eslint.config.js",
                "javascript/eslint/browser.config.js"
            })
    void eslintAccepts(String script) throws IOException {
        checkWithEslint(Files.readString(SOURCES.resolve(script)), "script.js");
    }

    @Test
    void eslintAcceptsTheExactlyOnceConsumer() throws IOException {
        checkWithEslint(PageRun.code(ExactlyOnceConsumerTest.section("In Node.js"), "js"), "billing.mjs");
    }

    @Test
    void gofmtAndVetAcceptTheExactlyOnceConsumer(@TempDir Path directory) throws IOException {
        DebianGo.require();
        String code = PageRun.code(ExactlyOnceConsumerTest.section("In Go"), "go");
        Path file = Files.writeString(directory.resolve("billing.go"), code);
        List<String> vet = List.of(
                "env",
                "GO111MODULE=off",
                "GOPATH=" + DebianGo.GOPATH,
                "GOCACHE=" + DebianGo.GOCACHE,
                "CGO_CFLAGS=" + DebianGo.CGO_CFLAGS,
                "go",
                "vet",
                file.toString());

        assertThat(CommandResult.of(List.of("gofmt"), code).expectSuccess().out())
                .isEqualTo(code);
        CommandResult.of(vet, "").expectSuccess();
    }

    /** ESLint skips files outside its working directory, so the code is its standard input. */
    private static void checkWithEslint(String code, String fileName) {
        Path installed = NpmClient.install("eslint", "eslint", "9.39.5").installed();
        List<String> command = List.of(
                "node",
                installed.resolve("node_modules/eslint/bin/eslint.js").toString(),
                "--config=" + installed.resolve("eslint.config.js"),
                "--max-warnings=0",
                "--stdin",
                "--stdin-filename=" + fileName);

        CommandResult result = CommandResult.of(command, code);

        assertThat(result.exitCode()).as(result::toString).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {DEV_UI, CONSOLE, SITE})
    void eslintAcceptsBrowserCode(String directory) {
        Path installed = NpmClient.install("eslint", "eslint", "9.39.5").installed();
        List<String> command = List.of(
                "env",
                "--chdir=" + ProjectLayout.root().resolve(directory),
                "node",
                installed.resolve("node_modules/eslint/bin/eslint.js").toString(),
                "--config=" + installed.resolve("browser.config.js"),
                "--max-warnings=0");
        CommandResult result = CommandResult.of(command, "");
        assertThat(result.exitCode()).as(result::toString).isZero();
    }

    /** Checks the JSDoc types of the directories that {@code tsconfig.json} lists, and the console against the OpenAPI document. */
    @Test
    void typeScriptAcceptsBrowserCode() throws IOException {
        Path installed = NpmClient.install("eslint", "typescript", "5.9.3").installed();
        List<String> generateTypes = List.of(
                "node",
                installed.resolve("node_modules/openapi-typescript/bin/cli.js").toString(),
                ProjectLayout.root()
                        .resolve("src/operations/http/src/main/resources/openapi.yaml")
                        .toString(),
                "--output=" + installed.resolve("openapi.d.ts"));
        CommandResult.of(generateTypes, "").expectSuccess();
        String tsc = installed.resolve("node_modules/typescript/bin/tsc").toString();

        CommandResult result =
                CommandResult.of(List.of("node", tsc, "--project", installed.toString(), "--listFiles"), "");

        assertThat(result.exitCode()).as(result::toString).isZero();
        // TypeScript ignores an include pattern that matches no file.
        assertThat(result.out().lines())
                .as("the files that tsconfig.json includes")
                .containsAll(scriptsIn(DEV_UI))
                .containsAll(scriptsIn(CONSOLE))
                .containsAll(scriptsIn(SITE));
    }

    private static List<String> scriptsIn(String directory) throws IOException {
        try (Stream<Path> files = Files.walk(ProjectLayout.root().resolve(directory))) {
            List<String> scripts = files.map(Path::toString)
                    .filter(name -> name.endsWith(".js"))
                    .toList();
            assertThat(scripts).as("the scripts in %s", directory).isNotEmpty();
            return scripts;
        }
    }
}

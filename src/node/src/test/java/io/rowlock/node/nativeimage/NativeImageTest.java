package io.rowlock.node.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.SafetyTier;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the rules for a native executable on every module of the node, without GraalVM. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SafetyTier
class NativeImageTest {

    private static final String INITIALIZER_ADVICE = """
            A native build runs static initializers on the build machine, and stores their results in the executable.
            Move the value into an instance field, or compute it in a method. If it must be static, put it into a class
            of its own, and add that class to --initialize-at-run-time in META-INF/native-image/.../native-image.properties.
            See docs/contributing/testing.md#native-executable""";

    private static final String REGISTRATION_ADVICE = """
            A native executable has only the reflection data, services and resources that are registered.
            Add them to src/node/src/main/resources/META-INF/native-image/io.rowlock/rowlock-node/reachability-metadata.json,
            or annotate your class with @RegisterForReflection. If the test cannot tell what a call needs, pass a constant,
            or register it and list the finding in NativeImageTest.ACCEPTED. See docs/contributing/testing.md#native-executable""";

    /** Findings of {@link DynamicUses} that need no change. Each is a regular expression. */
    private static final List<String> ACCEPTED = List.of(
            // Tracing needs OpenTelemetry's Java agent. Without the service, the node runs without tracing.
            "io.rowlock.node.* needs .*(RequestTrace|io.rowlock.tracing.\\S+ registered for reflection)",
            // The command frees the memory of HotSpot's compilers. The caller handles its absence.
            "io.rowlock.node.\\S+.trim calls \\S+getPlatformMBeanServer.*",
            // It runs only on Vert.x 5, and the node has Vert.x 4.
            "io.rowlock.net.VertxInternals.call calls java.lang.Class.(forName|getMethod),.*",
            // The field ExtendedOpenOption.DIRECT is registered.
            "io.rowlock.ports.RealDisk.openForDirectWrites calls java.lang.Class.getField,.*",
            // Integer[], String[] and UUID[] are registered.
            "io.rowlock.store.metadata.ChangeReader.addAll reads an SQL array.*",
            // Long[][] is registered, and Long[] for an empty array.
            "io.rowlock.store.share.ShareStateRows.\\S+ reads an SQL array.*",
            // Globs register all parts of the script.
            "io.rowlock.sql.InstallScript.part calls \\S+getResourceAsStream.*",
            // OpenApiDocumentTest registers the records of all operations.
            "io.rowlock.http.api.request.BodyBinder.shapeOf calls java.lang.Class.get(DeclaredConstructor|RecordComponents),.*",
            // A glob registers all files of the console.
            "io.rowlock.http.console.ConsoleFile.read calls \\S+getResourceAsStream.*",
            // embedsOnlyThePostgresOfItsArchitecture covers the archive.
            "io.rowlock.postgres.PostgresBinaries.unpack calls \\S+getResourceAsStream.*");

    /** Quarkus processes these resources itself. */
    private static final Pattern READ_BY_QUARKUS = Pattern.compile(
            "application.properties|db/.*\\.sql|META-INF/beans.xml|META-INF/(native-image|resources|services)/.*");

    private static final Pattern MODULE = Pattern.compile("/src/((?!harness|src/)(?:[\\w-]+/)?[\\w-]+)/target/");

    private List<Path> resourceDirectories;
    private Code code;
    private Registrations registrations;

    @BeforeAll
    void readModules() throws IOException {
        List<String> modules = Collections.list(getClass().getClassLoader().getResources("io/rowlock")).stream()
                .flatMap(url -> MODULE.matcher(url.toString()).results())
                .map(match -> match.group(1))
                .distinct()
                .toList();
        assertThat(modules)
                .contains(
                        "common/ports",
                        "common/protocol",
                        "common/net",
                        "engine/log",
                        "engine/link",
                        "engine/broker",
                        "operations/tracing",
                        "node");
        resourceDirectories = directories(modules, "src/main/resources", "src/main/filtered");
        code = new Code(directories(modules, "target/classes"), any -> true);
        registrations = Registrations.read(resourceDirectories);
    }

    private static List<Path> directories(List<String> modules, String... names) {
        return modules.stream()
                .map(ProjectLayout.root().resolve("src")::resolve)
                .flatMap(module -> Stream.of(names).map(module::resolve))
                .filter(Files::isDirectory)
                .toList();
    }

    @Test
    void staticInitializersDoNotDependOnTheBuildMachine() {
        assertThat(InitializerCalls.check(code, registrations))
                .as(INITIALIZER_ADVICE)
                .isEmpty();
    }

    @Test
    void staticFieldsHoldOnlyObjectsThatAnExecutableCanStore() throws Exception {
        assertThat(StaticObjects.check(code, registrations))
                .as(INITIALIZER_ADVICE)
                .isEmpty();
    }

    @Test
    void everyDynamicUseIsRegistered() throws Exception {
        Set<String> findings = DynamicUses.check(code, registrations);
        assertThat(findings.stream().filter(finding -> ACCEPTED.stream().noneMatch(finding::matches)))
                .as(REGISTRATION_ADVICE)
                .isEmpty();
        assertThat(ACCEPTED)
                .as("Remove entries of ACCEPTED that match no finding")
                .allMatch(accepted -> findings.stream().anyMatch(finding -> finding.matches(accepted)));
    }

    @Test
    void everyResourceIsEmbedded() throws IOException {
        for (Path directory : resourceDirectories) {
            try (Stream<Path> files = Files.walk(directory)) {
                assertThat(files.filter(Files::isRegularFile)
                                .map(file -> directory.relativize(file).toString())
                                .filter(name ->
                                        !READ_BY_QUARKUS.matcher(name).matches() && !registrations.embeds(name)))
                        .as(REGISTRATION_ADVICE)
                        .isEmpty();
            }
        }
    }

    /** GraalVM 25 ignores a glob for a directory's files if another has a wildcard for its subdirectories. */
    @Test
    void noGlobHidesAnother() {
        for (String glob : registrations.resources()) {
            int wildcard = glob.indexOf("/*/");
            if (wildcard >= 0) {
                String directory = glob.substring(0, wildcard);
                assertThat(registrations.resources())
                        .as("Name each subdirectory instead of %s", glob)
                        .noneMatch(other -> other.matches(Pattern.quote(directory) + "/[^/]*\\*[^/]*"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "amd64, postgres-linux-x86_64.txz",
        "x86_64, postgres-linux-x86_64.txz",
        "aarch64, postgres-linux-arm_64.txz"
    })
    void embedsOnlyThePostgresOfItsArchitecture(String architecture, String archive) throws IOException {
        Path properties = ProjectLayout.root().resolve("src/node/src/main/resources/application.properties");
        String includes = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withDefaultValues(Map.of("os.arch", architecture))
                .withSources(new PropertiesConfigSource(properties.toUri().toURL()))
                .build()
                .getValue("quarkus.native.resources.includes", String.class);
        assertThat(includes).isEqualTo(archive);
        assertThat(getClass().getResource("/" + archive)).isNotNull();
    }
}

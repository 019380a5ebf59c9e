package io.rowlock.distribution;

import static io.rowlock.distribution.OutsideProject.resource;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.distribution.TutorialPage.Block;
import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.postgres.TemporaryPostgres;
import io.rowlock.sql.InstallScript;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the published libraries on the other framework versions that {@code docs/develop/quarkus.md} lists. */
@LongTier
@ExtendWith(SharedRepository.class)
class VersionsTest {
    private static final String VERTX = "5.2.3";
    private static final String SPRING_BOOT = "3.5.7";

    private final PublishedRepository repository;
    private final OutsideProject project;

    VersionsTest(PublishedRepository repository, @TempDir Path scratch) throws IOException {
        this.repository = repository;
        this.project = OutsideProject.create(scratch);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.27.2", "3.37.4"})
    void theExtensionRunsOnQuarkus(String version) throws Exception {
        assertThat(page("quarkus.md")).contains(version);
        writeQuarkusApplication();
        assertThat(maven("-Dquarkus.version=" + version, "package"))
                .contains(passed(1), "powered by Quarkus " + version);
    }

    @Test
    void anOlderQuarkusFailsTheBuild() throws Exception {
        writeQuarkusApplication();
        assertThatThrownBy(() -> maven("-Dquarkus.version=3.20.3", "-DskipTests", "package"))
                .hasMessageContaining(
                        "Rowlock needs Quarkus 3.27 or a later 3.x, but this application uses Quarkus 3.20.3.");
    }

    private void writeQuarkusApplication() throws IOException {
        String dependencies = dependency("io.rowlock", "quarkus-rowlock", "")
                + dependency("io.quarkus", "quarkus-agroal", "")
                + dependency("io.quarkus", "quarkus-jdbc-postgresql", "")
                + dependency("io.quarkus", "quarkus-micrometer-registry-prometheus", "")
                + dependency("io.quarkus", "quarkus-vertx-http", "")
                + dependency("org.awaitility", "awaitility", "<scope>test</scope>");
        // Older versions lack the packaging quarkus, and have another name for the test library.
        project.write(
                "pom.xml",
                resource("quarkus/project.xml")
                        .replace("<!-- the application's dependencies -->", dependencies)
                        .replace("<packaging>quarkus</packaging>", "")
                        .replace(
                                "<extensions>true</extensions>",
                                "<executions><execution><goals><goal>build</goal></goals></execution></executions>")
                        .replace("@{argLine}", "")
                        .replace("quarkus-junit<", "quarkus-junit5<"));
        String from = "versions/quarkus/";
        project.write("src/main/resources/application.properties", resource(from + "application.properties"));
        project.write("src/main/java/example/Application.java", resource(from + "Application.java.txt"));
        project.write("src/test/java/example/ApplicationTest.java", resource(from + "ApplicationTest.java.txt"));
    }

    @Test
    void theClientRunsOnVertx5() throws Exception {
        assertThat(page("quarkus.md")).contains(VERTX);
        String bom = dependency(
                "io.vertx",
                "vertx-dependencies",
                "<version>" + VERTX + "</version><type>pom</type><scope>import</scope>");
        project.write("pom.xml", resource("plain/project.xml").replaceFirst("<dependencies>", "$0" + bom));
        project.write("src/test/java/example/ClientTest.java", resource("versions/ClientTest.java.txt"));
        TestCertificate authority = TestCertificate.authority("CN=authority");
        project.write("ca.crt", authority.certificatePem());
        try (EmbeddedBroker plain = EmbeddedBroker.start();
                EmbeddedBroker secured = EmbeddedBroker.builder()
                        .tls(authority.issue("CN=broker").keyStore(), TestCertificate.PASSWORD)
                        .start()) {
            assertThat(maven("-Dplain=" + plain.bootstrapServers(), "-Dsecured=" + secured.bootstrapServers(), "test"))
                    .contains(passed(3));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theGuidesServiceRunsOnSpringBoot3(boolean hasInbox) throws Exception {
        String group = "groupId = \"billing\"";
        assertThat(page("quarkus.md")).contains(SPRING_BOOT);
        for (Block block : TutorialPage.blocks(page("spring-boot.md"))) {
            if (block.language().equals("java") || block.language().equals("properties")) {
                project.write(
                        block.file(),
                        block.text()
                                .replaceAll(".*EmbeddedRowlock.*", "")
                                .replace(group, hasInbox ? group + ", properties = \"rowlock.inbox=true\"" : group));
            }
        }
        project.write("pom.xml", resource("versions/spring.xml").replace("SPRING_BOOT", SPRING_BOOT));
        try (TemporaryPostgres postgres = TemporaryPostgres.start(Path.of(System.getProperty("java.io.tmpdir")));
                EmbeddedBroker broker = EmbeddedBroker.start()) {
            var login = postgres.login();
            try (Connection connection =
                    DriverManager.getConnection(login.jdbcUrl(), login.username(), login.password())) {
                InstallScript.install(connection);
            }
            broker.attachOutbox("billing", login.jdbcUrl(), login.username(), login.password());
            String log = maven(
                    "-Dspring.kafka.bootstrap-servers=" + broker.bootstrapServers(),
                    "-Dspring.datasource.url=" + login.jdbcUrl() + "?currentSchema=public",
                    "-Dspring.datasource.username=" + login.username(),
                    "-Dspring.datasource.password=" + login.password(),
                    "test");
            assertThat(log).contains(passed(1), "v" + SPRING_BOOT, "is exactly-once");
            try (Connection connection =
                            DriverManager.getConnection(login.jdbcUrl(), login.username(), login.password());
                    Statement statement = connection.createStatement()) {
                assertThat(statement.executeQuery("TABLE rowlock.v_inboxes").next())
                        .isEqualTo(hasInbox);
            }
        }
    }

    private String maven(String... arguments) throws IOException, InterruptedException {
        Stream<String> common = Stream.of(
                "-Drowlock.url=" + repository.url(),
                "-Drowlock.version=" + repository.version(),
                "-Dquarkus.analytics.disabled=true");
        return project.maven(Stream.concat(common, Stream.of(arguments)).toArray(String[]::new));
    }

    private static String dependency(String group, String artifact, String more) {
        return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>"
                .formatted(group, artifact, more);
    }

    private static String passed(int tests) {
        return "Tests run: " + tests + ", Failures: 0, Errors: 0, Skipped: 0";
    }

    private static String page(String name) throws IOException {
        return Files.readString(ProjectLayout.root().resolve("docs/develop").resolve(name));
    }
}

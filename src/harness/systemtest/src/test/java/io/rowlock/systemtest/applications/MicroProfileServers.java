package io.rowlock.systemtest.applications;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.EngineLibraries;
import io.rowlock.systemtest.process.ImageJava;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.ShortLivedJvm;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.RequiredTool;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Installs the MicroProfile application in a server, as the manual says, and returns the command that runs it. */
record MicroProfileServers(Path home, int httpPort, PostgresAccess database, String properties) {

    private static final Path BUILD = ProjectLayout.root().resolve("src/harness/microprofile-app/target");
    private static final List<String> JVM = ShortLivedJvm.options("-Xmx384m");
    private static final Path JAVA = Path.of(System.getProperty("java.home"));

    private static final String SQL_CHANNELS = """
        mp.messaging.connector.rowlock.datasource=jdbc/shop
        mp.messaging.incoming.payments.connector=rowlock
        mp.messaging.incoming.payments.group.id=payments
        mp.messaging.incoming.payments.exactly-once=true
        mp.messaging.incoming.payments.failure-strategy=dead-letter-queue
        mp.messaging.outgoing.bookings.connector=rowlock
        mp.messaging.outgoing.bookings.outbox=true
        mp.messaging.outgoing.audits.connector=rowlock
        mp.messaging.outgoing.audits.outbox=true
        """;

    List<String> wildFly() throws IOException, SQLException {
        Path server = unpacked("wildfly");
        copy(server.resolve("standalone/configuration"), home.resolve("configuration"));
        Path file = home.resolve("configuration/standalone-microprofile.xml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replaceAll("<subsystem [^>]*telemetry[^>]*/>", "")
                        .replace("</extensions>", """
        <extension module="org.wildfly.extension.microprofile.reactive-streams-operators-smallrye"/>
        <extension module="org.wildfly.extension.microprofile.reactive-messaging-smallrye"/>
        </extensions>""")
                        .replace("</profile>", """
        <subsystem xmlns="urn:wildfly:microprofile-reactive-streams-operators-smallrye:1.0"/>
        <subsystem xmlns="urn:wildfly:microprofile-reactive-messaging-smallrye:1.0"/>
        </profile>""")
                        .replace("<datasources>", """
        <datasources><datasource jndi-name="java:/jdbc/shop" pool-name="shop">
        <connection-url>%s</connection-url><driver>postgresql.jar</driver><security user-name="%s" password="%s"/>
        <validation><valid-connection-checker class-name="org.jboss.jca.adapters.jdbc.extensions.postgres.PostgreSQLValidConnectionChecker"/>
        <validate-on-match>true</validate-on-match></validation>
        </datasource>""".formatted(database.url(), database.user(), database.password())));
        war(home.resolve("deployments/app.war"));
        try (DirectoryStream<Path> provided =
                Files.newDirectoryStream(home.resolve("deployments/app.war/WEB-INF/lib"), "jackson-*")) {
            for (Path jar : provided) {
                Files.delete(jar);
            }
        }
        Files.createFile(home.resolve("deployments/app.war.dodeploy"));
        Files.copy(driver(), home.resolve("deployments/postgresql.jar"));
        return List.of(
                "env",
                "JAVA_HOME=" + JAVA,
                "JAVA_OPTS=" + String.join(" ", JVM),
                "sh",
                server.resolve("bin/standalone.sh").toString(),
                "-c",
                file.getFileName().toString(),
                "-Djboss.server.base.dir=" + home,
                "-Djboss.http.port=0",
                "-Djboss.https.port=0",
                "-Djboss.management.http.port=" + httpPort);
    }

    List<String> liberty() throws IOException, SQLException {
        Path instance = home.resolve("servers/app");
        war(instance.resolve("dropins/app.war"));
        Files.write(instance.resolve("jvm.options"), JVM);
        Files.writeString(instance.resolve("server.xml"), """
        <server>
          <featureManager>
            <feature>mpReactiveMessaging-3.0</feature>
            <feature>mpHealth-4.0</feature>
            <feature>servlet-6.0</feature>
            <feature>concurrent-3.0</feature>
            <feature>jndi-1.0</feature>
            <feature>jdbc-4.3</feature>
          </featureManager>
          <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="%d" httpsPort="-1"/>
          <logging consoleLogLevel="INFO"/>
          <dataSource jndiName="jdbc/shop" isolationLevel="TRANSACTION_READ_COMMITTED">
            <jdbcDriver><library><file name="%s"/></library></jdbcDriver>
            <properties.postgresql URL="%s" user="%s" password="%s"/>
          </dataSource>
        </server>
        """.formatted(
                        httpPort, driver(), database.url(), database.user(), database.password()));
        return List.of(
                "env",
                "JAVA_HOME=" + JAVA,
                "WLP_USER_DIR=" + home,
                "sh",
                unpacked("liberty").resolve("bin/server").toString(),
                "run",
                "app");
    }

    List<String> helidon() throws IOException {
        RequiredTool.isThere(ImageJava.home().isPresent(), "Java 25", ImageJava.MISSING);
        Path classes = home.resolve("classes");
        classes(classes, "server.host=127.0.0.1\nserver.port=" + httpPort + "\n");
        Files.delete(classes.resolve("io/rowlock/microprofileapp/Payments.class"));
        List<String> command = new ArrayList<>(
                List.of(ImageJava.home().orElseThrow().resolve("bin/java").toString()));
        command.addAll(JVM);
        command.addAll(List.of(
                "-cp",
                classes + ":" + EngineLibraries.ofServer("helidon") + "/*:" + BUILD + "/libs/*",
                "io.helidon.Main"));
        return command;
    }

    private Path driver() throws SQLException {
        return ProjectLayout.classesOf(DriverManager.getDriver(database.url()).getClass());
    }

    private static Path unpacked(String server) throws IOException {
        try (Stream<Path> only = Files.list(EngineLibraries.ofServer(server).resolve("server"))) {
            return only.findAny().orElseThrow();
        }
    }

    private void war(Path directory) throws IOException {
        classes(directory.resolve("WEB-INF/classes"), SQL_CHANNELS);
        copy(BUILD.resolve("libs"), directory.resolve("WEB-INF/lib"));
    }

    private void classes(Path directory, String moreProperties) throws IOException {
        copy(BUILD.resolve("classes"), directory);
        Files.writeString(
                directory.resolve("META-INF/microprofile-config.properties"),
                properties + moreProperties,
                StandardOpenOption.APPEND);
    }

    private static void copy(Path from, Path to) throws IOException {
        CommandResult.of(
                        List.of(
                                "cp",
                                "-R",
                                from + "/.",
                                Files.createDirectories(to).toString()),
                        "")
                .expectSuccess();
    }
}

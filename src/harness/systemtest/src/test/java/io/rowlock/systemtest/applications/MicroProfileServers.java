package io.rowlock.systemtest.applications;

import io.rowlock.systemtest.process.EngineLibraries;
import io.rowlock.systemtest.process.ImageJava;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ShortLivedJvm;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Installs applications in a server, as the manual says, and returns the command that runs it.
 *
 * @param healthPort in Open Liberty and Helidon also the port of the applications
 * @param webPort the port of the applications in WildFly, or 0
 * @param collector the URL to which the server exports its telemetry, or null to turn that off
 */
public record MicroProfileServers(
        Path home,
        int healthPort,
        int webPort,
        PostgresAccess database,
        @Nullable String collector,
        List<War> wars) {

    private static final List<String> JVM = ShortLivedJvm.options("-Xmx512m", "-XX:SoftRefLRUPolicyMSPerMB=0");
    private static final Path JAVA = Path.of(System.getProperty("java.home"));

    private static final Map<String, String> MESSAGING = Map.of(
            "microprofile.reactive-streams-operators-smallrye",
            "<subsystem xmlns='urn:wildfly:microprofile-reactive-streams-operators-smallrye:1.0'/>",
            "microprofile.reactive-messaging-smallrye",
            "<subsystem xmlns='urn:wildfly:microprofile-reactive-messaging-smallrye:1.0'/>",
            "microprofile.health-smallrye",
            "<subsystem xmlns='urn:wildfly:microprofile-health-smallrye:3.0' security-enabled='false'/>");

    public List<String> wildFly() throws IOException, SQLException {
        Path server = unpacked("wildfly");
        War.copy(server.resolve("standalone/configuration"), home.resolve("configuration"));
        Map<String, String> subsystems = new TreeMap<>(MESSAGING);
        if (collector != null) {
            subsystems.put("microprofile.telemetry", "<subsystem xmlns='urn:wildfly:microprofile-telemetry:1.0'/>");
            subsystems.put(
                    "opentelemetry",
                    "<subsystem xmlns='urn:wildfly:opentelemetry:1.1'><exporter endpoint='" + collector
                            + "'/></subsystem>");
        }
        String extensions = subsystems.keySet().stream()
                .map(name -> "<extension module='org.wildfly.extension." + name + "'/>")
                .collect(Collectors.joining());
        Path file = home.resolve("configuration/standalone.xml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("</extensions>", extensions + "</extensions>")
                        .replace("</profile>", String.join("", subsystems.values()) + "</profile>")
                        .replace("<datasources>", """
        <datasources><datasource jndi-name="java:/jdbc/shop" pool-name="shop">
        <connection-url>%s</connection-url><driver>postgresql.jar</driver><security user-name="%s" password="%s"/>
        <validation><valid-connection-checker class-name="org.jboss.jca.adapters.jdbc.extensions.postgres.PostgreSQLValidConnectionChecker"/>
        <validate-on-match>true</validate-on-match></validation>
        </datasource>""".formatted(database.url(), database.user(), database.password())));
        for (War war : wars) {
            war.installIn(home.resolve("deployments/" + war.name() + ".war"));
            Files.createFile(home.resolve("deployments/" + war.name() + ".war.dodeploy"));
        }
        Files.copy(driver(), home.resolve("deployments/postgresql.jar"));
        return List.of(
                "env",
                "JAVA_HOME=" + JAVA,
                // The script then passes SIGTERM on.
                "LAUNCH_JBOSS_IN_BACKGROUND=true",
                "JAVA_OPTS=" + String.join(" ", JVM),
                "sh",
                server.resolve("bin/standalone.sh").toString(),
                "-Djboss.server.base.dir=" + home,
                "-Djboss.http.port=" + webPort,
                "-Djboss.https.port=0",
                "-Djboss.management.http.port=" + healthPort);
    }

    public List<String> liberty() throws IOException, SQLException {
        Path instance = home.resolve("servers/app");
        for (War war : wars) {
            war.installIn(instance.resolve("dropins/" + war.name() + ".war"));
        }
        Files.write(instance.resolve("jvm.options"), JVM);
        Files.writeString(instance.resolve("server.xml"), """
        <server>
          <featureManager>
            <feature>webProfile-10.0</feature>
            <feature>concurrent-3.0</feature>
            <feature>mpReactiveMessaging-3.0</feature>
            <feature>mpHealth-4.0</feature>
            %s
          </featureManager>
          <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="%d" httpsPort="-1"/>
          <logging consoleLogLevel="INFO"/>
          <dataSource jndiName="jdbc/shop" isolationLevel="TRANSACTION_READ_COMMITTED">
            <jdbcDriver><library><file name="%s"/></library></jdbcDriver>
            <properties.postgresql URL="%s" user="%s" password="%s"/>
          </dataSource>
        </server>
        """.formatted(
                        collector == null ? "" : "<feature>mpTelemetry-2.1</feature>",
                        healthPort,
                        driver(),
                        database.url(),
                        database.user(),
                        database.password()));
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
        wars.get(0).copyClassesTo(classes);
        for (String withJta : List.of("Payments", "Customers", "Customers$Signature")) {
            Files.delete(classes.resolve("io/rowlock/microprofileapp/" + withJta + ".class"));
        }
        List<String> command = new ArrayList<>(
                List.of(ImageJava.home().orElseThrow().resolve("bin/java").toString()));
        command.addAll(JVM);
        command.addAll(List.of(
                "-Dserver.host=127.0.0.1",
                "-Dserver.port=" + healthPort,
                "-cp",
                classes + ":" + EngineLibraries.ofServer("helidon") + "/*:" + War.BUILD + "/libs/*",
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

    /** Kills a server. WildFly's JVM is a child of its script. */
    static void kill(RunningCommand command) {
        try (RunningCommand server = command) {
            List<ProcessHandle> children = ProcessHandle.of(server.pid()).stream()
                    .flatMap(ProcessHandle::descendants)
                    .toList();
            children.forEach(ProcessHandle::destroyForcibly);
            children.forEach(child -> Wait.result(child.onExit()));
            System.out.println(server);
        }
    }

    /** Whether the server has exited, or has reported that an application cannot start. */
    static boolean hasFailed(RunningCommand server) {
        return !server.isAlive()
                || server.toString().lines().anyMatch(line -> line.matches(".*(WFLYSRV0026|CWWKZ00(02|04|12)).*"));
    }
}

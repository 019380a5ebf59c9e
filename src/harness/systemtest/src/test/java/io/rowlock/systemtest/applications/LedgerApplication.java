package io.rowlock.systemtest.applications;

import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.testkit.project.ProjectLayout;
import java.nio.file.Path;
import java.util.List;

/** The implementations of the ledger's service. */
enum LedgerApplication {
    QUARKUS {
        @Override
        List<String> arguments(Settings settings, PostgresAccess database, Path log) {
            return List.of(
                    "-Dledger.side=" + settings.side(),
                    "-Dkafka.bootstrap.servers=" + settings.bootstrap(),
                    "-Dmp.messaging.incoming.in.topic=" + settings.input(),
                    "-Dmp.messaging.incoming.audit.topic=" + settings.input(),
                    "-Dmp.messaging.outgoing.out.topic=" + settings.output(),
                    "-Dquarkus.datasource.jdbc.url=" + database.url(),
                    "-Dquarkus.datasource.username=" + database.user(),
                    "-Dquarkus.datasource.password=" + database.password(),
                    "-Dquarkus.log.file.enabled=true",
                    "-Dquarkus.log.file.path=" + log,
                    "-Dquarkus.log.file.rotation.rotate-on-boot=false",
                    "-jar",
                    ProjectLayout.ledgerAppJar().toString());
        }
    },
    SPRING {
        @Override
        List<String> arguments(Settings settings, PostgresAccess database, Path log) {
            return List.of(
                    "-Dledger.side=" + settings.side(),
                    "-Dledger.input=" + settings.input(),
                    "-Dledger.output=" + settings.output(),
                    "-Dspring.kafka.bootstrap-servers=" + settings.bootstrap(),
                    "-Dspring.datasource.url=" + database.url(),
                    "-Dspring.datasource.username=" + database.user(),
                    "-Dspring.datasource.password=" + database.password(),
                    "-Dlogging.file.name=" + log,
                    "-cp",
                    ProjectLayout.springLedgerClassPath(),
                    "io.rowlock.springledger.LedgerMain");
        }
    };

    /** What the instances of one service share. */
    record Settings(String side, String bootstrap, String input, String output, PostgresAccess role) {}

    /** Returns the arguments of {@code java} for one instance. */
    abstract List<String> arguments(Settings settings, PostgresAccess database, Path log);
}

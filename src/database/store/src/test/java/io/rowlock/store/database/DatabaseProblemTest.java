package io.rowlock.store.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileNotFoundException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.sql.SQLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseProblemTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            28P01 | FATAL: password authentication failed for user "x"      | false | quarkus.datasource.password
            08P01 | FATAL: SASL authentication failed                       | false | quarkus.datasource.password
            08004 | The server requested SCRAM, but no password was provided | false | quarkus.datasource.password
            08P01 | FATAL: unsupported startup parameter: options           | false | ignore_startup_parameters
            08P01 | FATAL: no such database: x                              | false | Create the database
            3D000 | FATAL: database "x" does not exist                      | false | Create the database
            28000 | FATAL: connection requires a valid client certificate   | false | sslcert
            08004 | The server does not support SSL.                        | false | add sslmode=disable
            42501 | FATAL: permission denied for database "x"               | false | Grant
            42704 | FATAL: unrecognized configuration parameter "x"         | false | new-connection-sql
            53300 | FATAL: too many connections for role "x"                | true  | 4 connections
            08P01 | FATAL: no more connections allowed (max_client_conn)    | true  | 4 connections
            57P03 | FATAL: the database system is starting up               | true  | start-timeout
            08001 | Connection to db:5432 refused.                          | true  | start-timeout
            99999 | Something unusual has occurred                          | true  | start-timeout
                  | Acquisition timeout while waiting for new connection    | true  | start-timeout
            """)
    void theAdviceFitsTheCause(String state, String message, boolean temporary, String advice) {
        DatabaseProblem problem = DatabaseProblem.of(new SQLException(message, state));
        assertThat(problem).hasMessageStartingWith(message);
        assertThat(problem.isTemporary()).isEqualTo(temporary);
        assertThat(problem.advice()).contains(advice);
        assertThat(problem.advice().contains("password")).isEqualTo(advice.contains("password"));
    }

    private static DatabaseProblem failedAttempt(Throwable cause) {
        return DatabaseProblem.of(new SQLException("The connection attempt failed.", "08001", cause));
    }

    @Test
    void anUnknownHostIsNamedAndWaitedFor() {
        DatabaseProblem problem = failedAttempt(new UnknownHostException("db.invalid"));
        assertThat(problem).hasMessage("The host name cannot be resolved (db.invalid).");
        assertThat(problem.isTemporary()).isTrue();
    }

    @Test
    void aBadCertificateEndsTheStartButABrokenHandshakeDoesNot() {
        Throwable untrusted = new SSLHandshakeException("PKIX").initCause(new CertificateException("no trusted path"));
        assertThat(failedAttempt(untrusted)).hasMessageContaining("no trusted path");
        assertThat(failedAttempt(untrusted).isTemporary()).isFalse();
        assertThat(failedAttempt(new FileNotFoundException("root.crt")).advice())
                .contains("sslrootcert");
        assertThat(failedAttempt(new SSLHandshakeException("Remote host terminated the handshake"))
                        .isTemporary())
                .isTrue();
    }

    @Test
    void onlyAResetConnectionPointsToTheClientCertificate() {
        assertThat(failedAttempt(new SocketException("Connection reset")).advice())
                .contains("client certificate");
        assertThat(failedAttempt(new ConnectException("Connection refused")).advice())
                .doesNotContain("certificate");
    }

    @Test
    void aUrlInTheMessageLosesItsPassword() {
        assertThat(DatabaseProblem.of(new SQLException("Unable to parse URL jdbc:postgresql://db/x?password=s3$cret")))
                .hasMessage("Unable to parse URL jdbc:postgresql://db/x.");
    }
}

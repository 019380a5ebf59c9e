package io.rowlock.systemtest.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.PageRun;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the example with its one command, beside a node. */
@LongTier
@Timeout(1500)
class BankExampleTest {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = FreePorts.take();

    @ParameterizedTest
    @ValueSource(strings = {"wildfly", "liberty"})
    void booksPayments(String kind) throws Exception {
        assumeTrue(Target.current() == Target.ROWLOCK);
        try (RowlockProcess node = TestServers.node("bank-node", Map.of())) {
            node.start();
            try (PageRun shell = new PageRun(node, node.postgres())) {
                shell.export("MP_MESSAGING_CONNECTOR_ROWLOCK_BOOTSTRAP_SERVERS", node.bootstrap());
                shell.export("BANK_PORT", Integer.toString(port));
                shell.export("BANK_MANAGEMENT_PORT", Integer.toString(FreePorts.take()));
                Path rowlock = shell.directory().resolve("rowlock");
                Files.writeString(
                        rowlock,
                        "#!/bin/sh\nshift\nexec '" + String.join("' '", node.commandLine("sql")) + "' \"$@\"\n");
                assertThat(rowlock.toFile().setExecutable(true)).isTrue();
                RunningCommand bank = shell.start("env PATH=\"$PWD:$PATH\" '"
                        + ProjectLayout.root().resolve("src/example/bank/run") + "' " + kind);
                try {
                    pay(bank, node);
                } finally {
                    System.out.println(bank.stop());
                }
            }
        }
    }

    private void pay(RunningCommand bank, RowlockProcess node) throws Exception {
        awaitAccounts(bank, "[]");
        assertThat(post("{\"account\":\"zoe\",\"amount\":12.5}")).isEqualTo(202);
        assertThat(post("{\"account\":\"zoe\",\"amount\":1e999999999}")).isEqualTo(400);
        assertThat(post("{\"amount\":1}")).isEqualTo(400);
        assertThat(post("{\"account\":\"zoe\",\"amount\":7}")).isEqualTo(202);
        awaitAccounts(bank, "[{\"balance\":19.5,\"name\":\"zoe\"}]");
        Wait.await("the receipts")
                .untilAsserted(() -> assertThat(Clients.readAll(node, Clients.partitions("receipts", 1), Map.of()))
                        .map(record -> new String(record.value(), UTF_8))
                        .containsExactly(
                                "{\"account\":\"zoe\",\"new_balance\":12.5}",
                                "{\"account\":\"zoe\",\"new_balance\":19.5}"));
    }

    private void awaitAccounts(RunningCommand bank, String expected) {
        Wait.await("the accounts")
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .failFast("the application has failed to start", () -> MicroProfileServers.hasFailed(bank))
                .untilAsserted(() -> assertThat(
                                http.send(request("accounts").build(), HttpResponse.BodyHandlers.ofString())
                                        .body())
                        .isEqualTo(expected));
    }

    private int post(String json) throws IOException, InterruptedException {
        HttpRequest request = request("payments")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).statusCode();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/bank/" + path))
                .timeout(Wait.TIMEOUT);
    }
}

package io.rowlock.systemtest.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.SharedBroker;
import io.rowlock.systemtest.conventions.QuickstartTest;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the client commands as processes, for the behavior that needs one: signals, pipes and logging. */
@ExtendWith(SharedBroker.class)
@LongTier
class CommandLineTest {

    /** All output fits into the pipe, so no write fails before the reader has exited. */
    @Test
    void aGroupCommitsOnlyWhatThePipesReaderHasTaken(ServerProcess server) {
        String name = Clients.uniqueName("heads");
        String consume = "rowlock consume " + name + " --group " + name + " --exit";
        QuickstartTest.shell(server, "seq 3 | rowlock produce " + name).expectSuccess();

        assertThat(QuickstartTest.shell(server, consume + " | head -n 1").out()).isEqualTo("1\n");
        assertThat(QuickstartTest.shell(server, consume + " | cat").out()).isEqualTo("1\n2\n3\n");
        assertThat(QuickstartTest.shell(server, consume).expectSuccess().out()).isEmpty();
    }

    @Test
    void aConsumerLeavesItsGroupOnSigtermAndEndsQuietlyOnAClosedPipe(ServerProcess server) {
        String name = Clients.uniqueName("lines");
        CommandResult produced = QuickstartTest.shell(server, "seq 100000 | rowlock produce " + name)
                .expectSuccess();
        assertThat(produced.out()).isEqualTo("Produced 100000 records to " + name + ".\n");
        assertThat(produced.err()).doesNotContain("io.netty", "io.vertx", "DelayedHandler");

        CommandResult piped = QuickstartTest.shell(server, "rowlock consume " + name + " | head -n 1");
        assertThat(piped.out()).isEqualTo("1\n");
        assertThat(piped.exitCode()).as("%s", piped).isEqualTo(141);
        assertThat(piped.err()).doesNotContain("pipe");

        RowlockProcess client = TestServers.commandLine("consumer");
        try (RunningCommand consumer =
                RunningCommand.start(client.commandLine("consume", name, "-g", name, "-b", server.bootstrap()))) {
            Wait.until("a record", () -> !consumer.outLines().isEmpty());
            assertThat(consumer.stop().exitCode()).isEqualTo(143);
        }
        assertThat(client.run("group", "describe", name, "--json", "-b", server.bootstrap())
                        .expectSuccess()
                        .out())
                .contains("\"state\":\"Empty\"");
        assertThat(client.dataDirectory()).doesNotExist();
    }
}

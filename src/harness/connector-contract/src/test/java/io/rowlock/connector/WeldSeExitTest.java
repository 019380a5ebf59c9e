package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.embedded.junit.WithRowlock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Weld SE application in its own JVM. */
@WithRowlock(topics = "requests")
class WeldSeExitTest {

    /** Uses every timer of the connector: commits, a delayed retry, a reply timeout, and the wait at the revocation. */
    @ApplicationScoped
    static class Main {

        @Inject
        @Channel("out")
        KafkaRequestReply<String, String> requests;

        private boolean hasFailed;

        @Incoming("in")
        @Outgoing("answers")
        String answer(String request) {
            if (!hasFailed) {
                hasFailed = true;
                throw new IllegalStateException("the first attempt fails");
            }
            return "re " + request;
        }

        String ask() {
            return requests.request("tea").await().atMost(Duration.ofMinutes(2));
        }

        public static void main(String[] arguments) {
            try (WeldContainer container = new Weld().addBeanClasses(Main.class).initialize()) {
                System.out.println(container.select(Main.class).get().ask());
            }
            // The threads of Mutiny's default pool would end after a minute, those of its scheduler never.
            System.out.println("Mutiny's threads: "
                    + Thread.getAllStackTraces().keySet().stream()
                            .map(Thread::getName)
                            .filter(name -> name.startsWith("pool-"))
                            .toList());
        }
    }

    @Test
    void theJvmExitsAfterTheContainerCloses(EmbeddedBroker broker, @TempDir Path directory) throws Exception {
        String output = ApplicationProcess.run(
                Main.class,
                directory,
                List.of("-Dkafka.bootstrap.servers=" + broker.bootstrapServers(), "-Dkafka.group.id=shop"),
                "outgoing.out.connector=rowlock",
                "outgoing.out.topic=requests",
                "outgoing.out.reply.timeout=120000",
                "outgoing.answers.connector=rowlock",
                "incoming.in.connector=rowlock",
                "incoming.in.topic=requests",
                "incoming.in.failure-strategy=delayed-retry-topic",
                "incoming.in.delayed-retry-topic.topics=again_500");
        assertThat(output).contains("re tea", "Mutiny's threads: []");
    }
}

package io.rowlock.systemtest.differential;

import io.rowlock.systemtest.process.KafkaProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.protocol.ApiKeys;

/** Apache Kafka and Rowlock side by side, with the same settings and nothing in them. */
final class BrokerPair implements AutoCloseable {
    /** No group waits for members that might still come, and nothing is removed during a comparison. */
    private static final Map<String, String> SETTINGS = Map.of(
            "group.initial.rebalance.delay.ms", "0",
            "group.streams.initial.rebalance.delay.ms", "0",
            "group.consumer.assignment.interval.ms", "0",
            "group.share.assignment.interval.ms", "0",
            "group.streams.assignment.interval.ms", "0",
            "delegation.token.secret.key", "key",
            "log.initial.task.delay.ms", "86400000",
            "log.retention.check.interval.ms", "86400000",
            "log.cleaner.backoff.ms", "86400000");

    private final List<ServerProcess> servers;
    private final Peer kafka;
    private final Peer rowlock;

    private BrokerPair(ServerProcess kafka, Peer kafkaPeer, ServerProcess rowlock, Peer rowlockPeer) {
        this.servers = List.of(kafka, rowlock);
        this.kafka = kafkaPeer;
        this.rowlock = rowlockPeer;
    }

    static BrokerPair start() {
        ServerProcess kafka = kafkaProcess(Map.of());
        ServerProcess rowlock = rowlockProcess(Map.of());
        return start(kafka, new Peer(kafka.clientPort(), null), rowlock, new Peer(rowlock.clientPort(), null));
    }

    /** Both enforce ACLs. {@link Peer#USERS} log in with SASL, and all other actors are anonymous super users. */
    static BrokerPair startSecured() {
        int kafkaPort = FreePorts.take();
        int rowlockPort = FreePorts.take();
        String passwords = Peer.USERS.stream()
                .map(user -> " user_" + user + "=" + Peer.PASSWORD)
                .collect(Collectors.joining());
        KafkaProcess kafka = kafkaProcess(Map.of(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS",
                "listener.security.protocol.map",
                        "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required" + passwords + ";"));
        kafka.addListener("SASL_PLAINTEXT://127.0.0.1:" + kafkaPort);
        ServerProcess rowlock = rowlockProcess(Map.of(
                "rowlock.broker.super.users", "User:ANONYMOUS",
                "rowlock.listeners.secure.port", Integer.toString(rowlockPort),
                "rowlock.listeners.secure.protocol", "SASL_PLAINTEXT",
                "rowlock.listeners.secure.sasl-mechanisms", "PLAIN"));
        BrokerPair pair = start(
                kafka, new Peer(kafka.clientPort(), kafkaPort), rowlock, new Peer(rowlock.clientPort(), rowlockPort));
        try {
            pair.servers.forEach(BrokerPair::createUsers);
            return pair;
        } catch (RuntimeException e) {
            pair.close();
            throw e;
        }
    }

    private static void createUsers(ServerProcess server) {
        ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        List<UserScramCredentialAlteration> users = new ArrayList<>();
        Peer.USERS.forEach(user -> users.add(new UserScramCredentialUpsertion(user, scram, Peer.PASSWORD)));
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", server.bootstrap()))) {
            Wait.result(admin.alterUserScramCredentials(users).all().toCompletionStage());
        }
    }

    private static KafkaProcess kafkaProcess(Map<String, String> more) {
        Map<String, String> settings = new LinkedHashMap<>(SETTINGS);
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("share.coordinator.state.topic.num.partitions", "1");
        settings.put("share.coordinator.state.topic.replication.factor", "1");
        settings.put("share.coordinator.state.topic.min.isr", "1");
        for (String type : List.of("consumer", "share", "streams")) {
            settings.put("group." + type + ".assignor.offload.enable", "false");
        }
        settings.putAll(more);
        return TestServers.kafka("differential-kafka", settings);
    }

    private static ServerProcess rowlockProcess(Map<String, String> more) {
        Map<String, String> settings = new LinkedHashMap<>(more);
        SETTINGS.forEach((name, value) -> settings.put("rowlock.broker." + name, value));
        settings.put("rowlock.log.durability", "async");
        // The sequences re-create topics, and compare their offsets with Kafka's.
        settings.put("rowlock.broker.recreated.topics.continue.offsets", "false");
        // They also add partitions to compacted topics, which Kafka allows.
        settings.put("rowlock.broker.added.partitions.compacted.topics", "*");
        return TestServers.node("differential-rowlock", settings);
    }

    private static BrokerPair start(ServerProcess kafka, Peer kafkaPeer, ServerProcess rowlock, Peer rowlockPeer) {
        BrokerPair pair = new BrokerPair(kafka, kafkaPeer, rowlock, rowlockPeer);
        try {
            kafka.launch();
            rowlock.start();
            kafka.awaitServing();
            pair.warmUp();
            return pair;
        } catch (RuntimeException e) {
            pair.close();
            throw e;
        }
    }

    Peer kafka() {
        return kafka;
    }

    Peer rowlock() {
        return rowlock;
    }

    /** Both respond "not yet" until their coordinators have loaded, which is no difference. */
    private void warmUp() {
        Request find = request(ApiKeys.FIND_COORDINATOR, 3, Map.of("key", "any"));
        Request commits = request(
                ApiKeys.OFFSET_FETCH,
                7,
                Map.of("group_id", "any", "topics", List.of(Map.of("name", "any", "partition_indexes", List.of(0)))));
        Request producer = request(ApiKeys.INIT_PRODUCER_ID, 4, identity());
        Request findForTransaction = request(ApiKeys.FIND_COORDINATOR, 3, Map.of("key", "any", "key_type", 1));
        Map<String, Object> transactional = identity();
        transactional.put("transactional_id", "any");
        Request init = request(ApiKeys.INIT_PRODUCER_ID, 4, transactional);
        for (Request request : List.of(find, commits, producer, findForTransaction, init)) {
            awaitSuccess(kafka, request);
            awaitSuccess(rowlock, request);
        }
    }

    private static Map<String, Object> identity() {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("transactional_id", null);
        body.put("transaction_timeout_ms", 60_000);
        body.put("producer_id", -1);
        body.put("producer_epoch", -1);
        return body;
    }

    private static Request request(ApiKeys api, int version, Map<String, Object> body) {
        return new Request(api, (short) version, "start", "", false, body);
    }

    private static void awaitSuccess(Peer peer, Request request) {
        Wait.await(request + " succeeds")
                .pollInterval(Duration.ofMillis(50))
                .until(
                        () -> peer.exchange(request),
                        response -> Short.valueOf((short) 0).equals(response.get("error_code")));
    }

    @Override
    public void close() {
        kafka.close();
        rowlock.close();
        servers.forEach(ServerProcess::close);
    }
}

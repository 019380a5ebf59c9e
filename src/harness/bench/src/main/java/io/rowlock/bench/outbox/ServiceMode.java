package io.rowlock.bench.outbox;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One way in which the benchmarks' service books its payments.
 *
 * @param channels the enabled ones. The first is the incoming one
 * @param attributes are added to that channel
 * @param badEvery one in this many payments fails, and becomes a dead letter. With 0, none does
 */
public record ServiceMode(List<String> channels, List<String> attributes, int badEvery) {

    public static final ServiceMode SINGLE = of("incoming.payments", "outgoing.receipts");
    public static final ServiceMode GROUPED = SINGLE.with("records-per-transaction=64");
    public static final ServiceMode FAILING =
            new ServiceMode(SINGLE.channels, GROUPED.with("failure-strategy=dead-letter-queue").attributes, 100);
    public static final ServiceMode BATCHES = of("incoming.batches", "outgoing.batch-receipts");
    public static final ServiceMode INBOX = SINGLE.with("inbox=true").with("concurrency=4");
    public static final ServiceMode GROUPED_INBOX = INBOX.with("records-per-transaction=64");
    public static final ServiceMode KAFKA = of("incoming.kafka-payments");
    public static final ServiceMode KAFKA_BATCHES = of("incoming.kafka-batches");

    private static ServiceMode of(String... channels) {
        return new ServiceMode(List.of(channels), List.of(), 0);
    }

    private ServiceMode with(String attribute) {
        return new ServiceMode(
                channels,
                Stream.concat(attributes.stream(), Stream.of(attribute)).toList(),
                badEvery);
    }

    List<String> jvmOptions() {
        List<String> options = new ArrayList<>(List.of("-Dbilling.bad-every=" + badEvery));
        Stream.of(SINGLE, BATCHES, KAFKA, KAFKA_BATCHES)
                .flatMap(mode -> mode.channels.stream())
                .filter(channel -> !channels.contains(channel))
                .forEach(channel -> options.add("-Dmp.messaging." + channel + ".enabled=false"));
        attributes.forEach(attribute -> options.add("-Dmp.messaging." + channels.get(0) + "." + attribute));
        return options;
    }
}

package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.MetadataProbe;
import io.rowlock.bench.measure.ProcessMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures a broker's memory for each partition or connection: the live heap, and the memory outside the heap.
 *
 * @param thing the name of the resource, for the title
 */
record MemoryWorkload(String thing, int count, Holder holder) implements BenchWorkload {

    /** Releases the resources. */
    interface Held extends AutoCloseable {
        @Override
        void close() throws IOException;
    }

    /** Creates the resources on a broker. */
    @FunctionalInterface
    interface Holder {
        Held hold(BenchTarget target, String topic, int count);
    }

    /** Creates partitions, and writes one record to each. */
    static Held partitions(BenchTarget target, String topic, int count) {
        String many = topic + "-many";
        target.createTopic(many, count);
        target.writeToEach(many, count);
        return () -> target.deleteTopic(many);
    }

    /** Opens connections, and sends one Metadata request on each. */
    static Held connections(BenchTarget target, String topic, int count) {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                Socket socket = new Socket();
                sockets.add(socket);
                MetadataProbe.fetchMetadata(socket, target.server().clientPort());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("refused after " + sockets.size() + " connections", e);
        }
        return () -> {
            for (Socket socket : sockets) {
                socket.close();
            }
        };
    }

    @Override
    public String title() {
        return "memory, %s".formatted(BenchWorkload.count(count, thing));
    }

    @Override
    public List<String> measures() {
        return List.of("heap for each, kB", "outside of the heap for each, kB");
    }

    /** Makes the whole heap resident from the start, so that any growth of resident memory is outside the heap. */
    @Override
    public List<String> jvmOptions() {
        return List.of("-XX:+AlwaysPreTouch");
    }

    @Override
    public boolean needsFreshBrokers() {
        return true;
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        long pid = target.server().pid();
        int things = BenchWorkload.scaled(count, scale);
        double heap = ProcessMemory.liveHeap(pid);
        double resident = ProcessMemory.resident(pid);
        try (Held held = holder.hold(target, topic, things)) {
            return new double[] {
                (ProcessMemory.liveHeap(pid) - heap) / things / 1e3,
                (ProcessMemory.resident(pid) - resident) / things / 1e3
            };
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release the resources of " + title(), e);
        }
    }
}

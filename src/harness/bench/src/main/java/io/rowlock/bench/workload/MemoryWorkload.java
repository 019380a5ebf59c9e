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
 * What a broker needs in memory for each of many things that it holds: its heap after a collection, and what it has outside of that.
 *
 * @param thing for the reader
 */
record MemoryWorkload(String thing, int count, Holder holder) implements BenchWorkload {

    /** Lets them go. */
    interface Held extends AutoCloseable {
        @Override
        void close() throws IOException;
    }

    /** Makes a broker hold them. */
    @FunctionalInterface
    interface Holder {
        Held hold(BenchTarget contender, String topic, int count);
    }

    /** Each has one record, just written. */
    static Held partitions(BenchTarget contender, String topic, int count) {
        String many = topic + "-many";
        contender.createTopic(many, count);
        contender.writeToEach(many, count);
        return () -> contender.deleteTopic(many);
    }

    /** Each has asked for metadata once. */
    static Held connections(BenchTarget contender, String topic, int count) {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                Socket socket = new Socket();
                sockets.add(socket);
                MetadataProbe.fetchMetadata(socket, contender.server().clientPort());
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

    /** With the whole heap resident from the start, what is resident beyond it is outside of it. */
    @Override
    public List<String> jvmOptions() {
        return List.of("-XX:+AlwaysPreTouch");
    }

    @Override
    public boolean needsFreshBrokers() {
        return true;
    }

    @Override
    public double[] run(BenchTarget contender, String topic, double scale) {
        long pid = contender.server().pid();
        int things = BenchWorkload.scaled(count, scale);
        double heap = ProcessMemory.liveHeap(pid);
        double resident = ProcessMemory.resident(pid);
        try (Held held = holder.hold(contender, topic, things)) {
            return new double[] {
                (ProcessMemory.liveHeap(pid) - heap) / things / 1e3,
                (ProcessMemory.resident(pid) - resident) / things / 1e3
            };
        } catch (IOException e) {
            throw new UncheckedIOException("cannot let go of " + title(), e);
        }
    }
}

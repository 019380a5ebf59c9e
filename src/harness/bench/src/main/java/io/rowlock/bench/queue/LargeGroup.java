package io.rowlock.bench.queue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Drives the {@link GroupMember}s of one group from the calling thread. Each has its own connection. */
final class LargeGroup implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int POLL_MILLIS = 5;

    private final Selector selector = Selector.open();
    private final List<GroupMember> members = new ArrayList<>();
    private final int partitions;

    /** Connects the members. They join in {@link #settle}. */
    LargeGroup(int port, String group, String topic, int size, int partitions) throws IOException {
        this.partitions = partitions;
        for (int i = 0; i < size; i++) {
            SocketChannel channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            GroupMember member = new GroupMember(channel, group, topic);
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, member);
            members.add(member);
        }
    }

    /** Joins all members at once, and returns the seconds until the group is stable. */
    double settle() throws IOException {
        long begin = System.nanoTime();
        runUntil("the group is stable", false, this::isStable);
        return (System.nanoTime() - begin) / 1e9;
    }

    /** Sends the heartbeats of a stable group for some time. */
    void heartbeat(Duration time) throws IOException {
        long end = System.nanoTime() + time.toNanos();
        int epoch = members.get(0).epoch();
        runUntil("the time is over", false, () -> System.nanoTime() - end >= 0);
        if (!isStable() || members.get(0).epoch() != epoch) {
            throw new IllegalStateException("the group rebalanced again after epoch " + epoch);
        }
    }

    /** Leaves the group, so that no session expires during a later run. */
    void leave() throws IOException {
        runUntil("all members have left", true, () -> members.stream().allMatch(GroupMember::hasLeft));
    }

    /** All members have the same epoch and own partitions, and each partition has exactly one owner. */
    private boolean isStable() {
        int epoch = members.get(0).epoch();
        if (!members.stream()
                .allMatch(member ->
                        member.epoch() == epoch && !member.partitions().isEmpty())) {
            return false;
        }
        List<Integer> owned =
                members.stream().flatMap(member -> member.partitions().stream()).toList();
        return owned.size() == partitions && new HashSet<>(owned).size() == partitions;
    }

    private void runUntil(String expected, boolean leaving, BooleanSupplier done) throws IOException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!done.getAsBoolean()) {
            long now = System.nanoTime();
            if (now - end > 0) {
                throw new IllegalStateException("waited for " + TIMEOUT.toSeconds() + " s until " + expected);
            }
            for (GroupMember member : members) {
                member.send(now, leaving);
            }
            selector.select(POLL_MILLIS);
            for (SelectionKey key : selector.selectedKeys()) {
                ((GroupMember) key.attachment()).receive();
            }
            selector.selectedKeys().clear();
        }
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }
}

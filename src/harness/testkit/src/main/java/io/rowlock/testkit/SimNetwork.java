package io.rowlock.testkit;

import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.PeerNetwork;
import io.rowlock.net.peer.PeerUnreachableException;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * A network between the machines of a simulation. It carries whole encoded frames, so that the message code runs. Each
 * frame has a random delay, and the frames in one direction of a connection arrive in order. As with TCP, data sent
 * into a cut link arrives when the link is healed, unless one end has given up by then.
 *
 * <p>A machine refuses a connection if no process listens. A machine that is off is silent instead, and the connection
 * request is repeated; {@link PeerUnreachableException#refused()} distinguishes the two cases. A paused process neither
 * refuses nor responds. Not thread-safe.
 */
public final class SimNetwork {
    private static final int PORTS = 1 << 16;
    /** How long a kernel waits before it repeats a connection request; twice as long each further time. */
    private static final Duration REPEAT = Duration.ofSeconds(1);

    private record Link(String from, String to) {}

    private record Listener(SimProcess process, SimServer server) {}

    private final SimScheduler scheduler;
    private final SimRandom random;
    private final int delayMicrosMax;
    private final Set<Link> cut = new HashSet<>();
    private final Map<String, Integer> bytesPerSecond = new HashMap<>();
    private final Set<String> off = new HashSet<>();
    private final Map<String, Listener> listeners = new HashMap<>();
    /** In the order in which they were opened, so that one seed always breaks them in the same order. */
    private final List<SimConnection> connections = new ArrayList<>();
    /** The actions that resend frames sent into cut links, in order. */
    private final Map<Link, List<Runnable>> stuck = new HashMap<>();

    private long framesCarried;

    /** @param delayMax how long a frame takes at most; half of it on average */
    public SimNetwork(SimScheduler scheduler, SimRandom random, Duration delayMax) {
        this.scheduler = scheduler;
        this.random = random;
        this.delayMicrosMax = Math.max(1, (int) (delayMax.toNanos() / 1000));
    }

    /** Has {@code process} on {@code machine} listen on a port, replacing any previous listener. */
    public void listen(String machine, int port, SimProcess process, SimServer server) {
        if (port <= 0 || port >= PORTS) {
            throw new IllegalArgumentException("port " + port);
        }
        listeners.put(machine + ":" + port, new Listener(process, server));
    }

    /** Listens no longer; connections stay. */
    public void stopListening(String machine, int port) {
        listeners.remove(machine + ":" + port);
    }

    /** The network as {@code process} on {@code machine} sees it; hosts are machines' names. */
    @SuppressWarnings("FutureReturnValueIgnored") // what follows the completion cannot fail
    public PeerNetwork of(String machine, SimProcess process, String clientId) {
        return (host, port, limit) -> {
            CompletableFuture<PeerConnection> connected = new CompletableFuture<>();
            Scheduler.Timer timer = process.schedule(
                    limit,
                    () -> connected.completeExceptionally(
                            new PeerUnreachableException(host + ":" + port + " could not be reached", false, null)));
            connected.whenComplete((any, failure) -> timer.cancel());
            Runnable request = () -> syn(machine, process, clientId, host, port, connected);
            ask(machine, host, request, () -> connected.isDone() || process.isDead(), REPEAT);
            return connected;
        };
    }

    /** Sends a connection request, and again while the machine is off, until the client has given up. */
    private void ask(String from, String to, Runnable request, BooleanSupplier over, Duration pause) {
        send(
                from,
                to,
                request,
                () -> scheduler.schedule(pause, () -> {
                    if (!over.getAsBoolean()) {
                        ask(from, to, request, over, pause.multipliedBy(2));
                    }
                }));
    }

    /** A connection request has arrived: the machine's kernel responds to it, also for a paused process. */
    private void syn(
            String from,
            SimProcess asking,
            String clientId,
            String host,
            int port,
            CompletableFuture<PeerConnection> connected) {
        Listener listener = listeners.get(host + ":" + port);
        if (listener == null || listener.process().isDead()) {
            send(
                    host,
                    from,
                    () -> asking.enter(() -> connected.completeExceptionally(
                            new PeerUnreachableException("nobody listens on " + host + ":" + port, true, null))));
            return;
        }
        SimConnection connection =
                new SimConnection(this, from, asking, host, port, listener.process(), listener.server(), clientId);
        connections.add(connection);
        connection.accept();
        send(
                host,
                from,
                () -> asking.enter(() -> {
                    if (!connected.complete(connection)) {
                        // The client has already given up.
                        connection.close();
                    }
                }));
    }

    /** Lets nothing through from one machine to another until {@link #heal}; the other way is not changed. */
    public void cut(String from, String to) {
        cut.add(new Link(from, to));
    }

    /** Lets all traffic pass again, starting with the frames still in flight. */
    public void heal(String from, String to) {
        Link link = new Link(from, to);
        if (cut.remove(link)) {
            List<Runnable> waiting = stuck.remove(link);
            if (waiting != null) {
                waiting.forEach(Runnable::run);
            }
        }
    }

    /** Delays each response of a machine by its size. Connections do not compete for this rate. */
    public void limitResponses(String machine, int rate) {
        bytesPerSecond.put(machine, rate);
    }

    /** Runs {@code sent} when the machine has transmitted a response. */
    void transmit(String machine, int bytes, Runnable sent) {
        Integer rate = bytesPerSecond.get(machine);
        if (rate == null) {
            sent.run();
        } else {
            scheduler.schedule(Duration.ofSeconds(bytes).dividedBy(rate), sent);
        }
    }

    /** Heals all links. */
    public void healAll() {
        List.copyOf(cut).stream()
                .sorted(Comparator.comparing(Link::from).thenComparing(Link::to))
                .forEach(link -> heal(link.from(), link.to()));
    }

    /** Whether anything is cut. */
    public boolean isWhole() {
        return cut.isEmpty();
    }

    /** How many links are cut. */
    public int cuts() {
        return cut.size();
    }

    /** Powers the machine off silently. Peers that wait for it keep waiting. */
    public void powerOff(String machine) {
        off.add(machine);
        connections.removeIf(each -> each.loseEnd(machine));
        listeners.keySet().removeIf(address -> address.startsWith(machine + ":"));
    }

    /** The machine is there again. No process runs on it yet, and connections of before are unknown to it. */
    public void powerOn(String machine) {
        off.remove(machine);
        List.copyOf(connections).stream().filter(each -> each.lacksEnd(machine)).forEach(SimConnection::reset);
    }

    /** A process has died, after {@link SimProcess#kill}: its kernel notifies all connected peers. */
    public void processDied(SimProcess process) {
        listeners.values().removeIf(each -> each.process() == process);
        List.copyOf(connections).stream()
                .filter(each -> each.belongsTo(process))
                .forEach(SimConnection::reset);
    }

    /**
     * Breaks a connection between two machines, if there is one, along with its pending requests. Returns whether there
     * was.
     */
    public boolean breakOne(String one, String other) {
        List<SimConnection> between =
                connections.stream().filter(each -> each.joins(one, other)).toList();
        if (between.isEmpty()) {
            return false;
        }
        between.get(random.nextInt(between.size())).reset();
        return true;
    }

    /** How many frames have arrived. */
    public long framesCarried() {
        return framesCarried;
    }

    void carried() {
        framesCarried++;
    }

    void forget(SimConnection connection) {
        connections.remove(connection);
    }

    /** Delivers after a while, unless the link is cut then, or the machine off: then later, or never. */
    void send(String from, String to, Runnable arrived) {
        send(from, to, arrived, () -> {});
    }

    private void send(String from, String to, Runnable arrived, Runnable lost) {
        scheduler.schedule(Duration.ofNanos(1000L * (1 + random.nextInt(delayMicrosMax))), () -> {
            Link link = new Link(from, to);
            if (off.contains(to)) {
                lost.run();
            } else if (cut.contains(link)) {
                stuck.computeIfAbsent(link, any -> new ArrayList<>()).add(() -> send(from, to, arrived, lost));
            } else {
                arrived.run();
            }
        });
    }
}

package io.rowlock.broker.cluster;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.PollHints;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * This node's copy of the cluster metadata. It polls the store, at once after a notification, and publishes images in
 * version order. At most one poll is in flight. Thread-safe and non-blocking.
 */
public final class MetadataCache {

    /**
     * Receives each change after it is published. Calls come one at a time and in order, and must not block. An election or an ISR
     * change appears only in {@link MetadataDelta#partitions}, without the other partitions of its topic.
     */
    @FunctionalInterface
    public interface Listener {
        void onChange(MetadataImage previous, MetadataImage next, MetadataDelta delta);
    }

    private static final System.Logger LOG = System.getLogger(MetadataCache.class.getName());

    /** Multiplies the poll interval while notifications work, because a poll then only covers a lost one. */
    static final int POLL_BACKOFF_WHILE_NOTIFIED = 20;

    /** Notifications cause one poll per pause. The pause grows by this step for every {@value #NODES_PER_STEP} nodes. */
    static final Duration NOTIFICATION_PAUSE_STEP = Duration.ofMillis(32);

    static final int NODES_PER_STEP = 16;

    private final MetadataStore store;
    private final PollHints hints;
    private final Scheduler scheduler;
    private final Duration pollInterval;
    private final OutageLogger outage;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final NavigableMap<Long, CompletableFuture<Void>> waiters = new ConcurrentSkipListMap<>();
    /** Counts the poll in flight and those requested since. The caller that raises it from 0 queries the store. */
    private final AtomicInteger pendingPolls = new AtomicInteger();

    /** Counts the notification that began the current pause, and those received since. */
    private final AtomicInteger pacedNotifications = new AtomicInteger();
    /** Held while listeners run, so that a new listener receives each change exactly once. */
    private final Object publishLock = new Object();

    private volatile MetadataImage image = MetadataImage.EMPTY;
    /** The last version that all listeners have received. It is behind {@link #image} while they run. */
    private volatile long publishedVersion = MetadataImage.EMPTY.version();

    private volatile boolean notificationsActive;
    private volatile boolean failing;
    private volatile boolean closed;

    /** Identifies the latest poll timer. Earlier timers do nothing. */
    private final AtomicInteger timerGeneration = new AtomicInteger();

    /** @param pollInterval the time between polls while notifications are inactive */
    public MetadataCache(MetadataStore store, Clock clock, Scheduler scheduler, Duration pollInterval) {
        this.store = store;
        this.hints = store.pollHints();
        this.scheduler = scheduler;
        this.pollInterval = pollInterval;
        this.outage = new OutageLogger(clock, LOG, "Reading the metadata store");
    }

    /** Starts polling. Call once, after adding the first listeners. */
    public void start() {
        store.onChangeHint(this::poll);
        tick();
    }

    /** Stops polling. The last image stays available. */
    public void close() {
        closed = true;
    }

    /** The hints for all tasks of this node that poll the store. */
    public PollHints hints() {
        return hints;
    }

    /** The newest image; {@link MetadataImage#EMPTY} before the first response. */
    public MetadataImage image() {
        return image;
    }

    /** Passes the current image to {@code listener} as a change from the empty image, and then every later change. */
    public void addListener(Listener listener) {
        synchronized (publishLock) {
            listeners.add(listener);
            MetadataImage known = image;
            if (known != MetadataImage.EMPTY) {
                notifyListener(listener, MetadataImage.EMPTY, known, known.asDelta());
            }
        }
    }

    /**
     * Completes when {@link #image()} has at least {@code version} and all listeners have received it. Polls at once if
     * necessary. It never fails, so the caller needs its own timeout.
     */
    public CompletionStage<Void> awaitVersion(long version) {
        if (publishedVersion >= version) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> waiter = waiters.computeIfAbsent(version, v -> new CompletableFuture<>());
        // The version may have been published before the waiter was added.
        if (publishedVersion >= version) {
            completeWaiters();
        } else {
            poll();
        }
        return waiter;
    }

    /** Polls now. Any number of calls during a poll cause one more poll after it. */
    public void refresh() {
        poll();
    }

    /**
     * Like {@link #refresh}, but a large cluster also pauses between the polls of a burst, because a change by
     * each of n nodes would cause n * n polls.
     */
    public void onNotification() {
        int steps = image.nodes().size() / NODES_PER_STEP;
        if (steps == 0) {
            poll();
        } else if (pacedNotifications.getAndIncrement() == 0) {
            scheduler.schedule(NOTIFICATION_PAUSE_STEP.multipliedBy(steps), () -> {
                if (pacedNotifications.getAndSet(0) > 1) {
                    onNotification();
                }
            });
            poll();
        }
    }

    /**
     * Sets whether {@link #onNotification} is called for every change by any node, which allows rare polls. A switch polls at
     * once, for changes that were missed. Call after {@link #start}, from one thread at a time.
     */
    public void setNotificationsActive(boolean active) {
        if (notificationsActive != active) {
            notificationsActive = active;
            hints.setNotificationsActive(active);
            tick();
        }
    }

    private void tick() {
        if (!closed) {
            setTimer();
            poll();
        }
    }

    private void setTimer() {
        int generation = timerGeneration.incrementAndGet();
        Duration period =
                notificationsActive && !failing ? pollInterval.multipliedBy(POLL_BACKOFF_WHILE_NOTIFIED) : pollInterval;
        scheduler.scheduleAligned(period, () -> {
            if (generation != timerGeneration.get() || closed) {
                return;
            }
            setTimer();
            if (failing || hints.mayDifferFrom(image.version())) {
                poll();
            }
        });
    }

    /** Polls now, or after the poll in flight, whose response may predate the notified change. */
    private void poll() {
        if (pendingPolls.getAndIncrement() == 0) {
            fetchChanges();
        }
    }

    private void fetchChanges() {
        if (closed) {
            return;
        }
        int covered = pendingPolls.get();
        // A delta that cannot be applied counts as a failure too, so that polling continues.
        Stages.call(() -> store.changesSince(image.version()))
                .thenAccept(this::accept)
                .whenComplete((accepted, failure) -> {
                    failing = failure != null;
                    if (failure != null) {
                        outage.failed(failure);
                        // Pending polls wait for the next tick, so that an outage causes no busy loop.
                        pendingPolls.set(0);
                        if (notificationsActive) {
                            // The notification is not repeated, so return to the short interval.
                            setTimer();
                        }
                        return;
                    }
                    if (pendingPolls.addAndGet(-covered) != 0) {
                        fetchChanges();
                    }
                });
    }

    private void accept(MetadataDelta delta) {
        MetadataImage previous = image;
        if (delta.version() < previous.version()) {
            outage.failed(new IllegalStateException("the store returned version " + delta.version()
                    + ", but this node has already seen version " + previous.version()));
            return;
        }
        outage.succeeded();
        if (delta.version() == previous.version() && delta.isEmpty()) {
            return;
        }
        MetadataImage next = previous.apply(delta);
        next.entries().decodeKindsUsedIn(previous.entries());
        synchronized (publishLock) {
            image = next;
            for (Listener listener : listeners) {
                notifyListener(listener, previous, next, delta);
            }
        }
        publishedVersion = next.version();
        completeWaiters();
    }

    private static void notifyListener(
            Listener listener, MetadataImage previous, MetadataImage next, MetadataDelta delta) {
        try {
            listener.onChange(previous, next, delta);
        } catch (RuntimeException | Error e) {
            // Includes errors, such as a library that fails to load, which would otherwise end polling silently.
            LOG.log(System.Logger.Level.ERROR, "A listener failed on metadata version " + next.version(), e);
        }
    }

    private void completeWaiters() {
        Map.Entry<Long, CompletableFuture<Void>> first = waiters.firstEntry();
        while (first != null && first.getKey() <= publishedVersion) {
            // Remove it first. A waiter that is added later checks the published version itself.
            waiters.remove(first.getKey(), first.getValue());
            first.getValue().complete(null);
            first = waiters.firstEntry();
        }
    }

    /** The state of the polls. */
    public OutageLogger outage() {
        return outage;
    }
}

package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.testkit.DiskFaults;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One machine with its disk, and the process that runs on it, if one does. */
public final class SimNode {
    /** Clocks drift more than real ones, so that a short run shows the effect. */
    private static final int DRIFT_PER_MILLION_MAX = 5_000;

    private static final Duration AGAIN = Duration.ofSeconds(1);

    public final int id;
    final SimDiskDelay diskDelay = new SimDiskDelay();
    /** A second volume, which only the probe touches. */
    final SimDiskDelay secondVolume = new SimDiskDelay();

    private final SimWorld world;
    private SimDisk disk;
    /** The slowdown factor of the machine. */
    private int slowness = 1;

    private boolean lostDisk;
    private boolean failing;

    private @Nullable SimBrokerProcess run;
    private boolean hasPower = true;
    private boolean absent;
    private int runs;
    private int lossyStarts;
    private int registeredLossyStarts;
    private @Nullable SimDisk registeredDisk;

    SimNode(SimWorld world, int id) {
        this.world = world;
        this.id = id;
        this.disk = new SimDisk(world.random.nextLong());
    }

    public String machine() {
        return world.machine(id);
    }

    /** The running process, or null. */
    @Nullable
    public SimBrokerProcess run() {
        return run;
    }

    boolean isUp() {
        return run != null;
    }

    /** The number of processes started so far. */
    public int runs() {
        return runs;
    }

    public boolean isPaused() {
        SimBrokerProcess current = run;
        return current != null && current.process().isPaused();
    }

    /** Starts a process, on a machine that is started if need be. */
    public void start() {
        if (run != null || absent) {
            return;
        }
        if (!hasPower) {
            hasPower = true;
            world.network.powerOn(machine());
        }
        if ((runs > 0 && world.everUnsynced()) || (lostDisk && disk != registeredDisk)) {
            lossyStarts++;
        }
        runs++;
        world.trace(() -> machine() + " starts");
        SimProcess process = new SimProcess(
                world.scheduler, DRIFT_PER_MILLION_MAX - world.random.nextInt(2 * DRIFT_PER_MILLION_MAX));
        try {
            SimBrokerProcess started = new SimBrokerProcess(world, this, process, disk);
            run = started;
            started.start();
        } catch (IOException e) {
            diskFailed(process);
        }
    }

    /** Turns the machine off. Nothing starts it until {@link #add}. */
    public void remove() {
        absent = true;
        losePower();
    }

    public void add() {
        absent = false;
        start();
    }

    boolean isAbsent() {
        return absent;
    }

    /** The process exits without its disk, and is restarted after a delay, as by a supervisor. */
    void diskFailed(SimProcess process) {
        process.kill();
        world.network.processDied(process);
        run = null;
        disk.killProcess();
        world.events.count("processes that ended because of their disk");
        world.scheduler.schedule(AGAIN, this::start);
    }

    /** The process ends at once, as with kill -9: what it wrote stays in the page cache. */
    public void kill() {
        if (run != null) {
            end(run);
            disk.killProcess();
            world.events.count("kills");
        }
    }

    /** Cuts the power. Unsynced writes may be lost, and peers get no notice. */
    public void losePower() {
        SimBrokerProcess current = run;
        if (current != null) {
            current.process().kill();
            run = null;
        }
        if (hasPower) {
            hasPower = false;
            world.network.powerOff(machine());
            disk.losePower();
            repairDisk();
            world.events.count("power losses");
        }
    }

    /** Leaves so many bytes of the disk free, until {@link #freeDiskSpace}. */
    public void fillDisk(int bytesLeft) {
        disk.setCapacity(disk.usedBytes() + bytesLeft);
    }

    public void freeDiskSpace() {
        disk.setCapacity(Long.MAX_VALUE);
        if (run != null && disk.ranOutOfSpaceIn(SimBrokerProcess.DATA.resolve("journal"))) {
            // A failed write turns the journal off, and the node's log asks for a restart.
            world.events.count("restarts for a journal without space");
            kill();
            start();
        }
    }

    /** Fails some writes and syncs, until the machine restarts or {@link #repairDisk} is called. */
    public void failDisk(DiskFaults faults) {
        if (hasPower) {
            failing = true;
            disk.setFaults(faults);
        }
    }

    /** The failed writes are missing on the disk, but not in the page cache. */
    public void repairDisk() {
        failing = false;
        disk.setFaults(DiskFaults.NONE);
    }

    public boolean isFailing() {
        return failing;
    }

    /** Replaces the disk with an empty one. */
    public void replaceDisk() {
        losePower();
        disk = new SimDisk(world.random.nextLong());
        lostDisk = true;
        world.events.count("disks replaced");
    }

    /** A backup of the disk; null if the copy could not be recognized as older later, as during a registration. */
    @Nullable
    public SimDisk backUp() {
        SimDisk copy = disk.copy(world.random.nextLong());
        try {
            return copy.exists(SimBrokerProcess.DATA.resolve("broker-epoch")) ? copy : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the disk with an older copy. */
    public void restore(SimDisk copy) {
        losePower();
        disk = copy;
        disk.losePower();
        lostDisk = true;
        world.events.count("disks put back to an older copy");
    }

    /** The number of starts on another disk, or after unsynced acknowledgements. */
    int lossyStarts() {
        return lossyStarts;
    }

    /** The {@link #lossyStarts} that the store is known to have handled in a registration. */
    int registeredLossyStarts() {
        if (run != null && run.isRegistered()) {
            registeredDisk = disk;
            registeredLossyStarts = lossyStarts;
        }
        return registeredLossyStarts;
    }

    public SimDisk disk() {
        return disk;
    }

    /** Whether the disk is a replacement on which no process has registered. */
    boolean hasNewDisk() {
        try {
            return lostDisk
                    && (run == null || !run.isRegistered())
                    && !LastSeenMetadataFile.open(disk, SimBrokerProcess.DATA).hasRegistered();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int slowness() {
        return slowness;
    }

    /** Has all threads and the disk take {@code factor} times as long as usual. */
    void setSlowness(int factor) {
        slowness = factor;
    }

    private void end(SimBrokerProcess ending) {
        ending.process().kill();
        world.network.processDied(ending.process());
        run = null;
    }

    /** Pauses the process for this long. */
    public void pause(Duration length) {
        SimBrokerProcess current = run;
        if (current != null && !current.process().isPaused()) {
            current.process().pause();
            world.events.count(length.compareTo(SimWorld.LEASE_TTL) > 0 ? "pauses past the lease" : "short pauses");
            world.scheduler.schedule(length, () -> {
                if (!current.process().isDead()) {
                    current.process().resume();
                }
            });
        }
    }

    /** Starts a controlled shutdown, as SIGTERM does. */
    public void stop() {
        SimBrokerProcess current = run;
        if (current != null && !current.isStopping() && !current.process().isPaused()) {
            world.events.count("planned stops");
            current.stop(() -> {
                if (run == current) {
                    end(current);
                    disk.killProcess();
                }
            });
        }
    }

    @Override
    public String toString() {
        SimBrokerProcess current = run;
        String what = current == null ? "down" : current.process().isPaused() ? "paused" : current.toString();
        return machine() + " is " + what;
    }
}

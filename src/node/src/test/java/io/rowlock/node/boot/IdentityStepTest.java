package io.rowlock.node.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.log.LogEnvironment;
import io.rowlock.log.directory.DirectoryOwner;
import io.rowlock.ports.Scheduler;
import io.rowlock.store.metadata.RegisteredNode;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Starts of node 2 on directories that may not be its own. Times are simulated milliseconds since it locked the directory. */
class IdentityStepTest {

    private static final Path DATA = Path.of("/data");
    private static final UUID DIRECTORY = new UUID(1, 1);
    private static final UUID OTHER_DIRECTORY = new UUID(2, 2);

    private final SimClock clock = new SimClock();
    private final long lockedAt = clock.monotonicNanos();
    private final SimDisk disk = new SimDisk(1);
    private final Scheduler instant = (delay, task) -> {
        clock.advance(delay);
        task.run();
        return () -> false;
    };

    private long now() {
        return Duration.ofNanos(clock.monotonicNanos() - lockedAt).toMillis();
    }

    private void start(IdentityStep.Registrations registrations) throws InterruptedException {
        new IdentityStep(new IdentityStep.Claim(2, DATA, DIRECTORY, lockedAt), registrations, clock, instant).start();
    }

    private static RegisteredNode stopped(int id, UUID directory, boolean hasReplicas) {
        return new RegisteredNode(id, directory, hasReplicas, Instant.EPOCH, Duration.ZERO, Duration.ZERO);
    }

    /** @param lastRenewal the time of the last renewal, for each time of reading */
    private void startWithLease(LongUnaryOperator lastRenewal) throws InterruptedException {
        start(() -> {
            long renewed = lastRenewal.applyAsLong(now());
            return List.of(new RegisteredNode(
                    2,
                    DIRECTORY,
                    true,
                    Instant.ofEpochMilli(renewed),
                    Duration.ofMillis(now() - renewed),
                    Duration.ofSeconds(6)));
        });
    }

    private static void assertRejected(ExitCode code, String phrase, ThrowingCallable start) {
        assertThatThrownBy(start)
                .hasMessageContaining(phrase)
                .isInstanceOfSatisfying(
                        StartupException.class, e -> assertThat(e.exitCode()).isEqualTo(code));
    }

    private static void assertBelongsToNodeOne(ThrowingCallable start) {
        assertRejected(ExitCode.NODE_ID, "belongs to node 1, but this is node 2", start);
    }

    private void startDirectory() {
        new DirectoryStep(new LogEnvironment(disk, clock, new SimRandom(1)), DATA, null, 2).start();
    }

    @Test
    void theOwnerFileRejectsAnotherNodeIdBeforeAnythingIsWritten() throws IOException {
        disk.createDirectories(DATA);
        new DirectoryOwner("cluster", 1, DIRECTORY).store(disk, DATA);
        assertBelongsToNodeOne(this::startDirectory);
        assertThat(disk.list(DATA)).containsExactly(DirectoryOwner.FILE);
    }

    @Test
    void theDirectoryOfAnEmbeddedBrokerIsRejected() throws IOException {
        disk.createDirectories(DATA);
        disk.replace(DATA.resolve("embedded-cluster"), new byte[0]);
        assertRejected(ExitCode.DATA_DIRECTORY, "embedded broker", this::startDirectory);
        assertThat(disk.list(DATA)).containsExactly("embedded-cluster");
    }

    @Test
    void postgresRejectsAnotherNodeIdOnADirectoryWithoutOwnerFile() {
        assertBelongsToNodeOne(() -> start(() -> List.of(stopped(1, DIRECTORY, true))));
    }

    @Test
    void swappedVolumesAreRejected() {
        assertBelongsToNodeOne(
                () -> start(() -> List.of(stopped(1, DIRECTORY, true), stopped(2, OTHER_DIRECTORY, true))));
    }

    @Test
    void aDirectoryThatTheFirstReleaseRegisteredTwiceBelongsToTheIdWithReplicas() {
        assertBelongsToNodeOne(() -> start(() -> List.of(stopped(1, DIRECTORY, true), stopped(2, DIRECTORY, false))));
        assertThatCode(() -> start(() -> List.of(stopped(1, DIRECTORY, false), stopped(2, DIRECTORY, true))))
                .doesNotThrowAnyException();
    }

    @Test
    void aNewNodeANewDiskAndARestartAfterAControlledShutdownDoNotWait() throws InterruptedException {
        start(List::of);
        start(() -> List.of(stopped(2, OTHER_DIRECTORY, true)));
        start(() -> List.of(stopped(2, DIRECTORY, true)));
        assertThat(now()).isZero();
    }

    @Test
    void aCopyDoesNotTakeOverFromItsRunningOriginal() {
        assertRejected(
                ExitCode.NODE_ID,
                "already running on a copy",
                () -> startWithLease(time -> Math.floorDiv(time - 1_400, 1_500) * 1_500L + 1_400));
    }

    @Test
    void aRestartAfterAKillWaitsOnlyUntilARenewalWasDue() throws InterruptedException {
        startWithLease(time -> -100);
        assertThat(now()).isEqualTo(2_000);
    }

    @Test
    void oneLateRenewalOfTheKilledProcessDoesNotStopTheStart() throws InterruptedException {
        startWithLease(time -> time < 500 ? -1_000 : 500);
        assertThat(now()).isEqualTo(3_500);
    }
}

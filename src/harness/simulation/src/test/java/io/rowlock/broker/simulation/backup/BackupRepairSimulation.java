package io.rowlock.broker.simulation.backup;

import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.simulation.BackupScenarios;
import io.rowlock.broker.simulation.BackupSimulation;
import io.rowlock.broker.simulation.ClientHistory;
import io.rowlock.broker.simulation.EventCounts;
import io.rowlock.broker.simulation.SeededSimulation;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.testkit.SimRandom;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks invariant 17 for the backup, while the bucket loses objects, fails, or gets no uploads. Whenever the backup reports no problem, it restores the right value of every key. It also ends without a problem, unless the bucket had the only copy.
 */
public final class BackupRepairSimulation extends SeededSimulation {
    static final int RULE = 17;

    @Override
    public EventCounts run(long seed) {
        return new Run(seed).run();
    }

    private static final class Run extends BackupScenarios {
        private static final int STEPS = 40;
        private static final Pattern ONLY_COPY =
                Pattern.compile("the object (\\S+) with the offsets (\\d+) .*No node has those records");
        /** A lost object is found before the next manifest, unless that is under way. */
        private static final int MANIFESTS_TO_NOTICE = 2;

        private final SimRandom random = world.chanceOf("repair");
        private final List<String> written = new ArrayList<>();
        private final Set<String> destroyed = new HashSet<>();
        private final boolean tiered;
        private final Map<String, String> configs;
        private boolean paused;
        private long trustedFromManifest;

        Run(long seed) {
            super(seed);
            tiered = seed % 4 == 0;
            configs = tiered
                    ? with(BackupSimulation.TIERED, "local.retention.ms", "15000")
                    : seed % 4 == 1
                            ? Map.of()
                            : with(COMPACTED, "remote.log.outage.policy", random.chance(700) ? "continue" : "wait");
            bucket.sections.add(new FailingSection(random.chance(500)));
        }

        EventCounts run() {
            start(configs);
            for (int step = 0; step < STEPS; step++) {
                write();
                disturb();
                advance(1);
                check();
            }
            setBucketDown(false);
            setPaused(false);
            advance(10);
            check();
            boolean gone = tiered && reportsLostOnlyCopy();
            world.events.count(gone ? "evicted records reported as lost" : "complete backups");
            if (!gone
                    && (!state().problem().isEmpty()
                            || world.clock.wallMillis() - state().recoverableAtMillis() > 3_000)) {
                throw new ClientHistory.Violation(RULE, "the backup does not recover: " + state());
            }
            return world.events;
        }

        /** Whether the problem names an object that this run has destroyed, with records that the leader has evicted. */
        private boolean reportsLostOnlyCopy() {
            Matcher problem = ONLY_COPY.matcher(state().problem());
            return problem.find()
                    && destroyed.contains(problem.group(1))
                    && Long.parseLong(problem.group(2)) < leader().leaderLog().startOffset();
        }

        private void write() {
            String key = "key-" + written.size() / 2;
            String value = written.size() % 2 == 1 && random.chance(700) ? null : Integer.toString(written.size());
            produce(key, value);
            written.add(key + "=" + value);
        }

        private void disturb() {
            switch (random.nextInt(14)) {
                case 0, 1 -> loseAnObject();
                case 2, 3, 4 -> setBucketDown(random.chance(400));
                case 5, 6 -> setPaused(!tiered && random.chance(400));
                case 7 -> {
                    SimNode node = cluster.node(1 + random.nextInt(3));
                    node.kill();
                    node.start();
                    advance(6);
                }
                default -> {}
            }
        }

        private void setPaused(boolean next) {
            if (paused != next) {
                paused = next;
                configure(with(configs, "remote.log.copy.disable", Boolean.toString(next)));
                distrust();
            }
        }

        private void loseAnObject() {
            String kind = List.of(".chunk", ".chunk", ".page", "/sections/").get(random.nextInt(4));
            List<String> keys = bucket.objects.keys().stream()
                    .filter(key -> key.contains(kind))
                    .toList();
            if (!keys.isEmpty()) {
                String key = keys.get(random.nextInt(keys.size()));
                if (written.size() % 3 == 0) {
                    bucket.objects.put(key, List.of());
                } else {
                    bucket.objects.delete(List.of(key));
                }
                destroyed.add(key);
                world.events.count("lost " + kind);
                distrust();
            }
        }

        /** The object may not be listed yet, which takes one more manifest. */
        private void distrust() {
            trustedFromManifest = state().manifest().number() + MANIFESTS_TO_NOTICE + 1;
        }

        private BackupState state() {
            return BackupState.in(cluster.image());
        }

        private void check() {
            BackupState state = state();
            if (paused || !state.problem().isEmpty() || state.manifest().number() < trustedFromManifest) {
                return;
            }
            try {
                Bucket objects = bucket.of(cluster.image().clusterId());
                Manifest manifest = objects.readManifest(state.manifest());
                for (var section : manifest.sections().entrySet()) {
                    objects.readSection(section.getKey(), section.getValue());
                }
                Map<String, String> expected = latest(
                        written.subList(0, (int) manifest.listing(first).index().end()));
                if (!latest(keys(backup())).equals(expected)) {
                    throw new ClientHistory.Violation(
                            RULE, "a healthy backup has " + keys(backup()) + " instead of " + expected.values());
                }
            } catch (IOException e) {
                throw new ClientHistory.Violation(RULE, "a healthy backup cannot be read: " + e.getMessage());
            }
        }
    }
}

package io.rowlock.systemtest.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.rowlock.systemtest.differential.DifferentialRun.Finding;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/**
 * Tests that Apache Kafka and Rowlock respond alike to random requests, except as {@link AcceptedDifference} lists, and
 * that every listed difference still occurs. {@link KnownDifferences} and the scripted groups trigger each of them.
 * {@code -Drowlock.systemtest.differential.seeds=<n>} runs more sequences,
 * {@code -Drowlock.systemtest.differential.seed=<n>} begins at another one than the first, and
 * {@code -Drowlock.systemtest.differential.steps=<n>} makes each longer.
 */
@SafetyTier
class DifferentialTest {
    private static final long FIRST = Long.getLong("rowlock.systemtest.differential.seed", 1);
    private static final int SEEDS = Integer.getInteger("rowlock.systemtest.differential.seeds", 20);
    private static final int STEPS = Integer.getInteger("rowlock.systemtest.differential.steps", 60);
    private static final int SHRINKING_TRIES = 80;

    @Test
    void bothRespondAlike() {
        try (BrokerPair pair = BrokerPair.start()) {
            DifferentialRun run = new DifferentialRun("run", pair.kafka(), pair.rowlock());
            ServedVersions versions = ServedVersions.of(pair.kafka(), pair.rowlock());
            List<Finding> known = findings(run, KnownDifferences.sequence());
            assertThat(known)
                    .as("answers that differ in other ways than are accepted")
                    .isEmpty();
            assertThat(run.accepted().keySet())
                    .as("accepted differences that still occur")
                    .containsAll(differences(each -> !each.needsAuthorization() && !each.needsGroupProtocols()));
            assertThat(findings(run, EdgeCases.sequence())).as("edge cases").isEmpty();
            assertThat(findings(run, ConsumerGroupFlow.sequence(1)))
                    .as("consumer group")
                    .isEmpty();
            assertSameTranscript(pair, DelegationTokenFlow::withoutLogin);
            assertSameTranscript(pair, TelemetryFlow::run);
            check(run, FIRST, Generator.everyVersion(FIRST, versions));
            check(run, FIRST, Generator.everyTransaction(FIRST, versions, false));
            check(run, FIRST, Generator.everyTransaction(FIRST, versions, true));
            for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
                check(run, seed, Generator.sequence(seed, STEPS, versions));
                check(run, seed, Generator.transactions(seed, STEPS, versions));
            }
            System.out.println("compared " + run.compared());
            System.out.println("accepted " + run.accepted());
            assertThat(run.compared().keySet())
                    .as("APIs and versions of which an answer was compared")
                    .containsAll(compared(versions));
        }
    }

    @Test
    @LongTier
    void bothRunConsumerShareAndStreamsGroupsAlike() {
        try (BrokerPair pair = BrokerPair.start()) {
            DifferentialRun run = new DifferentialRun("run", pair.kafka(), pair.rowlock());
            // Each of these APIs has at most 2 versions.
            for (int version : List.of(0, Integer.MAX_VALUE)) {
                assertThat(findings(run, ConsumerGroupFlow.sequence(version)))
                        .as("consumer group")
                        .isEmpty();
                assertThat(findings(run, ShareGroupFlow.sequence(version)))
                        .as("share group")
                        .isEmpty();
                assertThat(findings(run, StreamsGroupFlow.sequence(version)))
                        .as("streams group")
                        .isEmpty();
            }
            assertThat(run.accepted().keySet()).containsAll(differences(AcceptedDifference::needsGroupProtocols));
        }
    }

    @Test
    @LongTier
    void bothAuthorizeAlike() {
        try (BrokerPair pair = BrokerPair.startSecured()) {
            DifferentialRun run = new DifferentialRun("run", pair.kafka(), pair.rowlock());
            ServedVersions versions = ServedVersions.of(pair.kafka(), pair.rowlock());
            assertThat(findings(run, KnownDifferences.denied())).isEmpty();
            assertThat(run.accepted().keySet()).containsAll(differences(AcceptedDifference::needsAuthorization));
            assertThat(findings(run, AclGenerator.withoutTopicRights(EdgeCases.withZeroTopicId())))
                    .isEmpty();
            check(run, FIRST, AclGenerator.withoutRights(FIRST, versions, Generator.everyVersion(FIRST, versions)));
            check(
                    run,
                    FIRST,
                    AclGenerator.withoutRights(FIRST, versions, Generator.everyTransaction(FIRST, versions, true)));
            for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
                check(
                        run,
                        seed,
                        AclGenerator.sequence(seed, versions, Generator.sequence(seed, STEPS, versions), false));
                check(
                        run,
                        seed,
                        AclGenerator.sequence(seed, versions, Generator.transactions(seed, STEPS, versions), true));
            }
            System.out.println("compared with ACLs " + run.compared());
            assertThat(run.compared().keySet()).containsAll(compared(versions));
            // ListTransactions omits the ids that the user may not describe, and returns no error.
            List<ApiKeys> deniable = TransactionRequests.APIS.stream()
                    .filter(api -> api != ApiKeys.LIST_TRANSACTIONS)
                    .toList();
            assertThat(run.denied())
                    .contains(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.JOIN_GROUP)
                    .containsAll(deniable)
                    .containsAll(AclGenerator.APIS);
        }
    }

    @Test
    void bothManageDelegationTokensAlike() {
        try (BrokerPair pair = BrokerPair.startSecured()) {
            assertSameTranscript(pair, DelegationTokenFlow::withLogins);
        }
    }

    private static void assertSameTranscript(BrokerPair pair, Function<Peer, List<String>> flow) {
        List<String> kafka = flow.apply(pair.kafka());
        List<String> rowlock = flow.apply(pair.rowlock());
        assertThat(rowlock).isNotEmpty().hasSameSizeAs(kafka);
        assertThat(IntStream.range(0, kafka.size())
                        .filter(i -> !kafka.get(i).equals(rowlock.get(i)))
                        .mapToObj(i -> "\nKafka:   " + kafka.get(i) + "\nRowlock: " + rowlock.get(i))
                        .distinct())
                .isEmpty();
    }

    private static List<AcceptedDifference> differences(Predicate<AcceptedDifference> filter) {
        return Arrays.stream(AcceptedDifference.values()).filter(filter).toList();
    }

    private static void check(DifferentialRun run, long seed, List<Request> sequence) {
        List<Finding> findings = findings(run, sequence);
        if (!findings.isEmpty()) {
            fail(report(seed, run, sequence, findings.get(0)));
        }
    }

    /**
     * Returns only the findings that occur twice. Each broker applies some changes slightly after the request, with no
     * signal of when.
     */
    private static List<Finding> findings(DifferentialRun run, List<Request> sequence) {
        List<Finding> once = run.run(sequence);
        if (once.isEmpty()) {
            return once;
        }
        List<Finding> again = run.run(sequence);
        if (again.isEmpty()) {
            System.out.println("differed once, and not again: " + once);
        }
        return again;
    }

    private static Set<String> compared(ServedVersions versions) {
        Set<String> all = new LinkedHashSet<>();
        for (ApiKeys api : Generator.compared()) {
            for (int version = versions.lowest(api); version <= versions.highest(api); version++) {
                all.add(api.name + " v" + version);
            }
        }
        return all;
    }

    private static String report(long seed, DifferentialRun run, List<Request> sequence, Finding finding) {
        List<Request> smallest = new Shrinker(
                        candidate -> run.run(candidate).stream().anyMatch(finding::resembles), SHRINKING_TRIES)
                .shrink(sequence);
        String requests = smallest.stream().map(Request::toString).collect(Collectors.joining("\n    "));
        return """
            seed %d: the answers differ to
                %s
            after these requests, of %d:
                %s
            Once more: -Plong -Dtest=DifferentialTest -Drowlock.systemtest.differential.seed=%d -Drowlock.systemtest.differential.seeds=1 \
            -Drowlock.systemtest.differential.steps=%d\
            """.formatted(seed, finding, sequence.size(), requests, seed, STEPS);
    }
}

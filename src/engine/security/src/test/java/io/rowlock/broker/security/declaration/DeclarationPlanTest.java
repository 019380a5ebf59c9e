package io.rowlock.broker.security.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.Administrators;
import io.rowlock.broker.access.acl.CopiedAcls;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.security.sasl.ScramChanges;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.declaration.ChangeAction;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeclarationPlanTest {

    private final InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());

    @Test
    void aChangeBeyondALimitHasNoEffect() {
        run(entries -> AclRules.create(entries, acls(0, AclRules.MAX_ACLS - 1)));
        assertRejected(declared("shop", acls(-2, 0), Set.of("orders")), "at most 50000 ACLs");
        assertThat(apply(declared("shop", acls(-1, 0), Set.of())).rejection()).isNull();
        assertThat(apply(declared("shop", acls(-2, -1), Set.of())).changes())
                .as("a deletion makes room in the same transaction")
                .extracting(Change::action)
                .containsExactly(ChangeAction.DELETE, ChangeAction.CREATE);

        Set<String> topics =
                IntStream.range(0, Owners.MAX_OBJECTS).mapToObj(i -> "t" + i).collect(Collectors.toSet());
        assertThat(apply(declared("many", Set.of(), topics)).rejection()).isNull();
        assertRejected(declared("shop", Set.of(), Set.of("orders")), "at most 100000 owned objects");
    }

    @Test
    void aTeamHasItsOwnLimitAndSubjects() {
        run(entries -> AclRules.create(
                entries,
                List.of(
                        Acl.fromKey(List.of("USER", "LITERAL", "Team:shop", "User:bob", "*", "ALTER", "ALLOW")),
                        Acl.fromKey(List.of("TOPIC", "PREFIXED", "topic", "User:bob", "*", "ALL", "ALLOW")))));
        int max = TeamCheck.MAX_OBJECTS;

        assertThat(apply(ofTeam("shop/a", acls(0, max - 1), Set.of("topic1-value")))
                        .rejection())
                .isNull();
        assertRejected(ofTeam("shop/b", acls(max - 1, max + 1), Set.of()), "at most 2000 ACLs");
        assertThat(apply(ofTeam("shop/b", acls(max - 1, max), Set.of())).rejection())
                .isNull();
        assertRejected(ofTeam("shop/c", Set.of(), Set.of("other-value")), "The subject other-value does not belong");
        assertRejected(ofTeam("bank", Set.of(), Set.of()), "User:bob is not a member");
    }

    private static Declared ofTeam(String owner, Set<Acl> acls, Set<String> subjects) {
        Set<String> none = Set.of();
        return new Declared(
                owner,
                "bob",
                1,
                false,
                false,
                false,
                none,
                none,
                subjects,
                none,
                new ScramChanges(),
                acls,
                Map.of(),
                Set.of(),
                Principal.user("bob"));
    }

    @Test
    void aNewUserNeedsAPassword() {
        Set<String> none = Set.of();
        assertRejected(
                new Declared(
                        "shop",
                        "admin",
                        1,
                        false,
                        false,
                        false,
                        none,
                        none,
                        none,
                        Set.of("a"),
                        new ScramChanges(),
                        acls(0, 1),
                        Map.of(),
                        Set.of(),
                        null),
                "has no password");
    }

    @Test
    void aLinkNoLongerRemovesAnAdoptedAcl() {
        CopiedAcls link = new CopiedAcls("source");
        run(entries -> link.replace(entries, acls(0, 2)));

        apply(declared("shop", acls(0, 1), Set.of()));
        run(entries -> link.replace(entries, Set.of()));

        assertThat(run(entries -> entries.get(AclSet.STORED)).all()).containsExactlyElementsOf(acls(0, 1));
    }

    @Test
    void aRetryAfterALostResponseSucceeds() {
        Declared declared = declared("shop", acls(0, 3), Set.of());
        long confirmed = run(entries -> DeclarationPlan.of(entries::get, declared, Administrators.UNCHECKED))
                .checksum();

        for (int changes : List.of(3, 0)) {
            DeclarationPlan plan =
                    run(entries -> DeclarationPlan.apply(entries, declared, Administrators.UNCHECKED, confirmed));
            assertThat(plan.rejection()).isNull();
            assertThat(plan.changes()).hasSize(changes);
        }
    }

    private void assertRejected(Declared declared, String message) {
        long before = version();
        assertThat(String.valueOf(apply(declared).rejection())).contains(message);
        assertThat(version()).isEqualTo(before);
    }

    private long version() {
        return Wait.result(store.changesSince(0)).version();
    }

    private DeclarationPlan apply(Declared declared) {
        return run(entries ->
                DeclarationPlan.apply(entries, declared, Administrators.UNCHECKED, DeclarationPlan.ANY_CHECKSUM));
    }

    private <T> T run(Function<EntryEditor, T> rule) {
        return Wait.result(store.updateEntries(rule)).result();
    }

    private static Declared declared(String owner, Set<Acl> acls, Set<String> topics) {
        return new Declared(
                owner,
                "admin",
                1,
                false,
                false,
                false,
                topics,
                Set.of(),
                Set.of(),
                Set.of(),
                new ScramChanges(),
                acls,
                Map.of(),
                Set.of(),
                null);
    }

    private static Set<Acl> acls(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> Acl.fromKey(List.of("TOPIC", "LITERAL", "topic" + i, "User:a", "*", "READ", "ALLOW")))
                .collect(Collectors.toSet());
    }
}

package io.rowlock.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.OrphanedRights.Author;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.Administrators;
import io.rowlock.broker.access.acl.CopiedAcls;
import io.rowlock.broker.access.quota.QuotaEntity;
import io.rowlock.broker.access.quota.QuotaKey;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureRules;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.security.declaration.DeclarationPlan;
import io.rowlock.broker.security.declaration.Declared;
import io.rowlock.broker.security.sasl.ScramChanges;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OrphanedRightsTest {

    private static final byte SHA_256 = ScramAlgorithm.SHA_256.code();
    private static final Acl READ =
            Acl.fromKey(List.of("TOPIC", "LITERAL", "orders", "User:bob", "*", "READ", "ALLOW"));

    private final InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());
    private final CopiedAcls link = new CopiedAcls("source");

    @BeforeEach
    void createBob() {
        run(entries -> {
            FeatureRules.raise(entries, FeatureLevels.SUPPORTED);
            return true;
        });
        assertThat(create(Author.NONE)).isEmpty();
    }

    @Test
    void onlyItsAuthorReplacesACredentialAndOnlyForMinutes() {
        run(entries -> AclRules.create(entries, List.of(READ)));
        delete(new Author("User:terraform", 0));

        assertThat(create(new Author("User:other", 1))).contains("would inherit 1 ACL");
        assertThat(create(new Author("User:terraform", 300_000))).contains("would inherit 1 ACL");
        assertThat(create(new Author("User:terraform", 299_000))).isEmpty();
        assertThat(orphans()).isEmpty();
    }

    @Test
    void theAclsOfADeletedLinkAreNotInherited() {
        run(entries -> link.replace(entries, Set.of(READ)));
        deleteLink();
        delete(Author.NONE);
        assertThat(create(Author.NONE)).contains("would inherit 1 ACL");

        run(entries -> link.replace(entries, Set.of(READ)));
        assertThat(create(Author.NONE)).as("a new link has taken the ACL over").isEmpty();

        delete(Author.NONE);
        assertThat(orphans()).isEmpty();
        deleteLink();
        assertThat(create(Author.NONE))
                .as("the link was deleted after the user")
                .contains("would inherit 1 ACL");
    }

    @Test
    void anAclThatItsLinkRemovesIsNoOrphan() {
        run(entries -> link.replace(entries, Set.of(READ)));
        delete(Author.NONE);
        run(entries -> link.replace(entries, Set.of()));

        assertThat(create(Author.NONE)).isEmpty();
    }

    @Test
    void declaredRightsAreGrantedAgainOnlyWithTheirUser() {
        declare(Set.of("bob"), true);
        declare(Set.of(), true);
        declare(Set.of(), true);
        assertThat(create(Author.NONE)).contains("would inherit 2 ACLs or quotas");

        declare(Set.of("bob"), true);
        assertThat(orphans()).isEmpty();

        declare(Set.of(), false);
        assertThat(create(Author.NONE)).isEmpty();
    }

    private void declare(Set<String> users, boolean withRights) {
        ScramChanges passwords = new ScramChanges();
        users.forEach(user -> passwords.upsert(user, SHA_256, 8192, new byte[64], new byte[32]));
        Declared.Quota quota = new Declared.Quota(
                QuotaEntity.of(Map.of(QuotaEntity.USER, QuotaEntity.part("bob"))),
                QuotaKey.named("producer_byte_rate").orElseThrow());
        Set<String> none = Set.of();
        Declared declared = new Declared(
                "shop",
                "admin",
                1,
                false,
                false,
                false,
                none,
                none,
                none,
                users,
                passwords,
                withRights ? Set.of(READ) : Set.of(),
                withRights ? Map.of(quota, 1024.0) : Map.of(),
                Set.of(),
                null);
        DeclarationPlan plan = run(entries ->
                DeclarationPlan.apply(entries, declared, Administrators.UNCHECKED, DeclarationPlan.ANY_CHECKSUM));
        assertThat(plan.rejection()).isNull();
    }

    private void deleteLink() {
        run(entries -> {
            link.release(entries);
            return true;
        });
    }

    private List<List<String>> orphans() {
        return run(entries -> entries.get(OrphanedRights.KIND).of("bob", entries.get(AclSet.STORED)));
    }

    /** Returns the reason for a rejection. */
    private String create(Author author) {
        ScramChanges changes = new ScramChanges(author);
        changes.upsert("bob", SHA_256, 8192, new byte[64], new byte[32]);
        return apply(changes);
    }

    private void delete(Author author) {
        ScramChanges changes = new ScramChanges(author);
        changes.delete("bob", SHA_256);
        assertThat(apply(changes)).isEmpty();
    }

    private String apply(ScramChanges changes) {
        return run(entries -> changes.applyTo(entries)).values().stream()
                .filter(result -> result.error() != ErrorCode.NONE)
                .map(result -> String.valueOf(result.message()))
                .collect(Collectors.joining());
    }

    private <T> T run(Function<EntryEditor, T> rule) {
        return Wait.result(store.updateEntries(rule)).result();
    }
}

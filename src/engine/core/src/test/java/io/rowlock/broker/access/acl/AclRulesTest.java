package io.rowlock.broker.access.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AclRulesTest {

    private static final AclFilter ALL = new AclFilter(null, null, false, null, null, null, null, null);

    private final InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());

    @Test
    void aChangeBeyondALimitHasNoEffect() {
        run(entries -> AclRules.create(entries, acls(0, AclRules.MAX_ACLS - 1)));
        assertThat(run(entries -> AclRules.create(entries, acls(-2, 0))).error())
                .isEqualTo(ErrorCode.POLICY_VIOLATION);
        assertThat(run(entries -> AclRules.create(entries, acls(-1, 5))).acls()).isEqualTo(acls(-1, 0));

        AclFilter one = new AclFilter(null, null, false, "topic-7", null, null, null, null);
        List<AclRules.Result> results = run(entries -> AclRules.delete(entries, List.of(ALL, one)));
        assertThat(results)
                .extracting(AclRules.Result::error)
                .containsExactly(ErrorCode.INVALID_REQUEST, ErrorCode.NONE);
        assertThat(stored()).isEqualTo(AclRules.MAX_ACLS - 1);
    }

    private <T> T run(Function<EntryEditor, T> rule) {
        return Wait.result(store.updateEntries(rule)).result();
    }

    private int stored() {
        return run(entries -> entries.get(AclSet.STORED)).all().size();
    }

    private static List<Acl> acls(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> new Acl(
                        ResourceType.TOPIC,
                        PatternType.LITERAL,
                        "topic-" + i,
                        "User:a",
                        "*",
                        AclOperation.READ,
                        Permission.ALLOW))
                .toList();
    }
}

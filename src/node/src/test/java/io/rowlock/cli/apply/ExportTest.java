package io.rowlock.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.security.sasl.SaslBroker;
import io.rowlock.cli.CommandRun;
import io.rowlock.testkit.tier.SafetyTier;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

@SafetyTier
class ExportTest extends OnAFreshNode {

    private static final List<String> ODD_NAMES = List.of(
            "no",
            "007",
            "1e3",
            "null",
            "~",
            "*",
            "<<",
            " a: b #c ",
            "x\n---\nkind: y",
            "'\"\\",
            "\u001b[2J",
            "CN=a,O=b",
            "gr\u00fc\u00dfe \ud83d\ude00",
            "{{ .Values }}",
            "2026-01-31",
            "\ufffd\u2028");

    @Test
    void anExportRebuildsTheClusterAndOddNamesStayText() throws Exception {
        run(
                "topic create no 007 1e3 true Mixed_Case 2026-01-31 -p 2 -c retention.ms=-1 -c cleanup.policy=compact,delete");
        run("topic create empty-policy -c cleanup.policy= -c min.cleanable.dirty.ratio=0.0001");
        for (String name : ODD_NAMES) {
            run(
                    "acl create --operation read,describe --deny --prefixed",
                    "--principal=User:" + name,
                    "--group=" + name.replace("*", "&"));
            run("quota set request_percentage=12.5", "--principal=" + name.replace("*", "**"));
            run("quota set producer_byte_rate=10000000000", "--client-id=" + name.replace("*", "**"), "--default=user");
        }
        run("acl create --principal User:* --operation alter --cluster --host 10.0.0.0/8");
        run("acl create --principal bob --operation two-phase-commit,write --transactional-id *");
        run("quota set --ip ::1 connection_creation_rate=5");
        String export = run("export");
        assertThat(export).matches("[ -~\n]*").contains("kind: KafkaUser", "kind: AccessRules", "kind: ClientQuota");

        unchangedBy(0, export, "--check");
        unchangedBy(0, run("export --json"), "--check");
        try (SaslBroker other = start("other")) {
            Supplier<CommandRun> admin = () -> as(other, "admin", SaslBroker.password("admin"));
            admin.get().input(export).run("apply --yes -f -");

            for (String listing : List.of("topic list", "acl list", "quota list")) {
                assertThat(admin.get().run(listing).out()).isEqualTo(run(listing));
            }
            assertThat(withoutIds(admin.get().run("export").out())).isEqualTo(withoutIds(export));
        }
    }

    private static String withoutIds(String export) {
        return export.replaceAll("topicId: .*", "");
    }

    @Test
    void anEmptyExportCanBeApplied() {
        unchangedBy(0, run("export --only topics"));
        assertThat(as("admin").start("export --only users").expect(2).err()).contains("topics, rights or schemas");
    }
}

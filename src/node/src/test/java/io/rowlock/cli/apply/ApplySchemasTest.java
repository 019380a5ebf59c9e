package io.rowlock.cli.apply;

import static io.rowlock.cli.apply.Yaml.own;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.schema.LocalRegistry;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.Test;

@SafetyTier
class ApplySchemasTest extends OnAFreshNode {

    private static final String MONEY = record("Money", "{\"name\":\"cents\",\"type\":\"long\"}");
    private static final String ORDER = own(
            "Schema",
            "order",
            "subject: orders-value, references: [{name: Money, resource: money}], schema: '"
                    + record("Order", "{\"name\":\"price\",\"type\":\"Money\"}") + "'");

    private static String record(String name, String fields) {
        return "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[" + fields + "]}";
    }

    private static String money(String text, String more) {
        return own("Schema", "money", "schema: '" + text + "'" + more);
    }

    @Test
    void schemasAreRegisteredOnceAndInTheOrderOfTheirReferences() throws Exception {
        try (LocalRegistry registry = new LocalRegistry()) {
            String url = "--registry-url=" + registry.url();
            String yaml = ORDER + money(MONEY, ", compatibility: FULL");
            unchangedBy(5, yaml, url, "--check");
            assertThat(run("schema list", url)).isEmpty();
            apply(yaml, url);
            assertThat(unchangedBy(0, yaml, url).out()).isEmpty();

            String incompatible = ORDER + money(record("Money", ""), "") + Yaml.topic("orders", "");
            assertThat(unchangedBy(1, incompatible, url).err()).contains("<stdin>:9: The schema is not compatible");
            assertThat(unchangedBy(2, own("Schema", "new", "schema: '{'"), url).err())
                    .contains("<stdin>:4: The schema is invalid");
            assertThat(unchangedBy(1, yaml, url, "--owner=other").err()).contains("belongs to the owner default");

            apply(Yaml.NOTHING, url);
            assertThat(run("schema list", url)).containsPattern("money +1").containsPattern("orders-value +1");
        }
    }

    @Test
    void anExportHasTheOlderVersionsThatOthersReferTo() throws Exception {
        try (LocalRegistry source = new LocalRegistry();
                LocalRegistry target = new LocalRegistry()) {
            String from = "--registry-url=" + source.url();
            apply(ORDER + money(MONEY, ", compatibility: NONE"), from);
            apply(money(record("Money", "{\"name\":\"euros\",\"type\":\"int\"}"), ""), from);
            as("admin")
                    .input("syntax = \"proto3\";\nmessage A {\n  string b = 1;\n}\n")
                    .run("schema register", "a/b: #c", "-", from);
            String export = run("export --only schemas", from);

            unchangedBy(0, export, from, "--check");
            String to = "--registry-url=" + target.url();
            apply(export, to);
            assertThat(run("export --only schemas", to)).isEqualTo(export).contains("cents", "euros", "schema: |");
        }
    }
}

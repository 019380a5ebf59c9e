package io.rowlock.cli.apply;

import static io.rowlock.cli.apply.Yaml.NOTHING;
import static io.rowlock.cli.apply.Yaml.allowing;
import static io.rowlock.cli.apply.Yaml.own;
import static io.rowlock.cli.apply.Yaml.topic;
import static io.rowlock.cli.apply.Yaml.user;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.CommandRun;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.Test;

/** The user bob applies files as a member of the team shop. */
@SafetyTier
class ApplyTeamsTest extends OnAFreshNode {

    private static final int DENIED = 4;
    private static final String TEAM = own("Team", "shop", "members: [bob], topics: [shop.*, orders], groups: [shop]");
    private static final String OWN =
            topic("shop.orders", "partitions: 2") + user("app", allowing("shop.orders", "Read"));

    private static String rule(String fields) {
        return own("AccessRules", "rules", "principal: 'User:app', acls: [{" + fields + "}]");
    }

    private static String needs(String service, String spec) {
        return own("ServiceNeeds", service, "serviceAccount: " + service + ", " + spec);
    }

    private CommandRun asTeam(String owner, String yaml, String... options) {
        return as("bob").input(yaml).start("apply --yes -f - --owner " + owner, options);
    }

    private void assertDenied(String owner, String yaml, String message) {
        assertThat(unchangedBy(as("bob"), DENIED, yaml, "--owner=" + owner, "--take-over", "--revision=9")
                        .err())
                .contains(message);
    }

    @Test
    void aMemberChangesOnlyWhatBelongsToItsTeam() {
        run("acl create --principal bob --operation all --topic shop. --prefixed");
        apply(own(
                "AccessRules",
                "old",
                "principal: 'User:bob', acls: [{resource: {type: user, name: '*'}, operations: [All]}]"));
        assertDenied("shop", OWN, "DESCRIBE on the cluster");
        assertThat(unchangedBy(1, TEAM, "--owner=shop").err()).contains("Declare the team with another --owner");
        apply(TEAM, "--owner=platform");
        unchangedBy(0, run("export"), "--check", "--take-over");

        asTeam("shop/checkout", OWN, "--revision=1").expect(0);
        unchangedBy(as("bob"), 0, OWN, "--owner=shop/checkout", "--check");
        assertThat(run("acl list --principal app")).contains("shop.orders");

        for (String owner : new String[] {"platform", "shopping", "default"}) {
            assertDenied(owner, NOTHING, "DESCRIBE on the cluster");
        }
        for (String resource : new String[] {
            "type: topic, name: salaries",
            "type: topic, name: shop, patternType: prefix",
            "type: topic, name: orders, patternType: prefix",
            "type: topic, name: '*'",
            "type: group, name: shop.orders",
            "type: cluster"
        }) {
            assertDenied(
                    "shop",
                    rule("resource: {" + resource + "}, operations: [Describe]"),
                    "does not belong to the team");
        }
        assertDenied("shop", rule("resource: {type: user, name: 'Team:shop'}, operations: [Alter]"), "does not belong");
        assertDenied("shop", rule("resource: {type: topic, name: orders}, operations: [All]"), "may grant All");
        assertDenied("shop", rule("resource: {type: topic, name: orders}, operations: [Read], type: deny"), "a DENY");
        assertDenied("shop", user("admin", "authentication: {type: scram-sha-512}"), "passwords and quotas");
        assertDenied("shop", user("app", "quotas: {producerByteRate: 1}"), "passwords and quotas");
        run("acl create --principal bob --operation describe --topic salaries");
        assertDenied("shop", topic("salaries", ""), "The topic salaries does not belong to the team shop");

        asTeam("shop", OWN, "--take-over").expect(0);
        asTeam("shop", NOTHING).expect(0);
        assertThat(run("acl list --principal app")).doesNotContain("shop.orders");

        apply(NOTHING, "--owner=platform");
        assertDenied("shop", NOTHING, "DESCRIBE on the cluster");
    }

    @Test
    void theGrantsOfATeamEndWithItsResource() {
        apply(team("members: [bob, carol], topics: [shop.*, orders, stock, prices]"), "--owner=platform");
        asTeam("shop/a", user("app", allowing("shop.orders", "Read")) + user("bob", allowing("shop.orders", "Read")))
                .expect(0);
        asTeam("shop/b", user("sales", allowing("orders", "Read")) + user("depot", allowing("stock", "Read")))
                .expect(0);
        asTeam("shop/c", user("quotes", allowing("prices", "Read"))).expect(0);
        String deny = rule("resource: {type: topic, name: orders}, operations: [Write], type: deny");
        apply(deny + user("auditor", allowing("salaries", "Read")), "--owner=shop/admin");
        run("acl create --principal reporter --operation read --topic orders");

        String bank = own("Team", "bank", "members: [dave], topics: [orders]");
        String moved = team("members: [bob, carol], topics: [shop.*, stock, prices]") + bank;
        assertThat(unchangedBy(5, moved, "--owner=platform", "--check").out())
                .containsPattern("delete .*User:sales .*Topic:orders.* granted by shop/b");
        apply(moved, "--owner=platform");
        assertThat(run("acl list")).doesNotContain("User:sales").contains("User:depot", "User:reporter", "deny");
        assertDenied("shop/b", user("sales", allowing("orders", "Read")), "does not belong to the team");

        apply(team("members: [carol], topics: [shop.*, stock, prices]"), "--owner=platform");
        assertThat(run("acl list")).doesNotContain("User:bob").contains("User:app", "User:depot");
        assertThat(unchangedBy(2, team("members: [], topics: [stock]"), "--owner=platform")
                        .err())
                .contains("has no member");

        String kept = team("members: [carol], topics: [shop.*, prices]")
                + own(
                        "ServiceNeeds",
                        "depot",
                        "user: depot, acls: [{resource: {type: topic, name: stock}, operations: [Read]}]");
        assertThat(unchangedBy(1, kept, "--owner=platform").err()).contains("--take-over");
        apply(kept, "--owner=platform", "--take-over");
        assertThat(run("acl list")).contains("User:depot");

        run("acl delete --principal carol --yes");
        apply(NOTHING, "--owner=platform");
        assertThat(run("acl list"))
                .doesNotContain("User:quotes", "shop.orders")
                .contains("User:auditor", "User:reporter", "deny");
    }

    private static String team(String spec) {
        return own("Team", "shop", spec);
    }

    @Test
    void aMemberNeitherEscapesNorRemovesWhatAnAdministratorHasSet() {
        apply(TEAM + topic("shop.audit", "") + user("auditor", allowing("shop.audit", "Read")), "--owner=platform");
        run("acl create --principal reporter --operation read --topic shop.orders");
        run("acl create --principal bob --deny --operation read --topic shop.salaries");

        assertDenied("shop", topic("shop.audit", ""), "belongs to the owner platform");
        assertDenied("shop", user("auditor", allowing("shop.audit", "Read")), "It already exists");
        assertDenied("shop", user("reporter", allowing("shop.orders", "Read")), "It already exists");
        assertDenied("shop", user("app", allowing("shop.salaries", "Read")), "denied to you");
        String wide = "resource: {type: topic, name: shop.s, patternType: prefix}, operations: ";
        assertDenied("shop", rule(wide + "[Read]"), "denied to you");
        asTeam("shop", rule(wide + "[Write]")).expect(0);

        apply(rule("resource: {type: topic, name: shop.x}, operations: [Read], type: deny"), "--owner=shop/a");
        assertDenied("shop/a", NOTHING, "only an administrator may delete");
        apply(user("app", "quotas: {producerByteRate: 1}"), "--owner=shop/b");
        assertDenied("shop/b", NOTHING, "a quota that only an administrator may delete");

        run("acl create --principal bob --host 127.0.0.1 --operation all --topic local");
        assertDenied("shop", user("app", allowing("local", "Read")), "must name the same one");
    }

    @Test
    void servicesShareTheTopicsAndAclsThatTheyNeed() {
        apply(TEAM + topic("orders", "partitions: 3, config: {retention.ms: 30d}"), "--owner=platform");
        String file = needs(
                "checkout",
                "topics: [{name: orders}, {name: payments}, {name: shop.letters, partitionsOf: orders, config: {retention.ms: -1}}],"
                        + " acls: [{resource: {type: topic, name: orders}, operations: [Write]},"
                        + " {resource: {type: topic, name: payments}, operations: [Write]}]");
        assertThat(unchangedBy(2, file).err()).contains("needs a namespace. Pass --namespace");

        CommandRun waiting = asTeam("shop/a", file, "--namespace=prod").expect(DENIED);
        assertThat(waiting.out()).contains("partitions=3 retention.ms=-1").doesNotContain("payments");
        assertThat(waiting.err())
                .contains(
                        "Missing: ALLOW WRITE on LITERAL Topic:payments for User:system:serviceaccount:prod:checkout");
        unchangedBy(as("bob"), 5, file, "--owner=shop/a", "--namespace=prod", "--check");

        run("acl create --principal system:serviceaccount:prod:checkout --operation write --topic pay --prefixed");
        unchangedBy(as("bob"), 0, file, "--owner=shop/a", "--namespace=prod");
        unchangedBy(as("bob"), 0, file, "--owner=shop/b", "--namespace=prod");
        unchangedBy(as("bob"), 0, NOTHING, "--owner=shop/b");
        assertThat(run("topic describe orders")).contains("2592000000");

        asTeam("shop/a", file + topic("shop.letters", "partitions: 3"), "--namespace=prod")
                .expect(0);
        assertThat(run("topic describe shop.letters")).containsPattern("retention.ms\\W+-1");
        asTeam("shop/a", NOTHING).expect(0);
        assertThat(run("acl list --principal system:serviceaccount:prod:checkout"))
                .doesNotContain("orders");

        assertThat(unchangedBy(2, needs("a", "unresolved: ['Channel b: it has no group.']"))
                        .err())
                .contains("the file is incomplete: Channel b");
        assertThat(unchangedBy(
                                2,
                                own("Team", "a", "members: [a], topics: [shop*]")
                                        + own("Team", "b", "members: [b], topics: [shopping]"))
                        .err())
                .contains("gives Topic:shopping to the team b", "gives Topic:shop* to the team a");
    }
}

package io.rowlock.cli.apply;

import static io.rowlock.cli.apply.Yaml.NOTHING;
import static io.rowlock.cli.apply.Yaml.allowing;
import static io.rowlock.cli.apply.Yaml.topic;
import static io.rowlock.cli.apply.Yaml.user;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.CommandRun;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

@SafetyTier
class ApplyRightsTest extends OnAFreshNode {

    private static final String SCRAM = "authentication: {type: scram-sha-512}, ";
    private static final String ALICE =
            user("alice", SCRAM + allowing("orders", "Read, Write") + ", quotas: {producerByteRate: 1024}");

    private String secrets(String file, String password) throws IOException {
        Path path = directory.resolve("secrets").resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, password);
        return "--secrets-dir=" + directory.resolve("secrets");
    }

    @Test
    void aPasswordIsWrittenOnlyIfItDiffers() throws IOException {
        assertThat(unchangedBy(1, ALICE).err()).contains("<stdin>:4: The user alice is new, and needs a password");
        unchangedBy(5, ALICE, "--check");

        String secrets = secrets("alice/password", "\ufefffirst p\u00e4ss\r\n");
        apply(ALICE, secrets);
        as(broker, "alice", "first p\u00e4ss").run("topic list");
        unchangedBy(0, ALICE, secrets);
        assertThat(unchangedBy(0, ALICE).err()).contains("neither compared nor changed");

        secrets("alice/password", "second");
        unchangedBy(5, ALICE, secrets, "--check");
        CommandRun change = apply(ALICE, secrets);
        assertThat(change.out() + change.err())
                .containsPattern("update +user +alice +password")
                .doesNotContain("second");
        for (String mechanism : List.of("scram-sha-256", "scram-sha-512")) {
            as(broker, "alice", "second").run("topic list --sasl-mechanism", mechanism);
            as(broker, "alice", "first p\u00e4ss")
                    .start("topic list --sasl-mechanism", mechanism)
                    .expect(4);
        }
        unchangedBy(0, ALICE, secrets);
    }

    @Test
    void aReferencedPasswordMustExistAndBeOneLine() throws IOException {
        String yaml = user(
                "alice",
                "authentication: {type: scram-sha-512, password: {valueFrom: {secretKeyRef: {name: shop, key: pw}}}}");
        assertThat(unchangedBy(2, yaml).err()).contains("DIR/shop/pw", "--secrets-dir");
        assertThat(unchangedBy(2, yaml, secrets("shop/other", "x")).err()).contains("shop/pw, which does not exist");
        for (String invalid : List.of("", "hunter2\nhunter3\n", "h".repeat(4_097))) {
            assertThat(unchangedBy(2, yaml, secrets("shop/pw", invalid)).err())
                    .contains("must be one line")
                    .doesNotContain("hunter");
        }
        apply(yaml, secrets("shop/pw", "h".repeat(4_096)));
        unchangedBy(0, yaml, "--check");
    }

    @Test
    void onlyTheOwnersObjectsArePruned() throws IOException {
        String secrets = secrets("alice/password", "secret");
        apply(ALICE, secrets, "--owner=shop");
        apply(user("carol", allowing("carols", "Read")), "--owner=billing");
        run("acl create --principal alice --operation read --topic manual");
        run("quota set --principal alice consumer_byte_rate=77");

        long before = metadataVersion();
        apply(NOTHING, "--owner=shop");

        assertThat(metadataVersion()).as("one transaction").isEqualTo(before + 1);
        assertThat(run("user list")).contains("admin", "bob").doesNotContain("alice");
        assertThat(run("acl list")).contains("manual", "carols").doesNotContain("orders");
        assertThat(run("quota list")).contains("consumer_byte_rate").doesNotContain("producer_byte_rate");
        unchangedBy(0, NOTHING, "--owner=shop");
    }

    @Test
    void filesWithoutAnOwnerDeleteNothingOfEachOther() throws IOException {
        apply(ALICE, secrets("alice/password", "secret"));
        String other = user("carol", allowing("carols", "Read"));

        assertThat(apply(other).err()).contains("stay in effect", "--owner default");

        assertThat(run("user list")).contains("alice");
        assertThat(run("acl list")).contains("orders", "carols");
        assertThat(run("quota list")).contains("producer_byte_rate");
        unchangedBy(0, other, "--check");
        apply(other, "--owner=default");
        assertThat(run("acl list")).contains("carols").doesNotContain("orders");
    }

    @Test
    void theCallerDoesNotDeleteItsOwnUser() {
        apply(run("export --only rights"));
        assertThat(apply(NOTHING, "--owner=default").out())
                .containsPattern("release +user +admin")
                .containsPattern("delete +user +bob");
        assertThat(run("user list")).contains("admin").doesNotContain("bob");
    }

    @Test
    void anObjectMovesToAnotherOwnerOnlyOnRequest() {
        run("acl create --principal carol --operation read --topic orders");
        String yaml = user("carol", allowing("orders", "Read"));
        assertThat(unchangedBy(0, yaml, "--check").out())
                .as("a new owner is no drift")
                .contains("adopt");
        apply(yaml + topic("orders", ""), "--owner=old");

        for (String contested : List.of(yaml, topic("orders", ""))) {
            assertThat(unchangedBy(1, contested, "--owner=new").err()).contains("belongs to the owner old");
        }
        apply(yaml, "--owner=new", "--take-over");
        apply(NOTHING, "--owner=old");
        assertThat(run("acl list")).contains("carol");
        apply(NOTHING, "--owner=new");
        assertThat(run("acl list")).isEmpty();
    }

    @Test
    void aLowerRevisionIsRejectedUnlessItIsAReset() {
        String granted = user("carol", allowing("orders", "Read")) + topic("late", "");
        apply(NOTHING, "--revision=5");
        assertThat(unchangedBy(1, granted, "--revision=4").err()).contains("lower than the applied revision 5");
        unchangedBy(0, NOTHING, "--revision=5");
        unchangedBy(0, NOTHING, "--revision=9", "--check");
        apply(granted, "--revision=5");
        apply(NOTHING);
        unchangedBy(1, granted, "--revision=4");
        apply(NOTHING, "--revision=1", "--owner=other");

        apply(granted, "--revision=2", "--reset-revision");
        unchangedBy(1, NOTHING, "--revision=1");
        apply(granted, "--reset-revision");
        apply(NOTHING, "--revision=0");
        unchangedBy(2, NOTHING, "--revision=-1");
        assertThat(unchangedBy(1, NOTHING, "--owner=a b").err()).contains("The owner 'a b' is invalid");
    }

    @Test
    void aConfirmedPlanIsNotAppliedAfterAnotherRunHasOvertakenIt() {
        String granted = user("carol", allowing("orders", "Read")) + topic("late", "");
        CommandRun stale = as("admin").input(granted).typing("y").beforeAnswering(() -> apply(NOTHING, "--revision=2"));
        assertThat(stale.start("apply -f - --revision=1").expect(1).err())
                .contains("lower than the applied revision 2");
        assertThat(run("acl list") + run("topic list")).isEmpty();

        CommandRun outdated = as("admin")
                .input(granted)
                .typing("y")
                .beforeAnswering(() -> apply(user("dave", allowing("orders", "Read"))));
        assertThat(outdated.start("apply -f - --owner=default").expect(1).err())
                .contains("have changed since the plan");
        assertThat(run("acl list")).contains("dave").doesNotContain("carol");
    }

    @Test
    void aUserWhoMayOnlyDescribeCanCheckButNeitherChangeNorTestPasswords() throws IOException {
        String secrets = secrets("alice/password", "secret");
        apply(ALICE + topic("orders", ""), secrets);
        unchangedBy(as("bob"), 4, NOTHING, "--check");
        assertThat(as("bob").start("export").expect(4).out()).isEmpty();

        run("acl create --principal bob --operation describe,describe-configs --cluster --topic *");
        unchangedBy(as("bob"), 0, ALICE + topic("orders", ""), "--check");
        unchangedBy(as("bob"), 5, ALICE + topic("new", ""), "--check");
        unchangedBy(as("bob"), 4, ALICE, "--check", secrets);
        unchangedBy(as("bob"), 4, NOTHING);
        unchangedBy(as("bob"), 4, ALICE + topic("orders", ""), "--revision=99");

        run("acl create --principal bob --operation alter,alter-configs --cluster");
        unchangedBy(as("bob"), 4, topic("new", ""));
        as("bob").input(NOTHING).run("apply --yes -f - --owner=default");
        assertThat(run("user list")).doesNotContain("alice");
    }
}

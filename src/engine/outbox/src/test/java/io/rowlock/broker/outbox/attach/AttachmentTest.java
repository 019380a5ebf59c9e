package io.rowlock.broker.outbox.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.protocol.message.AlterDatabaseRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AttachmentTest {
    private static final DatabaseDefinition STORED = new DatabaseDefinition(
            "shop", "url", "relay", "User:shop", "tables", List.of("app"), "chart", false, "encrypted");
    private static final DatabaseLogin LOGIN = DatabaseLogin.of(STORED, "old", "of-tables");

    private static AlterDatabaseRequest request() {
        return new AlterDatabaseRequest()
                .setName("shop")
                .setUrl("url")
                .setUsername("relay")
                .setPassword("new");
    }

    @Test
    void aNewPasswordChangesNothingElse() {
        Attachment wanted = Attachment.of(request(), STORED, LOGIN);

        assertThat(wanted.changes()).containsExactly("password");
        assertThat(wanted.definition()).isEqualTo(STORED);
        assertThat(wanted.login()).isEqualTo(DatabaseLogin.of(STORED, "new", "of-tables"));
    }

    @Test
    void anEmptyValueRemovesTheStoredOne() {
        Attachment wanted = Attachment.of(request().setPrincipal("").setTableOwner(""), STORED, LOGIN);

        assertThat(wanted.login()).isEqualTo(new DatabaseLogin("shop", "url", "relay", "new", "", "", ""));
    }

    @Test
    void aStoredPasswordGoesToNoOtherUrl() {
        assertThatThrownBy(() -> Attachment.of(request().setUrl("other"), STORED, LOGIN))
                .hasMessageContaining("give the table owner tables and its password again");
    }

    @Test
    void onlyAnOperatorEndsThePauseAfterARestore() {
        DatabaseDefinition restored = STORED.withPaused(true).withCredentials("");

        assertThat(Attachment.of(request().setTableOwner(""), restored, null)
                        .definition()
                        .paused())
                .isFalse();
        assertThat(Attachment.of(request().setTableOwner("").setOwner("chart"), restored, null)
                        .definition()
                        .paused())
                .isTrue();
        assertThat(Attachment.of(request(), STORED.withPaused(true), LOGIN)
                        .definition()
                        .paused())
                .isTrue();
    }

    @Test
    void inputsHaveLimits() {
        List<String> roles =
                IntStream.range(0, 101).mapToObj(number -> "role" + number).toList();
        AlterDatabaseRequest longest = request()
                .setUrl("u".repeat(2_000))
                .setUsername("r".repeat(63))
                .setPassword("p".repeat(4_096))
                .setGrantedRoles(roles.subList(0, 100));

        assertThat(Attachment.of(longest, null, null).definition().grantedRoles())
                .hasSize(100);
        assertThat(List.of(
                        request().setUrl("u".repeat(2_001)),
                        request().setUrl("a\nb"),
                        request().setUsername(""),
                        request().setUsername("r".repeat(64)),
                        request().setPassword("p".repeat(4_097)),
                        request().setPassword("a\0b"),
                        request().setTableOwnerPassword("unused"),
                        request().setGrantedRoles(roles)))
                .allSatisfy(invalid -> assertThatThrownBy(() -> Attachment.of(invalid, null, null))
                        .isInstanceOf(DatabaseException.class));
    }
}

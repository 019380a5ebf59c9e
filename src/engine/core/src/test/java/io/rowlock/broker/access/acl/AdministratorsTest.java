package io.rowlock.broker.access.acl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AdministratorsTest {

    private static boolean remain(boolean superUsersOnly, String user) {
        Acl alter = Acl.fromKey(List.of("CLUSTER", "LITERAL", "kafka-cluster", "User:ops", "*", "ALTER", "ALLOW"));
        Authorizer.Settings settings = new Authorizer.Settings(Set.of("User:admin"), false);
        return new Administrators(settings, true, superUsersOnly, "admin", null, true)
                .remain(Set.of(user), List.of(alter));
    }

    @Test
    void aclsDoNotCountWhileOnlySuperUsersAreServed() {
        assertThat(remain(false, "ops")).isTrue();
        assertThat(remain(true, "ops")).isFalse();
        assertThat(remain(true, "admin")).isTrue();
    }
}

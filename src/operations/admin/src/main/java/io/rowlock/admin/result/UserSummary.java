package io.rowlock.admin.result;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.Users;
import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.util.List;

/** A user that has a password. */
@Schema(name = "User")
public record UserSummary(String name, List<String> mechanisms) implements Result {

    /** Returns them by name. */
    public static List<UserSummary> list(AdminSession session) {
        return Users.list(session).entrySet().stream()
                .map(user -> new UserSummary(
                        user.getKey(),
                        user.getValue().stream()
                                .map(ScramAlgorithm::mechanismName)
                                .toList()))
                .toList();
    }
}

package io.rowlock.node.config;

import io.rowlock.broker.security.Principal;
import io.rowlock.broker.security.sasl.InitialUser;
import io.smallrye.config.SmallRyeConfig;
import org.jspecify.annotations.Nullable;

/** Reads the settings of the first administrator. */
final class Administrator {

    static final String USERNAME = "rowlock.security.admin.username";
    static final String PASSWORD = "rowlock.security.admin.password";

    private Administrator() {}

    /** Returns null if neither setting has a value. */
    static @Nullable InitialUser read(SmallRyeConfig config) {
        String name = config.getOptionalValue(USERNAME, String.class).orElse("");
        String password = config.getOptionalValue(PASSWORD, String.class).orElse("");
        if (name.isEmpty() && password.isEmpty()) {
            return null;
        }
        if (name.isEmpty() || password.isEmpty()) {
            throw new InvalidConfigException(
                    (name.isEmpty() ? USERNAME : PASSWORD) + " is not set: set both the username and the password.");
        }
        // The name joins super.users, where a semicolon separates users and ANONYMOUS is every client without a login.
        if (name.contains(";") || name.equals(Principal.ANONYMOUS.name())) {
            throw ValueParser.invalid(USERNAME, name, "a name other than ANONYMOUS, without a semicolon");
        }
        try {
            return new InitialUser(name, password);
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigException(USERNAME + " or " + PASSWORD + " is invalid: " + e.getMessage() + ".");
        }
    }
}

package io.rowlock.node.config;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.ports.settings.InvalidConfigException;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** Reads the settings of the first administrator. */
final class Administrator {

    private static final String USERNAME = NodeKeys.ADMIN_USERNAME.name();
    private static final String PASSWORD = NodeKeys.ADMIN_PASSWORD.name();

    private Administrator() {}

    /** Returns null if neither setting has a value. */
    static @Nullable InitialUser read(Config config) {
        String name = NodeKeys.ADMIN_USERNAME.read(config);
        String password = NodeKeys.ADMIN_PASSWORD.read(config);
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

package io.rowlock.node.drill;

import io.rowlock.cli.session.Connection;
import java.util.Map;
import java.util.UUID;

/** The administrator of one drill's node. Other users of the machine can reach that node, which has production's records. */
final class DrillLogin {

    private static final String PROTOCOL = "SASL_PLAINTEXT";
    private static final String MECHANISM = "SCRAM-SHA-256";

    /** Random, because a user of the backup would keep its password. */
    private final String user = "drill-" + UUID.randomUUID().toString().substring(0, 8);

    private final String password = UUID.randomUUID().toString();

    /** The node's settings, as variables, because other users can see a command line. */
    Map<String, String> variables() {
        return Map.of(
                "ROWLOCK_LISTENERS_CLIENT_PROTOCOL", PROTOCOL,
                "ROWLOCK_SECURITY_ADMIN_USERNAME", user,
                "ROWLOCK_SECURITY_ADMIN_PASSWORD", password);
    }

    Map<String, String> clientProperties(String address) {
        return Map.of(
                Connection.BOOTSTRAP_SERVERS,
                address,
                Connection.PROTOCOL,
                PROTOCOL,
                "sasl.mechanism",
                MECHANISM,
                Connection.JAAS_CONFIG,
                "ScramLoginModule required username=\"" + user + "\" password=\"" + password + "\";");
    }

    String instructions() {
        return "Log in as " + user + " with the password " + password + ", over " + PROTOCOL + " with " + MECHANISM
                + ".";
    }
}

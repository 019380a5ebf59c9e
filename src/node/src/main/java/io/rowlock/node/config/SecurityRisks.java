package io.rowlock.node.config;

import io.rowlock.http.HttpSettings;
import java.util.ArrayList;
import java.util.List;

/** The choices in a secured node's settings that leave a port unprotected. {@code rowlock doctor} lists them as risks. */
public final class SecurityRisks {

    private SecurityRisks() {}

    /** Empty for a node without logins, because the cluster reports that risk once. */
    public static List<String> of(NodeSettings settings) {
        List<ListenerSettings> clients = settings.listeners(false);
        if (clients.stream().noneMatch(ListenerSettings::authenticates)) {
            return List.of();
        }
        List<String> risks = new ArrayList<>();
        for (ListenerSettings listener : clients) {
            String name = "Listener " + listener.name() + " of node " + settings.nodeId();
            if (listener.isOpen()) {
                risks.add(name + " admits other machines without a login. Secure it, and remove "
                        + NodeKeys.SECURITY_OPEN.name() + ".");
            } else if (!listener.protocol().usesTls() && !Hosts.isLoopback(listener.host())) {
                risks.add(name + " sends records over the network in clear text. Set its protocol to SASL_SSL.");
            }
        }
        if (Boolean.FALSE.equals(settings.http().metricsLogin())) {
            risks.add("The metrics of node " + settings.nodeId() + " name topics and groups without a login. Remove "
                    + HttpSettings.METRICS_LOGIN + ".");
        }
        return List.copyOf(risks);
    }
}

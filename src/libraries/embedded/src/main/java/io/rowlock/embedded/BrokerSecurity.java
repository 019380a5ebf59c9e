package io.rowlock.embedded;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The users, ACLs and TLS key that the builder declared.
 *
 * @param hasOAuth whether the settings name a JWKS endpoint
 */
record BrokerSecurity(
        Map<String, InitialUser> users,
        List<Acl> acls,
        @Nullable ListenerKey key,
        boolean hasOAuth) {

    static final BrokerSecurity NONE = new BrokerSecurity(Map.of(), List.of(), null, false);

    BrokerSecurity {
        users = Map.copyOf(users);
        acls = List.copyOf(acls);
    }

    private SecurityProtocol protocol() {
        if (users.isEmpty() && !hasOAuth) {
            return key == null ? SecurityProtocol.PLAINTEXT : SecurityProtocol.SSL;
        }
        return key == null ? SecurityProtocol.SASL_PLAINTEXT : SecurityProtocol.SASL_SSL;
    }

    ListenerSecurity listener() {
        List<SaslMechanism> mechanisms = new ArrayList<>();
        if (protocol().usesSasl()) {
            mechanisms.addAll(List.of(SaslMechanism.PLAIN, SaslMechanism.SCRAM_SHA_256, SaslMechanism.SCRAM_SHA_512));
        }
        if (hasOAuth) {
            mechanisms.add(SaslMechanism.OAUTHBEARER);
        }
        return new ListenerSecurity(protocol(), mechanisms, key == null ? null : key.tls());
    }

    /** Stores the users and ACLs. Returns the metadata version that has them. */
    long store(MetadataStore store) {
        users.values().forEach(user -> Blocking.await("Storing the user " + user.name(), user.createOrReplace(store)));
        var stored = Blocking.await("Storing the ACLs", store.updateEntries(entries -> AclRules.create(entries, acls)));
        if (stored.result().error() != ErrorCode.NONE) {
            throw new EmbeddedBrokerException(
                    "The ACLs were not stored. " + stored.result().message(), null);
        }
        return stored.version();
    }

    /** The protocol and the trusted certificate, under the names of Kafka's clients. */
    Map<String, Object> clientProperties() {
        Map<String, Object> properties = new HashMap<>();
        properties.put("security.protocol", protocol().name());
        if (key != null) {
            properties.put("ssl.truststore.type", "PEM");
            properties.put("ssl.truststore.certificates", key.trustedPem());
        }
        return properties;
    }

    /** The login of a declared user, under the names of Kafka's clients. */
    Map<String, Object> loginProperties(String name) {
        InitialUser user = users.get(name);
        if (user == null) {
            throw new IllegalArgumentException("The builder declared no user " + name + ", only " + users.keySet());
        }
        return Map.of(
                "sasl.mechanism",
                SaslMechanism.SCRAM_SHA_512.mechanismName(),
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=" + quoted(name)
                        + " password=" + quoted(user.password()) + ";");
    }

    private static String quoted(String text) {
        return '"'
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }
}

package io.rowlock.node.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.gateway.Caller;
import io.rowlock.broker.gateway.RequestGateway;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.registry.rules.RegistryAccess.Right;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AclAccessTest {

    /** Allows one ACL. */
    private record Gateway(String acl) implements RequestGateway {
        @Override
        public int nodeId() {
            return 1;
        }

        @Override
        public CompletionStage<ApiMessage> send(int nodeId, Caller caller, ApiMessage request, short version) {
            throw new AssertionError("The registry sends no Kafka requests");
        }

        @Override
        public Duration throttleTime(Caller caller) {
            return Duration.ZERO;
        }

        @Override
        public boolean isAllowed(Caller caller, AclOperation operation, ResourceType type, String name) {
            return acl.equals(operation + " " + type + " " + name);
        }

        @Override
        public boolean authorize(Caller caller, AclOperation operation, ResourceType type, String name) {
            return isAllowed(caller, operation, type, name);
        }

        @Override
        public boolean isSecured() {
            return true;
        }
    }

    private static AclAccess with(String acl) {
        return new AclAccess(new Gateway(acl), new Caller(Principal.user("ada"), null));
    }

    @ParameterizedTest
    @CsvSource({
        "READ, orders-value, DESCRIBE TOPIC orders",
        "READ, orders-value-key, DESCRIBE TOPIC orders-value",
        "READ, -key, DESCRIBE TOPIC -key",
        "REGISTER, shop/money.proto, WRITE TOPIC shop/money.proto",
        "DELETE, orders-key, DELETE TOPIC orders",
        "CONFIGURE, orders-key, ALTER_CONFIGS TOPIC orders",
        "READ, '', DESCRIBE_CONFIGS CLUSTER kafka-cluster",
        "CONFIGURE, '', ALTER_CONFIGS CLUSTER kafka-cluster",
        "ADMINISTER, '', ALTER CLUSTER kafka-cluster"
    })
    void eachRightNeedsOneAcl(Right right, String subject, String acl) {
        with(acl).require(right, subject);
        assertThat(with(acl).mayRead(subject)).isEqualTo(acl.startsWith("DESCRIBE TOPIC"));
        assertThatThrownBy(() -> with("none").require(right, subject))
                .hasMessageStartingWith("User:ada needs the ACL " + acl.split(" ")[0] + " on");
    }
}

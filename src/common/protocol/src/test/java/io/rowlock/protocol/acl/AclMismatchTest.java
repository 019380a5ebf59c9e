package io.rowlock.protocol.acl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AclMismatchTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TOPIC   | LITERAL  | a       | 'User:ops '    | *               | READ  | space at the start or end
            TOPIC   | LITERAL  | a       | 'User: ops'    | *               | READ  | space at the start or end
            TOPIC   | LITERAL  | a       | ops            | *               | READ  | has no type
            TOPIC   | LITERAL  | a       | user:ops       | *               | READ  | type other than User
            TOPIC   | LITERAL  | a       | Group:ops      | *               | READ  | type other than User
            TOPIC   | LITERAL  | a       | User:          | *               | READ  | has no name
            TOPIC   | LITERAL  | a       | User:ops-*     | *               | READ  | wildcard only in User:*
            TOPIC   | LITERAL  | a       | User:CN=a, O=b | *               | READ  | space after a comma
            TOPIC   | LITERAL  | sec*    | User:ops       | *               | READ  | Use a prefix
            TOPIC   | PREFIXED | sec*    | User:ops       | *               | READ  | Use a prefix
            GROUP   | LITERAL  | sec*    | User:ops       | *               | READ  | Use a prefix
            TOPIC   | PREFIXED | *       | User:ops       | *               | READ  | is no wildcard
            TOPIC   | LITERAL  | *-dlq   | User:ops       | *               | READ  | Use a prefix
            TOPIC   | LITERAL  | a\tb    | User:ops       | *               | READ  | fits no topic
            TOPIC   | LITERAL  | a,b     | User:ops       | *               | READ  | fits no topic
            TOPIC   | LITERAL  | a.*.v1  | User:ops       | *               | READ  | fits no topic
            GROUP   | LITERAL  | 'a '    | User:ops       | *               | READ  | space at its start or end
            USER    | LITERAL  | ada     | User:ops       | *               | ALL   | has no type
            USER    | LITERAL  | User:*  | User:ops       | *               | ALL   | is no wildcard
            TOPIC   | LITERAL  | a       | User:ops       | localhost       | READ  | not the IP address
            TOPIC   | LITERAL  | a       | User:ops       | 10.0.0.*        | READ  | not the IP address
            TOPIC   | LITERAL  | a       | User:ops       | 10.0.0.7:9092   | READ  | not the IP address
            TOPIC   | LITERAL  | a       | User:ops       | 0.0.0.0         | READ  | not the IP address
            TOPIC   | LITERAL  | a       | User:ops       | ::ffff:10.0.0.7 | READ  | not the IP address
            GROUP   | LITERAL  | a       | User:ops       | *               | WRITE | has no operation WRITE
            """)
    void namesTheMistake(
            ResourceType type,
            PatternType pattern,
            String name,
            String principal,
            String host,
            AclOperation operation,
            String mistake) {
        assertThat(AclMismatch.of(type, pattern, name, principal, host, operation, Permission.DENY))
                .contains(mistake);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TOPIC   | LITERAL  | *                | User:*                         | *               | ALL
            TOPIC   | PREFIXED | .                | User:CN=*.example.com,O=Shop   | 0.0.0.0/0       | READ
            TOPIC   | LITERAL  | shop/money.proto | User:system:serviceaccount:a:b | ::1             | WRITE
            GROUP   | LITERAL  | my group         | User:CN=Doe\\, Jo,O=Shop       | 0:0:0:0:0:0:0:1 | READ
            USER    | PREFIXED | User:            | User:oidc/ada@example.com      | 2001:DB8::/32   | CREATE_TOKENS
            TOPIC   | LITERAL  | acme.Order$Line  | User:a*b                       | *               | READ
            GROUP   | LITERAL  | a*b              | User:ops                       | *               | READ
            CLUSTER | LITERAL  | kafka-cluster    | User:ops                       | 10.0.0.7        | ALTER
            """)
    void acceptsWhatCanMatch(
            ResourceType type,
            PatternType pattern,
            String name,
            String principal,
            String host,
            AclOperation operation) {
        assertThat(AclMismatch.of(type, pattern, name, principal, host, operation, Permission.DENY))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER, READ, true", "TRANSACTIONAL_ID, READ, true", "GROUP, WRITE, true", "GROUP, CREATE, false"})
    void anAllowCanMatchWithWhatItImplies(ResourceType type, AclOperation operation, boolean matches) {
        String mismatch = AclMismatch.of(type, PatternType.LITERAL, "*", "User:ops", "*", operation, Permission.ALLOW);

        assertThat(mismatch == null).isEqualTo(matches);
    }

    @Test
    void trimsPastedSpacesButNoInnerOnes() {
        assertThat(AclMismatch.trimPrincipal(" User :\u00a0Jo Doe: a\u200b\n")).isEqualTo("User:Jo Doe: a");
    }
}

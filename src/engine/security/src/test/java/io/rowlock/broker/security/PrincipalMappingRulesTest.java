package io.rowlock.broker.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.access.Principal;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrincipalMappingRulesTest {
    private static final List<String> NAMES = List.of(
            "CN=Alice,OU=Payments,O=Example", "CN=bob", "OU=Payments", "CN=a/b,O=Example", "CN=Doe\\, Jane,O=Example");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEFAULT",
                "RULE:^CN=(.*?),OU=.*$/$1/",
                "RULE:^CN=(.*?),OU=(.*?),.*$/$1@$2/L, RULE:^CN=(.*)$/$1/U,DEFAULT",
                "RULE:^CN=([a-z]{1,3})$/$1/,\n DEFAULT",
                "RULE:^CN=a\\/(.*),.*$/x\\/$1/",
                "RULE:^CN=(.*)$/$1-$2/",
                "RULE:^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/L"
            })
    void mapsAsKafkaDoes(String rules) {
        for (String name : NAMES) {
            assertThat(PrincipalMappingRules.parse(rules).map(name).map(Principal::name))
                    .as(name)
                    .isEqualTo(kafkasName(rules, name));
        }
    }

    private static Optional<String> kafkasName(String rules, String name) {
        try {
            return Optional.of(SslPrincipalMapper.fromRules(rules).getName(name));
        } catch (IOException noMatchingRule) {
            return Optional.empty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "default", "RULE:a/b", "RULE:a/b/X", "DEFAULT,,DEFAULT", "RULE:(/b/"})
    void rejectsMalformedRules(String rules) {
        assertThatThrownBy(() -> PrincipalMappingRules.parse(rules)).isInstanceOf(IllegalArgumentException.class);
    }
}

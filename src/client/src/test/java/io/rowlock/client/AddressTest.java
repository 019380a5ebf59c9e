package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressTest {

    @ParameterizedTest
    @CsvSource({
        "broker:9092, broker",
        "PLAINTEXT://broker:9092, broker",
        "plaintext://my_broker.example:9092, my_broker.example",
        "MY_LISTENER-1://127.0.0.1:9092, 127.0.0.1",
        "[::1]:9092, ::1",
        "::1:9092, ::1",
        "PLAINTEXT://[fe80::1%eth0]:9092, fe80::1%eth0",
        ":9092, localhost",
        "PLAINTEXT://:9092, localhost"
    })
    void acceptsTheFormsOfKafkasClient(String text, String host) {
        assertThat(Address.of(text)).isEqualTo(new Address(host, 9092));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"broker", "9092", "PLAINTEXT://broker", "broker:0", "broker:65536", "[::1:9092", "broker:9092/"})
    void rejectsOtherFormsByValue(String text) {
        assertThatThrownBy(() -> ClientConfig.of(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + text + "'");
    }

    @Test
    void eachEntryOfAListMayHaveAPrefix() {
        assertThat(ClientConfig.of(" PLAINTEXT://a:1 , b:2,PLAINTEXT://c:3,").bootstrap())
                .containsExactly(new Address("a", 1), new Address("b", 2), new Address("c", 3));
    }

    @Test
    void recognizesPrefixesThatAskForSecurity() {
        assertThat(Address.namesSecureProtocol("SASL_SSL://a:1")).isTrue();
        assertThat(Address.namesSecureProtocol("ssl://a:1")).isTrue();
        assertThat(Address.namesSecureProtocol("PLAINTEXT://ssl:1")).isFalse();
    }
}

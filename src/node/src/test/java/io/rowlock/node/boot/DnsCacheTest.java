package io.rowlock.node.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Security;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DnsCacheTest {

    private static final String NEGATIVE = "networkaddress.cache.negative.ttl";
    private static final String NEGATIVE_FLAG = "sun.net.inetaddr.negative.ttl";

    private final String original = Security.getProperty(NEGATIVE);

    @AfterEach
    void restore() {
        Security.setProperty(NEGATIVE, original);
        System.clearProperty(NEGATIVE_FLAG);
    }

    @ParameterizedTest
    @CsvSource({"10, , 1", "10, 10, 10", "60, , 60", "0, 5, 0"})
    void shortensTheCacheUnlessTheOperatorChoseATime(String inFile, @Nullable String flag, String expected) {
        Security.setProperty(NEGATIVE, inFile);
        if (flag != null) {
            System.setProperty(NEGATIVE_FLAG, flag);
        }

        DnsCache.shorten();

        assertThat(Security.getProperty(NEGATIVE)).isEqualTo(expected);
        assertThat(Security.getProperty("networkaddress.cache.ttl")).isEqualTo("1");
    }
}

package io.rowlock.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitsTest {

    @ParameterizedTest
    @CsvSource({
        "1GB, 1073741824",
        "1G, 1073741824",
        "1Gi, 1073741824",
        "1.5GiB, 1610612736",
        "2 mb, 2097152",
        "1234567890123, 1234567890123",
        "0, 0",
        "8388607T, 9223370937343148032",
        "8388608T,",
        "1.5,",
        "-1,",
        "5XB,"
    })
    void parsesSizes(String text, @Nullable Long bytes) {
        assertThat(Units.bytes(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"500kB/s, 512000", "50MB, 52428800", "1, 1", "0,", "fast,"})
    void aRateIsAPositiveSize(String text, @Nullable Long bytes) {
        assertThat(Units.rate(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"1023, 1023 B", "1536, 1.5 KiB", "2147483648, 2.0 GiB"})
    void formatsSizes(long bytes, String text) {
        assertThat(Units.size(bytes)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 7d, 604800000",
        "segment.ms, 2 w, 1209600000",
        "retention.ms, 5min, 300000",
        "retention.ms, 1M, 1M",
        "retention.bytes, 1GB, 1073741824",
        "retention.bytes, 1GiB, 1073741824",
        "retention.bytes, 9007199254740993, 9007199254740993",
        "retention.bytes, 1.5, 1.5",
        "retention.ms, -1, -1",
        "retention.ms, 1GB, 1GB",
        "flush.messages, 5m, 5m"
    })
    void convertsOnlyValuesWithTheSettingsKindOfUnit(String name, String value, String converted) {
        assertThat(Units.settingValue(name, value)).isEqualTo(converted);
    }
}

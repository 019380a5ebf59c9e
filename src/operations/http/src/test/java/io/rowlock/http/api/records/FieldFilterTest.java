package io.rowlock.http.api.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FieldFilterTest {

    private static final String ORDER = """
            {"status": "PAID", "total": 12.50, "id": 9007199254740993, "price": "9.90", "zip": "01067", "gift": false,
             "customer": {"name": "M\\u00fcller", "note": null}, "lines": [{"sku": "a"}, {"sku": "b", "tags": ["x"]}],
             "trace.id": "t:1", "day": "2026-03-01"}""";

    private static boolean matches(String condition, String document) {
        return Objects.requireNonNull(FieldConditions.parse(condition)).matches(document.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status=PAID            | true
            "status": "PAID"       | true
            status == paid         | false
            status~pai             | true
            status!=PAID           | false
            status>5               | false
            total=12.5             | true
            total>9                | true
            total<=12.49           | false
            total<1e999999999      | true
            id=9007199254740992    | false
            price<10               | true
            zip=1067               | false
            gift=false             | true
            customer.name=Müller   | true
            customer.note=null     | true
            name=Müller            | false
            customer=Müller        | false
            lines.sku=b            | true
            lines.tags=x           | true
            trace.id=t:1           | true
            day>=2026-02-28        | true
            missing!=1             | false
            total>12 && total<13   | true
            total>9&&total<10      | false
            total>9 AND gift=true  | false
            'gift=true || total>9' | true
            a=1 or total>9 and b=2 | false
            status="A && total>9"  | false
            status!=this and that  | true
            status!=YQ==           | true
            """)
    void comparesAField(String condition, boolean expected) {
        assertThat(matches(condition, ORDER)).isEqualTo(expected);
        assertThat(matches(condition, "\ufeff" + ORDER)).isEqualTo(expected);
    }

    @Test
    void otherContentDoesNotMatch() {
        for (String document : List.of("", "a=1", "1", "[", "[{\"a\":", "[".repeat(100_000), "\0\0\0\1")) {
            assertThat(matches("a=1", document)).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "status",
                "=PAID",
                "status=",
                "status!PAID",
                "a=1 &&",
                "1<total<9",
                "total>1, total<9",
                "total>1 & total<9",
                "a=1 b=2",
                "a=>1",
                "a<>1",
                "(a=1 && b=2) || c=3",
                "\"a\": 1, \"b\": 2"
            })
    void rejectsAnIncompleteOrUnclearCondition(String condition) {
        assertThat(FieldConditions.parse(condition)).isNull();
    }
}

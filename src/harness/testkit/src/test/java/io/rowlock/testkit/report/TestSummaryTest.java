package io.rowlock.testkit.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestSummaryTest {

    private static final String PASSED = "<testcase name='passes'/>";

    private final TestSummary summary = new TestSummary();

    @TempDir
    Path directory;

    private void add(String name, int seconds, String cases) throws IOException {
        String xml = "<testsuite name='%s' time='%s'>%s</testsuite>".formatted(name, seconds, cases);
        summary.add(Files.writeString(directory.resolve("report.xml"), xml));
    }

    private String printed() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        summary.print(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void printsTheSlowestClassFirstWithBothTiers() throws IOException {
        add("QuickTest", 5, PASSED);
        add("SlowTest", 3, PASSED);
        add("SlowTest(safety)", 4, PASSED);

        assertThat(printed()).containsSubsequence("7 s  SlowTest", "5 s  QuickTest", "3 tests, 0 skipped");
        assertThat(summary.isComplete()).isTrue();
    }

    @Test
    void aSkippedTestFails() throws IOException {
        add(
                "DiskTest",
                1,
                PASSED + "<testcase name='fills(Kind)[1]'><skipped>needs root\nat Disk</skipped></testcase>");

        assertThat(printed()).contains("SKIPPED DiskTest#fills: needs root");
        assertThat(summary.isComplete()).isFalse();
    }

    @Test
    void aClassWithoutTestsFailsUnlessTheyAreNested() throws IOException {
        add("OuterTest", 1, "");
        add("OuterTest$Inner", 1, PASSED);
        assertThat(summary.isComplete()).isTrue();

        add("AbortedTest", 1, "");

        assertThat(printed()).contains("SKIPPED AbortedTest: the whole class");
        assertThat(summary.isComplete()).isFalse();
    }

    @Test
    void aRunWithoutReportsFails() {
        assertThat(summary.isComplete()).isFalse();
    }
}

package io.rowlock.testkit.report;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Prints the slowest modules and classes in Surefire's XML reports, and every skipped test. A skipped test fails CI. */
public final class TestSummary {

    private static final int MODULES_SHOWN = 8;
    private static final int CLASSES_SHOWN = 25;

    /** These are printed but accepted. The first needs a kernel that can run Docker, and the second a machine that does not stall. */
    private static final Set<String> MAY_SKIP =
            Set.of("anImageThatCannotBeMadeMeansNoContainers", "theLeadershipCanReturnOnceTheReportsExpire");

    private final Map<String, Double> moduleSeconds = new HashMap<>();
    private final Map<String, Double> classSeconds = new HashMap<>();
    private final List<String> skipped = new ArrayList<>();
    private final Set<String> withoutTests = new TreeSet<>();
    private int tests;
    private int unexpectedSkips;

    /** Takes the paths of the reports. */
    public static void main(String[] reports) throws IOException {
        TestSummary summary = new TestSummary();
        for (String report : reports) {
            summary.add(Path.of(report));
        }
        summary.print(System.out);
        System.exit(summary.isComplete() ? 0 : 1);
    }

    void add(Path report) throws IOException {
        Element suite = parse(report);
        String name = withoutSuffix(suite);
        double seconds = Double.parseDouble(suite.getAttribute("time"));
        moduleSeconds.merge(report.toString().replaceFirst("/target/surefire-reports/.*", ""), seconds, Double::sum);
        classSeconds.merge(name, seconds, Double::sum);
        int count = suite.getElementsByTagName("testcase").getLength();
        tests += count;
        if (count == 0) {
            withoutTests.add(name);
        }

        NodeList skips = suite.getElementsByTagName("skipped");
        for (int i = 0; i < skips.getLength(); i++) {
            Element skip = (Element) skips.item(i);
            String method = withoutSuffix((Element) skip.getParentNode());
            String reason = skip.hasAttribute("message") ? skip.getAttribute("message") : skip.getTextContent();
            skipped.add(name + "#" + method + ": "
                    + reason.strip().lines().findFirst().orElse("no reason given"));
            if (!MAY_SKIP.contains(method)) {
                unexpectedSkips++;
            }
        }
    }

    /** Surefire appends a method's parameters and the report's suffix in parentheses. */
    private static String withoutSuffix(Element named) {
        return named.getAttribute("name").replaceFirst("\\(.*", "");
    }

    /** A failed assumption in {@code @BeforeAll} leaves an empty report. So does a class whose tests are all reported by nested classes. */
    private List<String> skippedClasses() {
        return withoutTests.stream()
                .filter(name -> classSeconds.keySet().stream().noneMatch(other -> other.startsWith(name + "$")))
                .toList();
    }

    private static Element parse(Path report) throws IOException {
        try {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("Cannot read the test report " + report, e);
        }
    }

    /** Whether tests ran, and none was skipped that CI must run. */
    boolean isComplete() {
        return tests > 0 && unexpectedSkips == 0 && skippedClasses().isEmpty();
    }

    void print(PrintStream out) {
        printSlowest(out, "Slowest modules, as the sum of their test classes:", moduleSeconds, MODULES_SHOWN);
        printSlowest(out, "Slowest test classes:", classSeconds, CLASSES_SHOWN);
        out.println(tests + " tests, " + skipped.size() + " skipped");
        skipped.forEach(line -> out.println("SKIPPED " + line));
        skippedClasses().forEach(name -> out.println("SKIPPED " + name + ": the whole class"));
        if (!isComplete()) {
            out.println("CI must run every test. Install what is missing in .ci/install.");
        }
    }

    private static void printSlowest(PrintStream out, String title, Map<String, Double> seconds, int count) {
        out.println(title);
        seconds.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(count)
                .forEach(each -> out.printf("%6.0f s  %s%n", each.getValue(), each.getKey()));
    }
}

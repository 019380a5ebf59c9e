package io.rowlock.protocol.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares the GraalVM reachability metadata for the codec libraries with the lookups that {@link CodecLinks} observes.
 */
@Timeout(120)
@Tag("safety") // This module lacks the test kit and its @SafetyTier.
class NativeImageMetadataTest {
    private static final Path FILE =
            Path.of("src/main/resources/META-INF/native-image/io.rowlock/rowlock-protocol/reachability-metadata.json");
    /** With it zstd-jni calls foreign functions instead of native methods. */
    private static final int JAVA_MIN = 22;

    /** What native code looks for, which nobody can watch: its strings tell. */
    private static final List<String> OF_NATIVE_CODE = List.of(
            "{\"type\": \"java.lang.OutOfMemoryError\", \"jniAccessible\": true, \"methods\": [{\"name\": \"<init>\","
                    + " \"parameterTypes\": [\"java.lang.String\"]}]}",
            "{\"type\": \"org.xerial.snappy.SnappyNative\", \"jniAccessible\": true, \"methods\": [{\"name\": \"throw_error\","
                    + " \"parameterTypes\": [\"int\"]}]}");

    /** A failure shows the file as it is to be. */
    @Test
    void everyCodecLookupIsDeclared() throws Exception {
        Optional<Path> java = newestJava();
        assumeTrue(java.isPresent(), "no Java " + JAVA_MIN + " or newer below /usr/lib/jvm");
        List<String> observed = observed(java.orElseThrow());
        List<String> types = new ArrayList<>(OF_NATIVE_CODE);
        for (String name : rest(observed, "class ")) {
            types.add(type(Class.forName(name)));
        }
        List<String> resources = rest(observed, "resource ").stream()
                .map(name -> "{\"glob\": \""
                        + name.replaceAll("(?i)(linux)/[^/]+/", "$1/*/").replaceAll("jni-[0-9.-]+\\.", "jni-*.")
                        + "\"}")
                .toList();
        List<String> calls = rest(observed, "call ").stream()
                .map(NativeImageMetadataTest::call)
                .toList();
        assertThat(calls).isNotEmpty();
        assertThat(Files.readString(FILE)).isEqualTo("""
                        {
                          "reflection": [
                            %s
                          ],
                          "resources": [
                            %s
                          ],
                          "foreign": {
                            "downcalls": [
                              %s
                            ]
                          }
                        }
                        """.formatted(
                String.join(",\n    ", types), String.join(",\n    ", resources), String.join(",\n      ", calls)));
    }

    private static List<String> rest(List<String> lines, String begin) {
        return lines.stream()
                .filter(line -> line.startsWith(begin))
                .map(line -> line.substring(begin.length()))
                .toList();
    }

    /** Of lz4-java, which takes the instance of each, and makes others of those that have levels. */
    private static String type(Class<?> type) throws NoSuchFieldException {
        String levels = Arrays.stream(type.getDeclaredConstructors())
                        .anyMatch(each -> Arrays.equals(each.getParameterTypes(), new Class<?>[] {int.class}))
                ? ", \"methods\": [{\"name\": \"<init>\", \"parameterTypes\": [\"int\"]}]"
                : "";
        return "{\"type\": \"" + type.getName() + "\", \"fields\": [{\"name\": \""
                + type.getField("INSTANCE").getName() + "\"}]" + levels + "}";
    }

    /** From {@code (a8j8)i4 true}. */
    private static String call(String observed) {
        int end = observed.lastIndexOf(')');
        String result = observed.substring(end + 1, observed.indexOf(' ', end));
        return "{\"returnType\": \"" + layouts(result) + "\", \"parameterTypes\": ["
                + arguments(observed.substring(1, end)) + "]"
                + (observed.endsWith("true") ? ", \"options\": {\"critical\": {\"allowHeapAccess\": true}}" : "") + "}";
    }

    private static String arguments(String layouts) {
        List<String> each = new ArrayList<>();
        int depth = 0;
        int begin = 0;
        for (int at = 0; at < layouts.length(); at++) {
            char now = layouts.charAt(at);
            depth += now == '[' ? 1 : now == ']' ? -1 : 0;
            if (depth == 0 && (now == ']' || Character.isDigit(now))) {
                each.add('"' + layouts(layouts.substring(begin, at + 1)) + '"');
                begin = at + 1;
            }
        }
        return String.join(", ", each);
    }

    /** Java's short names, one after the other, as GraalVM has them. */
    private static String layouts(String some) {
        return some.replace("a8", "void*, ")
                .replace("j8", "long, ")
                .replace("i4", "int, ")
                .replace("v", some.equals("v") ? "void" : "v")
                .replace("[", "struct(")
                .replace("]", "), ")
                .replace(", )", ")")
                .replaceAll(", $", "");
    }

    private static List<String> observed(Path java) throws IOException, InterruptedException {
        Path output = Files.createTempFile("rowlock-codecs", ".txt");
        try {
            Process process = new ProcessBuilder(
                            java.resolve("bin/java").toString(),
                            "--add-opens=java.base/jdk.internal.foreign.abi=ALL-UNNAMED",
                            "--enable-native-access=ALL-UNNAMED",
                            "-cp",
                            System.getProperty("java.class.path"),
                            CodecLinks.class.getName())
                    .redirectOutput(output.toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            assertThat(process.waitFor()).isZero();
            return Files.readAllLines(output, StandardCharsets.UTF_8);
        } finally {
            Files.delete(output);
        }
    }

    private static Optional<Path> newestJava() throws IOException {
        Path all = Path.of("/usr/lib/jvm");
        if (!Files.isDirectory(all)) {
            return Optional.empty();
        }
        try (Stream<Path> found = Files.list(all)) {
            List<Path> each = found.collect(Collectors.toList());
            each.removeIf(java -> version(java) < JAVA_MIN);
            return each.stream().max(Comparator.comparingInt(NativeImageMetadataTest::version));
        }
    }

    private static int version(Path java) {
        try {
            Path release = java.resolve("release");
            return Files.exists(release)
                    ? Files.readAllLines(release).stream()
                            .filter(line -> line.startsWith("JAVA_VERSION="))
                            .mapToInt(line -> Integer.parseInt(line.replaceAll("\\D*(\\d+).*", "$1")))
                            .findFirst()
                            .orElse(0)
                    : 0;
        } catch (IOException e) {
            throw new AssertionError("cannot read what " + java + " is", e);
        }
    }
}

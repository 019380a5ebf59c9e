package io.rowlock.nativeimage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Translates the options of {@code native-image} that Quarkus and libraries use into those of the builder and its JVM. */
final class BuildOptions {
    /** These pass their value on unchanged. */
    private static final Map<String, String> RENAMED = Map.of(
            "--features", "Features",
            "--link-at-build-time", "LinkAtBuildTime",
            "--enable-url-protocols", "EnableURLProtocols",
            "--enable-monitoring", "EnableMonitoringFeatures",
            "--enable-native-access", "EnableNativeAccess",
            "--add-exports", "AddExports",
            "--add-opens", "AddOpens",
            "--parallelism", "NumberOfThreads",
            "--color", "Color",
            "-march", "MicroArchitecture");

    /** GraalVM 25 accepts these, and they have no effect. */
    private static final Set<String> OBSOLETE = Set.of("--strict-image-heap", "--install-exit-handlers");

    private final List<String> jvm = new ArrayList<>();
    private final List<String> builder = new ArrayList<>();
    private final List<String> modules = new ArrayList<>();
    private final List<Exclusion> exclusions = new ArrayList<>();
    private @Nullable Path jar;

    private record Exclusion(Pattern jar, Pattern resource) {}

    /** @throws IllegalArgumentException for an option that is not known here */
    void add(List<String> arguments) {
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            if (argument.startsWith("-J")) {
                jvm.add(argument.substring(2));
            } else if (argument.startsWith("-D")) {
                jvm.add(argument);
            } else if (argument.startsWith("-H:") || argument.startsWith("-R:")) {
                builder.add(argument);
            } else if (argument.startsWith("-O")) {
                set("Optimize", argument.substring(2));
            } else if (!argument.startsWith("-")) {
                set("Name", argument);
            } else if (!OBSOLETE.contains(argument)) {
                addNamed(argument, rest);
            }
        }
    }

    private void addNamed(String argument, Iterator<String> rest) {
        String[] parts = argument.split("=", 2);
        String name = parts[0];
        String value = parts.length == 2 ? parts[1] : "";
        switch (name) {
            case "-jar" -> jar = Path.of(valueOf(name, rest)).toAbsolutePath();
            case "-o" -> set("Name", valueOf(name, rest));
            case "--exclude-config" ->
                exclusions.add(
                        new Exclusion(Pattern.compile(valueOf(name, rest)), Pattern.compile(valueOf(name, rest))));
            case "--add-modules" -> modules.add(value);
            case "--no-fallback" -> set("FallbackThreshold", "0");
            case "--initialize-at-run-time" -> set("ClassInitialization", suffixed(value, ":run_time"));
            case "--initialize-at-build-time" -> set("ClassInitialization", suffixed(value, ":build_time"));
            default -> {
                String renamed = RENAMED.get(name);
                if (renamed == null) {
                    throw new IllegalArgumentException("Unknown option " + argument + ": add it to BuildOptions");
                }
                set(renamed, value);
            }
        }
    }

    private static String valueOf(String option, Iterator<String> rest) {
        if (!rest.hasNext()) {
            throw new IllegalArgumentException("The option " + option + " needs a value.");
        }
        return rest.next();
    }

    private static String suffixed(String list, String suffix) {
        return Arrays.stream(list.split(",")).map(each -> each + suffix).collect(Collectors.joining(","));
    }

    /** Sets a stable option of the builder, as if the user had. */
    void set(String option, String value) {
        builder.add("-H:" + option + "@user+api=" + value);
    }

    /** Returns whether {@code --exclude-config} names this file of this jar. */
    boolean excludes(Path library, String resource) {
        return exclusions.stream()
                .anyMatch(
                        exclusion -> exclusion.jar().matcher(library.toString()).find()
                                && exclusion.resource().matcher("/" + resource).find());
    }

    Path jar() {
        if (jar == null) {
            throw new IllegalArgumentException("Name the application with -jar");
        }
        return jar;
    }

    List<String> jvm() {
        return List.copyOf(jvm);
    }

    List<String> builder() {
        return List.copyOf(builder);
    }

    /** Returns the modules of the JDK that {@code --add-modules} names. */
    List<String> modules() {
        return List.copyOf(modules);
    }
}

package io.rowlock.nativeimage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Provides the C code of an executable. GraalVM has static archives for it, of its own helpers and of the JDK's
 * libraries. Here the helpers come from {@code src/main/c}, and the executable uses the JDK's shared libraries.
 */
final class RuntimeLibraries {
    private static final List<String> JDK_LIBRARIES =
            List.of("java", "net", "nio", "zip", "extnet", "management_ext", "jaas", "prefs", "attach");
    private static final Pattern CPU_FEATURE = Pattern.compile("boolean (f\\w+)\\(\\)");
    private static final Pattern HOTSPOT_FUNCTION = Pattern.compile("(\\w+)@SUNWprivate_1\\.1");

    private final Toolchain toolchain;
    private final Path directory;

    RuntimeLibraries(Toolchain toolchain) {
        this.toolchain = toolchain;
        this.directory = toolchain.work().resolve("c");
    }

    /** Compiles the C code, and adds it to {@code options}. The executable needs the {@code libjvm.so} in {@code output}. */
    void prepare(BuildOptions options, Path output) throws IOException, InterruptedException {
        writeHeaders();
        // The builder requires these archives, and the shared libraries provide their contents.
        for (String library : List.of("java", "net", "nio")) {
            Files.writeString(directory.resolve("lib" + library + ".a"), "!<arch>\n");
        }
        Path helper = directory.resolve("helper.o");
        gcc("-c", source("helper.c"), "-o", helper.toString());
        Path jvm = output.resolve("libjvm.so");
        compileJvm(jvm);

        options.set("CLibraryPath", directory.toString());
        // The library that reads the limits of a cgroup is not available.
        options.add(List.of("-H:-UseContainerSupport"));
        Stream.concat(
                        Stream.of(
                                helper.toString(),
                                "-Wl,--no-as-needed",
                                "-Wl,-rpath,$ORIGIN:" + toolchain.jdk().resolve("lib"),
                                jvm.toString()),
                        jdkLibraries())
                .forEach(option -> options.set("NativeLinkerOption", option));
    }

    private void writeHeaders() throws IOException, InterruptedException {
        Path include = Files.createDirectories(directory.resolve("include"));
        Files.copy(
                Path.of(source("svm_locale.h")), include.resolve("svm_locale.h"), StandardCopyOption.REPLACE_EXISTING);
        for (String architecture : List.of("AMD64", "AArch64", "RISCV64")) {
            String name = architecture.toLowerCase(Locale.ROOT);
            String declaration = Toolchain.run(List.of(
                    toolchain.jdkTool("javap"),
                    "-cp",
                    toolchain.builderJars().resolve("svm.jar").toString(),
                    "com.oracle.svm.core." + name + "." + architecture + "LibCHelper$CPUFeatures"));
            Files.writeString(
                    include.resolve(name + "cpufeatures.h"),
                    CPU_FEATURE
                            .matcher(declaration)
                            .results()
                            .map(field -> "    char " + field.group(1) + ";\n")
                            .collect(Collectors.joining("", "typedef struct {\n", "} CPUFeatures;\n")));
        }
    }

    /** The dynamic linker resolves all of HotSpot's functions at the start, so each needs at least a weak definition. */
    private void compileJvm(Path library) throws IOException, InterruptedException {
        List<String> nm = new ArrayList<>(List.of("nm", "--dynamic", "--undefined-only"));
        jdkLibraries().forEach(nm::add);
        Set<String> functions = HOTSPOT_FUNCTION
                .matcher(Toolchain.run(nm))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        Path fallbacks = Files.writeString(
                directory.resolve("unsupported.c"),
                functions.stream()
                        .map(name -> "__attribute__((weak)) void " + name + "(void) { unsupported(__func__); }\n")
                        .collect(Collectors.joining("", "void unsupported(const char *function);\n", "")));
        Path versions = Files.writeString(
                directory.resolve("jvm.map"),
                "SUNWprivate_1.1 { global: JVM_*; jio_*; Java_*; initialize; local: *; };\n");
        gcc(
                "-shared",
                source("jvm.c"),
                fallbacks.toString(),
                "-Wl,-soname,libjvm.so,--version-script," + versions,
                "-o",
                library.toString());
    }

    private Stream<String> jdkLibraries() {
        return JDK_LIBRARIES.stream()
                .map(name -> toolchain.jdk().resolve("lib/lib" + name + ".so").toString());
    }

    private String source(String name) {
        return toolchain.module().resolve("src/main/c").resolve(name).toString();
    }

    private void gcc(String... arguments) throws IOException, InterruptedException {
        Path include = toolchain.jdk().resolve("include");
        List<String> command = new ArrayList<>(List.of("gcc", "-O2", "-fPIC", "-Wall", "-Werror"));
        command.addAll(List.of("-I" + directory, "-I" + include, "-I" + include.resolve("linux")));
        command.addAll(List.of(arguments));
        Toolchain.run(command);
    }
}

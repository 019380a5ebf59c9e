package io.rowlock.nativeimage;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options with which a plain JDK runs the builder. */
final class BuilderJvm {
    /** Quarkus reads the version from this text. Without it, Quarkus skips its registrations and continues. */
    static final String VENDOR_VERSION = "GraalVM CE " + System.getProperty("java.version") + "+0";

    private static final String MAIN =
            "org.graalvm.nativeimage.builder/com.oracle.svm.hosted.NativeImageGeneratorRunner";

    /** The builder uses the internal packages of these modules. GraalVM's JDK exports them to it. */
    private static final List<String> INTERNALS =
            List.of("java.base", "java.management", "jdk.internal.vm.ci", "jdk.jfr", "jdk.management");

    private static final List<String> FIXED = List.of(
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:+EnableJVMCI",
            "-XX:-UseJVMCICompiler",
            "-XX:+UseParallelGC",
            "-XX:+ExitOnOutOfMemoryError",
            "-Xss10m",
            "-Xshare:off",
            "--enable-native-access=org.graalvm.nativeimage.builder",
            "-Djava.system.class.loader=com.oracle.svm.hosted.NativeImageSystemClassLoader",
            "-Dorg.graalvm.nativeimage.imagecode=buildtime",
            "-Dcom.oracle.graalvm.isaot=true",
            "-Dsubstratevm.HostLibC=glibc",
            // Creating a lambda must not initialize its interface, which may be meant for run time.
            "-Djdk.internal.lambda.disableEagerInitialization=true",
            // The analysis cannot follow method handles that HotSpot has profiled.
            "-Djava.lang.invoke.MethodHandle.DONT_INLINE_THRESHOLD=-1",
            "-Djava.lang.invoke.MethodHandle.PROFILE_GWT=false");

    private final Toolchain toolchain;

    BuilderJvm(Toolchain toolchain) {
        this.toolchain = toolchain;
    }

    /** Returns the arguments of {@code java}, up to the main class. */
    List<String> arguments(BuildOptions options) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(FIXED);
        arguments.add("-Dorg.graalvm.version=" + System.getProperty("java.version"));
        arguments.add("-Dorg.graalvm.vendorversion=" + VENDOR_VERSION);
        arguments.addAll(modulePath());
        arguments.addAll(exports());
        arguments.addAll(patches());
        arguments.add("--add-modules=ALL-DEFAULT,ALL-MODULE-PATH");
        if (!options.modules().isEmpty()) {
            String modules = String.join(",", options.modules());
            arguments.addAll(List.of("--add-modules=" + modules, "-Dsvm.modulesupport.addedModules=" + modules));
        }
        arguments.addAll(options.jvm());
        arguments.addAll(List.of("--module", MAIN));
        return arguments;
    }

    /** The JDK has an empty module for the Graal compiler, which the builder's replaces. */
    private List<String> modulePath() {
        Path jars = toolchain.builderJars();
        return List.of("--module-path=" + jars, "--upgrade-module-path=" + jars.resolve("compiler.jar"));
    }

    private Stream<ModuleDescriptor> builderModules() {
        return ModuleFinder.of(toolchain.builderJars()).findAll().stream().map(ModuleReference::descriptor);
    }

    private List<String> exports() {
        String targets = builderModules().map(ModuleDescriptor::name).sorted().collect(Collectors.joining(","));
        return INTERNALS.stream()
                .flatMap(module -> ModuleFinder.ofSystem().find(module).orElseThrow().descriptor().packages().stream()
                        .sorted()
                        .map(name -> "--add-exports=" + module + "/" + name + "=" + targets))
                .toList();
    }

    /** Compiles {@code src/main/patches}, which has a directory for each module of which it replaces a class. */
    private List<String> patches() throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>();
        for (Path module : below(toolchain.module().resolve("src/main/patches"), 1)) {
            Path classes = toolchain.work().resolve("patches").resolve(module.getFileName());
            List<String> javac =
                    new ArrayList<>(List.of(toolchain.jdkTool("javac"), "-Werror", "-d", classes.toString()));
            javac.addAll(modulePath());
            javac.add("--patch-module=" + module.getFileName() + "=" + module);
            below(module, Integer.MAX_VALUE).stream()
                    .filter(Files::isRegularFile)
                    .forEach(file -> javac.add(file.toString()));
            Toolchain.run(javac);
            arguments.add("--patch-module=" + module.getFileName() + "=" + classes);
        }
        return arguments;
    }

    private static List<Path> below(Path directory, int depth) throws IOException {
        try (Stream<Path> files = Files.walk(directory, depth)) {
            return files.skip(1).toList();
        }
    }
}

package io.rowlock.nativeimage;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** Compiles a jar into an executable in the working directory, as {@code native-image OPTION... -jar JAR} does. */
public final class NativeImage {
    private NativeImage() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path output = Path.of("").toAbsolutePath();
        Toolchain toolchain = new Toolchain(
                Path.of(System.getProperty("rowlock.native-image.home")),
                Path.of(System.getProperty("java.home")),
                output.resolve("native-image-work"));
        if (List.of(arguments).contains("--version")) {
            printVersion();
        } else {
            System.exit(build(List.of(arguments), toolchain, output));
        }
    }

    /** Quarkus parses these lines. */
    private static void printVersion() {
        String version = System.getProperty("java.version");
        System.out.println("native-image " + version + " " + System.getProperty("java.version.date"));
        String build = BuilderJvm.VENDOR_VERSION + " (build " + Runtime.version() + ")";
        System.out.println("OpenJDK Runtime Environment " + build);
        System.out.println("Substrate VM " + build);
    }

    private static int build(List<String> arguments, Toolchain toolchain, Path output)
            throws IOException, InterruptedException {
        BuildOptions options = new BuildOptions();
        options.add(arguments);
        Application application = Application.of(options.jar(), Files.createDirectories(toolchain.work()));
        application.configure(options);
        options.set("Path", output.toString());
        options.set("ImageBuildID", UUID.randomUUID().toString());
        // Maven Central does not have the builder's module for foreign functions.
        options.add(List.of("-H:-ForeignAPISupport"));
        new RuntimeLibraries(toolchain).prepare(options, output);

        List<String> command = new ArrayList<>(new BuilderJvm(toolchain).arguments(options));
        command.add("-imagecp");
        command.add(
                application.classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        // The builder exits when this file is gone, and so ends with this process.
        command.addAll(List.of("-keepalive", "/proc/" + ProcessHandle.current().pid() + "/comm"));
        command.addAll(options.builder());
        Path file = Files.write(
                toolchain.work().resolve("arguments"),
                command.stream().map(NativeImage::quoted).toList());
        return new ProcessBuilder(toolchain.jdkTool("java"), "@" + file)
                .inheritIO()
                .start()
                .waitFor();
    }

    private static String quoted(String argument) {
        return '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}

package io.rowlock.node.drill;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Starts this program again without any of its settings. A drill that inherited production's attached databases would relay their outbox
 * rows into its own topics. The processes therefore get another working directory, and only the variables and properties that are safe.
 */
record DrillProcesses(Path directory) {

    private static final Pattern SETTINGS = Pattern.compile(
            "(?i)(_[a-z]+_|%[a-z]+\\.)?(rowlock|kafka|quarkus|smallrye|mp)[._].*|JDK_JAVA_OPTIONS|JAVA_TOOL_OPTIONS|_JAVA_OPTIONS");

    /** What a connection to an S3 server may need. */
    private static final Pattern NETWORK_PROPERTIES = Pattern.compile("(javax\\.net\\.ssl|https?|aws)\\..*");

    /** @param variables the only settings besides the arguments */
    ProcessBuilder of(List<String> arguments, Map<String, String> variables) {
        List<String> command = program();
        command.addAll(arguments);
        ProcessBuilder process = new ProcessBuilder(command).directory(directory.toFile());
        process.environment().keySet().removeIf(SETTINGS.asMatchPredicate());
        process.environment().putAll(variables);
        return process;
    }

    private static List<String> program() {
        boolean isNative = System.getProperty("org.graalvm.nativeimage.imagecode") != null;
        List<String> command = new ArrayList<>();
        command.add(
                isNative
                        ? ProcessHandle.current().info().command().orElseThrow()
                        : Path.of(System.getProperty("java.home"), "bin", "java")
                                .toString());
        command.add("-Xmx" + Runtime.getRuntime().maxMemory());
        for (String name : System.getProperties().stringPropertyNames()) {
            if (NETWORK_PROPERTIES.matcher(name).matches()) {
                String value = System.getProperty(name, "");
                command.add("-D" + name + "="
                        + (name.endsWith("Store") && new File(value).isFile() ? absolute(value) : value));
            }
        }
        if (isNative) {
            return command;
        }
        String classPath = System.getProperty("java.class.path", "");
        String main = System.getProperty("sun.java.command", "");
        if (main.startsWith(classPath)) {
            command.addAll(List.of("-jar", absolute(classPath)));
        } else {
            String entries = Pattern.compile(File.pathSeparator)
                    .splitAsStream(classPath)
                    .map(DrillProcesses::absolute)
                    .collect(Collectors.joining(File.pathSeparator));
            command.addAll(List.of("-cp", entries, main.replaceFirst("(?s) .*", "")));
        }
        return command;
    }

    private static String absolute(String path) {
        return new File(path).getAbsolutePath();
    }
}

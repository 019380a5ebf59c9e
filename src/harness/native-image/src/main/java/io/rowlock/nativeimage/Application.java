package io.rowlock.nativeimage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * The jar to compile, as its manifest describes it.
 *
 * @param opens the packages that the application opens to itself, such as {@code java.base/java.lang}
 */
record Application(String mainClass, List<Path> classPath, List<String> opens) {
    private static final String CONFIGURATION = "META-INF/native-image/";

    /** The builder's option for each kind of file. */
    private static final Map<String, String> METADATA = Map.of(
            "reachability-metadata.json", "ReachabilityMetadataResources",
            "reflect-config.json", "ReflectionConfigurationResources",
            "resource-config.json", "ResourceConfigurationResources",
            "jni-config.json", "JNIConfigurationResources",
            "proxy-config.json", "DynamicProxyConfigurationResources",
            "serialization-config.json", "SerializationConfigurationResources");

    /** @param work the directory for libraries that need a change */
    static Application of(Path jar, Path work) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            Attributes manifest = file.getManifest().getMainAttributes();
            List<Path> classPath = new ArrayList<>(List.of(jar));
            for (String library : words(Objects.requireNonNullElse(manifest.getValue("Class-Path"), ""))) {
                Path path = Path.of(jar.toUri().resolve(library));
                if (ZstdJar.matches(path)) {
                    // The builder's class loader follows the manifest too, so the copy must precede the application.
                    classPath.add(0, ZstdJar.copyWithJni(path, work));
                } else {
                    classPath.add(path);
                }
            }
            return new Application(
                    Objects.requireNonNull(manifest.getValue("Main-Class"), jar + " has no Main-Class"),
                    classPath,
                    words(Objects.requireNonNullElse(manifest.getValue("Add-Opens"), "")));
        }
    }

    /** Adds what each jar has below {@code META-INF/native-image} to {@code options}. */
    void configure(BuildOptions options) throws IOException {
        options.set("Class", mainClass);
        opens.forEach(name -> options.set("AddOpens", name + "=ALL-UNNAMED"));
        for (Path library : classPath) {
            try (JarFile file = new JarFile(library.toFile())) {
                for (JarEntry entry : Collections.list(file.entries())) {
                    if (entry.getName().startsWith(CONFIGURATION) && !options.excludes(library, entry.getName())) {
                        configure(options, file, entry);
                    }
                }
            }
        }
    }

    private static void configure(BuildOptions options, JarFile file, JarEntry entry) throws IOException {
        int slash = entry.getName().lastIndexOf('/');
        String name = entry.getName().substring(slash + 1);
        String option = METADATA.get(name);
        if (option != null) {
            options.set(option, entry.getName());
        } else if (name.equals("native-image.properties")) {
            Properties properties = new Properties();
            try (InputStream in = file.getInputStream(entry)) {
                properties.load(in);
            }
            String directory = entry.getName().substring(0, slash);
            options.add(words(properties.getProperty("Args", "").replace("${.}", directory)));
            options.add(words(properties.getProperty("JavaArgs", "")).stream()
                    .map("-J"::concat)
                    .toList());
        }
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.split("\\s+")).filter(word -> !word.isEmpty()).toList();
    }
}

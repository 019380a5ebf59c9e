import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;

/** Appends a directory's jars to the system class path, for which Maven has no option. */
public final class ClassPathAgent {
    private ClassPathAgent() {}

    public static void premain(String directory, Instrumentation jvm) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(directory), "*.jar")) {
            for (Path path : jars) {
                try (JarFile jar = new JarFile(path.toFile())) {
                    jvm.appendToSystemClassLoaderSearch(jar);
                }
            }
        }
    }
}

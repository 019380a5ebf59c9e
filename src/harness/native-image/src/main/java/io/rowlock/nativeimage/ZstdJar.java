package io.rowlock.nativeimage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** On Java 22 and later, zstd-jni calls foreign functions. This builder lacks them, and so needs the library's JNI classes. */
final class ZstdJar {
    private static final String JNI_CONFIGURATION = """
            [{"name": "com.github.luben.zstd.ZstdInputStreamNoFinalizer", "allDeclaredFields": true},
             {"name": "com.github.luben.zstd.ZstdOutputStreamNoFinalizer", "allDeclaredFields": true}]
            """;

    private ZstdJar() {}

    static boolean matches(Path jar) {
        return jar.getFileName().toString().contains("zstd-jni");
    }

    /** Returns a copy in {@code directory} that has only the JNI classes. */
    static Path copyWithJni(Path jar, Path directory) throws IOException {
        Path copy = directory.resolve(jar.getFileName());
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(jar));
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(copy))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (!entry.getName().startsWith("META-INF/versions/")) {
                    out.putNextEntry(new ZipEntry(entry.getName()));
                    in.transferTo(out);
                }
            }
            out.putNextEntry(new ZipEntry("META-INF/native-image/zstd-jni/jni-config.json"));
            out.write(JNI_CONFIGURATION.getBytes(StandardCharsets.UTF_8));
        }
        return copy;
    }
}

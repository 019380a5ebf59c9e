package io.rowlock.systemtest;

import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.RequiredTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Go with Debian's sources of Sarama and lib/pq. */
public final class DebianGo {
    public static final Path GOPATH = Path.of("/usr/share/gocode");

    /** The build cache, which all tests of a checkout share. */
    public static final Path GOCACHE = ProjectLayout.root().resolve("src/harness/systemtest/target/cache/go");

    /** Sarama's binding to zstd takes over a minute to compile with optimization. */
    public static final String CGO_CFLAGS = "-O0";

    private DebianGo() {}

    /** Skips the test where a part is missing, and fails on CI. */
    public static void require() {
        RequiredTool.isThere(
                Stream.of("go", "gofmt", "gcc").allMatch(RequiredTool::isOnPath)
                        && Stream.of("Shopify/sarama", "lib/pq")
                                .allMatch(name -> Files.isDirectory(GOPATH.resolve("src/github.com/" + name))),
                "Go with Sarama and lib/pq",
                "Debian: apt-get install gcc golang-go golang-github-shopify-sarama-dev golang-github-lib-pq-dev");
    }
}

package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** A topic, a subject, a user, an ACL and a quota that {@code rowlock apply} owns. */
final class SampleDeclarations {
    private SampleDeclarations() {}

    static void write(RowlockProcess node, Path declarations, Path work) throws IOException {
        Files.writeString(Files.createDirectories(work.resolve("carol")).resolve("password"), "password-of-carol");
        apply(node, work, Files.readString(declarations), "--revision=7", "--secrets-dir=" + work);
    }

    /** The release's file needs no change. Without its last resource, the user is deleted with its ACL and its quota. */
    static void assertStillOwned(RowlockProcess node, Path declarations, Path work)
            throws IOException, ExecutionException, InterruptedException {
        String all = Files.readString(declarations);
        apply(node, work, all, "--revision=7", "--check");
        apply(node, work, all.substring(0, all.lastIndexOf("---")), "--revision=8");
        assertThat(StateContents.read(node.bootstrap())).noneMatch(line -> line.contains("carol"));
    }

    private static void apply(RowlockProcess node, Path work, String resources, String... options) throws IOException {
        Path registry = Files.write(
                work.resolve("registry.properties"),
                List.of(
                        "schema.registry.url=http://127.0.0.1:" + node.httpPort() + "/registry",
                        "basic.auth.user.info=" + SampleState.ADMIN + ":" + SampleState.ADMIN_PASSWORD));
        List<String> command = new ArrayList<>(node.commandLine(
                "apply", "-f", "-", "-b", node.bootstrap(), "--command-config=" + registry, "--owner=shop", "--yes"));
        command.addAll(List.of(options));
        CommandResult.of(command, resources).expectSuccess();
    }
}

package io.rowlock.systemtest.release;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.project.RequiredTool;
import io.rowlock.testkit.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A release's runnable node, built from the git history. All checkouts of a user share it. */
public final class ReleasedNode {
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(30);

    private ReleasedNode() {}

    /** The releases whose nodes this tier runs. Each takes minutes to build, so the safety tier runs only the newest. */
    public static List<Release> ofThisTier() {
        return Tier.isSafety() ? List.of(Release.newest()) : List.of(Release.values());
    }

    /** The first call on a machine builds the release. Without the release in git, the test is skipped, or fails on CI. */
    public static Path jar(Release release) {
        return build("build-node", release);
    }

    /** Like {@link #jar}, for today's source of an application in {@code src/harness}, with the release's libraries. */
    public static Path application(Release release, String module) {
        return build("build-service", release, module);
    }

    private static Path build(String script, Release release, String... arguments) {
        String root = ProjectLayout.root().toString();
        boolean inHistory = RequiredTool.isOnPath("git")
                && CommandResult.of(List.of("git", "-C", root, "cat-file", "-e", release.commit()), "")
                                .exitCode()
                        == 0;
        RequiredTool.isThere(inHistory, "the commit " + release.commit(), "use a git clone with the full history");
        List<String> build =
                new ArrayList<>(List.of(Release.records().resolve(script).toString(), release.commit()));
        build.addAll(List.of(arguments));
        return Path.of(
                CommandResult.of(build, "", BUILD_TIMEOUT).expectSuccess().out().strip());
    }
}

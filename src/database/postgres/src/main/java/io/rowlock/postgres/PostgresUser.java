package io.rowlock.postgres;

import com.sun.security.auth.module.UnixSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The user that PostgreSQL's programs run as, since they refuse to run as root. A root node has two options, both only
 * on Linux. It can use a user namespace that maps root to {@code nobody}, so that root owns all files. Or it can use
 * the real {@code nobody}, who must be able to reach the data directory. An existing database stays with the user that
 * owns it.
 *
 * @param prefix the words before a program's command line
 * @param ownerId the user who must own the files, or -1 if the node is not root
 */
record PostgresUser(List<String> prefix, int ownerId) {

    private static final int NOBODY = 65534;
    private static final String UNSHARE = "unshare";
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** @param home an existing directory that holds, or will hold, everything of PostgreSQL's */
    static PostgresUser choose(Path home) throws IOException {
        return choose(home, UNSHARE);
    }

    /** @param unshare the program that makes a user namespace */
    static PostgresUser choose(Path home, String unshare) throws IOException {
        if (!isRoot()) {
            return new PostgresUser(List.of(), -1);
        }
        Path data = home.resolve("data");
        int owner = Files.exists(data) ? FileTree.ownerOf(data) : 0;
        PostgresUser renamed = inNamespace(unshare);
        if (owner == 0 && renamed.enters(home)) {
            return renamed;
        }
        // The other user owns only the data and the log, and just needs to traverse these two directories.
        FileTree.setMode(home, "rwx--x--x");
        FileTree.allowTraversal(home.resolveSibling(""));
        PostgresUser other = as(owner == 0 ? NOBODY : owner);
        if (other.enters(home)) {
            return other;
        }
        // The data was moved to a place that its owner cannot reach. Root takes it over.
        if (renamed.enters(home)) {
            return renamed;
        }
        throw new EmbeddedPostgresException("PostgreSQL refuses to run as root, and neither a user namespace (unshare"
                + " --user) nor another user who can enter " + home + " (setpriv) is available: start the node as an"
                + " ordinary user, or with a data directory that others may enter, "
                + EmbeddedPostgresException.CONFIGURE_ANOTHER + ".");
    }

    static boolean isRoot() {
        UnixSystem system = new UnixSystem();
        // Java 17 also reports id 0 for a user without a name, as on OpenShift.
        return system.getUid() == 0 && system.getUsername() != null;
    }

    private static PostgresUser inNamespace(String unshare) {
        return new PostgresUser(List.of(unshare, "--user", "--map-user=" + NOBODY, "--map-group=" + NOBODY, "--"), 0);
    }

    private static PostgresUser as(int uid) {
        return new PostgresUser(List.of("setpriv", "--reuid=" + uid, "--regid=" + uid, "--clear-groups", "--"), uid);
    }

    private boolean enters(Path home) {
        List<String> enter = List.of(PostgresCommand.SHELL, "-c", "cd \"$1\"", "sh", home.toString());
        return PostgresCommand.run(command(enter), LIMIT).exitCode() == 0;
    }

    /** The command line that runs {@code program} as this user. */
    List<String> command(List<String> program) {
        List<String> line = new ArrayList<>(prefix);
        line.addAll(program);
        return line;
    }

    /** Makes everything in {@code path} this user's. */
    void own(Path path) throws IOException {
        if (ownerId >= 0) {
            FileTree.changeOwner(path.toRealPath(), ownerId, ownerId);
        }
    }
}

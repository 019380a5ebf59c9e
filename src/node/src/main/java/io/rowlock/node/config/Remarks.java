package io.rowlock.node.config;

import java.util.ArrayList;
import java.util.List;

/** What reading the settings has found, besides invalid values. Not thread-safe. */
public final class Remarks {

    private final List<String> warnings = new ArrayList<>();
    private final List<String> unused = new ArrayList<>();

    /** Adds a remark that the node only logs. */
    public void warn(String text) {
        warnings.add(text);
    }

    /** Names a setting that would have no effect. It stops a node's start, but no command that runs in the same shell or directory. */
    public void unused(String text) {
        unused.add(text);
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public List<String> unused() {
        return List.copyOf(unused);
    }
}

package io.rowlock.broker.cluster.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** The latest {@link WriteMark} of each writer that a node knows, in the newest timeline. Thread-safe. */
public final class SeenMarks {

    /** Beyond this, the writers that have been silent for the longest time are forgotten. */
    private static final int OTHERS_MAX = 256;

    private final Map<UUID, WriteMark> own = new LinkedHashMap<>();
    private final Map<UUID, WriteMark> others = new LinkedHashMap<>();
    private long floor;

    /** Records a committed write of this process. */
    public synchronized void addOwn(WriteMark mark) {
        add(own, mark);
    }

    /** Records a committed write of another process. */
    public synchronized void add(WriteMark mark) {
        add(others, mark);
        if (others.size() > OTHERS_MAX) {
            others.remove(others.keySet().iterator().next());
        }
    }

    private void add(Map<UUID, WriteMark> marks, WriteMark mark) {
        if (mark.floor() > floor) {
            floor = mark.floor();
            own.clear();
            others.clear();
        }
        WriteMark known = marks.get(mark.writer());
        if (mark.floor() == floor && (known == null || known.counter() < mark.counter())) {
            marks.remove(mark.writer());
            marks.put(mark.writer(), mark);
        }
    }

    public synchronized List<WriteMark> own() {
        return List.copyOf(own.values());
    }

    public synchronized List<WriteMark> all() {
        return Stream.concat(others.values().stream(), own.values().stream()).toList();
    }

    /** The floor of all marks. */
    public synchronized long floor() {
        return floor;
    }
}

package io.rowlock.broker.gateway;

import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The sessions that were logged out before they expired. A session is known by its user and its expiry. Immutable. */
final class EndedSessions {

    /** With this many logouts, a user's sessions that expire before all of them have ended too. So no logout is ever forgotten. */
    static final int PER_USER_MAX = 100;

    private static final Layout<String> KEY = Layout.of("user", TEXT);
    private static final Layout<NavigableSet<Long>> VALUE =
            Layout.of(f -> new TreeSet<>(f.rest("expiresAt", LONG, all -> all)));

    static final EntryKind<EndedSessions> KIND = new EntryKind<>("ended-session", EndedSessions::new);

    private final Map<String, NavigableSet<Long>> expiries;

    EndedSessions(Map<List<String>, List<String>> rows) {
        expiries = VALUE.decodeAll(KEY, rows);
    }

    boolean contains(SessionTokens.Session session) {
        NavigableSet<Long> own = expiries.get(session.user());
        return own != null
                && (own.contains(session.expiresAtMillis())
                        || (own.size() >= PER_USER_MAX && session.expiresAtMillis() < own.first()));
    }

    /**
     * Stores a logout, and removes those that are no longer needed.
     *
     * @param expiredMillis no node accepts a session that expires before this time
     */
    static void add(EntryEditor entries, SessionTokens.Session session, long expiredMillis) {
        Map<String, NavigableSet<Long>> stored = entries.get(KIND).expiries;
        NavigableSet<Long> own = new TreeSet<>(stored.getOrDefault(session.user(), new TreeSet<>()));
        own.headSet(expiredMillis).clear();
        own.add(session.expiresAtMillis());
        if (own.size() > PER_USER_MAX) {
            own.pollFirst();
        }
        Set<List<String>> expired = stored.entrySet().stream()
                .filter(user -> user.getValue().last() < expiredMillis)
                .map(user -> KEY.encode(user.getKey()))
                .collect(Collectors.toSet());
        entries.update(KIND, Map.of(KEY.encode(session.user()), VALUE.encode(own)), expired);
    }
}

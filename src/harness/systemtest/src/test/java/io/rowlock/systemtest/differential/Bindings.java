package io.rowlock.systemtest.differential;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The values learned from one broker's responses in one run. These are the values behind {@link Ref}s, and names for
 * the values that each broker chooses itself, so that the responses of two brokers can be compared.
 */
final class Bindings {
    /** No broker chooses it, so it serves as the id of a topic that never existed. */
    private static final Uuid NOBODYS_TOPIC = new Uuid(77, 77);

    private static final long NOBODYS_PRODUCER = 987_654_321L;
    private static final int NOBODYS_SESSION = 123_456_789;
    private static final Pattern ENDS_IN_UUID =
            Pattern.compile("(.*-)[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}", Pattern.DOTALL);

    private final String prefix;
    private final Map<Ref, Object> values = new HashMap<>();
    /** Names for values, by kind and value. */
    private final Map<String, String> names = new HashMap<>();

    private final Map<String, Integer> ordinals = new HashMap<>();

    /** @param prefix of all names of topics and groups in this run */
    Bindings(String prefix) {
        this.prefix = prefix;
    }

    /** The value itself, or what this broker has for a {@link Ref} or {@link Batches}. */
    @Nullable
    Object resolve(@Nullable Object value) {
        if (value instanceof Batches batches) {
            return batches.records(this::resolve);
        }
        if (!(value instanceof Ref ref)) {
            return value;
        }
        Object bound = values.get(ref);
        if (bound != null) {
            return bound;
        }
        return switch (ref.kind()) {
            case TOPIC, GROUP, TRANSACTION -> prefix + ref.name();
            case TOPIC_ID -> NOBODYS_TOPIC;
            case MEMBER_ID -> "";
            case GENERATION, MEMBER_EPOCH, ENDPOINT_EPOCH, PRODUCER_EPOCH, PREVIOUS_EPOCH -> 0;
            case NEXT_SEQUENCE, LAST_SEQUENCE -> values.getOrDefault(inEpoch(ref.kind(), ref.name()), 0);
            case PRODUCER_ID -> NOBODYS_PRODUCER;
            case SESSION_ID -> NOBODYS_SESSION;
            case SESSION_EPOCH -> 1;
        };
    }

    /** Like Kafka's clients, an actor does not continue a fetch session on a new connection. */
    void forgetSessions(String actor) {
        values.keySet()
                .removeIf(ref -> (ref.kind() == Ref.Kind.SESSION_ID || ref.kind() == Ref.Kind.SESSION_EPOCH)
                        && ref.name().startsWith(actor));
    }

    /** Stores the values of a response that later requests refer to. */
    void learn(Request request, Map<String, Object> answer) {
        switch (request.api()) {
            case METADATA, DESCRIBE_TOPIC_PARTITIONS -> topics(answer.get("topics"));
            case CREATE_TOPICS -> {
                if (!Boolean.TRUE.equals(request.body().get("validate_only"))) {
                    topics(answer.get("topics"));
                }
            }
            case JOIN_GROUP -> joined(request, answer);
            case CONSUMER_GROUP_HEARTBEAT, SHARE_GROUP_HEARTBEAT, STREAMS_GROUP_HEARTBEAT -> heartbeat(request, answer);
            case INIT_PRODUCER_ID, END_TXN -> producer(request, answer);
            case PRODUCE -> produced(request, answer);
            case FETCH -> session(request, answer);
            default -> {
                // Brings nothing to refer to.
            }
        }
    }

    private void topics(@Nullable Object topics) {
        if (!(topics instanceof List<?> list)) {
            return;
        }
        for (Object each : list) {
            Map<?, ?> topic = (Map<?, ?>) each;
            Object name = topic.get("name");
            if (topic.get("topic_id") instanceof Uuid id && !id.equals(Uuid.ZERO_UUID) && name instanceof String text) {
                String local = local(text);
                values.put(new Ref(Ref.Kind.TOPIC_ID, local), id);
                name("topic_id", id, local);
            }
        }
    }

    private void joined(Request request, Map<String, Object> answer) {
        if (!(request.body().get("group_id") instanceof Ref group) || !(answer.get("member_id") instanceof String id)) {
            return;
        }
        boolean accepted = isZero(answer.get("error_code"));
        if (!id.isEmpty()) {
            values.put(new Ref(Ref.Kind.MEMBER_ID, group.name() + "/" + request.actor()), id);
        }
        if (accepted && answer.get("generation_id") instanceof Integer generation) {
            values.put(new Ref(Ref.Kind.GENERATION, group.name()), generation);
        }
    }

    private void heartbeat(Request request, Map<String, Object> answer) {
        if (answer.get("member_epoch") instanceof Integer epoch && epoch > 0) {
            values.put(new Ref(Ref.Kind.MEMBER_EPOCH, request.actor()), epoch);
            values.put(
                    new Ref(Ref.Kind.ENDPOINT_EPOCH, request.actor()),
                    answer.getOrDefault("endpoint_information_epoch", 0));
        }
    }

    private void producer(Request request, Map<String, Object> answer) {
        if (isZero(answer.get("error_code")) && answer.get("producer_id") instanceof Long id && id >= 0) {
            String producer = request.body().get("transactional_id") instanceof Ref ref ? ref.name() : request.label();
            values.put(new Ref(Ref.Kind.PRODUCER_ID, producer), id);
            name("producer_id", id, producer);
            Object epoch = Objects.requireNonNull(answer.get("producer_epoch"));
            Object previous = values.put(new Ref(Ref.Kind.PRODUCER_EPOCH, producer), epoch);
            if (previous != null && !previous.equals(epoch)) {
                values.put(new Ref(Ref.Kind.PREVIOUS_EPOCH, producer), previous);
            }
        }
    }

    private void produced(Request request, Map<String, Object> answer) {
        if (!request.label().isEmpty() && answer.toString().contains("error_code=0,")) {
            Ref next = inEpoch(Ref.Kind.NEXT_SEQUENCE, request.label());
            int sequence = (Integer) values.getOrDefault(next, 0);
            values.put(inEpoch(Ref.Kind.LAST_SEQUENCE, request.label()), sequence);
            values.put(next, sequence + 1);
        }
    }

    /** Each epoch has its own sequence numbers. */
    private Ref inEpoch(Ref.Kind kind, String name) {
        String[] parts = name.split("/", -1);
        return new Ref(kind, parts[0] + "/" + parts[1] + "@" + resolve(new Ref(Ref.Kind.valueOf(parts[2]), parts[0])));
    }

    private void session(Request request, Map<String, Object> answer) {
        if (!isZero(answer.get("error_code")) || !(answer.get("session_id") instanceof Integer id) || id == 0) {
            return;
        }
        Ref session = new Ref(Ref.Kind.SESSION_ID, request.label());
        Ref epoch = new Ref(Ref.Kind.SESSION_EPOCH, request.label());
        boolean known = id.equals(values.put(session, id));
        int next = known && values.get(epoch) instanceof Integer last ? last + 1 : 1;
        values.put(epoch, next);
        name("session_id", id, request.label());
    }

    private static boolean isZero(@Nullable Object code) {
        return code instanceof Short number && number == 0;
    }

    /** A name of this run without its prefix. */
    String local(String text) {
        return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
    }

    /** Whether a name is one of this run. */
    boolean isLocal(String text) {
        return text.startsWith(prefix);
    }

    /** Returns a form common to both brokers for a value that each chooses itself. Other values are unchanged. */
    Object canonical(String field, Object value) {
        if (value instanceof Uuid id) {
            return id.equals(Uuid.ZERO_UUID) ? "zero" : names.getOrDefault("topic_id " + id, "unknown id");
        }
        if (value instanceof String text) {
            Matcher chosen = ENDS_IN_UUID.matcher(text);
            return chosen.matches() ? name("text", text, local(chosen.group(1))) : text.replace(prefix, "");
        }
        return names.getOrDefault(field + " " + value, String.valueOf(value));
    }

    private String name(String kind, Object value, String base) {
        return names.computeIfAbsent(
                kind + " " + value, key -> base + "#" + ordinals.merge(kind + " " + base, 1, Integer::sum));
    }
}

package io.rowlock.broker.telemetry;

import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.SettingSource;
import io.rowlock.broker.config.SettingValue;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.regex.RejectedPatternException;
import io.rowlock.regex.UserPattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One subscription to client metrics, with its patterns compiled. Immutable. */
public final class Subscription {

    static final int DEFAULT_INTERVAL_MS = 300_000;
    static final int MAX_VALUE_LENGTH = 4_000;
    private static final int MIN_INTERVAL_MS = 100;
    private static final int MAX_INTERVAL_MS = 3_600_000;

    /** Each telemetry request is matched against all patterns. */
    private static final int MAX_PATTERN_STATES = 1_000;

    private static final Setting METRICS = Setting.named("metrics", SettingType.LIST, "")
            .documented("Prefixes of the names of the metrics that clients push, or * for all.");
    private static final Setting INTERVAL_MS = Setting.named(
                    "interval.ms", SettingType.INT, Integer.toString(DEFAULT_INTERVAL_MS))
            .documented("The time in milliseconds between two pushes.");
    private static final Setting MATCH = Setting.named("match", SettingType.LIST, "")
            .documented("Conditions such as client_id=billing-.*, all of which a client must meet.");
    private static final List<Setting> SETTINGS = List.of(INTERVAL_MS, MATCH, METRICS);

    private static final Map<String, Function<ClientIdentity, String>> SELECTORS = Map.of(
            "client_instance_id", ClientIdentity::instanceId,
            "client_id", ClientIdentity::clientId,
            "client_software_name", ClientIdentity::software,
            "client_software_version", ClientIdentity::softwareVersion,
            "client_source_address", ClientIdentity::address,
            "client_source_port", client -> Integer.toString(client.port()));

    /** Settings that are not valid for a subscription. */
    public static final class InvalidException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final ErrorCode error;

        InvalidException(ErrorCode error, String message) {
            super(message);
            this.error = error;
        }

        public ErrorCode error() {
            return error;
        }
    }

    final List<String> metrics;
    final int intervalMs;
    private final Map<String, UserPattern> conditions = new HashMap<>();

    private Subscription(Map<String, String> values) {
        values.forEach(Subscription::check);
        this.metrics = items(values.getOrDefault(METRICS.name(), ""));
        this.intervalMs = interval(values.get(INTERVAL_MS.name()));
        items(values.getOrDefault(MATCH.name(), "")).forEach(this::addCondition);
    }

    /** @throws InvalidException with the error code that Kafka has for the mistake */
    public static Subscription of(Map<String, String> values) {
        return new Subscription(values);
    }

    public static @Nullable Setting setting(String name) {
        return SETTINGS.stream()
                .filter(setting -> setting.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Returns all settings of a subscription with these values. */
    public static List<SettingValue> describe(Map<String, String> values) {
        List<SettingValue> described = new ArrayList<>();
        for (Setting setting : SETTINGS) {
            String own = values.get(setting.name());
            described.add(
                    own == null
                            ? new SettingValue(setting, setting.defaultValue(), List.of())
                            : new SettingValue(
                                    setting,
                                    own,
                                    List.of(new SettingValue.Candidate(
                                            setting.name(), own, SettingSource.DYNAMIC_CLIENT_METRICS_CONFIG))));
        }
        return described;
    }

    private static void check(String name, String value) {
        if (setting(name) == null) {
            throw new InvalidException(
                    ErrorCode.INVALID_REQUEST,
                    "A subscription has no setting " + name + ". Write metrics, interval.ms or match.");
        }
        if (value.length() > MAX_VALUE_LENGTH || value.indexOf(0) >= 0) {
            throw invalidValue(name + " must have at most " + MAX_VALUE_LENGTH + " characters and no NUL.");
        }
    }

    private static int interval(@Nullable String value) {
        int millis;
        try {
            millis = value == null ? DEFAULT_INTERVAL_MS : Integer.parseInt(INTERVAL_MS.accept(value));
        } catch (InvalidSettingException e) {
            throw invalidValue(String.valueOf(e.getMessage()));
        }
        if (millis < MIN_INTERVAL_MS || millis > MAX_INTERVAL_MS) {
            throw new InvalidException(
                    ErrorCode.INVALID_REQUEST,
                    "interval.ms must be from " + MIN_INTERVAL_MS + " to " + MAX_INTERVAL_MS + ", but is " + millis
                            + ".");
        }
        return millis;
    }

    /** As in Kafka, the last condition on a selector wins. */
    private void addCondition(String condition) {
        String[] parts = condition.split("=", 2);
        String selector = parts[0].trim();
        if (!SELECTORS.containsKey(selector) || parts.length < 2 || parts[1].isEmpty()) {
            throw invalidValue("The match '" + condition + "' is invalid. Write selector=pattern, with one of "
                    + String.join(", ", new TreeSet<>(SELECTORS.keySet())) + ".");
        }
        UserPattern pattern;
        try {
            pattern = UserPattern.compile(parts[1].trim());
        } catch (RejectedPatternException e) {
            throw invalidValue("The match '" + condition + "' is invalid. " + e.getMessage());
        }
        if (pattern.states() > MAX_PATTERN_STATES) {
            throw invalidValue("The match '" + condition + "' has more than " + MAX_PATTERN_STATES
                    + " elements with its repetitions written out. Use smaller counts.");
        }
        conditions.put(selector, pattern);
    }

    private static InvalidException invalidValue(String message) {
        return new InvalidException(ErrorCode.INVALID_CONFIG, message);
    }

    private static List<String> items(String list) {
        return Stream.of(list.split(","))
                .map(String::trim)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    boolean matches(ClientIdentity client) {
        return conditions.entrySet().stream()
                .allMatch(condition -> condition
                        .getValue()
                        .matches(Objects.requireNonNull(SELECTORS.get(condition.getKey()))
                                .apply(client)));
    }
}

package io.rowlock.broker.link.source;

import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.protocol.link.LinkSettingNames;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of a link.
 *
 * @param bytesPerSecond 0 for no limit
 * @param replicationFactor 0 to follow the source
 */
public record LinkSettings(
        NameSelector topics, NameSelector excluded, NameSelector groups, long bytesPerSecond, int replicationFactor) {

    private static final int SETTINGS_MAX = 64;
    private static final int CHARACTERS_MAX = 128 << 10;

    /** @throws LinkException if a setting is missing, unknown or invalid. The security settings are not checked here */
    static LinkSettings parse(Map<String, String> all) {
        checkText(all);
        checkRegistry(all.get(LinkSettingNames.REGISTRY_URL));
        if (!all.getOrDefault(LinkSettingNames.COPY_ACLS, "true").matches("true|false")) {
            throw LinkException.invalid(LinkSettingNames.COPY_ACLS + " must be true or false");
        }
        NameSelector topics = selector(all, LinkSettingNames.TOPICS, "");
        if (topics.isEmpty() || !all.containsKey(LinkSettingNames.SOURCE)) {
            throw LinkException.invalid(
                    "a link needs the source's address and at least one topic. Set --source and --topic");
        }
        return new LinkSettings(
                topics,
                selector(all, LinkSettingNames.TOPICS_EXCLUDE, ""),
                selector(all, LinkSettingNames.GROUPS, "(?s).*"),
                number(all, LinkSettingNames.BYTES_PER_SECOND, 1L << 40),
                (int) number(all, LinkSettingNames.REPLICATION_FACTOR, Short.MAX_VALUE));
    }

    private static void checkText(Map<String, String> all) {
        if (all.size() > SETTINGS_MAX
                || all.values().stream().mapToLong(String::length).sum() > CHARACTERS_MAX) {
            throw LinkException.invalid(
                    "a link has at most " + SETTINGS_MAX + " settings, with " + CHARACTERS_MAX + " characters in all");
        }
        all.forEach((name, value) -> {
            if (!name.matches("[a-z0-9.]{1,100}")) {
                throw LinkException.invalid("the name of a setting has only lowercase letters, digits and periods");
            }
            if (!LinkSettingNames.isKnown(name)) {
                throw LinkException.invalid("a link has no setting " + name);
            }
            if (value.indexOf(0) >= 0) {
                throw LinkException.invalid("the value of " + name + " contains a NUL character");
            }
        });
    }

    /** The URL is shown, so it must not carry a login. */
    private static void checkRegistry(@Nullable String url) {
        if (url == null) {
            return;
        }
        String rule = LinkSettingNames.REGISTRY_URL + " must be an http or https URL without a login or a query";
        try {
            URI parsed = new URI(url);
            if (!url.matches("https?://[^@?#]+") || parsed.getHost() == null) {
                throw LinkException.invalid(rule);
            }
        } catch (URISyntaxException e) {
            throw LinkException.invalid(rule + ": " + e.getReason());
        }
    }

    private static NameSelector selector(Map<String, String> all, String name, String otherwise) {
        return new NameSelector(name, all.getOrDefault(name, otherwise));
    }

    private static long number(Map<String, String> all, String name, long max) {
        String text = all.getOrDefault(name, "0");
        if (!text.matches("\\d{1,18}") || Long.parseLong(text) > max) {
            throw LinkException.invalid(name + " must be a number from 0 to " + max + ", not " + text);
        }
        return Long.parseLong(text);
    }

    /** Whether the link copies a topic with this name. The name is also checked, because it becomes that of a directory. */
    public boolean selects(String topic) {
        return TopicNames.problem(topic) == null
                && !TopicNames.isInternal(topic)
                && topics.test(topic)
                && !excluded.test(topic);
    }
}

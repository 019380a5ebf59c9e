package io.rowlock.quarkus.devui;

import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.config.ChannelGroup;
import io.rowlock.connector.config.GroupAttributes;
import io.rowlock.connector.config.ResolvedConfig;
import io.rowlock.connector.config.TopicSelection;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction;
import io.smallrye.reactive.messaging.health.HealthReport;
import io.smallrye.reactive.messaging.health.HealthReporter;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the connector's channels. */
final class Channels {

    /**
     * @param topics the topic names, or one pattern
     * @param group null for an outgoing channel
     * @param queue whether the group is a share group
     */
    record Channel(
            String name,
            boolean incoming,
            List<String> topics,
            boolean pattern,
            @Nullable String group,
            boolean queue,
            ResolvedConfig config) {

        boolean uses(String topic) {
            return pattern ? Pattern.matches(topics.get(0), topic) : topics.contains(topic);
        }
    }

    /** @param state {@code up}, {@code disconnected}, {@code failed} or {@code unchecked} */
    public record Health(String state, @Nullable String message) {}

    private final Function<Direction, List<ResolvedConfig>> configs;
    private final HealthReporter health;

    Channels(Function<Direction, List<ResolvedConfig>> configs, HealthReporter health) {
        this.configs = configs;
        this.health = health;
    }

    /** Returns the channels in the order of their names. Each copy of a channel with {@code concurrency} is an entry. */
    List<Channel> list() {
        return Stream.concat(
                        configs.apply(Direction.INCOMING).stream().map(Channels::incoming),
                        configs.apply(Direction.OUTGOING).stream().map(Channels::outgoing))
                .sorted(Comparator.comparing(Channel::name))
                .toList();
    }

    private static Channel incoming(ResolvedConfig config) {
        var settings = new ConnectorAttributesIncomingConfiguration(config.config());
        boolean queue = new GroupAttributes(config.attributes()).isQueue();
        String group = ChannelGroup.of(settings, config.attributes()).orElse(null);
        return new Channel(
                settings.getChannel(),
                true,
                TopicSelection.names(settings),
                settings.getPattern(),
                group,
                queue,
                config);
    }

    private static Channel outgoing(ResolvedConfig config) {
        var settings = new ConnectorAttributesOutgoingConfiguration(config.config());
        String topic = settings.getTopic().orElseGet(settings::getChannel);
        return new Channel(settings.getChannel(), false, List.of(topic), false, null, false, config);
    }

    Health health(Channel channel) {
        HealthReport.ChannelInfo live = find(health.getLiveness(), channel);
        // Unlike readiness, the startup check reports the connection whenever health checks are enabled.
        HealthReport.ChannelInfo connected = find(health.getStartup(), channel);
        if (live == null || connected == null) {
            return new Health("unchecked", null);
        }
        return live.isOk()
                ? new Health(connected.isOk() ? "up" : "disconnected", connected.getMessage())
                : new Health("failed", live.getMessage());
    }

    private static HealthReport.@Nullable ChannelInfo find(HealthReport report, Channel channel) {
        return report.getChannels().stream()
                .filter(each -> Objects.equals(each.getChannel(), channel.name()))
                .findFirst()
                .orElse(null);
    }
}

package io.rowlock.cli.link;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Units;
import io.rowlock.admin.result.LinkTopic;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a promotion or a failover. */
@RegisterForReflection
final class PromotionOptions {

    private static final Duration WAIT_MAX = Duration.ofDays(1);

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            split = ",",
            description = "Only these topics. Name all that share transactions. Default: the whole link.")
    List<String> topics = new ArrayList<>();

    @Option(names = "--wait", paramLabel = "DURATION", description = "How long to wait for the end. Default: 5m.")
    String wait = "5m";

    @Mixin
    Preview preview = new Preview();

    Duration limit() {
        Duration limit = Units.duration(wait);
        if (limit == null || limit.compareTo(WAIT_MAX) > 0) {
            throw CommandException.usage("--wait is '" + wait + "': write a duration of up to 1d, such as 30s or 2m.");
        }
        return limit;
    }

    /** Returns the link's topics that the options select. */
    List<DescribedTopic> selectedIn(DescribedLink link) {
        List<String> names = link.topics().stream().map(DescribedTopic::name).toList();
        for (String topic : topics) {
            if (!names.contains(topic)) {
                throw CommandException.failed("The link " + link.name() + " has no topic " + topic
                        + ". See rowlock link status " + link.name() + ".");
            }
        }
        return link.topics().stream()
                .filter(topic -> topics.isEmpty() || topics.contains(topic.name()))
                .toList();
    }

    /** Shows the selected topics with their lag. Returns only if the user agrees, and false in a dry run. */
    boolean proceeds(DescribedLink link, Terminal terminal, String question) {
        List<DescribedTopic> selected = selectedIn(link);
        return preview.proceeds(
                terminal,
                selected.stream().map(LinkTopic::of).map(LinkRows::topic).toList(),
                selected.isEmpty() ? "The link has no topics yet. " + question : question);
    }
}

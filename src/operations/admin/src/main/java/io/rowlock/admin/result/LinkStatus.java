package io.rowlock.admin.result;

import io.rowlock.admin.Links;
import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A link, with the sums over its topics. */
@Schema(name = "Link")
public record LinkStatus(
        String name,

        @Schema(oneOf = {"running", "paused", "promoted", "failed-over"})
        String state,

        @Schema("The addresses of the source cluster.") @Nullable
        String source,

        String sourceClusterId,

        @Schema(
                "The sum over the partitions that are being copied, and those that the source has gained during a pause.")
        long lagRecords,

        @Schema("The maximum over the partitions that are being copied.")
        long lagMs,

        int topics,
        int problems,

        @Schema("The groups whose offsets were copied last.")
        int groups,

        @Schema("When those offsets were read from the source.") @Nullable
        Long groupsReadAtMs,

        List<LinkSetting> settings)
        implements Result {

    public static LinkStatus of(DescribedLink link) {
        return new LinkStatus(
                link.name(),
                link.state(),
                Links.setting(link, LinkSettingNames.SOURCE),
                link.sourceClusterId(),
                link.lagRecords(),
                link.lagMs(),
                link.topics().size(),
                link.problems().size(),
                link.groups(),
                Links.known(link.groupsReadAtMs()),
                link.settings().stream()
                        .map(each -> new LinkSetting(each.name(), each.value()))
                        .toList());
    }
}

package io.rowlock.http.api.resources;

import io.rowlock.admin.Links;
import io.rowlock.admin.result.LinkPartition;
import io.rowlock.admin.result.LinkProblem;
import io.rowlock.admin.result.LinkStatus;
import io.rowlock.admin.result.LinkTopic;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Routes;
import io.rowlock.http.api.request.Sorting;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedTopic;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code /links}. Creating a link and promoting its topics need the command line, so no credential of a source passes here. */
public final class LinkRoutes {

    private static final String TO_READ = "Needs Describe on the cluster.";
    private static final String TO_CHANGE = "Needs Alter on the cluster.";

    private LinkRoutes() {}

    public static void register(Routes routes) {
        OperationGroup api = routes.group("Links");
        api.get("/links", "listLinks", "List the links that copy topics from other clusters")
                .description(TO_READ)
                .parameters(Parameters.PAGED)
                .returnsPage(
                        LinkStatus.class,
                        "by name",
                        call -> call.parameters()
                                .page(Links.list(call.session()))
                                .map(LinkStatus::of));
        api.get("/links/{link}", "getLink", "Show a link's lag and settings")
                .description(TO_READ)
                .returns(LinkStatus.class, "The link.", call -> LinkStatus.of(link(call)));
        api.get("/links/{link}/problems", "listLinkProblems", "List what has stopped or failed, with what to do")
                .description(TO_READ)
                .parameters(Parameters.PAGED)
                .returnsPage(
                        LinkProblem.class,
                        "in no particular order",
                        call -> call.parameters().page(LinkProblem.list(link(call))));
        registerProgress(api);
        api.post("/links/{link}/pause", "pauseLink", "Stop copying until the link is resumed")
                .description(TO_CHANGE + " The link's topics stay read-only.")
                .returnsNothing("The link is paused.", call -> Links.pause(call.session(), call.name("link")));
        api.post("/links/{link}/resume", "resumeLink", "Continue copying")
                .description(TO_CHANGE)
                .returnsNothing("The link is running.", call -> Links.resume(call.session(), call.name("link")));
    }

    private static void registerProgress(OperationGroup api) {
        Sorting<LinkTopic> topics =
                new Sorting<LinkTopic>().by("lagRecords", LinkTopic::lagRecords).by("lagMs", LinkTopic::lagMs);
        api.get("/links/{link}/topics", "listLinkTopics", "List a link's topics, with their lag")
                .description(TO_READ)
                .parameters(Parameters.FILTERED)
                .parameters(topics.parameters())
                .returnsPage(
                        LinkTopic.class,
                        "by name",
                        call -> page(call, topics, topics(call).map(LinkTopic::of)));
        Sorting<LinkPartition> partitions = new Sorting<LinkPartition>()
                .by("lagRecords", LinkPartition::lagRecords)
                .by("lagMs", LinkPartition::lagMs);
        api.get("/links/{link}/partitions", "listLinkPartitions", "List a link's partitions, with their offsets")
                .description(TO_READ + " The filter applies to the topic's name.")
                .parameters(Parameters.FILTERED)
                .parameters(partitions.parameters())
                .returnsPage(
                        LinkPartition.class,
                        "by topic and partition",
                        call -> page(call, partitions, topics(call).flatMap(LinkPartition::of)));
    }

    private static <T> Page<T> page(Call call, Sorting<T> sorting, Stream<T> items) {
        return sorting.page(call.parameters(), items.toList(), same -> same);
    }

    private static DescribedLink link(Call call) {
        return Links.describe(call.session(), call.name("link"));
    }

    private static Stream<DescribedTopic> topics(Call call) {
        Predicate<String> filter = call.parameters().filter();
        return link(call).topics().stream().filter(topic -> filter.test(topic.name()));
    }
}

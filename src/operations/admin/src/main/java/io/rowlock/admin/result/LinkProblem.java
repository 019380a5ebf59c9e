package io.rowlock.admin.result;

import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import java.util.List;

/** Something that a link cannot copy. */
public record LinkProblem(
        @Schema("Such as \"source\" or \"partition orders-0\".")
        String subject,

        @Schema("The cause, and what to do.") String message)
        implements Result {

    public static List<LinkProblem> list(DescribedLink link) {
        return link.problems().stream()
                .map(each -> new LinkProblem(each.subject(), each.message()))
                .toList();
    }
}

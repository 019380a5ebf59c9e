package io.rowlock.distribution;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a Markdown page into its code blocks. */
final class TutorialPage {
    private static final Pattern BLOCK = Pattern.compile("(?s)(.*?)\n```(\\w*)\n(.*?\n)```");
    private static final Pattern FILE_NAME = Pattern.compile("`([^`]+)`:\\s*\\z");

    private TutorialPage() {}

    /** @param introduction the prose between the previous block and this one */
    record Block(String introduction, String language, String text) {

        /** Returns the path at the end of the introduction. */
        String file() {
            Matcher name = FILE_NAME.matcher(introduction);
            if (!name.find()) {
                throw new IllegalArgumentException("End the text before this block with `path`:\n" + text);
            }
            return name.group(1);
        }
    }

    static List<Block> blocks(String markdown) {
        return BLOCK.matcher(markdown)
                .results()
                .map(match -> new Block(match.group(1), match.group(2), match.group(3)))
                .toList();
    }
}

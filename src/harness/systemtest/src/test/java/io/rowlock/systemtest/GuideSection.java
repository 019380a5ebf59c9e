package io.rowlock.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;

/** Reads one section of a documentation page, so that a test runs only that section's code blocks. */
public final class GuideSection {

    private GuideSection() {}

    /**
     * Returns the text between a second-level heading and the next one.
     *
     * @param page the path below {@code docs}
     */
    public static String read(String page, String heading) throws IOException {
        String text = Files.readString(ProjectLayout.root().resolve("docs").resolve(page));
        String[] parts = text.split(Pattern.quote("\n## " + heading + "\n"), -1);
        assertThat(parts.length).as("%s has the heading %s once", page, heading).isEqualTo(2);
        return parts[1].split("\n## ", -1)[0];
    }
}

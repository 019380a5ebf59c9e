package io.rowlock.testkit.docs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the relative links in the documentation, and the pages that other files name. */
class LinksTest {
    private static final Path ROOT = ProjectLayout.root();

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern INLINE_CODE = Pattern.compile("(`+).+?\\1");
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.+)$");
    private static final Pattern PAGE_NAME = Pattern.compile("\\bdocs/[\\w/-]+\\.md(#[\\w-]+)?");
    private static final Pattern BINARY = Pattern.compile(".*\\.(gz|jar|zip)");

    /** Build output, and applied migrations, which must never change. */
    private static final Set<String> SKIPPED_DIRECTORIES = Set.of("target", "node_modules", "migration");

    @Test
    void relativeLinksLeadToExistingFilesAndHeadings() throws IOException {
        List<Path> pages = files("README.md", "docs");
        pages.removeIf(file -> !file.toString().endsWith(".md"));
        assertThat(pages).hasSizeGreaterThan(1);

        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            for (String link : links(Files.readString(page))) {
                String target = link.startsWith("#") ? page.getFileName() + link : link;
                if (!exists(page.resolveSibling("."), target)) {
                    broken.add(ROOT.relativize(page) + ": " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        Path docs = ROOT.resolve("docs");
        List<String> pages = files("docs").stream()
                .map(file -> docs.relativize(file).toString())
                .filter(name -> name.endsWith(".md") && !name.equals("README.md"))
                .toList();
        assertThat(links(Files.readString(docs.resolve("README.md")))).containsAll(pages);
    }

    @Test
    void pagesNamedInSourcesManifestsAndScriptsExist() throws IOException {
        List<Path> sources = files("pom.xml", ".ci", "docker", "kubernetes", "src");
        sources.removeIf(file -> BINARY.matcher(file.toString()).matches());

        int named = 0;
        List<String> broken = new ArrayList<>();
        for (Path source : sources) {
            // This charset decodes any bytes, and page names are ASCII.
            Matcher name = PAGE_NAME.matcher(Files.readString(source, ISO_8859_1));
            while (name.find()) {
                named++;
                if (!exists(ROOT, name.group())) {
                    broken.add(ROOT.relativize(source) + ": " + name.group());
                }
            }
        }
        assertThat(named).isPositive();
        assertThat(broken).isEmpty();
    }

    @Test
    void linksInCodeAndToOtherSitesAreIgnored() {
        String page = "[`a`](a.md#b) `[c](c.md)` [d](https://example.com)\n```\n[e](e.md)\n```\n![f](f.svg)";
        assertThat(links(page)).containsExactly("a.md#b", "f.svg");
    }

    @Test
    void anchorsFollowGitHubsRules() {
        String page = "# Kafka's `v_lag` view\n```sh\n# comment\n```\n## 1. Start\n## 1. Start\n";
        assertThat(anchors(page)).containsExactlyInAnyOrder("kafkas-v_lag-view", "1-start", "1-start-1");
    }

    private static boolean exists(Path directory, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path file = directory.resolve(parts[0]);
        if (parts.length == 1) {
            return Files.exists(file);
        }
        return Files.isRegularFile(file) && anchors(Files.readString(file)).contains(parts[1]);
    }

    private static List<String> links(String page) {
        String prose = INLINE_CODE.matcher(withoutCodeBlocks(page)).replaceAll("");
        return LINK.matcher(prose).results().map(link -> link.group(1)).toList();
    }

    private static Set<String> anchors(String page) {
        Set<String> anchors = new HashSet<>();
        Matcher heading = HEADING.matcher(withoutCodeBlocks(page));
        while (heading.find()) {
            String title = heading.group(1).strip().toLowerCase(Locale.ROOT);
            String base = title.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
            String anchor = base;
            for (int repeat = 1; anchors.contains(anchor); repeat++) {
                anchor = base + "-" + repeat;
            }
            anchors.add(anchor);
        }
        return anchors;
    }

    private static String withoutCodeBlocks(String page) {
        return CODE_BLOCK.matcher(page).replaceAll("");
    }

    private static List<Path> files(String... roots) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String root : roots) {
            collect(ROOT.resolve(root), files);
        }
        return files;
    }

    /** Never enters a skipped directory, where other modules may be building. */
    private static void collect(Path path, List<Path> files) throws IOException {
        if (Files.isRegularFile(path)) {
            files.add(path);
        } else if (Files.isDirectory(path) && SKIPPED_DIRECTORIES.stream().noneMatch(path::endsWith)) {
            try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
                for (Path child : children) {
                    collect(child, files);
                }
            }
        }
    }
}

package io.rowlock.testkit.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A page of the documentation of which some parts are written by tests: those between {@code generated} and {@code end} marks. */
public final class GeneratedParts {
    private static final Pattern PART =
            Pattern.compile("(<!-- generated: ([a-z_-]+) -->\n).*?(<!-- end -->)", Pattern.DOTALL);

    private final Path page;
    private final String text;

    public GeneratedParts(Path page) {
        this.page = page;
        try {
            this.text = Files.readString(page);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + page, e);
        }
    }

    /** As it is. */
    public String text() {
        return text;
    }

    /** The page with these parts, by name, instead of its own; all its parts must be among them, and no others. */
    public String with(Map<String, String> parts) {
        Matcher matcher = PART.matcher(text);
        StringBuilder page = new StringBuilder();
        int found = 0;
        while (matcher.find()) {
            String part = parts.get(matcher.group(2));
            if (part == null) {
                throw new AssertionError(this.page + " wants a part " + matcher.group(2) + " that nobody writes");
            }
            found++;
            matcher.appendReplacement(page, Matcher.quoteReplacement(matcher.group(1) + part + matcher.group(3)));
        }
        if (found != parts.size()) {
            throw new AssertionError(this.page + " has " + found + " parts, but there are " + parts.keySet());
        }
        return matcher.appendTail(page).toString();
    }

    /** The page with one part replaced, and its other parts unchanged. */
    public String with(String name, String part) {
        Map<String, String> parts = new HashMap<>();
        PART.matcher(text)
                .results()
                .forEach(found -> parts.put(found.group(2), text.substring(found.end(1), found.start(3))));
        parts.put(name, part);
        return with(parts);
    }

    public void write(String newText) {
        try {
            Files.writeString(page, newText);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + page, e);
        }
    }
}

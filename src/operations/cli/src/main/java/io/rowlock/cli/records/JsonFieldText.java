package io.rowlock.cli.records;

import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import java.io.StringReader;

/**
 * Copies a field of a JSON object as compact text, with its numbers as written. A tree would turn {@code 1.2345678E7} into an integer,
 * which selects another branch of an Avro union.
 */
final class JsonFieldText {

    private final JsonProvider provider;
    private final JsonParser parser;
    private final StringBuilder text = new StringBuilder();

    private JsonFieldText(JsonProvider provider, JsonParser parser) {
        this.provider = provider;
        this.parser = parser;
    }

    /**
     * Returns the last field with this name, or the text {@code null} if there is none.
     *
     * @param object a valid JSON object
     */
    static String of(JsonProvider provider, String object, String name) {
        String found = "null";
        try (JsonParser parser = provider.createParser(new StringReader(object))) {
            parser.next();
            while (parser.next() == Event.KEY_NAME) {
                boolean wanted = parser.getString().equals(name);
                JsonFieldText field = new JsonFieldText(provider, parser);
                field.copy(parser.next());
                found = wanted ? field.text.toString() : found;
            }
        }
        return found;
    }

    private void copy(Event event) {
        switch (event) {
            case START_OBJECT -> copyItems('{', Event.END_OBJECT, '}');
            case START_ARRAY -> copyItems('[', Event.END_ARRAY, ']');
            case KEY_NAME -> {
                text.append(provider.createValue(parser.getString())).append(':');
                copy(parser.next());
            }
            case VALUE_NUMBER -> text.append(parser.getString());
            default -> text.append(parser.getValue());
        }
    }

    private void copyItems(char open, Event end, char close) {
        text.append(open);
        String separator = "";
        for (Event event = parser.next(); event != end; event = parser.next()) {
            text.append(separator);
            copy(event);
            separator = ",";
        }
        text.append(close);
    }
}

package io.rowlock.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringWriter;

/**
 * Parses a request's body within a bounded amount of memory. A tree takes up to 50 times the size of its text, so the
 * limit on the body's bytes is not enough.
 *
 * <p>An object or an array in a field named {@code json} is the content of a record. It does not count towards the
 * limit of values, and becomes a POJO node that holds its compact text. Numbers keep their digits.
 */
public final class JsonBody {

    public static final int VALUES_MAX = 100_000;
    public static final int DEPTH_MAX = 20;

    /** The parser remembers the names of all open objects, to find duplicates. */
    public static final int OPEN_FIELDS_MAX = 100_000;

    private static final String CONTENT_FIELD = "json";

    private final JsonNodeFactory nodes = JsonNodeFactory.instance;
    private final JsonFactory factory;
    private final JsonParser parser;
    private int values;

    private JsonBody(JsonFactory factory, JsonParser parser) {
        this.factory = factory;
        this.parser = parser;
    }

    /**
     * Returns a missing node for an empty body.
     *
     * @throws HttpProblem if the body is malformed or exceeds a limit. The message may quote the body
     */
    public static JsonNode parse(byte[] body) {
        // A shared factory would keep thousands of long field names from earlier requests.
        JsonFactory factory = JsonFactory.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .build();
        try (JsonParser parser = factory.createParser(body)) {
            JsonNode root =
                    parser.nextToken() == null ? MissingNode.getInstance() : new JsonBody(factory, parser).value(0);
            if (parser.nextToken() != null) {
                throw new JsonParseException(parser, "Trailing token after the first value");
            }
            return root;
        } catch (IOException | NumberFormatException e) {
            String reason = e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
            throw new HttpProblem(400, "The body is not valid JSON: " + reason);
        }
    }

    private JsonNode value(int depth) throws IOException {
        if (++values > VALUES_MAX) {
            throw new HttpProblem(400, "The body has more than " + VALUES_MAX + " JSON values: send fewer at a time.");
        }
        if (depth > DEPTH_MAX) {
            throw new HttpProblem(400, "The body is nested more than " + DEPTH_MAX + " levels deep.");
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(depth);
            case START_ARRAY -> array(depth);
            case VALUE_STRING -> nodes.textNode(parser.getText());
            case VALUE_NUMBER_INT ->
                parser.getNumberType() == JsonParser.NumberType.INT
                        ? nodes.numberNode(parser.getIntValue())
                        : nodes.numberNode(parser.getBigIntegerValue());
            case VALUE_NUMBER_FLOAT -> DecimalNode.valueOf(parser.getDecimalValue());
            case VALUE_TRUE, VALUE_FALSE -> nodes.booleanNode(parser.getBooleanValue());
            default -> nodes.nullNode();
        };
    }

    private ObjectNode object(int depth) throws IOException {
        ObjectNode object = nodes.objectNode();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            JsonToken first = parser.nextToken();
            boolean isContent = (first.isStructStart() || first.isNumeric()) && name.equals(CONTENT_FIELD);
            object.set(name, isContent ? nodes.pojoNode(content()) : value(depth + 1));
        }
        return object;
    }

    private ArrayNode array(int depth) throws IOException {
        ArrayNode array = nodes.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(value(depth + 1));
        }
        return array;
    }

    /** Copies the value at the parser without a tree, and with its numbers as written. Jackson limits its depth to 1,000. */
    private String content() throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = factory.createGenerator(text)) {
            int openFields = 0;
            for (JsonToken token = parser.currentToken(); ; token = parser.nextToken()) {
                if (token == JsonToken.END_OBJECT) {
                    openFields -= out.getOutputContext().getEntryCount();
                } else if (token == JsonToken.FIELD_NAME && ++openFields > OPEN_FIELDS_MAX) {
                    throw new HttpProblem(
                            400,
                            "An object in the field json has more than " + OPEN_FIELDS_MAX
                                    + " fields, with those around it: send it as text.");
                }
                if (token.isNumeric()) {
                    out.writeNumber(parser.getText());
                } else {
                    out.copyCurrentEvent(parser);
                }
                if (out.getOutputContext().inRoot()) {
                    break;
                }
            }
        }
        return text.toString();
    }
}

package io.rowlock.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import org.junit.jupiter.api.Test;

/** Produces records with the schemas of their topic. */
@LongTier
class SchemaRecordsTest extends OnOneNode {

    private void register(String subject, String format, String schema) {
        user.open(node, "/schemas");
        user.press("Register schema");
        user.fill("Subject", subject);
        user.choose("Format", format);
        user.fill("Schema", schema);
        user.confirm("Register", "Registered the schema");
    }

    @Test
    void encodesAnAvroValueOrWarns() {
        kafka.createTopic("payments", 1, 1);
        register(
                "payments-value",
                "Avro",
                "{\"type\":\"record\",\"name\":\"P\",\"fields\":[{\"name\":\"cents\",\"type\":\"long\"}]}");
        user.open(node, "/topics/payments/records");

        user.press("Produce record");
        user.choose("Value format", "JSON");
        user.sees("dialog .warning", "This format ignores the schema payments-value");
        user.choose("Value format", "Avro (version 1)");
        user.fill("Value", "{\"cents\": \"many\"}");
        user.press("Produce");
        user.sees("dialog [role=alert]", "cents");
        user.browser().screenshot("produce");
        user.fill("Value", "{\"cents\": 42}");
        user.confirm("Produce", "at offset 0.");

        user.seesRow("Avro {\"cents\":42}");
        user.choose("Format", "As hex");
        Wait.await("the bytes")
                .untilAsserted(() -> assertThat(user.browser().texts(".record-value"))
                        .singleElement()
                        .asString()
                        .matches("00 00 00 00 0. 54"));
    }

    @Test
    void encodesAKeyAndAProtobufMessage() {
        kafka.createTopic("parcels", 1, 1);
        register("parcels-key", "JSON Schema", "{\"type\":\"string\"}");
        register(
                "parcels-value",
                "Protobuf",
                "syntax = \"proto3\"; message Box { int32 size = 1; } message Parcel { string city = 1; }");
        user.open(node, "/topics/parcels/records");

        user.press("Produce record");
        user.fill("Key", "\"p-1\"");
        user.fill("Message type of the value", "Parcel");
        user.fill("Value", "{\"city\": \"Graz\"}");
        user.confirm("Produce", "at offset 0.");

        user.seesRow("JSON Schema \"p-1\" Protobuf {\"@type\":\"Parcel\",\"city\":\"Graz\"}");
        user.open(node, "/topics/parcels/records?where=city:Graz");
        user.sees("mark", "Graz");
    }
}

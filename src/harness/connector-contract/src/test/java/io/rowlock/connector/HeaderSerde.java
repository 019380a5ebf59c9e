package io.rowlock.connector;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Context;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** A Kafka serde that works like a schema registry's: it needs a setting and a header, and must not run on an event loop. */
public final class HeaderSerde implements Serializer<String>, Deserializer<String> {

    static final String SETTING = "schema.registry.url";

    /** The configured instances that are not closed yet. */
    static final List<HeaderSerde> OPEN = new CopyOnWriteArrayList<>();

    static final AtomicInteger READS = new AtomicInteger();

    private String registry = "";
    private String header = "";

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        registry = (String) Objects.requireNonNull(configs.get(SETTING));
        header = isKey ? "key-schema" : "value-schema";
        OPEN.add(this);
    }

    @Override
    public byte[] serialize(String topic, String text) {
        throw new IllegalStateException("called without headers");
    }

    @Override
    public byte[] serialize(String topic, Headers headers, @Nullable String text) {
        checkThread();
        Header version = headers.lastHeader("version");
        headers.add(header, (registry + (version == null ? "" : "/" + Topics.text(version.value()))).getBytes(UTF_8));
        return String.valueOf(text).getBytes(UTF_8);
    }

    @Override
    public String deserialize(String topic, byte[] bytes) {
        throw new IllegalStateException("called without headers");
    }

    @Override
    public String deserialize(String topic, Headers headers, byte[] bytes) {
        checkThread();
        READS.incrementAndGet();
        Header schema = Objects.requireNonNull(headers.lastHeader(header), "the record has no schema");
        return new String(bytes, UTF_8) + "@" + Topics.text(schema.value());
    }

    private static void checkThread() {
        if (Context.isOnEventLoopThread()) {
            throw new IllegalStateException("called on an event loop");
        }
    }

    @Override
    public void close() {
        OPEN.remove(this);
    }
}

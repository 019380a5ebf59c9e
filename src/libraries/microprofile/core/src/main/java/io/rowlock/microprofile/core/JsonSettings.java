package io.rowlock.microprofile.core;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.StdDateFormat;
import io.vertx.core.json.jackson.DatabindCodec;
import java.text.ParseException;
import java.util.Date;
import java.util.List;

/** Gives the private copy of Vert.x the JSON settings that it has in Quarkus. Loaded only with Jackson. */
final class JsonSettings {

    private static final List<String> MODULES = List.of(
            "com.fasterxml.jackson.datatype.jsr310.JavaTimeModule", "com.fasterxml.jackson.datatype.jdk8.Jdk8Module");

    private JsonSettings() {}

    static void apply() {
        ObjectMapper mapper = DatabindCodec.mapper()
                .setDateFormat(new DatesOfJsonb())
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);
        for (String name : MODULES) {
            if (Server.has(name)) {
                mapper.registerModule(load(name));
            }
        }
    }

    private static com.fasterxml.jackson.databind.Module load(String name) {
        try {
            return Class.forName(name)
                    .asSubclass(com.fasterxml.jackson.databind.Module.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create Jackson's module " + name, e);
        }
    }

    /** Jackson belongs to the server in WildFly, where its cache of types would keep the application's classes. */
    static void release() {
        TypeFactory.defaultInstance().clearCache();
    }

    /** Also reads {@code 2026-01-31T10:00:00Z[UTC]}, as JAX-RS writes a {@link Date} with JSON-B. */
    private static final class DatesOfJsonb extends StdDateFormat {

        private static final long serialVersionUID = 1;

        @Override
        public Date parse(String text) throws ParseException {
            return super.parse(text.endsWith("]") ? text.substring(0, Math.max(0, text.indexOf('['))) : text);
        }

        @Override
        public StdDateFormat clone() {
            return new DatesOfJsonb();
        }
    }
}

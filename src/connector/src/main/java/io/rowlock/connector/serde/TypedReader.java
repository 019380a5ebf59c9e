package io.rowlock.connector.serde;

import io.rowlock.connector.SerializationException;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Reads bytes as the type that somebody declared: as {@link DefaultSerde} does, and as types with arguments. Thread-safe. */
public final class TypedReader {

    private final BeanManager beans;
    /** Made when somebody needs it: there may be no JSON in the application. */
    private volatile @Nullable GenericJson generics;

    public TypedReader(BeanManager beans) {
        this.beans = beans;
    }

    /** @throws SerializationException if the bytes are something else */
    public Object read(byte[] bytes, Type type) {
        if (type instanceof Class<?> simple) {
            return simple == Object.class ? bytes : DefaultSerde.read(bytes, simple);
        }
        if (!(type instanceof ParameterizedType)) {
            return bytes;
        }
        GenericJson reader = generics;
        if (reader == null) {
            reader = new GenericJson(beans);
            generics = reader;
        }
        return reader.read(bytes, type);
    }
}

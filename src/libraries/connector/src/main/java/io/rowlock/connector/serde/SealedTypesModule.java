package io.rowlock.connector.serde;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.introspect.VirtualAnnotatedMember;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.AttributePropertyWriter;
import com.fasterxml.jackson.databind.util.SimpleBeanPropertyDefinition;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes a mapper write and read the format of {@link SealedJson} in every part of a payload. Loaded only with Jackson. */
final class SealedTypesModule {

    private SealedTypesModule() {}

    static ObjectMapper addTo(ObjectMapper mapper, JacksonSealedJson json) {
        return mapper.registerModule(new SimpleModule(SealedTypesModule.class.getName())
                        .setSerializerModifier(new Writing(json))
                        .setDeserializerModifier(new Reading(json)))
                .setAnnotationIntrospectors(
                        mapper.getSerializationConfig().getAnnotationIntrospector(),
                        AnnotationIntrospector.pair(
                                mapper.getDeserializationConfig().getAnnotationIntrospector(),
                                new PermittedSubtypes()));
    }

    /** Gives a sealed type with the application's {@code @JsonTypeInfo} its subtypes, unless it lists them itself. */
    private static final class PermittedSubtypes extends NopAnnotationIntrospector {

        @Override
        public @Nullable List<NamedType> findSubtypes(Annotated annotated) {
            return annotated instanceof AnnotatedClass
                            && SealedTypes.isSealed(annotated.getRawType())
                            && !annotated.hasAnnotation(JsonSubTypes.class)
                    ? SealedTypes.concrete(annotated.getRawType()).stream()
                            .map(NamedType::new)
                            .toList()
                    : null;
        }
    }

    /** The type belongs to the value's class, so it is also written where the declared type is a subtype, or is erased. */
    private static final class Writing extends BeanSerializerModifier {

        private final JacksonSealedJson json;

        Writing(JacksonSealedJson json) {
            this.json = json;
        }

        @Override
        public List<BeanPropertyWriter> orderProperties(
                SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
            Class<?> type = bean.getBeanClass();
            if (SealedTypes.isAbstract(type) || !json.isAutomatic(type)) {
                return properties;
            }
            String name = JacksonSealedJson.hasOwnType(bean) ? SealedJson.FALLBACK : SealedJson.TYPE;
            JavaType text = config.constructType(String.class);
            BeanPropertyDefinition definition = SimpleBeanPropertyDefinition.construct(
                    config,
                    new VirtualAnnotatedMember(bean.getClassInfo(), type, name, text),
                    PropertyName.construct(name));
            List<BeanPropertyWriter> all = new ArrayList<>(properties);
            all.add(0, new TypeProperty(json.writtenName(type), definition, bean, text));
            return all;
        }
    }

    private static final class TypeProperty extends AttributePropertyWriter {

        private final String typeName;

        TypeProperty(String typeName, BeanPropertyDefinition definition, BeanDescription bean, JavaType text) {
            super(definition.getName(), definition, bean.getClassAnnotations(), text);
            this.typeName = typeName;
        }

        @Override
        protected Object value(Object bean, JsonGenerator out, SerializerProvider provider) {
            return typeName;
        }

        /** The object has begun if its field has {@code @JsonTypeInfo} or {@code @JsonUnwrapped}, which then decides. */
        @Override
        public void serializeAsField(Object bean, JsonGenerator out, SerializerProvider provider) throws IOException {
            if (out.getOutputContext().getCurrentName() == null) {
                out.writeStringField(getName(), typeName);
            }
        }

        /** A class with the shape of an array has positions, which a further element would shift. */
        @Override
        public void serializeAsElement(Object bean, JsonGenerator out, SerializerProvider provider) {}
    }

    private static final class Reading extends BeanDeserializerModifier {

        private final JacksonSealedJson json;

        Reading(JacksonSealedJson json) {
            this.json = json;
        }

        @Override
        public BeanDeserializerBuilder updateBuilder(
                DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
            if (SealedTypes.isMember(bean.getBeanClass())) {
                List.of(SealedJson.TYPE, SealedJson.FALLBACK).stream()
                        .filter(name -> !builder.hasProperty(PropertyName.construct(name)))
                        .forEach(builder::addIgnorable);
            }
            return builder;
        }

        @Override
        public JsonDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> deserializer) {
            return SealedTypes.isSealed(bean.getBeanClass()) && json.isAutomatic(bean.getBeanClass())
                    ? new SubtypeSelector(json, bean.getType(), deserializer)
                    : deserializer;
        }
    }

    /** Buffers a value, because its type need not be the first property. */
    private static final class SubtypeSelector extends DelegatingDeserializer {

        private final JacksonSealedJson json;
        private final JavaType declared;

        SubtypeSelector(JacksonSealedJson json, JavaType declared, JsonDeserializer<?> own) {
            super(own);
            this.json = json;
            this.declared = declared;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> own) {
            return new SubtypeSelector(json, declared, own);
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            TokenBuffer value = context.bufferAsCopyOfValue(in);
            Class<?> target;
            try (JsonParser scan = value.asParser(in)) {
                SealedJson.Tags tags = JacksonSealedJson.tags(scan);
                Object constant = json.constant(declared.getRawClass(), tags);
                if (constant != null) {
                    return constant;
                }
                target = json.select(declared.getRawClass(), tags);
            } catch (IOException e) {
                // Jackson adds the path of the field to its own exception.
                throw JsonMappingException.from(in, "a part cannot be read: " + e.getMessage());
            }
            JsonDeserializer<?> reader = declared.hasRawClass(target)
                    ? _delegatee
                    : context.findContextualValueDeserializer(context.constructSpecializedType(declared, target), null);
            try (JsonParser again = value.asParser(in)) {
                again.nextToken();
                return reader.deserialize(again, context);
            }
        }
    }
}

package io.rowlock.admin.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Describes a record or one of its fields in the OpenAPI document. It has no effect on a running node. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface Schema {

    /** The description, in Markdown. */
    String value() default "";

    /** The name in the document, which generated clients use. A record's default is its own name. */
    String name() default "";

    /** All values that a string can have. */
    String[] oneOf() default {};
}

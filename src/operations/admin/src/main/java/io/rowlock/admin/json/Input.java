package io.rowlock.admin.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The constraints on a field of a request's body. A request that violates one fails with status 400. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Input {

    /** A null field counts as absent. A required list or map must not be empty either. */
    boolean required() default false;

    /** Whether a string or a list that is present must have content. */
    boolean notEmpty() default false;

    /** The lowest value of a number. */
    long min() default Long.MIN_VALUE;

    /** The highest value of a number. */
    long max() default Long.MAX_VALUE;

    /** The most characters of a string. */
    int maxLength() default 1000;

    /** The value of an absent string or enum constant. */
    String defaultValue() default "";

    /** Whether a map may have null values. */
    boolean nullValues() default false;
}

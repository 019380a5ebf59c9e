package io.rowlock.testkit.seed;

import io.rowlock.testkit.tier.SafetyTier;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** A test method that runs {@link Seeds} once. The safety and long tiers run fixed seeds, and {@code src/harness/search-seeds} fresh ones. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Tag("simulation")
@SafetyTier
public @interface Simulation {}

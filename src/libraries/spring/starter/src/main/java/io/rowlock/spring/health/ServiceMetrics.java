package io.rowlock.spring.health;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rowlock.positions.RelayWatch;

/** The starter's metrics, for an application that has Micrometer. */
public final class ServiceMetrics implements MeterBinder {

    private final ServiceHealth health;

    ServiceMetrics(ServiceHealth health) {
        this.health = health;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder(RelayWatch.METRIC, health, ServiceHealth::unservedSeconds)
                .baseUnit("seconds")
                .description(RelayWatch.METRIC_HELP)
                .register(registry);
    }
}

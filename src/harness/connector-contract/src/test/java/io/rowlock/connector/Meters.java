package io.rowlock.connector;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.MeterBuilder;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.api.metrics.ObservableDoubleMeasurement;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.propagation.ContextPropagators;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A fake OpenTelemetry that records all measurements. Each builder returns itself until it builds an instrument, so one
 * handler serves all interfaces.
 */
@ApplicationScoped
class Meters {

    /** What an instrument was told. */
    record Measurement(String instrument, double value, Attributes attributes) {

        @Nullable
        String attribute(String name) {
            return attributes.get(AttributeKey.stringKey(name));
        }
    }

    private final List<Measurement> measurements = new CopyOnWriteArrayList<>();
    private final Map<String, Consumer<ObservableDoubleMeasurement>> gauges = new ConcurrentHashMap<>();

    @Produces
    OpenTelemetry telemetry() {
        return new OpenTelemetry() {
            @Override
            public TracerProvider getTracerProvider() {
                return TracerProvider.noop();
            }

            @Override
            public MeterProvider getMeterProvider() {
                return name -> answering(MeterBuilder.class, "");
            }

            @Override
            public ContextPropagators getPropagators() {
                return ContextPropagators.noop();
            }
        };
    }

    private <T> T answering(Class<T> type, String instrument) {
        return type.cast(Proxy.newProxyInstance(
                Meters.class.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> answer(self, method, arguments, instrument)));
    }

    @SuppressWarnings("unchecked")
    private @Nullable Object answer(Object self, Method method, Object @Nullable [] arguments, String instrument) {
        Object first = arguments == null ? null : arguments[0];
        switch (method.getName()) {
            case "add", "record" -> {
                if (first instanceof Number value && arguments != null && arguments.length > 1) {
                    measurements.add(new Measurement(instrument, value.doubleValue(), (Attributes) arguments[1]));
                }
                return null;
            }
            case "buildWithCallback" -> {
                gauges.put(instrument, (Consumer<ObservableDoubleMeasurement>) first);
                return answering(method.getReturnType(), instrument);
            }
            case "close" -> {
                gauges.remove(instrument);
                return null;
            }
            default -> {
                boolean isSame = method.getReturnType().isInstance(self);
                boolean isNamed = Meter.class.isAssignableFrom(method.getDeclaringClass());
                return isSame ? self : answering(method.getReturnType(), isNamed ? String.valueOf(first) : instrument);
            }
        }
    }

    List<Measurement> of(String instrument) {
        return measurements.stream()
                .filter(each -> each.instrument().equals(instrument))
                .toList();
    }

    /** A view that outlives the application. */
    Set<String> gauges() {
        return gauges.keySet();
    }

    /** What a gauge shows now. */
    double read(String gauge) {
        List<Double> values = new ArrayList<>();
        Consumer<ObservableDoubleMeasurement> callback = gauges.get(gauge);
        if (callback == null) {
            throw new AssertionError("there is no gauge " + gauge + ", but " + gauges.keySet());
        }
        callback.accept(new ObservableDoubleMeasurement() {
            @Override
            public void record(double value) {
                values.add(value);
            }

            @Override
            public void record(double value, Attributes attributes) {
                values.add(value);
            }
        });
        return values.get(0);
    }
}

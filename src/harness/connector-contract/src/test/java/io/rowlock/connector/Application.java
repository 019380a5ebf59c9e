package io.rowlock.connector;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.reactive.messaging.providers.extension.HealthCenter;
import jakarta.enterprise.inject.Any;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;

/** A test application: a CDI container with everything on the class path, and its own configuration. */
final class Application implements AutoCloseable {

    private static final int ORDINAL = 1_000;

    private final ClassLoader loader;
    private final Config config;
    private final WeldContainer container;

    private Application(ClassLoader loader, Config config, WeldContainer container) {
        this.loader = loader;
        this.config = config;
        this.container = container;
    }

    /** Returns when all channels are connected to their methods; fails as the application would. */
    static Application start(Map<String, String> properties, Class<?>... beans) {
        // Configurations belong to class loaders, and several applications may run beside each other.
        ClassLoader loader = new URLClassLoader(new URL[0], Application.class.getClassLoader());
        Config config = new SmallRyeConfigBuilder()
                .forClassLoader(loader)
                .withSources(new PropertiesConfigSource(properties, "test", ORDINAL))
                .addDefaultInterceptors()
                .build();
        ConfigProviderResolver.instance().registerConfig(config, loader);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            Weld weld = new Weld(UUID.randomUUID().toString()).addBeanClasses(beans);
            return new Application(loader, config, weld.initialize());
        } catch (RuntimeException e) {
            ConfigProviderResolver.instance().releaseConfig(config);
            throw e;
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    <T> T bean(Class<T> type) {
        return container.select(type, Any.Literal.INSTANCE).get();
    }

    boolean isStarted() {
        return bean(HealthCenter.class).getStartup().isOk();
    }

    boolean isReady() {
        return bean(HealthCenter.class).getReadiness().isOk();
    }

    boolean isAlive() {
        return bean(HealthCenter.class).getLiveness().isOk();
    }

    /** What it says of its life. */
    String liveness() {
        return bean(HealthCenter.class).getLiveness().getChannels().toString();
    }

    /** Does nothing the second time. */
    @Override
    public void close() {
        if (!container.isRunning()) {
            return;
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            container.shutdown();
        } finally {
            thread.setContextClassLoader(before);
            ConfigProviderResolver.instance().releaseConfig(config);
        }
    }
}

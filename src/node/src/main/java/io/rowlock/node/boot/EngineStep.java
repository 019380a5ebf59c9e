package io.rowlock.node.boot;

import io.rowlock.net.server.ListenException;
import io.rowlock.node.config.ListenerSettings;
import io.rowlock.node.config.NodeSettings;
import java.util.function.Supplier;

/** Starts to serve clients. */
final class EngineStep implements Step {

    private static final System.Logger LOG = System.getLogger(EngineStep.class.getName());

    private final Engine engine;
    private final Supplier<Engine.Context> context;

    /** @param context called when the step starts */
    EngineStep(Engine engine, Supplier<Engine.Context> context) {
        this.engine = engine;
        this.context = context;
    }

    @Override
    public String name() {
        return "engine";
    }

    @Override
    public void start() throws Exception {
        Engine.Context engineContext = context.get();
        engineContext.settings().listeners().stream()
                .filter(ListenerSettings::needsProxy)
                .forEach(EngineStep::warnAboutProxy);
        try {
            engine.start(engineContext);
        } catch (ListenException e) {
            String key = "rowlock.listeners." + nameOf(engineContext.settings(), e.port());
            throw new StartupException(
                    ExitCode.ADDRESS,
                    "Rowlock " + e.getMessage() + ": stop what listens there, or set another " + key + ".port (or "
                            + key + ".host).",
                    e);
        }
    }

    private static void warnAboutProxy(ListenerSettings listener) {
        LOG.log(
                System.Logger.Level.WARNING,
                "Listener {0} advertises {1} but listens only on {2}: unless a proxy forwards to it, set rowlock.listeners.{0}.host=0.0.0.0",
                listener.name(),
                listener.advertised().host(),
                listener.host());
    }

    private static String nameOf(NodeSettings settings, int port) {
        return settings.listeners().stream()
                .filter(listener -> listener.port() == port)
                .map(ListenerSettings::name)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void stop() throws Exception {
        engine.stop();
    }
}

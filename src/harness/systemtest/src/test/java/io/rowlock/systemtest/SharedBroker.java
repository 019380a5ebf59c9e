package io.rowlock.systemtest;

import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Gives a test the one broker that all tests of this JVM share, and adds its output to a failure. A test that stops or
 * configures a broker starts one of its own ({@link Target#create}).
 */
public final class SharedBroker implements ParameterResolver, TestExecutionExceptionHandler {
    /**
     * Tests of groups must not wait for members that might still come, nor long for those that are gone. And an empty
     * group without offsets must not be cleared away while a test inspects it.
     */
    private static final Map<String, String> SETTINGS = Map.of(
            "group.initial.rebalance.delay.ms", "0",
            "group.min.session.timeout.ms", "500",
            "offsets.retention.check.interval.ms", "86400000");

    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SharedBroker.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == ServerProcess.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return shared(context);
    }

    /** With several forks each test class is a run of its own. The launcher session spans them, and closes the broker at its end. */
    private static ServerProcess shared(ExtensionContext context) {
        return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, NAMESPACE)
                .computeIfAbsent(
                        "broker",
                        key -> {
                            ServerProcess server = Target.current().create("shared", SETTINGS);
                            if (server instanceof RowlockProcess node) {
                                node.useBuildsJava();
                            }
                            server.start();
                            return server;
                        },
                        ServerProcess.class);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        new OutputOnFailure(shared(context)).handleTestExecutionException(context, failure);
    }
}

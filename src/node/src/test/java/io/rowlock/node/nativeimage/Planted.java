package io.rowlock.node.nativeimage;

import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.broker.wire.RequestTrace;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpVersion;
import jakarta.persistence.Id;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.sql.Array;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Violations for {@link PlantedViolationsTest}. The first word of a class's name selects the check that reads it. */
final class Planted {

    private Planted() {}

    static final class StateNettyBuffer {
        record Wrapper(Object content) {}

        static final Object VALUE = new Wrapper(Unpooled.EMPTY_BUFFER);
    }

    static final class StateAllocator {
        static final Object VALUE = Optional.of(UnpooledByteBufAllocator.DEFAULT);
    }

    static final class StateDirectBuffer {
        static final Object VALUE = new Object[] {ByteBuffer.allocateDirect(1)};
    }

    static final class StateAddress {
        static final Object VALUE = Map.of("here", InetSocketAddress.createUnresolved("localhost", 0));
    }

    static final class StateThread {
        static final Object VALUE = List.of(new Thread("never started"));
    }

    static final class StatePool {
        static final Object VALUE = Executors.newCachedThreadPool();
    }

    static final class StateRandom {
        static final Supplier<Object> VALUE = capture(new SecureRandom());

        static Supplier<Object> capture(Object value) {
            return () -> value;
        }
    }

    static final class StateFile {
        static final Object VALUE = FileDescriptor.out;
    }

    static final class StateHarmless {
        static final Object HEAP_BUFFER = ByteBuffer.allocate(0);
        static final Object LIBRARY_ENUM = HttpVersion.HTTP_2;
        static final Object LOG = System.getLogger("planted");
        static final ThreadLocal<ByteBuffer> PER_THREAD = ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(1));

        static long now() {
            return System.nanoTime();
        }
    }

    static final class StateDeclared {
        static final Object VALUE = new SecureRandom();
    }

    static final class StateOfDeclared {
        static final Object VALUE = new StateDeclared();
    }

    static final class CallsHeapSize {
        static final long VALUE = quarter();

        static long quarter() {
            return Runtime.getRuntime().maxMemory() / 4;
        }
    }

    static final class CallsEnvironment {
        static final Object VALUE = Stream.of("HOME").map(System::getenv).toList();
    }

    static final class CallsProperty {
        static final Object VALUE = Optional.of("os").map(name -> System.getProperty(name + ".name"));
    }

    static final class CallsClock {
        interface Source {
            Instant read();
        }

        static final class Real implements Source {
            @Override
            public Instant read() {
                return Instant.now();
            }
        }

        static final Source SOURCE = new Real();
        static final Object VALUE = SOURCE.read();
    }

    static final class CallsRandomValue {
        static final String VALUE = UUID.randomUUID().toString();
    }

    static final class CallsLoadLibrary {
        static {
            System.loadLibrary("planted");
        }
    }

    static final class CallsNativeMethod {
        static final int VALUE = version();

        static native int version();
    }

    static final class CallsLibrary {
        static final int VALUE = new VertxOptions().getEventLoopPoolSize();
    }

    static final class UsesByName {
        static Object use() throws ClassNotFoundException {
            return Class.forName("example.Plugin");
        }
    }

    static final class UsesMember {
        static Object use() throws NoSuchMethodException {
            return UUID.class.getMethod("version");
        }
    }

    static final class UsesVariableName {
        static Object use(String name) throws ClassNotFoundException {
            return Class.forName(name.isEmpty() ? "example.Plugin" : name);
        }
    }

    static final class UsesService {
        static Object use() {
            return ServiceLoader.load(RequestTrace.class);
        }
    }

    static final class UsesResource {
        static void use() throws IOException {
            String name = "table.tsv";
            try (InputStream in = Planted.class.getResourceAsStream(name)) {
                in.readAllBytes();
            }
        }
    }

    static final class UsesJni {
        static native void use();
    }

    static final class UsesProxy {
        static Object use(ClassLoader loader) {
            return Proxy.newProxyInstance(loader, new Class<?>[] {Supplier.class}, (proxy, method, arguments) -> "");
        }
    }

    static final class UsesUntypedSqlArray {
        static Object[] use(Array array) throws SQLException {
            return (Object[]) array.getArray();
        }
    }

    static final class UsesSqlArray {
        static Double[] use(Array array) throws SQLException {
            return (Double[]) array.getArray();
        }
    }

    static final class UsesEntityId {
        @Id
        long id;
    }

    @Command
    static final class UsesCommand {}

    static final class UsesOption {
        @Option(names = "--planted")
        boolean planted;
    }

    @Command
    @RegisterForReflection
    static final class UsesHarmless {
        static final Object UPDATER = AtomicIntegerFieldUpdater.newUpdater(Counter.class, "count");

        static final class Counter {
            volatile int count;
        }
    }
}

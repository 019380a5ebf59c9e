package io.rowlock.node.nativeimage;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of state that must not pass from the build into a native executable. */
enum Hazard {
    BUFFER(
            "a direct buffer, a Netty buffer or an allocator",
            "io.netty.buffer.(ByteBuf|ByteBufAllocator|ByteBufHolder)|sun.nio.ch.DirectBuffer",
            "io.netty.buffer.*",
            "java.nio.ByteBuffer.allocateDirect"),
    ADDRESS(
            "a socket or a network address",
            "java.net.(SocketAddress|InetAddress|NetworkInterface|\\w*Socket)",
            "java.net.(Inet\\w+|\\w*Socket\\w*|NetworkInterface|http).*"),
    THREAD(
            "a thread or a thread pool",
            "java.lang.(Thread|ThreadGroup|ref.Cleaner)|java.util.(Timer|concurrent.ExecutorService)",
            "java.lang.(Thread|ThreadGroup|ref.Cleaner)\\..*",
            "java.util.(Timer|concurrent.(Executors|\\w*ThreadPoolExecutor|ForkJoinPool))\\..*",
            "java.util.concurrent.CompletableFuture.(\\w+Async|delayedExecutor)"),
    RANDOM(
            "a random generator or a random value",
            "java.util.random.RandomGenerator|javax.net.ssl.(SSLContext|SSLEngine|SSLSocketFactory)",
            "java.(util|util.concurrent|security).\\w*Random\\..*",
            "java.util.(random.*|UUID.randomUUID|Collections.shuffle)",
            "java.lang.(Strict)?Math.random",
            "java.security.KeyPairGenerator.*|javax.crypto.KeyGenerator.*|javax.net.ssl.SSLContext.*"),
    NATIVE_LIBRARY(
            "a native library",
            "java.lang.foreign.\\w+",
            "java.lang.(System|Runtime).load(Library)?",
            "java.lang.foreign.*",
            "io.netty.(handler.ssl.OpenSsl|internal.tcnative|channel.(epoll|kqueue|unix)).*"),
    FILE(
            "a file or a process",
            "java.io.(FileDescriptor|File(In|Out)putStream|PrintStream|RandomAccessFile)|java.lang.Process(Handle)?"
                    + "|java.nio.channels.(Channel|Selector|FileLock)|java.util.zip.ZipFile",
            "java.io.(File\\w*|RandomAccessFile)\\.(?!separator|pathSeparator).*",
            "java.nio.(file.Files|channels.\\w+)\\..*",
            "java.lang.(Process.*|System.(in|out|err|console))"),
    MACHINE(
            "a value of the machine",
            "java.lang.management.PlatformManagedObject",
            "java.lang.(Runtime\\..*|management.*|System.(getenv|getPropert\\w+|lineSeparator))",
            "java.lang.(Boolean.getBoolean|Integer.getInteger|Long.getLong)",
            "java.(util.(Locale|TimeZone).getDefault|time.ZoneId.systemDefault|nio.charset.Charset.defaultCharset)",
            "java.nio.file.Path.to(Absolute|Real)Path",
            "java.security.(Security|KeyStore)\\..*|javax.net.ssl.\\w+Factory\\..*",
            "io.netty.util.(NetUtil|NettyRuntime|internal.(PlatformDependent|SystemPropertyUtil)).*",
            "org.eclipse.microprofile.config.ConfigProvider.*"),
    CLOCK(
            "the time",
            "java.util.Calendar",
            "java.lang.System.(currentTimeMillis|nanoTime)",
            "java.time.(\\w+.now|Clock.(instant|millis|system\\w*))",
            "java.util.(Date.<init>|Calendar.getInstance)");

    private final String description;
    private final Pattern types;
    private final Pattern members;

    /**
     * @param types matches the names of the supertypes of such objects
     * @param members each matches methods and static fields that produce such state
     */
    Hazard(String description, String types, String... members) {
        this.description = description;
        this.types = Pattern.compile(types);
        this.members = Pattern.compile(String.join("|", members));
    }

    static Optional<Hazard> ofMember(String member) {
        return Stream.of(values())
                .filter(kind -> kind.members.matcher(member).matches())
                .findFirst();
    }

    static Optional<Hazard> ofType(Class<?> type) {
        List<String> names = supertypes(type).map(Class::getName).toList();
        return Stream.of(values())
                .filter(kind -> names.stream().anyMatch(kind.types.asMatchPredicate()))
                .findFirst();
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(Hazard::supertypes));
    }

    String description() {
        return description;
    }
}

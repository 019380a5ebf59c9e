package io.rowlock.node.nativeimage;

import io.rowlock.node.nativeimage.Code.Method;
import io.rowlock.node.nativeimage.Code.Use;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Follows the calls of all static initializers that run during the build, and reports each {@link Hazard}.
 *
 * <p>A virtual call reaches every class that an initializer instantiates. A lambda counts as called where it is created, unless it
 * supplies a thread-local value.
 */
final class InitializerCalls {

    /** The bytecode of libraries is not followed. These library members are known to be safe during the build. */
    private static final Pattern SAFE_LIBRARY_MEMBERS = Pattern.compile(String.join(
            "|",
            "(java|javax)\\..*",
            "\\[.*",
            "io.netty.util.(AsciiString|AttributeKey|concurrent.FastThreadLocal)\\..*",
            "io.opentelemetry.api.common.AttributeKey\\..*",
            "jakarta.json.spi.JsonProvider.provider",
            "org.postgresql.PGProperty\\..*"));

    private final Code code;
    private final Registrations registrations;
    private final Map<Method, String> paths = new HashMap<>();
    private final Deque<Method> pending = new ArrayDeque<>();
    private final Set<String> instantiated = new HashSet<>();
    private final Map<Use, String> virtualCalls = new HashMap<>();
    private final Set<String> findings = new TreeSet<>();

    private InitializerCalls(Code code, Registrations registrations) {
        this.code = code;
        this.registrations = registrations;
    }

    static Set<String> check(Code code, Registrations registrations) {
        InitializerCalls calls = new InitializerCalls(code, registrations);
        code.methods()
                .filter(method -> method.node().name.equals(Code.INITIALIZER))
                .filter(method -> !registrations.initializesAtRunTime(method.owner()))
                .forEach(method -> calls.reach(method, ""));
        while (!calls.pending.isEmpty()) {
            calls.scan(calls.pending.remove());
        }
        return calls.findings;
    }

    private void reach(Method method, String callers) {
        if (paths.putIfAbsent(method, callers + method + " -> ") == null) {
            pending.add(method);
        }
    }

    private void scan(Method method) {
        String path = paths.getOrDefault(method, "");
        if ((method.node().access & Opcodes.ACC_NATIVE) != 0) {
            findings.add(path + "native code uses " + Hazard.NATIVE_LIBRARY.description());
        }
        for (AbstractInsnNode instruction : method.node().instructions) {
            if (!isThreadLocalSupplier(instruction)) {
                Use.of(instruction).forEach(use -> follow(use, path));
            }
        }
    }

    private static boolean isThreadLocalSupplier(AbstractInsnNode instruction) {
        return instruction instanceof InvokeDynamicInsnNode
                && instruction.getNext() instanceof MethodInsnNode next
                && next.owner.equals("java/lang/ThreadLocal");
    }

    private void follow(Use use, String path) {
        Optional<Hazard> hazard = Hazard.ofMember(use.toString());
        if (hazard.isPresent()) {
            findings.add(path + use + " uses " + hazard.get().description());
        } else if (registrations.initializesAtRunTime(use.owner())) {
            findings.add(path + use + " uses a class that is initialized at run time");
        } else if (code.contains(use.owner())) {
            code.resolve(use.owner(), use).ifPresent(target -> reach(target, path));
            if (use.name().equals("<init>") && instantiated.add(use.owner())) {
                virtualCalls.forEach((call, callers) -> dispatch(call, use.owner(), callers));
            }
        } else if (!SAFE_LIBRARY_MEMBERS.matcher(use.toString()).matches() && !isEnumConstant(use)) {
            findings.add(path + use + " uses a library that is not in InitializerCalls.SAFE_LIBRARY_MEMBERS");
        }
        if (use.virtual() && virtualCalls.putIfAbsent(use, path) == null) {
            List.copyOf(instantiated).forEach(receiver -> dispatch(use, receiver, path));
        }
    }

    /** Includes the calls that the compiler generates for a switch on an enum. */
    private static boolean isEnumConstant(Use use) {
        try {
            return (use.descriptor().equals("L" + use.owner().replace('.', '/') + ";")
                            || Set.of("values", "valueOf", "ordinal", "name").contains(use.name()))
                    && Class.forName(use.owner(), false, Code.class.getClassLoader())
                            .isEnum();
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("A static initializer uses " + use + ", which is not on the class path", e);
        }
    }

    private void dispatch(Use call, String receiver, String path) {
        if (code.hierarchy(receiver).anyMatch(call.owner()::equals)) {
            code.resolve(receiver, call).ifPresent(target -> reach(target, path));
        }
    }
}

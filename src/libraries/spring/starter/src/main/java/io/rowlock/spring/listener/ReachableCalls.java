package io.rowlock.spring.listener;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the methods that a listener can call, by reading bytecode. It follows calls, lambdas and method references through the
 * application's beans and the classes beside the listener. It does not see events, reflection, or calls through the JDK's interfaces.
 * Not thread-safe.
 */
final class ReachableCalls {

    private static final Log LOG = LogFactory.getLog(ReachableCalls.class);

    /**
     * A method that is called on an instance of {@code type}.
     *
     * @param beanName null unless the call goes to another bean, and so through its proxy
     */
    record Call(Class<?> type, Method method, @Nullable String beanName) {
        @Override
        public String toString() {
            return (type.isInterface() ? type : method.getDeclaringClass()).getSimpleName() + "." + method.getName();
        }
    }

    private record Reference(String owner, String name, String descriptor, boolean isSuperCall) {}

    private final ConfigurableListableBeanFactory beans;
    private final Map<Class<?>, List<String>> beanNames = new HashMap<>();

    ReachableCalls(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Returns the nearest calls first. */
    List<Call> from(ListenerMethods listener) {
        Deque<Call> open = new ArrayDeque<>();
        for (Method method : listener.methods()) {
            open.add(new Call(listener.type(), ClassUtils.getMostSpecificMethod(method, listener.type()), null));
        }
        Set<Call> seen = new HashSet<>(open);
        List<Call> calls = new ArrayList<>();
        while (!open.isEmpty()) {
            Call caller = open.remove();
            for (Reference reference : references(caller.method())) {
                for (Call call : resolve(reference, caller.type())) {
                    if (seen.add(call)) {
                        calls.add(call);
                        if (belongsToApplication(call, listener.type())) {
                            open.add(call);
                        }
                    }
                }
            }
        }
        return calls;
    }

    private boolean belongsToApplication(Call call, Class<?> listener) {
        Class<?> declaring = call.method().getDeclaringClass();
        if (declaring.getName().matches("(java|jdk|org\\.springframework|org\\.apache)\\..*")) {
            return false;
        }
        return !beansOf(call.type()).isEmpty()
                || Objects.equals(
                        declaring.getProtectionDomain().getCodeSource(),
                        listener.getProtectionDomain().getCodeSource());
    }

    private List<Call> resolve(Reference reference, Class<?> caller) {
        if (reference.owner().matches("(java/|\\[).*") || reference.name().equals("<init>")) {
            return List.of();
        }
        try {
            Class<?> owner = ClassUtils.forName(reference.owner().replace('/', '.'), caller.getClassLoader());
            return Stream.concat(
                            Arrays.stream(ReflectionUtils.getAllDeclaredMethods(owner)),
                            Arrays.stream(owner.getMethods()))
                    .filter(method -> method.getName().equals(reference.name())
                            && Type.getMethodDescriptor(method).equals(reference.descriptor()))
                    .findFirst()
                    .map(method -> reference.isSuperCall()
                            ? List.of(new Call(caller, method, null))
                            : targets(owner, method, caller))
                    .orElse(List.of());
        } catch (ClassNotFoundException | LinkageError | IllegalStateException e) {
            // Code for an optional library that is absent cannot run either.
            LOG.debug("Cannot follow the call of " + reference, e);
            return List.of();
        }
    }

    private List<Call> targets(Class<?> owner, Method method, Class<?> caller) {
        if (owner.isAssignableFrom(caller) && !owner.isInterface()) {
            return List.of(new Call(caller, ClassUtils.getMostSpecificMethod(method, caller), null));
        }
        List<Call> targets = new ArrayList<>();
        for (String name : beansOf(owner)) {
            Object bean = beans.containsSingleton(name) ? beans.getBean(name) : null;
            Class<?> type = bean == null ? beans.getType(name, false) : AopUtils.getTargetClass(bean);
            // The target of a repository does not implement the repository's interface.
            Class<?> target = type != null && owner.isAssignableFrom(type) ? ClassUtils.getUserClass(type) : owner;
            targets.add(new Call(target, ClassUtils.getMostSpecificMethod(method, target), name));
        }
        return targets.isEmpty() ? List.of(new Call(owner, method, null)) : targets;
    }

    private List<String> beansOf(Class<?> type) {
        return beanNames.computeIfAbsent(type, any -> List.of(beans.getBeanNamesForType(type, true, false)));
    }

    private static List<Reference> references(Method method) {
        List<Reference> references = new ArrayList<>();
        MethodVisitor body = new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                references.add(new Reference(owner, name, descriptor, opcode == Opcodes.INVOKESPECIAL));
            }

            @Override
            public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
                for (Object argument : arguments) {
                    if (argument instanceof Handle lambda) {
                        references.add(new Reference(lambda.getOwner(), lambda.getName(), lambda.getDesc(), false));
                    }
                }
            }
        };
        Class<?> type = method.getDeclaringClass();
        try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            // A generated class has no file.
            if (file != null) {
                new ClassReader(file).accept(selecting(method, body), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the class file of " + type.getName(), e);
        }
        return references;
    }

    private static ClassVisitor selecting(Method method, MethodVisitor body) {
        return new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                return name.equals(method.getName()) && descriptor.equals(Type.getMethodDescriptor(method))
                        ? body
                        : null;
            }
        };
    }
}

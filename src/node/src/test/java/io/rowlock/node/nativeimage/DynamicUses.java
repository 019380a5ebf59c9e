package io.rowlock.node.nativeimage;

import io.rowlock.node.nativeimage.Code.Method;
import io.rowlock.node.nativeimage.Code.Use;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/** Reports the uses of reflection, {@code ServiceLoader}, JNI and resources that are not registered. Each finding begins with its class. */
final class DynamicUses {

    private static final Pattern RESOURCE =
            Pattern.compile("java.lang.(Class|ClassLoader|Module).get(System)?Resource\\w*");
    private static final Pattern SERVICE = Pattern.compile("java.util.ServiceLoader.load\\w*");
    private static final Pattern REFLECTION = Pattern.compile(String.join(
            "|",
            "java.lang.Class.(forName|newInstance|getRecordComponents|getPermittedSubclasses)",
            "java.lang.Class.get(Declared)?(Field|Method|Constructor|Classe)s?",
            "java.lang.ClassLoader.loadClass",
            "java.lang.invoke.MethodHandles.Lookup.find\\w+",
            "java.util.concurrent.atomic.\\w+FieldUpdater.newUpdater"));
    /** A constant argument does not show what these need. */
    private static final Pattern OPAQUE = Pattern.compile(String.join(
            "|",
            "java.lang.(System|Runtime).load(Library)?",
            "java.lang.foreign.Linker.\\w+",
            "java.lang.reflect.(Proxy.newProxyInstance|Array.newInstance)",
            "java.io.Object(In|Out)putStream.<init>",
            "java.util.ResourceBundle.getBundle",
            "java.lang.management.ManagementFactory.getPlatformMBeanServer",
            "io.smallrye.config.SmallRyeConfigBuilder.addDiscovered(Sources|Customizers)",
            "javax.security.auth.login.LoginContext.<init>",
            "com.fasterxml.jackson.databind.Object\\w+.(readValue|writeValue|convertValue|treeToValue|valueToTree)\\w*",
            "io.vertx.core.json.JsonObject.map(To|From)"));

    private final Code code;
    private final Registrations registrations;
    private final Set<String> reflective;
    private final Set<String> findings = new TreeSet<>();

    private DynamicUses(Code code, Registrations registrations) {
        this.code = code;
        this.registrations = registrations;
        this.reflective = new HashSet<>(registrations.reflection());
        code.classes().stream()
                .filter(type -> has(type.visibleAnnotations, "io.quarkus.runtime.annotations.RegisterForReflection"))
                .forEach(type -> reflective.add(Code.dotted(type.name)));
    }

    static Set<String> check(Code code, Registrations registrations) throws AnalyzerException, IOException {
        DynamicUses uses = new DynamicUses(code, registrations);
        code.classes().forEach(uses::checkAnnotations);
        for (Method method : code.methods().toList()) {
            if ((method.node().access & Opcodes.ACC_NATIVE) != 0
                    && !registrations.jni().contains(method.owner())) {
                uses.findings.add(method + " needs " + method.owner() + " registered with jniAccessible");
            }
            for (AbstractInsnNode instruction : method.node().instructions) {
                for (Use use : Use.of(instruction)) {
                    uses.checkUse(method, instruction, use);
                }
            }
        }
        return uses.findings;
    }

    /** Picocli reads its commands and their mixins by reflection, and Hibernate creates arrays of entity ids. */
    private void checkAnnotations(ClassNode type) {
        String name = Code.dotted(type.name);
        if (isReadByPicocli(type)) {
            requireReflection(name, name);
        }
        for (FieldNode field : type.fields) {
            if (has(field.visibleAnnotations, "jakarta.persistence.Id")
                    || has(field.visibleAnnotations, "jakarta.persistence.EmbeddedId")) {
                String id = Type.getType(field.desc).getClassName();
                String boxed = switch (id) {
                    case "short" -> "java.lang.Short";
                    case "int" -> "java.lang.Integer";
                    case "long" -> "java.lang.Long";
                    default -> id;
                };
                requireReflection(name + "." + field.name, boxed + "[]");
            }
        }
    }

    private static boolean isReadByPicocli(ClassNode type) {
        return hasPicocli(type.visibleAnnotations)
                || type.fields.stream().anyMatch(field -> hasPicocli(field.visibleAnnotations))
                || type.methods.stream().anyMatch(method -> hasPicocli(method.visibleAnnotations));
    }

    private static boolean hasPicocli(@Nullable List<AnnotationNode> annotations) {
        return annotations != null && annotations.stream().anyMatch(each -> each.desc.startsWith("Lpicocli/"));
    }

    private static boolean has(@Nullable List<AnnotationNode> annotations, String name) {
        return annotations != null
                && annotations.stream()
                        .anyMatch(each -> Type.getType(each.desc).getClassName().equals(name));
    }

    private void checkUse(Method method, AbstractInsnNode call, Use use) throws AnalyzerException, IOException {
        String target = use.toString();
        if (target.equals("java.sql.Array.getArray") && call.getNext() instanceof TypeInsnNode cast) {
            // The JDBC driver creates the array by reflection.
            String array = Type.getObjectType(cast.desc).getClassName();
            if (array.equals("java.lang.Object[]")) {
                findings.add(method + " reads an SQL array, and the test cannot tell its type");
            } else {
                requireReflection(method.toString(), array);
            }
        } else if (!code.contains(use.owner()) && !checkLookup(method, call, target)) {
            findings.add(method + " calls " + target + ", and the test cannot tell what that needs");
        }
    }

    /** Returns false if the call looks something up that its arguments do not name. */
    private boolean checkLookup(Method method, AbstractInsnNode call, String target)
            throws AnalyzerException, IOException {
        if (RESOURCE.matcher(target).matches()) {
            Optional<String> resource = resourceName(target, operands(method, call));
            resource.ifPresent(name -> requireResource(method, name));
            return resource.isPresent();
        }
        if (SERVICE.matcher(target).matches()) {
            Optional<String> service = className(operands(method, call));
            if (service.isPresent()) {
                requireService(method, "META-INF/services/" + service.get());
            }
            return service.isPresent();
        }
        if (REFLECTION.matcher(target).matches() && !runsOnlyDuringTheBuild(method)) {
            List<Optional<Object>> operands = operands(method, call);
            boolean byName = target.endsWith("forName") || target.endsWith("loadClass") || target.endsWith("findClass");
            Optional<String> type = byName
                    ? first(operands, String.class)
                    : className(
                            target.contains("Lookup")
                                    ? operands.stream().skip(1).toList()
                                    : operands);
            type.ifPresent(name -> requireReflection(method.toString(), name));
            return type.isPresent();
        }
        return !OPAQUE.matcher(target).matches();
    }

    /** True for a static initializer, and for a private method that only the initializer calls. */
    private boolean runsOnlyDuringTheBuild(Method method) {
        if (registrations.initializesAtRunTime(method.owner())) {
            return false;
        }
        List<String> callers = code.methods()
                .filter(caller -> caller.type().name.equals(method.type().name))
                .filter(caller -> Stream.of(caller.node().instructions.toArray())
                        .anyMatch(each -> each instanceof MethodInsnNode call
                                && call.owner.equals(method.type().name)
                                && call.name.equals(method.node().name)))
                .map(caller -> caller.node().name)
                .toList();
        return method.node().name.equals(Code.INITIALIZER)
                || ((method.node().access & Opcodes.ACC_PRIVATE) != 0 && callers.equals(List.of(Code.INITIALIZER)));
    }

    private static Optional<String> resourceName(String target, List<Optional<Object>> operands) {
        return first(operands, String.class).flatMap(name -> {
            if (name.startsWith("/") || !target.startsWith("java.lang.Class.")) {
                return Optional.of(name.replaceFirst("^/", ""));
            }
            return className(operands).map(type -> type.replace('.', '/').replaceFirst("[^/]+$", "") + name);
        });
    }

    private static Optional<String> className(List<Optional<Object>> operands) {
        return first(operands.stream().limit(1).toList(), Type.class).map(Type::getClassName);
    }

    private static <T> Optional<T> first(List<Optional<Object>> operands, Class<T> type) {
        return operands.stream()
                .flatMap(Optional::stream)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst();
    }

    /** Returns the receiver and the arguments of a call, each empty unless it is a constant. */
    private static List<Optional<Object>> operands(Method method, AbstractInsnNode instruction)
            throws AnalyzerException {
        if (!(instruction instanceof MethodInsnNode call)) {
            return List.of();
        }
        SourceInterpreter throughVariables = new SourceInterpreter(Opcodes.ASM9) {
            @Override
            public SourceValue copyOperation(AbstractInsnNode copy, SourceValue value) {
                return value;
            }

            @Override
            public SourceValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
                // Without a source, a parameter would vanish when it merges with a constant.
                return new SourceValue(type.getSize(), call);
            }
        };
        Frame<SourceValue> frame = new Analyzer<>(throughVariables)
                .analyze(method.type().name, method.node())[
                method.node().instructions.indexOf(call)];
        int count = Type.getArgumentCount(call.desc) + (call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1);
        return IntStream.range(frame.getStackSize() - count, frame.getStackSize())
                .mapToObj(index -> frame.getStack(index).insns)
                .map(sources -> sources.size() == 1 && sources.iterator().next() instanceof LdcInsnNode constant
                        ? Optional.of(constant.cst)
                        : Optional.empty())
                .toList();
    }

    private void requireService(Method method, String file) throws IOException {
        requireResource(method, file);
        for (URL url : Collections.list(getClass().getClassLoader().getResources(file))) {
            try (InputStream in = url.openStream()) {
                new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .map(line -> line.replaceFirst("#.*", "").strip())
                        .filter(provider -> !provider.isEmpty())
                        .forEach(provider -> requireReflection(method.toString(), provider));
            }
        }
    }

    private void requireResource(Method method, String resource) {
        if (!registrations.embeds(resource)) {
            findings.add(method + " needs the resource " + resource);
        }
    }

    private void requireReflection(String user, String type) {
        if (!reflective.contains(type)) {
            findings.add(user + " needs " + type + " registered for reflection");
        }
    }
}

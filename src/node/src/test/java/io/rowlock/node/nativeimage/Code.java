package io.rowlock.node.nativeimage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The bytecode of the classes under test. Class names are binary names, such as {@code a.b.Outer$Inner}. */
final class Code {

    static final String INITIALIZER = "<clinit>";

    /** A method with its class. */
    record Method(ClassNode type, MethodNode node) {

        String owner() {
            return dotted(type.name);
        }

        @Override
        public String toString() {
            return owner() + "." + node.name;
        }
    }

    /** A use of a method or a static field. {@code virtual} is true if a subclass may override the target. */
    record Use(String owner, String name, String descriptor, boolean virtual) {

        /** A method reference or a lambda counts as a call of its target. */
        static List<Use> of(AbstractInsnNode instruction) {
            int opcode = instruction.getOpcode();
            if (instruction instanceof MethodInsnNode call) {
                boolean virtual = opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
                return List.of(new Use(dotted(call.owner), call.name, call.desc, virtual));
            }
            if (instruction instanceof FieldInsnNode field && opcode == Opcodes.GETSTATIC) {
                return List.of(new Use(dotted(field.owner), field.name, field.desc, false));
            }
            if (instruction instanceof InvokeDynamicInsnNode dynamic) {
                return Stream.of(dynamic.bsmArgs)
                        .filter(Handle.class::isInstance)
                        .map(argument -> of((Handle) argument))
                        .toList();
            }
            return List.of();
        }

        private static Use of(Handle target) {
            boolean virtual =
                    target.getTag() == Opcodes.H_INVOKEVIRTUAL || target.getTag() == Opcodes.H_INVOKEINTERFACE;
            return new Use(dotted(target.getOwner()), target.getName(), target.getDesc(), virtual);
        }

        @Override
        public String toString() {
            return owner + "." + name;
        }
    }

    private final Map<String, ClassNode> classes = new TreeMap<>();
    private final Map<String, byte[]> bytes = new TreeMap<>();

    /** Reads the class files below {@code directories} whose file names pass the filter. */
    Code(List<Path> directories, Predicate<String> fileNames) throws IOException {
        for (Path directory : directories) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList()) {
                    String name = file.getFileName().toString();
                    if (name.endsWith(".class") && fileNames.test(name)) {
                        add(Files.readAllBytes(file));
                    }
                }
            }
        }
    }

    private void add(byte[] content) {
        ClassNode type = new ClassNode();
        new ClassReader(content).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        classes.put(dotted(type.name), type);
        bytes.put(dotted(type.name), content);
    }

    static String dotted(String internalName) {
        return internalName.replace('/', '.');
    }

    Collection<ClassNode> classes() {
        return classes.values();
    }

    boolean contains(String name) {
        return classes.containsKey(name);
    }

    Stream<Method> methods() {
        return classes().stream().flatMap(type -> type.methods.stream().map(method -> new Method(type, method)));
    }

    /** Returns the class and its supertypes, superclasses first. The supertypes of library classes are left out. */
    Stream<String> hierarchy(String name) {
        ClassNode type = classes.get(name);
        Stream<String> parents = type == null
                ? Stream.empty()
                : Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream());
        return Stream.concat(Stream.of(name), parents.map(Code::dotted).flatMap(this::hierarchy));
    }

    /** Returns the method that a call on an instance of {@code owner} runs, unless a library declares it. */
    Optional<Method> resolve(String owner, Use use) {
        return hierarchy(owner)
                .filter(this::contains)
                .map(classes::get)
                .flatMap(type -> type.methods.stream()
                        .filter(method -> method.name.equals(use.name()) && method.desc.equals(use.descriptor()))
                        .filter(method -> (method.access & Opcodes.ACC_ABSTRACT) == 0)
                        .map(method -> new Method(type, method)))
                .findFirst();
    }

    /** Returns a loader with its own copy of these classes, so that other tests cannot have changed their static fields. */
    ClassLoader newLoader() {
        return new ClassLoader(Code.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                byte[] content = bytes.get(name);
                if (content == null) {
                    return super.loadClass(name, resolve);
                }
                synchronized (getClassLoadingLock(name)) {
                    Class<?> loaded = findLoadedClass(name);
                    return loaded != null ? loaded : defineClass(name, content, 0, content.length);
                }
            }
        };
    }
}

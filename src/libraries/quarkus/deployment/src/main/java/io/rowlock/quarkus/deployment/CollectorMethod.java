package io.rowlock.quarkus.deployment;

import io.rowlock.connector.config.ResultShapes;
import io.rowlock.connector.support.Results;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.jboss.jandex.Index;
import org.jboss.jandex.MethodInfo;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.TypePath;

/**
 * A generated method that calls a bean's method, with all its interceptors, and returns the items of its {@code Multi} as one result:
 *
 * <pre>{@code Object handle$collected(Order order) { return Results.collect(handle(order)); }}</pre>
 */
record CollectorMethod(MethodInfo original) {

    private static final String OBJECT = Type.getDescriptor(Object.class);

    private String owner() {
        return original.declaringClass().name().toString('/');
    }

    private String name() {
        return original.name() + ResultShapes.COLLECTOR_SUFFIX;
    }

    /** Replaces the return type in a descriptor or a signature. */
    private static String returningObject(String descriptor) {
        return descriptor.substring(0, descriptor.lastIndexOf(')') + 1) + OBJECT;
    }

    /** Adds the method to its class. It has no annotations there, so the connector still finds only the original. */
    ClassVisitor addTo(ClassVisitor next) {
        return new ClassVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitEnd() {
                MethodVisitor code = super.visitMethod(
                        Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC,
                        name(),
                        returningObject(original.descriptor()),
                        null,
                        null);
                code.visitCode();
                code.visitVarInsn(Opcodes.ALOAD, 0);
                int slot = 1;
                for (Type parameter : Type.getArgumentTypes(original.descriptor())) {
                    code.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
                    slot += parameter.getSize();
                }
                code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, owner(), original.name(), original.descriptor(), false);
                code.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(Results.class),
                        "collect",
                        "(" + OBJECT + ")" + OBJECT,
                        false);
                code.visitInsn(Opcodes.ARETURN);
                code.visitMaxs(slot, slot);
                code.visitEnd();
                super.visitEnd();
            }
        };
    }

    /** Returns the method with the annotations of the original. Jandex creates such a description only from a class file. */
    MethodInfo describe() {
        try (InputStream bytes =
                Thread.currentThread().getContextClassLoader().getResourceAsStream(owner() + ".class")) {
            ClassWriter renamed = new ClassWriter(0);
            new ClassReader(Objects.requireNonNull(bytes, owner())).accept(renaming(renamed), ClassReader.SKIP_CODE);
            return Index.singleClass(new ByteArrayInputStream(renamed.toByteArray()))
                    .firstMethod(name());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the class " + owner(), e);
        }
    }

    private ClassVisitor renaming(ClassVisitor next) {
        return new ClassVisitor(Opcodes.ASM9, next) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access, String name, String descriptor, @Nullable String signature, String[] exceptions) {
                if (!name.equals(original.name()) || !descriptor.equals(original.descriptor())) {
                    return null;
                }
                MethodVisitor method = super.visitMethod(
                        access,
                        name(),
                        returningObject(descriptor),
                        signature == null ? null : returningObject(signature),
                        null);
                if (!original.hasDeclaredAnnotation(BlockingStreamsProcessor.TRANSACTIONAL)) {
                    // Quarkus overlooks this annotation on the class, and would call the method on an event loop.
                    method.visitAnnotation("L" + BlockingStreamsProcessor.TRANSACTIONAL.replace('.', '/') + ";", true)
                            .visitEnd();
                }
                return new MethodVisitor(Opcodes.ASM9, method) {
                    /** These may refer to the replaced return type. */
                    @Override
                    public @Nullable AnnotationVisitor visitTypeAnnotation(
                            int target, TypePath path, String annotation, boolean isVisible) {
                        return null;
                    }
                };
            }
        };
    }
}

package io.rowlock.node.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The substituted methods are internal to the SDK, so an upgrade can rename them. Only a native build would notice. */
class CrtSubstitutionsTest {

    @Test
    void theSdkHasEverySubstitutedMethod() {
        assertThat(CrtSubstitutions.class.getDeclaredClasses()).isNotEmpty().allSatisfy(substitution -> {
            Class<?> target = substitution.getAnnotation(TargetClass.class).value();
            assertThat(Stream.of(substitution.getDeclaredMethods())
                            .filter(method -> method.isAnnotationPresent(Substitute.class)))
                    .isNotEmpty()
                    .allSatisfy(method -> {
                        Method original = target.getDeclaredMethod(method.getName(), method.getParameterTypes());
                        assertThat(original.getReturnType()).isEqualTo(method.getReturnType());
                    });
        });
    }
}

package io.rowlock.node.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the checks of {@link NativeImageTest} find each kind of violation in {@link Planted}. */
class PlantedViolationsTest {

    private static final String PREFIX = Planted.class.getName() + "$";

    private final Registrations registrations = Registrations.none();

    private static Code planted(String... names) throws IOException {
        Path directory = ProjectLayout.classesOf(Planted.class)
                .resolve(Planted.class.getPackageName().replace('.', '/'));
        String files = "Planted(\\$(" + String.join("|", names) + ")(\\$.*)?)?\\.class";
        return new Code(List.of(directory), file -> file.matches(files));
    }

    @ParameterizedTest
    @CsvSource({
        "StateNettyBuffer, BUFFER, VALUE.content",
        "StateAllocator, BUFFER, VALUE[]",
        "StateDirectBuffer, BUFFER, VALUE[]",
        "StateAddress, ADDRESS, VALUE[]",
        "StateThread, THREAD, VALUE[]",
        "StatePool, THREAD, VALUE",
        "StateRandom, RANDOM, VALUE.arg$1",
        "StateFile, FILE, VALUE"
    })
    void findsAnObjectByItsFieldAndByItsCreation(String name, Hazard hazard, String path) throws Exception {
        assertThat(StaticObjects.check(planted(name), registrations))
                .containsExactly(PREFIX + name + "." + path + " holds " + hazard.description());
        assertThat(InitializerCalls.check(planted(name), registrations))
                .singleElement()
                .asString()
                .endsWith(hazard.description());
    }

    @ParameterizedTest
    @CsvSource({
        "CallsHeapSize, quarter -> java.lang.Runtime.maxMemory uses a value of the machine",
        "CallsEnvironment, System.getenv uses a value of the machine",
        "CallsProperty, System.getProperty uses a value of the machine",
        "CallsClock, Real.read -> java.time.Instant.now uses the time",
        "CallsRandomValue, randomUUID uses a random generator",
        "CallsLoadLibrary, loadLibrary uses a native library",
        "CallsNativeMethod, version -> native code uses a native library",
        "CallsLibrary, VertxOptions.<init> uses a library"
    })
    void findsACallOfAnInitializer(String name, String finding) throws IOException {
        assertThat(InitializerCalls.check(planted(name), registrations))
                .anySatisfy(each ->
                        assertThat(each).startsWith(PREFIX + name + ".<clinit>").contains(finding));
    }

    @Test
    void acceptsHarmlessCode() throws Exception {
        assertThat(InitializerCalls.check(planted("StateHarmless"), registrations))
                .isEmpty();
        assertThat(StaticObjects.check(planted("StateHarmless"), registrations)).isEmpty();
        assertThat(DynamicUses.check(planted("UsesHarmless"), registrations)).isEmpty();
    }

    @Test
    void acceptsARunTimeClassUnlessABuildTimeClassUsesIt() throws Exception {
        registrations.runTime().add(PREFIX + "StateDeclared");
        Code code = planted("StateDeclared", "StateOfDeclared");
        for (Set<String> findings :
                List.of(InitializerCalls.check(code, registrations), StaticObjects.check(code, registrations))) {
            assertThat(findings)
                    .singleElement()
                    .asString()
                    .startsWith(PREFIX + "StateOfDeclared")
                    .endsWith("initialized at run time");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "UsesByName, needs example.Plugin registered for reflection",
        "UsesMember, needs java.util.UUID registered for reflection",
        "UsesVariableName, calls java.lang.Class.forName",
        "UsesService, needs the resource META-INF/services/io.rowlock.broker.wire.RequestTrace",
        "UsesService, needs io.rowlock.tracing.",
        "UsesResource, needs the resource io/rowlock/node/nativeimage/table.tsv",
        "UsesJni, registered with jniAccessible",
        "UsesProxy, calls java.lang.reflect.Proxy.newProxyInstance",
        "UsesSqlArray, needs java.lang.Double[] registered",
        "UsesUntypedSqlArray, reads an SQL array",
        "UsesEntityId, needs java.lang.Long[] registered",
        "UsesCommand, UsesCommand registered for reflection",
        "UsesOption, UsesOption registered for reflection"
    })
    void findsAnUnregisteredUse(String name, String finding) throws Exception {
        assertThat(DynamicUses.check(planted(name), registrations))
                .anySatisfy(each -> assertThat(each).startsWith(PREFIX + name).contains(finding));
    }

    @Test
    void acceptsRegisteredUses() throws Exception {
        registrations.reflection().addAll(Set.of("example.Plugin", "java.util.UUID"));
        registrations.resources().add("io/rowlock/**/*.tsv");
        registrations.jni().add(PREFIX + "UsesJni");
        assertThat(DynamicUses.check(planted("UsesByName", "UsesMember", "UsesResource", "UsesJni"), registrations))
                .isEmpty();
    }
}

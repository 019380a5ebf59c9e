package io.rowlock.node;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.StoredText;
import io.rowlock.net.VertxInternals;
import io.rowlock.testkit.project.PackageCycles;
import java.util.Map;
import java.util.Set;

/** The architecture rules, checked on every class that runs in a node. */
@AnalyzeClasses(packages = "io.rowlock", importOptions = ArchitectureTest.ProductionClasses.class)
@ArchTag("safety") // ArchUnit's engine ignores @SafetyTier.
class ArchitectureTest {

    /** Excludes tests and the test kit, whether packaged or not. */
    static final class ProductionClasses implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("/test-classes/")
                    && !location.contains("-tests.jar")
                    && !location.contains("testkit");
        }
    }

    /** The node, and the modules whose beans it injects. */
    private static final String[] USE_QUARKUS = {
        "io.rowlock.node..", "io.rowlock.store..", "io.rowlock.http..", "io.rowlock.cli.."
    };

    /**
     * The packages that may access the machine directly: the adapters of the ports, and the embedded PostgreSQL. A
     * simulation could not replace such access anywhere else.
     */
    private static final String[] ADAPTERS = {"io.rowlock.ports..", "io.rowlock.postgres.."};

    /** The command line, the HTTP API and the client's security settings, which no simulation runs. */
    private static final String[] NOT_SIMULATED = {
        "io.rowlock.admin..",
        "io.rowlock.http.api..",
        "io.rowlock.cli..",
        "io.rowlock.node.command..",
        "io.rowlock.node.drill",
        "io.rowlock.client.internal.properties",
        "io.rowlock.net.credentials",
        "io.rowlock.client.internal.security"
    };

    @ArchTest
    static final ArchRule theEngineDoesNotUseQuarkus = noClasses()
            .that()
            .resideOutsideOfPackages(USE_QUARKUS)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.quarkus..",
                    "io.agroal..",
                    "io.smallrye.config..",
                    "jakarta..",
                    "org.hibernate..",
                    "org.flywaydb..")
            .because("the engine runs in simulations and inside other processes, which do not have it");

    @ArchTest
    static final ArchRule theEngineDoesNotUseJdbc = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.rowlock.node..", "io.rowlock.store..", "io.rowlock.http.api..", "io.rowlock.sql..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.sql..", "javax.sql..", "org.postgresql..")
            .because("the engine runs in simulations, which have no database");

    @ArchTest
    static final ArchRule onlyTestsUseKafkasClasses = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.kafka..", "kafka..")
            .because("internal packages of kafka-clients move between releases, and users bring versions of their own");

    @ArchTest
    static final ArchRule noCodeAssumes64Slots = noClasses()
            .that()
            .doNotBelongToAnyOf(CoordinatorSlots.class, StoredText.class)
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "the target is CoordinatorSlots.of(String)",
                    access -> access.getTarget().getFullName().endsWith(".CoordinatorSlots.of(java.lang.String)")))
            .because(
                    "slots split in large clusters: use the shard's slotOf(id), or CoordinatorSlots.of(id, held.keySet())");

    @ArchTest
    static final ArchRule onlyTheAdapterUsesVertxInternals = noClasses()
            .that()
            .doNotBelongToAnyOf(VertxInternals.class)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.vertx..impl..", "io.vertx..internal..")
            .because("they can change in any Vert.x release");

    @ArchTest
    static final ArchRule clocksRandomnessAndFilesComeThroughPorts = noClasses()
            .that()
            .resideOutsideOfPackages(ADAPTERS)
            .and()
            .resideOutsideOfPackages(NOT_SIMULATED)
            .should()
            .accessTargetWhere(touchesTheMachine())
            .because("a simulation is deterministic only if all waiting and randomness go through ports");

    /** The compiler then enforces the directions between features, and a logger's name selects one module. */
    @ArchTest
    static void eachPackageOfTheEngineBelongsToOneModule(JavaClasses classes) {
        Map<String, Set<String>> modules = classes.stream()
                .filter(type -> type.getPackageName().startsWith("io.rowlock.broker."))
                .collect(groupingBy(
                        type -> type.getPackageName().split("\\.")[3], mapping(ArchitectureTest::moduleOf, toSet())));
        assertThat(modules)
                .isNotEmpty()
                .allSatisfy((name, owners) -> assertThat(owners).as(name).hasSize(1));
    }

    private static String moduleOf(JavaClass type) {
        String location = type.getSource().orElseThrow().getUri().toString();
        return location.substring(0, location.lastIndexOf("io/rowlock/broker/"));
    }

    @ArchTest
    static final ArchRule groupsTransactionsAndSharePartitionsArePeers = slices().matching(
                    "io.rowlock.broker.(group|transaction|share)..")
            .should()
            .notDependOnEachOther()
            .ignoreDependency(resideInAPackage("io.rowlock.broker.*.api.."), DescribedPredicate.alwaysTrue())
            .because("only their APIs connect them, and what they share belongs in io.rowlock.broker.coordinator");

    @ArchTest
    static void siblingPackagesHaveNoCycles(JavaClasses classes) {
        PackageCycles.check(classes);
    }

    @ArchTest
    static final ArchRule logInternalsStayInTheLogModule = noClasses()
            .that()
            .resideOutsideOfPackage("io.rowlock.log..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching("io\\.rowlock\\.log\\.(index\\..*|recovery\\..*|.*\\.(Active)?Segment|.*\\.SegmentFile)")
            .because("they are public only so that the packages of the log can share them");

    private static DescribedPredicate<JavaAccess<?>> touchesTheMachine() {
        return DescribedPredicate.describe("touches the machine's clocks, randomness, files or threads", access -> {
            JavaClass owner = access.getTargetOwner();
            String method = access.getTarget().getName();
            if (owner.isEquivalentTo(System.class)) {
                return method.equals("currentTimeMillis") || method.equals("nanoTime");
            }
            if (owner.isEquivalentTo(Thread.class)) {
                return method.equals("sleep") || (method.equals("<init>") && !isAllowedThreads(access));
            }
            return isForbidden(owner, method);
        });
    }

    /** JDBC calls block, so the store has threads of its own for them. */
    private static boolean isAllowedThreads(JavaAccess<?> access) {
        return access.getOriginOwner().getName().equals("io.rowlock.store.jdbc.StoreThreads");
    }

    private static boolean isForbidden(JavaClass owner, String method) {
        return switch (owner.getName()) {
            case "java.nio.file.Files",
                    "java.io.FileInputStream",
                    "java.io.FileOutputStream",
                    "java.io.RandomAccessFile",
                    "java.util.Random",
                    "java.util.SplittableRandom",
                    "java.util.concurrent.ThreadLocalRandom",
                    "java.security.SecureRandom",
                    "java.lang.ProcessBuilder" -> true;
            case "java.util.concurrent.Executors" -> method.startsWith("new");
            case "java.nio.channels.FileChannel" -> method.equals("open");
            case "java.lang.Math" -> method.equals("random");
            case "java.util.UUID" -> method.equals("randomUUID");
            case "java.time.Instant", "java.time.LocalDateTime", "java.time.ZonedDateTime" -> method.equals("now");
            case "java.util.concurrent.TimeUnit" -> method.equals("sleep");
            default -> false;
        };
    }
}

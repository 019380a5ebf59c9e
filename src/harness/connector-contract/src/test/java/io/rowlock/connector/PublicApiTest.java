package io.rowlock.connector;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.members;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the root package of the connector to its public API, and internal types out of that API. */
class PublicApiTest {

    private static final String ROOT = "io.rowlock.connector";

    /** Every package of Rowlock except the API packages of the connector and the client, and the enum that the client exposes. */
    private static final Pattern INTERNAL =
            Pattern.compile("io\\.rowlock\\.(?!(connector|client|client\\.share)\\.[A-Z]|.*\\.TimestampType$).*");

    private static final JavaClasses CONNECTOR = new ClassFileImporter()
            .importUrl(Record.class.getProtectionDomain().getCodeSource().getLocation());

    /** A type in this list is a compatibility promise. */
    @Test
    void rootPackageHoldsOnlyThePublicApi() {
        assertThat(CONNECTOR.stream()
                        .filter(type -> type.getPackageName().equals(ROOT) && type.isTopLevelClass())
                        .map(JavaClass::getSimpleName))
                .containsExactlyInAnyOrder(
                        "CheckpointMetadata",
                        "CheckpointStore",
                        "CommitHandler",
                        "ConsumerRecord",
                        "ConsumerRecords",
                        "DeserializationFailureHandler",
                        "Deserializer",
                        "FailureHandler",
                        "Headers",
                        "IncomingKafkaRecord",
                        "IncomingKafkaRecordBatchMetadata",
                        "IncomingKafkaRecordMetadata",
                        "KafkaRequestReply",
                        "KafkaTransactions",
                        "KeyValueFromKafkaRecordExtractor",
                        "OutgoingKafkaRecordMetadata",
                        "Partitioner",
                        "ProducerRecord",
                        "Record",
                        "ScheduledDelivery",
                        "ScheduledRecords",
                        "SerializationException",
                        "SerializationFailureHandler",
                        "Serializer",
                        "ShareGroupAcknowledgement",
                        "TransactionalEmitter",
                        "package-info");
    }

    @Test
    void publicMembersMentionNoInternalType() {
        members()
                .that()
                .arePublic()
                .or()
                .areProtected()
                .and()
                .areDeclaredInClassesThat()
                .resideInAPackage(ROOT)
                .and()
                .areDeclaredInClassesThat()
                .arePublic()
                .should(PublicApiTest.<JavaMember>mentionNoInternalType(
                        member -> member.getAllInvolvedRawTypes().stream()))
                .check(CONNECTOR);
    }

    @Test
    void publicTypesExtendNoInternalType() {
        classes()
                .that()
                .resideInAPackage(ROOT)
                .and()
                .arePublic()
                .should(PublicApiTest.<JavaClass>mentionNoInternalType(
                        type -> Stream.<JavaType>concat(type.getSuperclass().stream(), type.getInterfaces().stream())
                                .flatMap(parent -> parent.getAllInvolvedRawTypes().stream())))
                .check(CONNECTOR);
    }

    private static <T> ArchCondition<T> mentionNoInternalType(Function<T, Stream<JavaClass>> mentioned) {
        return new ArchCondition<>("mention no internal type") {
            @Override
            public void check(T item, ConditionEvents events) {
                mentioned
                        .apply(item)
                        .map(type -> type.getBaseComponentType().getName())
                        .filter(INTERNAL.asMatchPredicate())
                        .forEach(name -> events.add(SimpleConditionEvent.violated(item, item + " mentions " + name)));
            }
        };
    }
}

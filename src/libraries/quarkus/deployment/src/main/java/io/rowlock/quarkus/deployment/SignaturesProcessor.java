package io.rowlock.quarkus.deployment;

import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ReflectiveClassBuildItem;
import io.smallrye.reactive.messaging.annotations.Incomings;
import io.smallrye.reactive.messaging.annotations.Outgoings;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.ClassInfo;

/** Keeps the signatures of the channels' users in a native executable. They tell the connector when a record may be committed. */
public class SignaturesProcessor {

    @BuildStep
    List<ReflectiveClassBuildItem> usersOfChannels(CombinedIndexBuildItem index) {
        return Stream.of(Incoming.class, Incomings.class, Outgoing.class, Outgoings.class, Channel.class)
                .flatMap(annotation -> index.getIndex().getAnnotations(annotation).stream())
                .map(annotation -> declaringClass(annotation.target()).name().toString())
                .distinct()
                .map(name -> ReflectiveClassBuildItem.builder(name)
                        .queryMethods()
                        .queryConstructors()
                        .fields()
                        .reason(SignaturesProcessor.class.getName())
                        .build())
                .toList();
    }

    private static ClassInfo declaringClass(AnnotationTarget target) {
        return switch (target.kind()) {
            case FIELD -> target.asField().declaringClass();
            case METHOD_PARAMETER -> target.asMethodParameter().method().declaringClass();
            case RECORD_COMPONENT -> target.asRecordComponent().declaringClass();
            default -> target.asMethod().declaringClass();
        };
    }
}

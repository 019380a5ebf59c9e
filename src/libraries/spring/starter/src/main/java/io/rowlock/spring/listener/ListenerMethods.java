package io.rowlock.spring.listener;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.config.MultiMethodKafkaListenerEndpoint;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.messaging.Message;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/** The methods of one listener, and the rules that they must meet to be exactly-once. */
record ListenerMethods(@Nullable Object bean, Class<?> type, List<Method> methods) {

    static final String SWITCH = "rowlock.exactly-once";

    static final TransactionAttributeSource ANNOTATIONS = new AnnotationTransactionAttributeSource(false);

    /** The list is empty for a listener that does not come from an annotation. */
    static ListenerMethods of(KafkaListenerEndpoint endpoint) {
        if (!(endpoint instanceof MethodKafkaListenerEndpoint<?, ?> annotated)) {
            return new ListenerMethods(null, Object.class, List.of());
        }
        return new ListenerMethods(
                annotated.getBean(),
                AopUtils.getTargetClass(annotated.getBean()),
                annotated instanceof MultiMethodKafkaListenerEndpoint<?, ?> handlers
                        ? handlers.getMethods()
                        : List.of(annotated.getMethod()));
    }

    static boolean isFalse(KafkaListenerEndpoint endpoint, String property) {
        Properties properties = endpoint.getConsumerProperties();
        return properties != null
                && "false".equals(properties.getProperty(property, "").strip());
    }

    String name() {
        return type.getName() + "." + methods.get(0).getName();
    }

    /** Whether the current thread is inside one of the methods. */
    boolean isOnTheStack() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.anyMatch(this::declares));
    }

    private boolean declares(StackWalker.StackFrame frame) {
        return frame.getDeclaringClass().isAssignableFrom(type)
                && methods.stream()
                        .anyMatch(method -> method.getName().equals(frame.getMethodName())
                                && Arrays.equals(
                                        method.getParameterTypes(),
                                        frame.getMethodType().parameterArray()));
    }

    /** Returns the transaction of the methods, or null if they have none. Throws if they cannot be exactly-once. */
    @Nullable
    TransactionAttribute transaction() {
        List<TransactionAttribute> all = methods.stream()
                .map(method -> ANNOTATIONS.getTransactionAttribute(method, type))
                .filter(Objects::nonNull)
                .toList();
        if (all.isEmpty()) {
            return null;
        }
        TransactionAttribute first = all.get(0);
        require(
                all.size() == methods.size() && all.stream().allMatch(first::equals),
                "its handlers have different @Transactional annotations");
        require(
                startsWritingTransaction(first),
                "its transaction is read-only, or has a propagation that starts no transaction");
        for (Method method : methods) {
            require(method.getReturnType() == void.class, "it returns a value; send records with OutboxTemplate");
            require(
                    !AnnotatedElementUtils.hasAnnotation(method, Async.class)
                            && !AnnotatedElementUtils.hasAnnotation(type, Async.class),
                    "it is @Async");
            require(
                    !Arrays.asList(method.getParameterTypes()).contains(Acknowledgment.class),
                    "it takes an Acknowledgment, but its transaction acknowledges the record");
        }
        return first;
    }

    @SuppressWarnings({"deprecation", "removal"})
    static boolean hasTransactionManager(AbstractMessageListenerContainer<?, ?> container) {
        ContainerProperties properties = container.getContainerProperties();
        return properties.getKafkaAwareTransactionManager() != null || properties.getTransactionManager() != null;
    }

    void checkContainer(AbstractMessageListenerContainer<?, ?> listenerContainer, boolean isBatch) {
        ContainerProperties container = listenerContainer.getContainerProperties();
        CommonErrorHandler handler = listenerContainer.getCommonErrorHandler();
        require(handler == null || handler.isAckAfterHandle(), "its error handler has ackAfterHandle=false");
        require(
                !isBatch || methods.stream().allMatch(ListenerMethods::takesABatch),
                "its container delivers batches, but it takes no list");
        require(
                container.getTopicPartitions() == null,
                "it assigns partitions itself instead of subscribing to topics");
        require(
                !hasTransactionManager(listenerContainer),
                "its container has a transaction manager, for example because of transaction-id-prefix");
    }

    private static boolean takesABatch(Method method) {
        return Arrays.stream(method.getParameterTypes())
                .anyMatch(each -> Iterable.class.isAssignableFrom(each) || each == Message.class);
    }

    static boolean startsWritingTransaction(TransactionAttribute attribute) {
        return !attribute.isReadOnly()
                && switch (attribute.getPropagationBehavior()) {
                    case TransactionDefinition.PROPAGATION_REQUIRED,
                            TransactionDefinition.PROPAGATION_REQUIRES_NEW,
                            TransactionDefinition.PROPAGATION_NESTED -> true;
                    default -> false;
                };
    }

    boolean namesAnErrorHandler() {
        return namesAnErrorHandler(type) || methods.stream().anyMatch(ListenerMethods::namesAnErrorHandler);
    }

    private static boolean namesAnErrorHandler(AnnotatedElement element) {
        return AnnotatedElementUtils.findMergedRepeatableAnnotations(element, KafkaListener.class).stream()
                .anyMatch(listener -> !listener.errorHandler().isEmpty());
    }

    private void require(boolean condition, String otherwise) {
        if (!condition) {
            throw rejection(otherwise);
        }
    }

    IllegalStateException rejection(String reason) {
        return new IllegalStateException("Listener " + name() + " cannot be exactly-once: " + reason
                + ". For at-least-once delivery, add properties = \"" + SWITCH + "=false\" to its @KafkaListener");
    }
}

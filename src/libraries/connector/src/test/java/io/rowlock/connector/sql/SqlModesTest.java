package io.rowlock.connector.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.config.ChannelSignatures;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.Targeted;
import io.smallrye.reactive.messaging.annotations.Blocking;
import io.vertx.core.Vertx;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which channels fail the start. */
class SqlModesTest {

    /** All methods are transactional, except {@code plain}. */
    interface Application {
        @Incoming("good")
        @Outgoing("outbox")
        String good(String value);

        @Incoming("plain")
        @Outgoing("plain-out")
        String plain(String value);

        @Incoming("reactive")
        Uni<Void> reactive(String value);

        @Incoming("reactive-message")
        Uni<Void> reactiveMessage(Message<String> message);

        @Incoming("targeted")
        Uni<Targeted> targeted(String value);

        @Incoming("message")
        void message(Message<String> message);

        @Incoming("early")
        @Acknowledgment(Acknowledgment.Strategy.PRE_PROCESSING)
        void early(String value);

        @Incoming("primitive")
        @Outgoing("outbox")
        int primitive(String value);

        @Incoming("unordered")
        @Blocking(ordered = false)
        void unordered(List<String> values);

        @Incoming("direct")
        @Outgoing("topic")
        String direct(String value);
    }

    static class Sender {
        @Channel("outbox")
        @Nullable
        Emitter<String> receipts;

        @Incoming("sending")
        void book(String value) {}
    }

    private static final SqlRuntime RUNTIME = fake(
            SqlRuntime.class,
            (name, arguments) -> name.equals("dataSource")
                    ? fake(DataSource.class, (any, none) -> "")
                    : !((Method) arguments[0]).getName().equals("plain"));

    private static final ReactiveDatabase REACTIVE =
            fake(ReactiveDatabase.class, (name, arguments) -> name.equals("uses") ? arguments[0] == null : null);

    private static <T> T fake(Class<T> type, BiFunction<String, Object[], @Nullable Object> answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answer.apply(method.getName(), arguments)));
    }

    private static Config config(Map<String, String> values) {
        return fake(Config.class, (name, arguments) -> {
            Optional<Object> value = Optional.ofNullable(values.get((String) arguments[0]))
                    .map(text -> arguments[1] == Boolean.class ? Boolean.valueOf(text) : text);
            return name.equals("getValue") ? value.orElseThrow() : value;
        });
    }

    private static SqlModes modes(@Nullable SqlRuntime runtime) {
        return modes(runtime, null);
    }

    private static SqlModes modes(@Nullable SqlRuntime runtime, @Nullable ReactiveDatabase reactive) {
        return modes(runtime, reactive, Application.class);
    }

    private static SqlModes modes(
            @Nullable SqlRuntime runtime, @Nullable ReactiveDatabase reactive, Class<?> application) {
        Bean<?> bean = fake(Bean.class, (name, none) -> application);
        return new SqlModes(
                runtime,
                reactive,
                new ChannelSignatures(fake(BeanManager.class, (name, none) -> Set.of(bean))),
                config(Map.of("mp.messaging.outgoing.outbox.outbox", "true")),
                fake(Vertx.class, (name, none) -> ""));
    }

    private static @Nullable ExactlyOnce exactlyOnce(SqlModes modes, String channel, @Nullable String attribute) {
        Map<String, String> attributes = new HashMap<>(Map.of("channel-name", channel, "exactly-once", "true"));
        if (attribute != null) {
            attributes.put(
                    attribute.substring(0, attribute.indexOf('=')), attribute.substring(attribute.indexOf('=') + 1));
        }
        return modes.exactlyOnce(
                new ConnectorAttributesIncomingConfiguration(config(attributes)),
                attributes,
                !channel.equals("groupless"));
    }

    @Test
    void theOnlyMethodOfABeanWithAnOutboxsEmitterWritesToTheOutbox() {
        assertThat(modes(RUNTIME, null, Sender.class).emitsToOutbox("sending")).isTrue();
        assertThat(modes(RUNTIME).emitsToOutbox("message")).isFalse();
    }

    @Test
    void aFailedRecordIsRetriedByDefault() {
        assertThat(exactlyOnce(modes(RUNTIME), "good", null))
                .extracting(ExactlyOnce::failureStrategy)
                .isEqualTo("retry");
    }

    @ParameterizedTest
    @CsvSource({
        "groupless, , Set group.id",
        "unused, , Use one @Incoming method",
        "good, broadcast=true, Use one @Incoming method",
        "good, commit-strategy=latest, Remove commit-strategy",
        "good, enable.auto.commit=true, Remove commit-strategy",
        "good, assign-seek=0:5, Remove assign-seek",
        "good, ordered=key, Remove ordered=key",
        "good, datasource=other, Set the same datasource on channel outbox",
        "plain, , Application.plain needs",
        "reactive, , must finish its work before it returns",
        "message, , instead of a Message",
        "early, , Remove @Acknowledgment",
        "primitive, , cannot return int",
        "unordered, batch=true, Make it ordered",
        "direct, , Set outbox=true on channel topic"
    })
    void aCombinationThatCannotBeExactlyOnceSaysWhy(String channel, @Nullable String attribute, String advice) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> exactlyOnce(modes(RUNTIME), channel, attribute))
                .withMessageContainingAll("Channel " + channel, advice);
    }

    @Test
    void theReturnTypeSelectsTheKindOfTransaction() {
        SqlModes both = modes(RUNTIME, REACTIVE);

        assertThat(Objects.requireNonNull(exactlyOnce(both, "reactive", null)).database)
                .isSameAs(REACTIVE);
        assertThat(Objects.requireNonNull(exactlyOnce(both, "good", null)).database)
                .isInstanceOf(JdbcDatabase.class);
    }

    @ParameterizedTest
    @CsvSource({
        "good, , return a Uni",
        "reactive, datasource=other, default persistence unit",
        "reactive-message, , instead of a Message",
        "targeted, , cannot return Targeted"
    })
    void aReactiveMethodThatCannotBeExactlyOnceSaysWhy(String channel, @Nullable String attribute, String advice) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> exactlyOnce(modes(null, REACTIVE), channel, attribute))
                .withMessageContainingAll("Channel " + channel, advice);
    }

    @Test
    void theModesNeedTheExtension() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> exactlyOnce(modes(null), "good", null))
                .withMessageContaining("quarkus-rowlock");
    }

    @Test
    void anOutboxNeedsATransactionalMethod() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> modes(RUNTIME)
                        .outbox(new ConnectorAttributesOutgoingConfiguration(
                                config(Map.of("channel-name", "plain-out")))))
                .withMessageContainingAll("cannot use the outbox", "Application.plain needs");
    }
}

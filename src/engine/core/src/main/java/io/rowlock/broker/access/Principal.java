package io.rowlock.broker.access;

/** The identity of a client, such as {@code User:alice}. */
public record Principal(String type, String name) {

    public static final String USER_TYPE = "User";

    /** The principal of a connection that did not authenticate. */
    public static final Principal ANONYMOUS = user("ANONYMOUS");

    public static Principal user(String name) {
        return new Principal(USER_TYPE, name);
    }

    /** Kafka's form, {@code type:name}. */
    @Override
    public String toString() {
        return type + ":" + name;
    }
}

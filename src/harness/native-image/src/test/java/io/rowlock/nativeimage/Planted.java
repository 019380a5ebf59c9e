package io.rowlock.nativeimage;

/** A program whose jar lacks its two nested classes. */
public final class Planted {
    private Planted() {}

    public static void main(String[] arguments) {
        System.out.println(arguments.length == 0 ? first() : second());
    }

    static Object first() {
        return new First();
    }

    static Object second() {
        return new Second();
    }

    static final class First {}

    static final class Second {}
}

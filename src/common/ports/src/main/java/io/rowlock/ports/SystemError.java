package io.rowlock.ports;

import java.nio.file.FileSystemException;
import java.util.List;

/**
 * An error of the operating system, with its messages in glibc, musl, macOS and Windows. Java reports only the message, which the C
 * library may translate. The launcher and the images therefore select a locale without translations.
 */
public enum SystemError {
    NO_SPACE(
            "No space left on device",
            "Disk quota exceeded",
            "Disc quota exceeded",
            "Quota exceeded",
            "There is not enough space on the disk",
            "The disk is full"),
    TOO_MANY_OPEN_FILES("Too many open files", "No file descriptors available"),
    CONNECTION_REFUSED("Connection refused"),
    NOT_SUPPORTED("Invalid argument", "Operation not supported", "Not supported");

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> messages;

    SystemError(String... messages) {
        this.messages = List.of(messages);
    }

    public boolean matches(Throwable error) {
        // The reason excludes file names, which could contain any text.
        String text = error instanceof FileSystemException file ? file.getReason() : error.getMessage();
        return text != null && messages.stream().anyMatch(text::contains);
    }
}

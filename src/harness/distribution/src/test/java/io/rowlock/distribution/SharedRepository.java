package io.rowlock.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Publishes the libraries once for all tests, and passes the {@link PublishedRepository} as a parameter. */
final class SharedRepository implements ParameterResolver {
    private static final String VERSION = "7.8.9-test";

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == PublishedRepository.class;
    }

    @Override
    public PublishedRepository resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ExtensionContext.Store store = context.getRoot().getStore(ExtensionContext.Namespace.create(getClass()));
        Scratch scratch = store.computeIfAbsent(Scratch.class, key -> Scratch.create(), Scratch.class);
        return store.computeIfAbsent(PublishedRepository.class, key -> publish(scratch), PublishedRepository.class);
    }

    private static PublishedRepository publish(Scratch scratch) {
        try {
            return PublishedRepository.publish(scratch.directory(), VERSION);
        } catch (IOException e) {
            throw new ParameterResolutionException("cannot publish to " + scratch.directory(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ParameterResolutionException("interrupted while publishing", e);
        }
    }

    /** A temporary directory. JUnit closes it after the last test. */
    private record Scratch(Path directory) implements AutoCloseable {

        static Scratch create() {
            try {
                return new Scratch(Files.createTempDirectory("rowlock-published"));
            } catch (IOException e) {
                throw new ParameterResolutionException("cannot create a temporary directory", e);
            }
        }

        /** Does not follow the links of a {@link LocalRepository}. */
        @Override
        public void close() throws IOException {
            try (Stream<Path> tree = Files.walk(directory)) {
                for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}

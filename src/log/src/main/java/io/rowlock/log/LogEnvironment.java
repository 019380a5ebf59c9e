package io.rowlock.log;

import io.rowlock.log.file.FileHandleCache;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Disk;
import io.rowlock.ports.RandomSource;

/**
 * What a log needs from the world.
 *
 * @param fileHandles shared by all logs of a node
 */
public record LogEnvironment(Disk disk, Clock clock, RandomSource random, FileHandleCache fileHandles) {

    /** With as many open files as tools and tests do with. */
    public LogEnvironment(Disk disk, Clock clock, RandomSource random) {
        this(disk, clock, random, new FileHandleCache(FileHandleCache.DEFAULT_MAX));
    }
}

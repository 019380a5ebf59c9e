// An LD_PRELOAD library that adds 2 ms to each sync, including each write to a file opened with O_DSYNC or O_SYNC.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

static void delay(void) {
    struct timespec left = {0, 2000000};
    while (clock_nanosleep(CLOCK_MONOTONIC, 0, &left, &left) == EINTR) {
    }
}

// O_SYNC includes the bit of O_DSYNC.
static int syncs_writes(int fd) {
    int flags = fcntl(fd, F_GETFL);
    return flags != -1 && (flags & O_DSYNC);
}

#define DELAYED(type, name, condition, parameters, arguments) \
    type name parameters {                                    \
        static type(*real) parameters;                        \
        if (!real) real = dlsym(RTLD_NEXT, #name);            \
        if (condition) delay();                               \
        return real arguments;                                \
    }

DELAYED(int, fsync, 1, (int fd), (fd))
DELAYED(int, fdatasync, 1, (int fd), (fd))
DELAYED(int, msync, flags & MS_SYNC, (void *start, size_t n, int flags), (start, n, flags))
DELAYED(ssize_t, write, syncs_writes(fd), (int fd, const void *data, size_t n), (fd, data, n))
DELAYED(ssize_t, pwrite, syncs_writes(fd), (int fd, const void *data, size_t n, off_t at), (fd, data, n, at))
DELAYED(ssize_t, pwrite64, syncs_writes(fd), (int fd, const void *data, size_t n, off64_t at), (fd, data, n, at))
DELAYED(ssize_t, writev, syncs_writes(fd), (int fd, const struct iovec *data, int n), (fd, data, n))
DELAYED(ssize_t, pwritev, syncs_writes(fd), (int fd, const struct iovec *data, int n, off_t at), (fd, data, n, at))
DELAYED(ssize_t, pwritev64, syncs_writes(fd), (int fd, const struct iovec *data, int n, off64_t at), (fd, data, n, at))

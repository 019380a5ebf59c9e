// An LD_PRELOAD library that limits a process's disk throughput as a cloud volume does: reads and syncs share a budget for each 100 ms,
// and all wait once it is spent. Only reads that miss the page cache count. The file in LIMITED_DISK has the MB/s as one byte, or 0.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

#define SLICE_NANOS 100000000LL

static volatile unsigned char *megabytes;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static long long slice, spent;

__attribute__((constructor)) static void map_limit(void) {
    const char *path = getenv("LIMITED_DISK");
    int fd = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (fd >= 0) {
        void *mapped = mmap(NULL, 1, PROT_READ, MAP_SHARED, fd, 0);
        megabytes = mapped == MAP_FAILED ? NULL : mapped;
        close(fd);
    }
}

// Takes the bytes from the budget, and sleeps until the slice that has room for them.
static void spend(long long bytes, long long budget) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    long long now = (time.tv_sec * 1000000000LL + time.tv_nsec) / SLICE_NANOS;
    pthread_mutex_lock(&lock);
    spent -= (now > slice ? now - slice : 0) * budget;
    spent = spent < 0 ? 0 : spent;
    slice = now > slice ? now : slice;
    long long due = (slice + spent / budget) * SLICE_NANOS;
    spent += bytes;
    pthread_mutex_unlock(&lock);
    time.tv_sec = due / 1000000000LL;
    time.tv_nsec = due % 1000000000LL;
    while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &time, NULL) == EINTR) {
    }
}

static long long bytes_from_disk(void) {
    struct rusage usage;
    getrusage(RUSAGE_THREAD, &usage);
    return usage.ru_inblock * 512LL;
}

static long long current_budget(void) {
    return megabytes ? *megabytes * 100000LL : 0;
}

#define READ(name, parameters, arguments)                          \
    ssize_t name parameters {                                      \
        static ssize_t(*real) parameters;                          \
        if (!real) real = dlsym(RTLD_NEXT, #name);                 \
        long long budget = current_budget();                       \
        if (!budget) return real arguments;                        \
        long long before = bytes_from_disk();                      \
        ssize_t result = real arguments;                           \
        int error = errno;                                         \
        long long bytes = bytes_from_disk() - before;              \
        if (bytes) spend(bytes, budget);                           \
        errno = error;                                             \
        return result;                                             \
    }

READ(pread64, (int fd, void *data, size_t n, off64_t at), (fd, data, n, at))
READ(sendfile64, (int to, int from, off64_t *at, size_t n), (to, from, at, n))

// Each sync counts as 32 KiB.
int fdatasync(int fd) {
    static int (*real)(int);
    if (!real) real = dlsym(RTLD_NEXT, "fdatasync");
    long long budget = current_budget();
    if (budget) spend(32768, budget);
    return real(fd);
}

/* Takes the place of HotSpot's libjvm.so for the JDK's shared libraries, and for the natives that HotSpot itself registers. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <jni.h>
#include <sched.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

/* The builder calls this only to make the linker include the library. */
void initialize(void) {}

/* Each function of HotSpot that this file lacks ends here. */
void unsupported(const char *function) {
    fprintf(stderr, "The executable called %s, which src/harness/native-image/src/main/c/jvm.c lacks\n", function);
    abort();
}

jint JVM_ActiveProcessorCount(void) {
    cpu_set_t allowed;
    return sched_getaffinity(0, sizeof allowed, &allowed) == 0 ? CPU_COUNT(&allowed) : sysconf(_SC_NPROCESSORS_ONLN);
}

jboolean JVM_IsUseContainerSupport(void) { return JNI_FALSE; }

jboolean JVM_IsContainerized(void) { return JNI_FALSE; }

void *JVM_FindLibraryEntry(void *library, const char *name) { return dlsym(library, name); }

char *JVM_NativePath(char *path) { return path; }

void JVM_BeforeHalt(void) {}

void JVM_Halt(jint status) { exit(status); }

/* Time */

static jlong nanos(clockid_t clock) {
    struct timespec now;
    clock_gettime(clock, &now);
    return now.tv_sec * 1000000000L + now.tv_nsec;
}

jlong JVM_NanoTime(JNIEnv *env, jclass type) { return nanos(CLOCK_MONOTONIC); }

jlong JVM_CurrentTimeMillis(JNIEnv *env, jclass type) { return nanos(CLOCK_REALTIME) / 1000000; }

/* Returns the nanoseconds since the given second, or -1 if that is 2^32 seconds or more away. */
jlong JVM_GetNanoTimeAdjustment(JNIEnv *env, jclass type, jlong second) {
    jlong now = nanos(CLOCK_REALTIME);
    return labs(now / 1000000000L - second) >= 1L << 32 ? -1 : now - second * 1000000000L;
}

jlong Java_java_lang_System_nanoTime(JNIEnv *, jclass) __attribute__((alias("JVM_NanoTime")));
jlong Java_java_lang_System_currentTimeMillis(JNIEnv *, jclass) __attribute__((alias("JVM_CurrentTimeMillis")));
jlong Java_jdk_internal_misc_VM_getNanoTimeAdjustment(JNIEnv *, jclass, jlong) __attribute__((alias("JVM_GetNanoTimeAdjustment")));

/* Formatting. A text that does not fit is an error. */

int jio_vsnprintf(char *buffer, size_t size, const char *format, va_list arguments) {
    int length = vsnprintf(buffer, size, format, arguments);
    return (size_t) length >= size ? -1 : length;
}

int jio_vfprintf(FILE *file, const char *format, va_list arguments) { return vfprintf(file, format, arguments); }

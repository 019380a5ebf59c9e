/* The C functions that the builder's run-time code calls. Their declarations are in the sources jar of org.graalvm.nativeimage:svm. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <jni.h>
#include <limits.h>
#include <locale.h>
#include <semaphore.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "include/amd64cpufeatures.h"
#include "include/svm_locale.h"

/* The process */

char **getEnviron(void) { return environ; }

int getThreadId(void) { return gettid(); }

/* -1 reports that the time is not available. */
long getThreadUserTimeSlow(int thread) { return -1; }

/* The builder cannot call variadic functions. */

int openSII(const char *path, int flags, int mode) { return open(path, flags, mode); }

int openatISII(int directory, const char *path, int flags, int mode) { return openat(directory, path, flags, mode); }

int fprintfSD(FILE *file, const char *format, const char *text, int number) { return fprintf(file, format, text, number); }

void *mremapP(void *from, size_t old_size, size_t new_size, int flags, void *to) {
    return mremap(from, old_size, new_size, flags, to);
}

/* The time zone and the locale */

/* The caller frees the result. */
char *SVM_FindJavaTZmd(const char *windows_mappings, int length) {
    const char *zone = getenv("TZ");
    if (zone != NULL && *zone != '\0') {
        return strdup(zone + (*zone == ':'));
    }
    char target[PATH_MAX] = {0};
    if (readlink("/etc/localtime", target, sizeof target - 1) > 0 && (zone = strstr(target, "zoneinfo/")) != NULL) {
        return strdup(zone + strlen("zoneinfo/"));
    }
    return strdup("UTC");
}

/* The C library's messages follow the environment. Java's default locale is always en_US. */
int svm_initialize_locale(void) {
    setlocale(LC_ALL, "");
    return SVM_LOCALE_INITIALIZATION_SUCCEEDED;
}

svm_locale_props_t *svm_get_locale(void) {
    static svm_locale_props_t english = {
        .display_language = "en", .display_country = "US", .format_language = "en", .format_country = "US"};
    return &english;
}

/* The CPU. The features of x86-64-v3 and those of the cryptographic intrinsics are reported, and all others as absent. */

void determineCPUFeatures(CPUFeatures *features) {
    __builtin_cpu_init();
    memset(features, 0, sizeof *features);
#define FEATURE(field, name) features->f##field = __builtin_cpu_supports(name) != 0;
    features->fCX8 = features->fCMOV = features->fFXSR = features->fMMX = features->fSSE = features->fSSE2 = true;
    FEATURE(SSE3, "sse3") FEATURE(SSSE3, "ssse3") FEATURE(SSE4_1, "sse4.1") FEATURE(SSE4_2, "sse4.2")
    FEATURE(POPCNT, "popcnt") FEATURE(LZCNT, "lzcnt") FEATURE(AVX, "avx") FEATURE(AVX2, "avx2") FEATURE(FMA, "fma")
    FEATURE(BMI1, "bmi") FEATURE(BMI2, "bmi2") FEATURE(F16C, "f16c")
    FEATURE(AES, "aes") FEATURE(CLMUL, "pclmul") FEATURE(SHA, "sha") FEATURE(ADX, "adx")
}

/* The executable runs on the machine that built it. */
int checkCPUFeatures(const char *required) { return 0; }

int checkCPUFeaturesOrExit(const char *required, const char *message) { return 0; }

/* Signals. The handler counts a signal, and wakes the Java thread that dispatches it. */

static sem_t arrived;
static atomic_int pending[NSIG];

static void count_signal(int number) {
    int saved = errno;
    pending[number]++;
    sem_post(&arrived);
    errno = saved;
}

int cSunMiscSignal_open(void) { return sem_init(&arrived, 0, 0); }

int cSunMiscSignal_close(void) { return sem_destroy(&arrived); }

int cSunMiscSignal_awaitSemaphore(void) { return sem_wait(&arrived) == 0 || errno == EINTR ? 0 : -1; }

int cSunMiscSignal_signalSemaphore(void) { return sem_post(&arrived); }

int cSunMiscSignal_signalRangeCheck(int number) { return number >= 0 && number < NSIG; }

int cSunMiscSignal_checkPendingSignal(void) {
    for (int number = 0; number < NSIG; number++) {
        if (pending[number] > 0) {
            pending[number]--;
            return number;
        }
    }
    return -1;
}

sighandler_t cSunMiscSignal_signalHandlerFunctionPointer(void) { return count_signal; }

/* The JDK's libraries. The builder expects static ones, whose JNI_OnLoad has the library's name as a suffix. */

static jint on_load(const char *file, JavaVM *vm) {
    void *library = dlopen(file, RTLD_LAZY | RTLD_NOLOAD);
    if (library == NULL) {
        fprintf(stderr, "The executable is not linked with %s\n", file);
        return JNI_ERR;
    }
    jint (*initialize)(JavaVM *, void *) = dlsym(library, "JNI_OnLoad");
    return initialize != NULL && initialize(vm, NULL) < 0 ? JNI_ERR : JNI_VERSION_1_8;
}

#define LIBRARY(name) jint JNI_OnLoad_##name(JavaVM *vm, void *reserved) { return on_load("lib" #name ".so", vm); }
LIBRARY(java) LIBRARY(net) LIBRARY(nio) LIBRARY(zip) LIBRARY(extnet) LIBRARY(jaas) LIBRARY(prefs) LIBRARY(attach)

#include "trace.h"

#include "base/buffer.h"
#include "base/hash.h"
#include "base/json.h"
#include "task.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

/* Only the build of scripts/mutants that counts lines has it. */
void write_line_counts(void) __asm__("__gcov_dump") __attribute__((weak));

#define COUNTERS 64

static struct {
    FILE *log;
    uint64_t digest;
    struct {
        const char *name;
        int count;
    } counters[COUNTERS];
} trace;

static ssize_t write_line(void *cookie, const char *line, size_t size)
{
    (void)cookie;
    (void)fprintf(
        trace.log, "%10.6f %-14s %.*s", (double)task_now() / CLOCK_SECOND,
        task_self() != NULL ? task_process()->name : "", (int)size, line);
    return (ssize_t)size;
}

void trace_open(void)
{
    trace.log = stderr;
    stderr = fopencookie(NULL, "w",
                         (cookie_io_functions_t){.write = write_line});
    (void)setvbuf(stderr, NULL, _IOLBF, 0);
}

void trace_log(const char *format, ...)
{
    va_list args;

    va_start(args, format);
    (void)vfprintf(stderr, format, args);
    va_end(args);
    (void)fputc('\n', stderr);
}

void trace_mix(struct text text)
{
    trace.digest = (trace.digest * 31 + hash_fnv1a64(text)) * 31 +
                   (uint64_t)task_now() + (uint64_t)task_process()->id;
}

static int *counter_of(const char *name)
{
    for (int i = 0; i < COUNTERS; i++) {
        if (trace.counters[i].name == NULL)
            trace.counters[i].name = name;
        if (strcmp(trace.counters[i].name, name) == 0)
            return &trace.counters[i].count;
    }
    trace_fail("there are too many counters");
}

void trace_count(const char *name)
{
    ++*counter_of(name);
}

int trace_counted(const char *name)
{
    return *counter_of(name);
}

static _Noreturn void finish(struct text failure)
{
    struct buffer quoted = BUFFER_EMPTY;

    json_write_string(&quoted, failure);
    printf("{\"failure\":%s,\"digest\":\"%016" PRIx64
           "\",\"counts\":{\"virtual seconds\":%" PRId64,
           quoted.data, trace.digest, task_now() / CLOCK_SECOND);
    for (int i = 0; i < COUNTERS && trace.counters[i].name != NULL; i++)
        printf(",\"%s\":%d", trace.counters[i].name, trace.counters[i].count);
    printf("}}\n");
    (void)fflush(NULL);
    if (write_line_counts != NULL)
        write_line_counts();
    _exit(failure.len > 0);
}

void trace_pass(void)
{
    finish(TEXT_LITERAL(""));
}

void trace_fail(const char *format, ...)
{
    struct buffer failure = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&failure, format, args);
    va_end(args);
    finish(buffer_text(&failure));
}

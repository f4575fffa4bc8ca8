/* Fault -- ends the process in a way that makes libFuzzer save the input. */
#ifndef SPEC_FUZZ_APPLICATION_FAULT_H
#define SPEC_FUZZ_APPLICATION_FAULT_H

#include "base/status.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

PRINTF_LIKE(1, 2) _Noreturn static void fault(const char *format, ...)
{
    va_list args;

    va_start(args, format);
    (void)fputs("fault: ", stderr);
    (void)vfprintf(stderr, format, args);
    (void)fputc('\n', stderr);
    va_end(args);
    abort();
}

static void must(enum status status, const struct diag *diag)
{
    if (status != STATUS_OK)
        fault("%s", diag->message);
}

#endif

/*
 * Clock -- times are int64 microseconds since 1970 in UTC; durations are int64
 * microseconds. Lease expiry always uses the database's clock, never this
 * clock.
 */
#ifndef HOST_BASE_CLOCK_H
#define HOST_BASE_CLOCK_H

#include "base/attribute.h"
#include "base/status.h"
#include "base/text.h"

#include <stdint.h>

#define CLOCK_TEXT_SIZE 28 /* YYYY-MM-DDTHH:MM:SS.ffffffZ and a NUL */
#define CLOCK_SECOND    INT64_C(1000000)
#define CLOCK_MIN       INT64_C(-62167219200000000) /* 0000-01-01T00:00:00Z */
#define CLOCK_MAX       INT64_C(253402300799999999) /* the end of year 9999 */

/** The host's wall clock, shifted for tests (clock_offset). */
struct clock {
    int64_t offset_us;
    int64_t stands_at; /* the fixed time, if `stands` */
    bool stands;       /* for tests: only clock_advance moves the time */
};

int64_t
clock_now(NULLABLE const struct clock *clock); /* a NULL clock has no offset */

/** Converts another clock's time, such as the database's, to this clock. */
int64_t clock_shift(NULLABLE const struct clock *clock, int64_t time_us);

/** Moves the clock forward, never back. */
void clock_advance(struct clock *clock, int64_t us) NONNULL(1);

/** Freezes or unfreezes the clock. Unfreezing adds the time that has passed
 * meanwhile. */
void clock_stand(struct clock *clock, bool stands) NONNULL(1);

/** Monotonic time for time limits and rates; unrelated to the wall clock. */
int64_t clock_monotonic(void);

/** Writes YYYY-MM-DDTHH:MM:SS.ffffffZ. A time outside CLOCK_MIN to CLOCK_MAX,
 * which clock_parse never returns, is clamped. */
void clock_format(int64_t time_us, char out[CLOCK_TEXT_SIZE]) NONNULL(2);

/**
 * RFC 3339, converted to UTC. Also accepts a space for the T and the offsets
 * +01 and +0100. Up to nine fractional digits are truncated to microseconds.
 * INVALID gives the reason: no offset, a leap second, a nonexistent date.
 */
enum status clock_parse(struct text t, int64_t *time_us,
                        NULLABLE struct diag *diag) MUST_CHECK NONNULL(2);

/** Parses a duration such as "250ms", "1.5s", "1h30m", "7d", "2w" or a bare
 * number of seconds. */
enum status clock_parse_duration(struct text t, int64_t *us,
                                 NULLABLE struct diag *diag) MUST_CHECK
    NONNULL(2);

/** Formats for clock_parse_duration, in the largest unit that is exact. */
#define CLOCK_DURATION_SIZE 24
void clock_format_duration(int64_t us, char out[CLOCK_DURATION_SIZE])
    NONNULL(2);

/** Parses a size such as "64MiB", "1GiB", "512KiB", "10MB" or "100" (bytes). */
enum status clock_parse_size(struct text t, int64_t *bytes,
                             NULLABLE struct diag *diag) MUST_CHECK NONNULL(2);

/** The nanoseconds that clock_parse drops from a valid time: 0 to 999. */
int clock_nanos(struct text t);
/** Like clock_format, with three more digits unless `nanos` is 0. */
void clock_format_nanos(int64_t time_us, int nanos,
                        char out[CLOCK_TEXT_SIZE + 3]) NONNULL(3);

#endif

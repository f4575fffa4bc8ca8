/*
 * Meter -- a worker's stopwatch. It adds each moment to one phase of one
 * consumer's account, so a query inside a handler is not counted twice. It
 * reads the clock only when the phase changes: an idle step costs no reading.
 *
 * One thread drives it. Another may use the atomic fields.
 */
#ifndef HOST_BASE_TELEMETRY_METER_H
#define HOST_BASE_TELEMETRY_METER_H

#include "base/attribute.h"
#include "base/telemetry/busy_keys.h"

#include <stdatomic.h>

/** A shorter database call is never counted as a sampled lock wait. */
#define METER_SLOW_CALL_US 10000

/** The phases, in microseconds, and then the counts. */
enum meter_item {
    METER_LUA,
    METER_DATABASE,
    METER_SERVICES,
    METER_LOCKS,
    METER_HOST,
    METER_PHASES,
    METER_MESSAGES = METER_PHASES,
    METER_ROUND_TRIPS,
    METER_CONFLICTS,
    METER_SHARED_US, /* the part of the phases that meter_share assigned */
    METER_ITEMS
};

/** Initially zero. It must live as long as the meter. */
struct meter_account {
    int64_t items[METER_ITEMS];
    struct busy_keys keys;
    enum meter_item awaits;
    int64_t awaits_since; /* 0: the consumer awaits nothing */
    /* Slow calls that begin before this time count as lock waits. */
    _Atomic int64_t locked_until;
};

/** Initially zero, with the phase METER_HOST. */
struct meter {
    struct meter_account *account; /* NULL: nothing is measured */
    enum meter_item phase;
    int64_t since;               /* 0: the clock was not read yet */
    struct meter_account shared; /* of a transaction of several consumers */

    struct meter_account *_Atomic caller;
    _Atomic int64_t call_began; /* of the caller's database call, or 0 */
    _Atomic int64_t slow_us;    /* total duration of the slow calls */
    _Atomic int64_t lock_timeouts;
    struct meter_account *_Atomic timed_out; /* had the latest of them */
};

/* These three accept a NULL meter. They return the previous account or phase,
 * which the caller restores with another call. */
struct meter_account *meter_switch(NULLABLE struct meter *meter,
                                   NULLABLE struct meter_account *account);
enum meter_item meter_enter(NULLABLE struct meter *meter,
                            enum meter_item phase);
/** Like meter_switch directly after meter_enter, whose reading it uses. It does
 * nothing unless both accounts are set. */
struct meter_account *meter_assign(NULLABLE struct meter *meter,
                                   NULLABLE struct meter_account *account);

/** Moves one of `members` equal parts of the shared account to `account`. Call
 * it for each member, counting `members` down to 1. */
void meter_share(struct meter *meter, struct meter_account *account,
                 int64_t members) NONNULL(1, 2);

/* These measure a wait between two steps, while the worker does other work. */
void meter_await(struct meter_account *account, enum meter_item phase)
    NONNULL(1);
void meter_await_end(struct meter_account *account) NONNULL(1);

/** The item's name in metrics, JSON and stored figures. */
const char *meter_word(enum meter_item item);

#endif

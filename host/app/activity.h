/*
 * Activity -- where the consumers' time went in the last minute, summed over
 * all hosts. It is a set of figures (app/figures.h), and so holds no key.
 */
#ifndef HOST_APP_ACTIVITY_H
#define HOST_APP_ACTIVITY_H

#include "app/application.h"
#include "base/telemetry/meter.h"
#include "store/schema/state_table.h"

#define ACTIVITY_KEEP_US (60 * CLOCK_SECOND)

struct activity {
    const char *consumer;
    int64_t items[METER_ITEMS];
    struct busy_key busiest;
    const char *source; /* the topic of `busiest` */
    const char *holder; /* of the latest lock that it waited for, or NULL */
    /* Only for readers: */
    int64_t holder_age_us;
    const char *key; /* the text of `busiest`, if `status` finds it; or NULL */
};

/** Adds to the stored sums, as figures_add does. */
enum status activity_add(struct application *app, const struct activity *list,
                         size_t count, struct diag *diag) MUST_CHECK;

/** Reads one consumer, or all if it is NULL, into `arena`, sorted by name. */
enum status activity_read(struct application *app,
                          const struct state_table *state, const char *consumer,
                          struct arena *arena, struct activity **list,
                          size_t *count, struct diag *diag) MUST_CHECK;

/** The microseconds of all phases. */
int64_t activity_time(const struct activity *activity);
/** The share of `us` in activity_time, rounded. */
int activity_percent(const struct activity *activity, int64_t us);
/** The share of the busiest key in the messages. */
int activity_key_percent(const struct activity *activity);
/** Round trips per message; negative without messages. */
double activity_round_trips(const struct activity *activity);

#endif

/*
 * Erasure report -- what an erasure changed, and what it could not reach. It
 * names tables, consumers and rows, but no erased value.
 */
#ifndef HOST_FEATURE_ERASURE_ERASURE_REPORT_H
#define HOST_FEATURE_ERASURE_ERASURE_REPORT_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/result.h"

#define ERASURE_IDS_MAX 20 /* listed per entry; all rows are counted */

struct erasure_entry {
    const char *place;  /* the kind of data, such as "read-models" */
    const char *table;  /* NULL if there is no single table */
    const char *name;   /* the consumer, type or publisher */
    const char *reason; /* NULL in the list `erased` */
    int64_t count;      /* rows; 0 if they cannot be counted */
    bool advisory;      /* no erased value was found, but derived data may be */
    bool unclear;       /* only an operator can tell whether a copy remains */
    bool permanent;     /* no run can erase it */
    const char *ids[ERASURE_IDS_MAX];
    size_t nids;
};

struct erasure_entries {
    struct erasure_entry *items;
    size_t count;
};

/** Set `arena`, which holds the entries, and zero the rest. */
struct erasure_report {
    struct arena *arena;
    const char *subject; /* TAG=VALUE */
    bool dry_run;
    bool refused;   /* obstacles prevented every change */
    bool partial;   /* the request is not done */
    int64_t events; /* the subject's events that have personal members */
    struct erasure_entries erased, remaining, obstacles;
    struct erasure_entries notified; /* the handlers of subject.Forgotten */
    struct erasure_entries warnings; /* signs of a mistaken request */
    const char **unsearched;         /* the names of tables */
    size_t nunsearched;
};

/** Adds a copy of the entry, or adds its count to an equal entry. `id` names a
 * row, and may be TEXT_NONE. */
void erasure_report_add(struct erasure_report *report,
                        struct erasure_entries *list,
                        const struct erasure_entry *entry, struct text id);

/** Whether an entry keeps the request partial. With `accept`, unclear entries
 * do not. */
bool erasure_report_is_open(const struct erasure_report *report, bool accept);

extern const struct result_type erasure_report_type;

#endif

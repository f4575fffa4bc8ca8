/*
 * Figures -- recent counts of all hosts, which `status` reads from any machine.
 *
 * A process counts in memory, and adds its counts now and then, outside its
 * batches. Each set is one row of MOONTIDE_STATE. An erasure does not search
 * that table, so no text may come from an event.
 */
#ifndef HOST_APP_FIGURES_H
#define HOST_APP_FIGURES_H

#include "app/application.h"
#include "store/schema/state_table.h"

struct figure_set {
    const char *name;
    int64_t keep_us; /* an amount lasts this long, and up to a twelfth longer */
};

/** The three texts identify a figure. None is NULL. */
struct figure {
    const char *consumer, *kind, *subject;
    int64_t amount;
    int64_t at; /* of the latest addition, by application_clock */
};

struct figures {
    struct figure *items;
    size_t count;
    int64_t now; /* when they were read */
};

/** Adds the amounts in a transaction of its own; `at` is ignored. CONFLICT if
 * another process holds the set for more than a moment. */
enum status figures_add(struct application *app, const struct figure_set *set,
                        const struct figure *added, size_t count,
                        struct diag *diag) MUST_CHECK;

/** Reads the sum of each figure into `arena`, sorted by the texts. */
enum status figures_read(struct application *app,
                         const struct state_table *state,
                         const struct figure_set *set, struct arena *arena,
                         struct figures *sums, struct diag *diag) MUST_CHECK;

#endif

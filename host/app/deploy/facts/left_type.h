/*
 * Left type -- the row of MOONTIDE_STATE for an event type that has left a
 * consumer. A later deployment or a rollback finds the other half of a move by
 * it.
 */
#ifndef HOST_APP_DEPLOY_FACTS_LEFT_TYPE_H
#define HOST_APP_DEPLOY_FACTS_LEFT_TYPE_H

#include "engine/rows/checkpoint.h"
#include "store/schema/state_table.h"

struct left_texts {
    struct text *items;
    size_t count;
};

/** Its texts end with NUL. */
struct left_type {
    const char *consumer_id;
    struct text type;
    const char *taker;            /* the last consumer that gained it, or "" */
    struct left_texts heirs;      /* the takers that continued the work */
    struct left_texts aggregates; /* none mean all */
    struct left_texts positions;  /* pairs of a source and its checkpoints */
};

/** The rows live in `arena`. */
enum status left_type_list(const struct state_table *state, struct arena *arena,
                           struct left_type **list, size_t *count,
                           struct diag *diag) MUST_CHECK;

/** Appends a copy of the text. */
void left_type_add(struct left_texts *texts, struct text text,
                   struct arena *arena);

void left_type_add_checkpoints(struct left_type *left, const char *source,
                               const struct checkpoints *checkpoints,
                               struct arena *arena);

/** Replaces the checkpoints with those at which the type left. The row of a
 * removed consumer has none, because its checkpoints no longer change. */
void left_type_checkpoints(const struct left_type *left, const char *source,
                           struct checkpoints *checkpoints);

enum status left_type_put(const struct state_table *state,
                          const struct left_type *left,
                          struct diag *diag) MUST_CHECK;
enum status left_type_delete(const struct state_table *state,
                             const struct left_type *left,
                             struct diag *diag) MUST_CHECK;

#endif

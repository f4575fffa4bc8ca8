/*
 * Lost types -- the event types that a deployed aggregate once applied.
 */
#ifndef HOST_APP_DEPLOY_FACTS_LOST_TYPES_H
#define HOST_APP_DEPLOY_FACTS_LOST_TYPES_H

#include "app/application.h"
#include "store/schema/state_table.h"

struct lost_type {
    const struct declaration *aggregate;
    const char *type;
    bool deployed; /* the last deployment could not apply it either */
    int64_t found; /* the position of such an event, or 0 */
    int64_t clear; /* the position to store */
};

/** The caller sets the members before `items`, and zeroes the rest. */
struct lost_types {
    struct application *app;
    const struct script *script;
    const struct state_table *state;
    struct arena *arena;
    bool brief; /* reads only a few positions after the stored one */
    struct lost_type *items;
    size_t count;
};

/** Lists the types that the scripts cannot apply. No transaction may be open.
 */
enum status lost_types_find(struct lost_types *lost,
                            struct diag *diag) MUST_CHECK;

/** Stores them before a deployment replaces the applied types. No transaction
 * may be open, so no lock is held during the search. */
enum status lost_types_record(struct application *app,
                              const struct script *script,
                              struct diag *diag) MUST_CHECK;

#endif

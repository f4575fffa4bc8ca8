/*
 * Moves -- finds the event types that leave one consumer with effects and enter
 * another. MOONTIDE_STATE has a row for each type that has left a consumer, so
 * a later deployment or a rollback finds the other half of a move.
 */
#ifndef HOST_APP_DEPLOY_FACTS_MOVES_H
#define HOST_APP_DEPLOY_FACTS_MOVES_H

#include "app/deploy/facts/predecessor.h"
#include "app/deploy/facts/release.h"

/** A listener, saga or route that is registered or declared. */
struct party {
    struct consumer_name name;   /* as registered */
    const struct declaration *d; /* NULL if the scripts lack it */
    struct consumer_row row;
    struct predecessor former;
    bool is_new;  /* this deployment decides where it starts */
    bool is_ours; /* these scripts or the preceding ones declare it */
    bool runs;    /* it is undeclared, and a host runs it */
    bool alike;   /* the scripts have the file that declared it */
};

struct move {
    const struct party *from, *to;
    struct text type;
    /* Set if an earlier deployment dropped the type. No consumer owes the
     * events since then. */
    const struct state_row *earlier;
    bool doubtful; /* `from` may belong to another application */
};

/** The caller sets the members before `parties`, and zeroes the rest. */
struct moves {
    struct application *app;
    const struct script *script;
    const struct state_table *state;
    const struct manifest *manifest;
    struct arena *arena;
    struct release release; /* before the deployment */
    struct party *parties;
    struct move *list;
    struct state_row *left;
    size_t nparties, count, nleft;
};

enum status moves_find(struct moves *moves, struct diag *diag) MUST_CHECK;

/** Whether the declaration of this name gives or takes the type in this
 * deployment. With TEXT_NONE, any type counts. */
bool moves_involve(const struct moves *moves, const char *name,
                   struct text type);

/** Whether a consumer with effects waits for a decision about its start. */
bool moves_is_held(const struct consumer_row *row);

/** Whether the party has handled the type, and still does. */
bool moves_keeps(const struct moves *moves, const struct party *party,
                 struct text type);

/** The position at which an earlier deployment dropped the type from a consumer
 * that kept running, or `otherwise`. */
int64_t moves_left_at(const struct moves *moves, const struct move *move,
                      const char *source, int64_t otherwise);

/** Stores the types that leave or return, in the deployment's transaction. */
enum status moves_record(const struct moves *moves,
                         struct diag *diag) MUST_CHECK;

#endif

/*
 * Moves -- finds the event types that leave one consumer with effects and enter
 * another.
 */
#ifndef HOST_APP_DEPLOY_FACTS_MOVES_H
#define HOST_APP_DEPLOY_FACTS_MOVES_H

#include "app/deploy/facts/left_type.h"
#include "app/deploy/facts/move_facts.h"
#include "app/deploy/facts/predecessor.h"
#include "app/deploy/facts/release.h"
#include "engine/rows/held_return.h"

/** A listener, saga or route that is registered or declared. */
struct party {
    struct consumer_name name;   /* as registered */
    const struct declaration *d; /* NULL if the scripts lack it */
    struct consumer_row row;
    struct predecessor former;
    struct held_return hold;
    /* moves_find sets `d` and the following members. */
    bool is_new;     /* this deployment decides where it starts */
    bool is_ours;    /* these scripts or the preceding ones declare it */
    bool runs;       /* it is undeclared, and a host runs it */
    bool alike;      /* the scripts have the file that declared it */
    bool is_cleared; /* it is held, and the scripts now deny the move */
};

struct move {
    const struct party *from, *to;
    struct text type;
    const struct left_type *earlier; /* if an earlier deployment dropped it */
    /* The taker must apply the events that the giver has not. After an earlier
     * deployment, that holds only while a taker is held; `to` may then be
     * `from`. */
    bool owed;
    bool doubtful; /* `from` may belong to another application */
};

/** The members before `goes_back` are facts, and the rest is initially zero. */
struct moves {
    const struct manifest *manifest;
    struct arena *arena;
    struct release release; /* before the deployment */
    struct move_facts facts;
    const struct declaration *declared, *running;
    struct party *parties; /* at first the registered ones */
    struct left_type *left;
    size_t ndeclared, nrunning, nparties, nleft;
    int64_t now, keep_missed; /* in microseconds */
    bool goes_back;           /* the deployment is a rollback */
    struct move *list;
    size_t count;
};

struct party *moves_add_party(struct moves *moves, const char *type,
                              const char *name);

enum status moves_find(struct moves *moves, struct diag *diag) MUST_CHECK;

/** Whether the declaration of this name gives or takes any events in this
 * deployment. */
bool moves_involve(const struct moves *moves, const char *name);

/** The aggregates whose events of the type the declaration neither gives nor
 * takes over in the source. */
struct aggregate_set moves_unmoved(const struct moves *moves,
                                   const struct declaration *declaration,
                                   struct text type, const char *source);

/** Whether a consumer with effects waits for a decision about its start. */
bool moves_is_held(const struct consumer_row *row);

/** Whether the party has handled the type, and still does. */
bool moves_keeps(const struct moves *moves, const struct party *party,
                 struct text type);

/** Whether one of the predecessor's types leaves with this deployment. */
bool moves_leaves(const struct moves *moves, const struct party *party,
                  struct text type);

/** Whether another consumer has gained the type since the party was removed. */
bool moves_was_taken(const struct moves *moves, const struct party *party,
                     struct text type);

/** Returns the last consumer that had the type of *row while `party` was
 * removed, if that one has lost it and hands nothing back. *row becomes that
 * consumer's row, or NULL. */
const struct party *moves_interim(const struct moves *moves,
                                  const struct party *party,
                                  const struct left_type **row);

/** The aggregates whose events move in one of the taker's sources. */
struct aggregate_set moves_aggregates(const struct moves *moves,
                                      const struct move *move,
                                      const char *source);

#endif

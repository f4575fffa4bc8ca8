/*
 * Move facts -- the questions that the rules for moves, handovers and missed
 * ranges may ask. A search can be long, so each is asked only when a rule needs
 * it. No question changes anything. app/deploy/plan/stored_moves.h answers from
 * the database.
 */
#ifndef HOST_APP_DEPLOY_FACTS_MOVE_FACTS_H
#define HOST_APP_DEPLOY_FACTS_MOVE_FACTS_H

#include "app/deploy/facts/progress.h"
#include "engine/rows/missed_range.h"

struct move_facts {
    void *self;
    /** Like progress_read, progress_find and progress_find_unread. */
    enum status (*read)(void *self, struct progress *progress,
                        const char *consumer_id, struct diag *diag);
    enum status (*find)(const struct progress *progress,
                        const struct text *types, size_t count,
                        int64_t partition, int64_t after, int64_t upto,
                        int64_t *position, struct diag *diag);
    enum status (*find_unread)(const struct progress *progress,
                               struct text type, int64_t upto,
                               int64_t *position, struct diag *diag);
    /** Whether an instance with an unexpired lease runs the consumer. */
    enum status (*runs)(void *self, const struct consumer_name *name,
                        bool *runs, struct diag *diag);
    enum status (*has_sagas)(void *self, const struct consumer_name *name,
                             bool *found, struct diag *diag);
    /** Looks in the source and the aggregates of `progress`. */
    enum status (*has_undelivered)(void *self, const struct progress *progress,
                                   const char *consumer_id, struct text type,
                                   bool *found, struct diag *diag);
    /** Lists the ranges that are not closed. */
    enum status (*ranges)(void *self, struct missed_ranges *ranges,
                          struct diag *diag);
    /** Whether the events of the source can be read now. */
    bool (*has_topic)(void *self, const char *source);
};

#endif

/*
 * Type change -- examines a consumer that gains or loses event
 * types. It needs the predecessor's facts, and covers the event store and the
 * captured events. Every function runs in the caller's transaction.
 */
#ifndef HOST_APP_DEPLOY_FACTS_TYPE_CHANGE_H
#define HOST_APP_DEPLOY_FACTS_TYPE_CHANGE_H

#include "app/application.h"
#include "app/deploy/facts/predecessor.h"
#include "app/deploy/facts/progress.h"
#include "app/deploy/facts/type_scan.h"

struct type_change {
    struct application *app;
    const struct declaration *declaration;
    const struct predecessor *former;
    struct arena *arena;
};

/** Whether all sources are covered, and only the types may differ. */
bool type_change_applies(const struct type_change *change);

/** Whether it reads the type. */
bool type_change_handles(const struct declaration *declaration,
                         struct text type);

/** Reads the predecessor's progress in one source of the declaration. */
enum status type_change_progress(const struct type_change *change, size_t index,
                                 struct progress *progress,
                                 struct diag *diag) MUST_CHECK;

/** *conflict is ABSENT if a projection differs from its stored fingerprint only
 * in types of which it has passed no event. *before is then its fingerprint
 * with the former types. */
enum status type_change_find_conflict(const struct type_change *change,
                                      const struct consumer_row *row,
                                      struct type_scan *scan,
                                      struct fingerprint *before,
                                      enum type_scan_answer *conflict,
                                      struct diag *diag) MUST_CHECK;

/** Gives `was` the declaration's code, except that these event types or topics
 * have their former code. */
void type_change_undo_code(const struct type_change *change,
                           const struct text *subjects, size_t count,
                           struct declaration *was);

#endif

/*
 * Closing -- stores the aggregate types that declare `closes`, so that every
 * writer refuses to append to their closed streams
 * (store/topic/events/closed_streams.h).
 */
#ifndef HOST_APP_DEPLOY_PLAN_CLOSING_H
#define HOST_APP_DEPLOY_PLAN_CLOSING_H

#include "app/application.h"

struct plan; /* app/deploy/plan/plan.h */

/** Whether the schema version still admits programs before 0.4.0. */
enum status closing_admits_older(struct application *app, bool *admits,
                                 struct diag *diag) MUST_CHECK;

/** An inspection of the plan. REFUSED if a type is about to become closable
 * while an older host or append routine is present. */
enum status closing_inspect(struct plan *plan, struct diag *diag) MUST_CHECK;

/** An inspection of the plan, after that of the consumers: the new consumers
 * and the tags that need archived events. */
enum status closing_inspect_archives(struct plan *plan,
                                     struct diag *diag) MUST_CHECK;

/** Requires the tables, and stores the new types after the same check. It does
 * nothing if `script` is NULL or no aggregate declares `closes`. Call it
 * outside a transaction. */
enum status closing_prepare(struct application *app,
                            const struct script *script,
                            struct diag *diag) MUST_CHECK;

/** REFUSED if a host or an append routine knows nothing of closed streams. */
enum status closing_check_writers(struct application *app,
                                  struct diag *diag) MUST_CHECK;

#endif

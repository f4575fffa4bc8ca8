/*
 * Shadow step -- the transitions of a side-by-side rebuild after its start. Any
 * process can run them, without scripts. If DDL commits implicitly, it also
 * commits the phase written before it, so the next step resumes after a crash.
 */
#ifndef HOST_APP_REBUILD_SHADOW_STEP_H
#define HOST_APP_REBUILD_SHADOW_STEP_H

#include "app/application.h"
#include "engine/rows/shadow.h"

/** Returns a shadow whose stored state has not been read yet. Free it with
 * shadow_free. */
struct shadow shadow_step_of(const struct application *app,
                             const char *projection);
/** shadow_read in a transaction of its own. */
enum status shadow_step_read(struct shadow *shadow,
                             struct diag *diag) MUST_CHECK;

bool shadow_step_is_due(const struct application *app,
                        const struct shadow *shadow);
/** If the rebuild is delayed, appends the reason to `out` and returns true. */
bool shadow_step_obstacle(const struct shadow *shadow, struct buffer *out);
/** Runs the next step: switches the tables, syncs one batch, or drops the
 * second table. Stores any error for `moontide status`. Afterwards, `shadow`
 * must be read again. */
enum status shadow_step(struct application *app, struct shadow *shadow,
                        struct diag *diag) MUST_CHECK;
/** Reads `shadow`, and completes a switch that has begun. */
enum status shadow_step_finish_switch(struct application *app,
                                      struct shadow *shadow,
                                      struct diag *diag) MUST_CHECK;

/** Inside db_begin_schema: drops the second table and consumer. CONFLICT if the
 * phase has changed since the last read. */
enum status shadow_step_drop(struct shadow *shadow,
                             struct diag *diag) MUST_CHECK;
/** Finds an unused table name STEM__N, allocated in shadow->arena. If `stem` is
 * NULL, the stem of shadow->table is used. */
enum status shadow_step_table_name(struct shadow *shadow, const char *stem,
                                   const char **name,
                                   struct diag *diag) MUST_CHECK;

#endif

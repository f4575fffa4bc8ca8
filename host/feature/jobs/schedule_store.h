/*
 * Schedule store -- the rows of schedules. A caller locks a row, changes it in
 * memory and writes it back. Results and queued rows live in env->arena.
 */
#ifndef HOST_FEATURE_JOBS_SCHEDULE_STORE_H
#define HOST_FEATURE_JOBS_SCHEDULE_STORE_H

#include "model/typed/typed_store.h"

/** The schema script describes the columns. Absent times are 0, and absent
 * strings NULL. */
struct schedule_row {
    const char *name, *definition, *application, *timing, *type;
    int64_t next_at, last_at, seen_at, paused_at;
    const char *error, *former_name;
    int64_t attempts;
};

struct schedule_rows {
    struct schedule_row *items;
    size_t count;
};

enum status schedule_store_list(const struct typed_env *env,
                                struct schedule_rows *rows,
                                struct diag *diag) MUST_CHECK;
/** The row with this name, or else with this former name, or NULL. */
struct schedule_row *schedule_store_find(const struct schedule_rows *rows,
                                         const char *name);

/** Locks the row in the caller's transaction. *row is NULL if the row is
 * missing or, without `waits`, if another transaction has locked it. */
enum status schedule_store_lock(const struct typed_env *env, const char *name,
                                bool waits, struct schedule_row **row,
                                struct diag *diag) MUST_CHECK;

/** Queues DB_INSERT, DB_UPDATE or DB_DELETE for the row. */
enum status schedule_store_write(const struct typed_env *env, enum db_bulk how,
                                 const struct schedule_row *row,
                                 struct diag *diag) MUST_CHECK;

#endif

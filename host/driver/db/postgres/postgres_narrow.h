/*
 * Narrow search path -- keeps DDL in a scratch schema away from the objects of
 * the application. Placeholders (driver/db/scratch_run.h) cannot do that: some
 * kinds of object have none, and DDL can remove one. A statement that drops or
 * alters an object by name therefore sees only the scratch schema.
 */
#ifndef HOST_DRIVER_DB_POSTGRES_POSTGRES_NARROW_H
#define HOST_DRIVER_DB_POSTGRES_POSTGRES_NARROW_H

#include "driver/db/postgres/postgres.h"

struct postgres_narrow {
    bool statement; /* it runs with the narrow path */
    /* If the scratch schema has this table or type, the path stays. */
    struct text unless_own;
    bool routine; /* it creates a routine that runs with the narrow path */
};

/** Classifies one statement. All is false in a session without placeholders,
 * and for the host, which names only objects that it has found. */
struct postgres_narrow postgres_narrow_of(const struct db_session *session,
                                          struct text sql,
                                          enum db_origin origin);

/** Appends the statement, with a SET clause if `narrow.routine` is true. */
void postgres_narrow_text(const struct db_session *session,
                          struct postgres_narrow narrow, struct text sql,
                          struct buffer *out);

/** These add a command to the pipeline if `narrow.statement` is true. A
 * rollback also ends the narrow path. */
enum status postgres_narrow_begin(struct db_session *session,
                                  struct postgres_narrow narrow,
                                  struct diag *diag) MUST_CHECK;
enum status postgres_narrow_end(struct db_session *session,
                                struct postgres_narrow narrow,
                                struct diag *diag) MUST_CHECK;

#endif

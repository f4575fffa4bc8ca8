/*
 * Foreign columns -- finds the declared columns of another program's outbox in
 * the database's catalog, and checks that the relay can use their types.
 */
#ifndef HOST_FEATURE_OUTBOX_FOREIGN_COLUMNS_H
#define HOST_FEATURE_OUTBOX_FOREIGN_COLUMNS_H

#include "model/publish/outbox.h"
#include "model/publisher.h"

struct found_column {
    const char *name; /* quoted */
    /* SQL that reads the column as text or bytes from the alias t. */
    const char *content;
    bool is_boolean, is_number, is_time, nullable;
    int64_t length; /* in characters; 0: unlimited */
};

struct foreign_columns {
    const struct foreign_outbox *declared;
    struct arena *arena;
    const char *table; /* quoted; NULL if there is no such table */
    struct found_column *found;
};

enum status foreign_columns_read(const struct outbox *outbox,
                                 const struct foreign_outbox *declared,
                                 struct arena *arena,
                                 struct foreign_columns *out,
                                 struct diag *diag) MUST_CHECK;

/** CONFIG: the table does not match its declaration. */
enum status foreign_columns_check(const struct foreign_columns *columns,
                                  struct db *db, struct diag *diag) MUST_CHECK;

/** NULL if the table has no column with this role. */
const struct found_column *
foreign_columns_find(const struct foreign_columns *columns, const char *role);

/** False if the table exists or the catalog cannot be read. */
bool foreign_columns_table_missing(const struct outbox *outbox,
                                   const struct foreign_outbox *declared);

#endif

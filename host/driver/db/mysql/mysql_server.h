/*
 * MySQL server -- the differences between MariaDB and Oracle MySQL that concern
 * the driver. Differences in the host's statements are handled in sql/mysql8.
 */
#ifndef HOST_DRIVER_DB_MYSQL_MYSQL_SERVER_H
#define HOST_DRIVER_DB_MYSQL_MYSQL_SERVER_H

#include "driver/db/driver.h"

struct mysql_server {
    struct db_dialect dialect;
    /** Oldest supported version, as in mysql_server_number. */
    unsigned long oldest;
    const char *collation;   /* compares bytes, including trailing spaces */
    const char *key_type;    /* for error messages */
    const char *isolation;   /* session variable for the isolation level */
    const char *read_only;   /* session variable for the access mode */
    const char *schema_lock; /* an expression for the name of the lock */
    bool binds_arrays;
    bool joins_values; /* can join with VALUES ROW(...) */
    bool keeps_types;  /* parameters keep the types of an earlier execution */
    bool has_timeouts; /* has time limits for writes and idle transactions */
    bool has_read_only_schemas;
    bool hashes_unique; /* accepts a unique index on LONGTEXT */
    bool repeats_ddl;   /* has IF NOT EXISTS for indexes and views */
};

/** The kind of server that reports this version; a constant. */
const struct mysql_server *mysql_server_of(const char *version);
/** The version as a number, such as 101106 for 10.11.6. */
unsigned long mysql_server_number(const char *version);

#endif

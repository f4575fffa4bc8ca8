/*
 * MySQL client -- the differences between MariaDB Connector/C and Oracle's
 * libmysqlclient. The build compiles either mysql_client_mariadb.c or
 * mysql_client_oracle.c. The rest of the driver calls only functions that both
 * libraries have.
 */
#ifndef HOST_DRIVER_DB_MYSQL_MYSQL_CLIENT_H
#define HOST_DRIVER_DB_MYSQL_MYSQL_CLIENT_H

#include "driver/db/mysql/mysql_url.h"

#include <mysql.h>

#ifndef LIBMARIADB
typedef bool my_bool; /* the type of the flags in a MYSQL_BIND */
#endif

struct mysql_login {
    const struct mysql_url *url;
    enum mysql_tls tls;      /* replaces the URL's */
    unsigned answer_seconds; /* limits each read and write; 0: no limit */
};

struct mysql_client {
    const char *name;
    /** With TLS and ssl_ca, it checks the certificate chain before the login.
     * The caller closes *handle, which has the error after a failure and is
     * NULL without memory. MYSQL_TLS_PREFERRED may fail with
     * CR_SSL_CONNECTION_ERROR if the server has no TLS. */
    bool (*connect)(const struct mysql_login *login, MYSQL **handle);
    int (*socket)(MYSQL *handle);
    /** Whether the result that has just ended had warnings. */
    bool (*has_warnings)(MYSQL *handle);

    /** Sends an execution without reading its answer. Optional: NULL if the
     * library cannot send a command before it has read the previous answer. */
    bool (*send)(MYSQL_STMT *stmt);
    /** Reads an execution's answer up to its rows, and returns 0 on success.
     * Without `send`, it also sends the execution. */
    int (*receive)(MYSQL_STMT *stmt);

    /** Makes each parameter an array of this size, or one value for 0.
     * Optional: NULL if the library cannot bind arrays. */
    void (*set_array_size)(MYSQL_STMT *stmt, unsigned size);
    /** Required with `set_array_size`. `is_null` has 1 or 0 for each row. */
    void (*set_array_nulls)(MYSQL_BIND *bind, char *is_null);
};

extern const struct mysql_client mysql_client;

static inline bool mysql_client_pipelines(void)
{
    return mysql_client.send != NULL;
}

/** For `connect`: sets the options that both libraries have, and logs in. */
bool mysql_client_log_in(MYSQL *handle, const struct mysql_login *login);

#endif

#include "driver/db/mysql/mysql_server.h"

#include <stdlib.h>

static const struct mysql_server mariadb = {
    .dialect = {.name = "mysql", .can = DB_CAN_MANY_HOSTS},
    .oldest = 100600, /* first version with JSON_TABLE */
    .collation = "utf8mb4_nopad_bin",
    .key_type = "VARCHAR(255) COLLATE utf8mb4_nopad_bin",
    .isolation = "tx_isolation",
    .read_only = "tx_read_only",
    .schema_lock = "CONCAT('moontide:', MD5(DATABASE()))",
    .binds_arrays = true,
    .has_timeouts = true,
    .hashes_unique = true,
    .repeats_ddl = true,
};

static const struct mysql_server oracle = {
    .dialect = {.name = "mysql8", .can = DB_CAN_MANY_HOSTS | DB_ALWAYS_WAITS},
    .oldest = 80400,
    .collation = "utf8mb4_0900_bin",
    .key_type = "VARCHAR(255) COLLATE utf8mb4_0900_bin",
    .isolation = "transaction_isolation",
    .read_only = "transaction_read_only",
    .schema_lock = "CONCAT('moontide:', LEFT(SHA2(DATABASE(), 256), 32))",
    .joins_values = true,
    .keeps_types = true,
    .has_read_only_schemas = true,
};

const struct mysql_server *mysql_server_of(const char *version)
{
    return strstr(version, "MariaDB") != NULL ? &mariadb : &oracle;
}

unsigned long mysql_server_number(const char *version)
{
    /* MariaDB 10 sends this prefix, and only its own library removes it. */
    static const char prefix[] = "5.5.5-";
    unsigned long number = 0;

    if (strncmp(version, prefix, strlen(prefix)) == 0)
        version += strlen(prefix);
    for (int part = 0; part < 3; part++) {
        char *end;

        number = number * 100 + strtoul(version, &end, 10);
        version = *end == '.' ? end + 1 : end;
    }
    return number;
}

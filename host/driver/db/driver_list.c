#include "driver/db/driver_list.h"

static const struct db_driver *const drivers[] = {
    &db_sqlite_driver,
    &db_postgres_driver,
    &db_mysql_driver,
    &db_jdbc_driver,
};

const struct db_driver *driver_list_find(const char *url)
{
    for (size_t i = 0; i < sizeof(drivers) / sizeof(drivers[0]); i++) {
        if (drivers[i]->accepts(url))
            return drivers[i];
    }
    return NULL;
}

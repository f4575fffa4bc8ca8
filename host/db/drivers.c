/*
 * The list of drivers. No other file in this folder refers to a specific
 * driver.
 */
#include "db/db_core.h"

#include "db/url.h"

static const struct db_driver *const drivers[] = {
    &db_sqlite_driver,
    &db_postgres_driver,
    &db_mysql_driver,
};

static const struct db_driver *driver_of(const char *url)
{
    for (size_t i = 0; i < sizeof(drivers) / sizeof(drivers[0]); i++) {
        if (drivers[i]->accepts(url))
            return drivers[i];
    }
    return NULL;
}

static enum status no_driver(const char *url, struct diag *diag)
{
    const char *dialect = db_url_dialect(url);
    int scheme = (int)strcspn(url, ":");

    if (dialect != NULL)
        return diag_set(diag, STATUS_CONFIG,
                        "this build has no driver for %.*s: URLs", scheme, url);
    return diag_set(
        diag, STATUS_CONFIG,
        "the database URL has an unknown format; use " DB_URL_FORMS);
}

enum status db_core_driver(const char *url, const struct db_driver **driver,
                           struct diag *diag)
{
    if (url == NULL)
        return diag_set(diag, STATUS_CONFIG,
                        "there is no database URL; use " DB_URL_FORMS);
    *driver = driver_of(url);
    return *driver != NULL ? STATUS_OK : no_driver(url, diag);
}

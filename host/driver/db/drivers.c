/* Chooses the driver for a URL. */
#include "driver/db/db_core.h"

#include "driver/db/driver_list.h"
#include "driver/db/url.h"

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
    *driver = driver_list_find(url);
    return *driver != NULL ? STATUS_OK : no_driver(url, diag);
}

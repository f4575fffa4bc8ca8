#include "app/call_connection.h"

#include "driver/db/url.h"

/* Ends in ".db", so that the usual patterns of .gitignore match it. */
#define SUFFIX ".calls.db"

static enum status open_server(const void *arg, bool create, struct db **db,
                               struct diag *diag)
{
    const struct application *app = arg;
    const enum status status = application_connect_second(app->settings, db,
                                                          diag);

    (void)create;
    if (status == STATUS_OK)
        db_use_catalog(*db, app->catalog);
    return status;
}

static enum status open_file(const void *arg, bool create, struct db **db,
                             struct diag *diag)
{
    const struct application *app = arg;
    const struct settings *settings = app->settings;
    struct buffer url = BUFFER_EMPTY, script = BUFFER_EMPTY;
    enum status status;

    *db = NULL;
    buffer_printf(&url, "%s" SUFFIX, settings->database);
    buffer_printf(&script,
                  "CREATE TABLE IF NOT EXISTS %s (delivery_id TEXT NOT NULL "
                  "PRIMARY KEY, calls TEXT NOT NULL, saved_at TEXT NOT NULL)",
                  settings->names.table[TABLE_CALL_KEYS]);
    status = create || db_url_file_exists(url.data)
                 ? db_open(&(struct db_options){.url = url.data,
                                                .busy_timeout = CLOCK_SECOND,
                                                .create = create},
                           db, diag)
                 : STATUS_OK;
    if (status == STATUS_OK && *db != NULL) {
        db_use_catalog(*db, app->catalog);
        status = db_script(*db, buffer_text(&script), DB_HOST, diag);
    }
    if (status != STATUS_OK) {
        db_close(*db);
        *db = NULL;
    }
    buffer_free(&url);
    buffer_free(&script);
    return status;
}

struct effects_connection call_connection_of(struct application *app)
{
    const char *url = app->settings->database;
    const bool is_file = db_url_file_exists(url);

    return (struct effects_connection){.open = is_file ? open_file
                                               : db_url_is_embedded(url)
                                                   ? NULL
                                                   : open_server,
                                       .arg = app,
                                       .shared = &app->second,
                                       .apart = is_file,
                                       .log = &app->log};
}

void call_connection_rest(struct application *app, int64_t idle_us)
{
    if (app->second.db == NULL ||
        clock_monotonic() - app->second.used_at < idle_us)
        return;
    db_close(app->second.db);
    app->second.db = NULL;
}

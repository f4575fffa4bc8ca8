#include "app/deploy/facts/script_record.h"

#include "sql_statements.h"

#include <unistd.h>

#define HOST_NAME_MAX_LEN 255

/* Number of script records kept per machine. */
#define KEPT 50

void script_record_free(struct script_record *record)
{
    buffer_free(&record->changes);
    buffer_free(&record->error);
}

static void host_name(char out[HOST_NAME_MAX_LEN + 1])
{
    char name[HOST_NAME_MAX_LEN + 1] = "";

    if (gethostname(name, sizeof(name) - 1) != 0 || name[0] == '\0')
        memcpy(name, "unknown", sizeof("unknown"));
    text_clean(text_of(name), out, HOST_NAME_MAX_LEN + 1);
}

static struct db_value cut(const struct buffer *text)
{
    struct text all = buffer_text(text);

    all.len = text_utf8_prefix_chars(all, SCRIPT_RECORD_TEXT);
    return db_text_value(all);
}

static enum status take_time(void *arg, struct db_rows *row, struct diag *diag)
{
    int64_t *at = arg;

    (void)diag;
    *at = db_get_timestamp(row, 0);
    return STATUS_OK;
}

/* Deletes the machine's oldest script records, in the caller's transaction. */
static enum status prune(struct application *app, const char *name,
                         struct diag *diag)
{
    int64_t oldest = 0;
    enum status status = db_rows_each(
        app->db,
        SQL(SCRIPT_VERSION_FORMER, db_string(name), db_integer(KEPT - 1)),
        take_time, &oldest, diag);

    if (status != STATUS_OK || oldest == 0)
        return status;
    return db_write(
        app->db,
        SQL(SCRIPT_VERSION_PRUNE, db_string(name), db_timestamp(oldest)), diag);
}

static enum status insert(struct application *app, const struct uuid *host,
                          const char *name, int64_t now,
                          const struct script_record *record, struct diag *diag)
{
    const struct db_value prior[] = {db_uuid(*host), db_null()};
    const struct db_value params[] = {
        db_uuid(uuid_v7(&app->ids, clock_now(&app->clock))),
        db_uuid(*host),
        db_string(name),
        db_string(record->version),
        db_string(record->live ? "LIVE" : "REFUSED"),
        db_timestamp(now),
        record->live ? db_timestamp(now) : db_null(),
        cut(&record->changes),
        record->live ? db_null() : cut(&record->error)};
    enum status status = STATUS_OK;

    if (record->live)
        status = db_write(app->db, DB_BIND_ALL(SQL_SCRIPT_VERSION_SEEN, prior),
                          diag);
    if (status == STATUS_OK)
        status = db_queue(app->db,
                          DB_BIND_ALL(SQL_SCRIPT_VERSION_INSERT, params), 1, -1,
                          diag);
    return status;
}

enum status script_record_write(struct application *app,
                                const struct uuid *host,
                                const struct script_record *record,
                                struct diag *diag)
{
    char name[HOST_NAME_MAX_LEN + 1];
    int64_t now = 0;
    enum status status;

    host_name(name);
    status = db_begin(app->db, diag);
    if (status == STATUS_OK)
        status = db_now(app->db, &now, diag);
    if (status == STATUS_OK)
        status = insert(app, host, name, now, record, diag);
    if (status == STATUS_OK)
        status = prune(app, name, diag);
    return db_end(app->db, status, diag);
}

enum status script_record_seen(struct application *app, const struct uuid *host,
                               bool ended, struct diag *diag)
{
    int64_t now = 0;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = db_now(app->db, &now, diag);
    if (status == STATUS_OK) {
        const struct db_value params[] = {
            db_uuid(*host), ended ? db_null() : db_timestamp(now)};

        status = db_write(app->db, DB_BIND_ALL(SQL_SCRIPT_VERSION_SEEN, params),
                          diag);
    }
    return db_end(app->db, status, diag);
}

static enum status each_version(struct application *app, const char *except,
                                db_row_fn fn, void *arg, struct diag *diag)
{
    struct db_value params[] = {db_string(except), db_null()};
    int64_t now = 0;
    enum status status = db_now(app->db, &now, diag);

    params[1] = db_timestamp(now - running_hosts_timeout(app));
    if (status != STATUS_OK)
        return status;
    return db_rows_each(app->db, DB_BIND_ALL(SQL_SCRIPT_VERSION_OTHERS, params),
                        fn, arg, diag);
}

enum status script_record_each_other(struct application *app,
                                     const struct script *script, db_row_fn fn,
                                     void *arg, struct diag *diag)
{
    return each_version(app, script_version(script), fn, arg, diag);
}

static enum status take_other(void *alone, struct db_rows *row,
                              struct diag *diag)
{
    (void)row;
    (void)diag;
    *(bool *)alone = false;
    return STATUS_OK;
}

enum status script_record_is_alone(struct application *app,
                                   const struct script *script, bool *alone,
                                   struct diag *diag)
{
    /* The hosts of the testing kit write no records. */
    *alone = app->stand_in == NULL;
    return script_record_each_other(app, script, take_other, alone, diag);
}

struct census {
    const char *own;
    size_t versions;
    bool has_own;
};

static enum status count_version(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct census *census = arg;

    (void)diag;
    census->versions++;
    census->has_own |= text_equal(db_get_text(row, 0), text_of(census->own));
    return STATUS_OK;
}

enum status script_record_all_run_one_other(struct application *app,
                                            const struct script *script,
                                            bool *all, struct diag *diag)
{
    struct census census = {.own = script_version(script)};
    enum status status = each_version(app, "", count_version, &census, diag);

    *all = census.versions <= 1 && !census.has_own;
    return status;
}

#include "app/deploy/facts/runners.h"

#include "sql_statements.h"

static enum status take_runners(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct runners *runners = arg;

    (void)diag;
    if (db_get_int64(row, 0) == 0)
        return STATUS_OK;
    runners->any = true;
    if (db_get_timestamp(row, 1) > runners->heartbeat)
        runners->heartbeat = db_get_timestamp(row, 1);
    return STATUS_OK;
}

enum status runners_add(struct application *app,
                        const struct consumer_name *name,
                        struct runners *runners, struct diag *diag)
{
    return db_rows_each(
        app->db,
        SQL(CONSUMER_HOSTS, db_string(name->type), db_string(name->name)),
        take_runners, runners, diag);
}

int64_t runners_silence(const struct application *app)
{
    return 2 * CLOCK_SECOND + 2 * app->settings->lease_heartbeat_us;
}

enum status runners_are_working(struct application *app,
                                const struct declaration *d, bool *work,
                                struct diag *diag)
{
    const struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct runners runners = {.any = false};
    struct consumer_row row = {.exists = false};
    int64_t now = 0;
    enum status status = runners_add(app, &name, &runners, diag);

    if (status == STATUS_OK && runners.any)
        status = registry_read(app->db, &name, &row, diag);
    if (status == STATUS_OK && runners.any)
        status = db_now(app->db, &now, diag);
    *work = row.exists && row.state == CONSUMER_RUNNING &&
            now - runners.heartbeat < runners_silence(app);
    return status;
}

#include "app/moved.h"

#include "driver/db/url.h"

#define KIND "moved"

enum status moved_check(struct application *app, struct diag *diag)
{
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    struct arena arena = ARENA_EMPTY;
    struct state_row *rows;
    size_t count;
    enum status status = state_table_list(&state, KIND, "", &arena, &rows,
                                          &count, diag);

    if (status == STATUS_OK && count > 0)
        status = diag_set(
            diag, STATUS_REFUSED,
            "this database was moved to %s at %s, so work here would be "
            "repeated or lost; point `database` at the copy, or stop the "
            "copy's hosts and run `moontide copy --unmark` to go back",
            rows[0].value, rows[0].key);
    arena_free(&arena);
    return status;
}

static enum status write_mark(const struct state_table *state, const char *to,
                              int64_t now, struct diag *diag)
{
    struct buffer shown = BUFFER_EMPTY;
    char time[CLOCK_TEXT_SIZE];
    enum status status;

    clock_format(now, time);
    db_url_mask(to, &shown);
    status = state_table_put(state, KIND, "", time, shown.data, diag);
    buffer_free(&shown);
    return status;
}

enum status moved_set(struct application *app, const char *to, bool trial,
                      struct diag *diag)
{
    struct state_table state;
    struct db *db;
    enum status status = application_connect(app->settings, false, &db, diag);

    if (status != STATUS_OK)
        return status;
    db_use_catalog(db, app->catalog);
    state = state_table_of(db, &app->settings->names);
    status = db_begin(db, diag);
    if (status == STATUS_OK && to != NULL)
        status = write_mark(&state, to, clock_now(&app->clock), diag);
    else if (status == STATUS_OK)
        status = state_table_delete(&state, KIND, "", NULL, diag);
    if (trial)
        db_rollback(db);
    else
        status = db_end(db, status, diag);
    db_close(db);
    if (status == STATUS_PERMANENT && diag->denied)
        status = diag->status = STATUS_CONFIG;
    return status;
}

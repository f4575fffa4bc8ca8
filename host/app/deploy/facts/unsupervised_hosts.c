#include "app/deploy/facts/unsupervised_hosts.h"

#include "sql_statements.h"

/* A row's name is the instance, and its value the script version. */
#define KIND "unsupervised-host"

static enum status check_life(const struct state_table *state,
                              const struct state_row *row, bool *lives,
                              struct diag *diag)
{
    int64_t one;

    return db_query_int64(state->db, SQL(INSTANCE_LIVES, db_string(row->name)),
                          &one, lives, diag);
}

enum status unsupervised_hosts_add(struct application *app,
                                   const char *instance, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    struct state_row *rows = NULL;
    size_t count = 0;
    enum status status = state_table_list(&state, KIND, NULL, &arena, &rows,
                                          &count, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        bool lives = true;

        status = check_life(&state, &rows[i], &lives, diag);
        if (status == STATUS_OK && !lives)
            status = state_table_delete(&state, KIND, rows[i].name, "", diag);
    }
    arena_free(&arena);
    return status == STATUS_OK
               ? state_table_put(&state, KIND, instance, "",
                                 script_version(app->script), diag)
               : status;
}

enum status unsupervised_hosts_follow(const struct state_table *state,
                                      const struct release *release, bool *runs,
                                      struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct state_row *rows = NULL;
    size_t count = 0;
    enum status status = state_table_list(state, KIND, NULL, &arena, &rows,
                                          &count, diag);

    *runs = false;
    for (size_t i = 0; status == STATUS_OK && !*runs && i < count; i++)
        if (release_is_followed_by(release, text_of(rows[i].value)))
            status = check_life(state, &rows[i], runs, diag);
    arena_free(&arena);
    return status;
}

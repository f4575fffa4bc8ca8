#include "app/first_names.h"

#include "sql_statements.h"

#define STATE_KIND "first-name"

/* The rows that show that a name has done work. */
static const struct {
    enum first_name_kind kind;
    enum sql_statement statement;
} TRACES[] = {
    {FIRST_NAME_INBOX, SQL_FIRST_NAME_IN_COUNTERS},
    {FIRST_NAME_INBOX, SQL_FIRST_NAME_IN_MARKS},
    {FIRST_NAME_OUTBOX, SQL_FIRST_NAME_IN_CLAIMS},
};

struct reading {
    struct application *app;
    struct arena arena;
    struct state_row *records;
    size_t count;
};

static const char *recorded(const struct reading *r, enum first_name_kind kind,
                            const char *name)
{
    for (size_t i = 0; i < r->count; i++)
        if (strcmp(r->records[i].name, name) == 0 &&
            strcmp(r->records[i].key, first_name_word(kind)) == 0)
            return r->records[i].value;
    return NULL;
}

static enum status has_worked(const struct reading *r,
                              enum first_name_kind kind, const char *name,
                              bool *found, struct diag *diag)
{
    const struct db_value param = db_string(name);
    enum status status = STATUS_OK;
    int64_t one;

    *found = false;
    for (size_t i = 0;
         status == STATUS_OK && !*found && i < sizeof(TRACES) / sizeof(*TRACES);
         i++)
        if (TRACES[i].kind == kind)
            status = db_query_int64(r->app->db,
                                    DB_BIND(TRACES[i].statement, param), &one,
                                    found, diag);
    return status;
}

/* Leaves *stored NULL if the database does not know the name. A record is void
 * if a person has moved all rows to the name itself. */
static enum status look_up(const struct reading *r, enum first_name_kind kind,
                           const char *name, const char **stored,
                           struct diag *diag)
{
    bool found = false;
    enum status status = STATUS_OK;

    *stored = recorded(r, kind, name);
    if (*stored != NULL)
        status = has_worked(r, kind, *stored, &found, diag);
    if (status != STATUS_OK || found)
        return status;
    status = has_worked(r, kind, name, &found, diag);
    if (found)
        *stored = name;
    return status;
}

/* Finds the rows of the first name in renamed_from that has any. */
static enum status look_up_former(const struct reading *r,
                                  const struct first_name *n,
                                  const char **stored, struct diag *diag)
{
    enum status status = STATUS_OK;

    *stored = NULL;
    for (size_t i = 0;
         status == STATUS_OK && *stored == NULL && i < n->nrenamed_from; i++)
        status = look_up(r, n->kind, n->renamed_from[i].data, stored, diag);
    return status;
}

static enum status resolve(const struct reading *r, const struct first_name *n,
                           const char **stored, struct diag *diag)
{
    enum status status = STATUS_OK;

    *stored = NULL;
    if (n->nrenamed_from > 0 || recorded(r, n->kind, n->name) != NULL)
        status = look_up(r, n->kind, n->name, stored, diag);
    if (status == STATUS_OK && *stored == NULL)
        status = look_up_former(r, n, stored, diag);
    /* A host with the former name may be about to receive its first message. */
    if (*stored == NULL && n->nrenamed_from > 0)
        *stored = n->renamed_from[0].data;
    return status;
}

enum status first_names_read(struct application *app, struct script *script,
                             struct diag *diag)
{
    struct reading r = {.app = app};
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    size_t count;
    const struct first_name *list = script_first_names(script, &count);
    enum status status;

    if (count == 0)
        return STATUS_OK;
    status = state_table_list(&state, STATE_KIND, NULL, &r.arena, &r.records,
                              &r.count, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const char *stored;

        status = resolve(&r, &list[i], &stored, diag);
        if (status == STATUS_OK && stored != NULL)
            script_set_first_name(script, i, stored);
    }
    arena_free(&r.arena);
    return status;
}

enum status first_names_former(struct application *app,
                               const struct state_table *state,
                               const struct first_name *name,
                               const char **former, bool *is_recorded,
                               struct arena *arena, struct diag *diag)
{
    struct reading r = {.app = app};
    enum status status = state_table_list(state, STATE_KIND, NULL, arena,
                                          &r.records, &r.count, diag);

    if (status != STATUS_OK)
        return status;
    *is_recorded = recorded(&r, name->kind, name->name) != NULL;
    return look_up_former(&r, name, former, diag);
}

enum status first_names_record(const struct state_table *state,
                               const struct script *script, struct diag *diag)
{
    size_t count;
    const struct first_name *list = script_first_names(script, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].nrenamed_from > 0)
            status = state_table_put(state, STATE_KIND, list[i].name,
                                     first_name_word(list[i].kind),
                                     list[i].stored, diag);
    return status;
}

const char *first_names_stored(const struct script *script,
                               enum first_name_kind kind, const char *name)
{
    size_t count = 0;
    const struct first_name *list = script != NULL && name != NULL
                                        ? script_first_names(script, &count)
                                        : NULL;

    for (size_t i = 0; i < count; i++)
        if (list[i].kind == kind && strcmp(list[i].name, name) == 0)
            return list[i].stored;
    return name;
}

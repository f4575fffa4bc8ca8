#include "app/typed_names.h"

#include "app/application.h"
#include "model/typed/typed_layout.h"
#include "sql_statements.h"

/* How long the cached names are valid, and how long a failed read is
 * remembered. The server logs each failed query, so a failed read is repeated
 * less often. */
#define VALID_FOR    CLOCK_SECOND
#define UNUSABLE_FOR (60 * CLOCK_SECOND)

static enum status take_name(void *arg, struct db_rows *row, struct diag *diag)
{
    struct typed_names *names = arg;

    (void)diag;
    names->items = arena_grow(&names->arena, names->items, names->count,
                              sizeof(*names->items));
    names->items[names->count++] = arena_copy(&names->arena,
                                              db_get_text(row, 0));
    return STATUS_OK;
}

static enum status read_names(struct application *app, struct diag *diag)
{
    struct typed_names *names = &app->typed_names;
    enum status status;

    arena_free(&names->arena);
    *names = (struct typed_names){.read_at = clock_monotonic()};
    status = db_rows_each(app->db, SQL(TYPED_NAMES_READ), take_name, names,
                          diag);
    if (status != STATUS_OK && status != STATUS_PERMANENT)
        return status;
    names->usable = status == STATUS_OK;
    names->valid_for = names->usable ? VALID_FOR : UNUSABLE_FOR;
    return STATUS_OK;
}

static bool is_listed(const struct typed_names *names, struct text name)
{
    for (size_t i = 0; i < names->count; i++)
        if (text_equal(names->items[i], name))
            return true;
    return false;
}

/* Whether the script declares the type or has a handler that names it. */
static bool is_known(const struct script *script, struct text name)
{
    size_t count = 0;
    const struct declaration *list;

    if (script == NULL)
        return false;
    if (event_types_find(script_event_types(script), name) != NULL)
        return true;
    list = script_declarations(script, &count);
    for (size_t i = 0; i < count; i++)
        for (size_t t = 0; t < list[i].ntypes; t++)
            if (text_equal(list[i].types[t], name))
                return true;
    return false;
}

enum status typed_names_check(struct application *app,
                              const struct append_event *events, size_t count,
                              size_t *bad, struct diag *diag)
{
    const struct typed_names *names = &app->typed_names;
    enum status status = STATUS_OK;
    size_t known = 0;

    while (known < count && is_known(app->script, events[known].type))
        known++;
    if (known < count && clock_monotonic() - names->read_at >= names->valid_for)
        status = read_names(app, diag);
    for (size_t i = known; status == STATUS_OK && i < count; i++) {
        if (!is_listed(names, events[i].type) ||
            is_known(app->script, events[i].type))
            continue;
        *bad = i;
        status = diag_set(
            diag, STATUS_INVALID,
            "\"" TEXT_FORMAT "\" is a typed event in this database, but %s, so "
            "its listeners would not run; emit it with the application's "
            "current scripts, or declare it with moontide.event_type if it is "
            "now an ordinary event",
            TEXT_ARGS(events[i].type),
            app->script != NULL ? "these scripts do not declare it"
                                : "no scripts were found here");
    }
    return status;
}

static enum status change(struct application *app, enum sql_statement statement,
                          struct text name, struct diag *diag)
{
    int64_t affected;
    enum status status = db_execute(
        app->db, DB_BIND(statement, db_text_value(name)), &affected, diag);

    /* Ignore the error if another worker wrote first or the user has read-only
     * access. */
    return status == STATUS_UNIQUE || status == STATUS_CONFLICT ||
                   status == STATUS_PERMANENT
               ? STATUS_OK
               : status;
}

enum status typed_names_update(struct application *app,
                               const struct script *script, struct diag *diag)
{
    const struct event_types *types = script_event_types(script);
    const struct typed_names *names = &app->typed_names;
    enum status status = read_names(app, diag);

    if (status != STATUS_OK || !names->usable)
        return status;
    for (size_t i = 0; status == STATUS_OK && i < names->count; i++)
        if (typed_find(types, names->items[i]) == NULL &&
            is_known(script, names->items[i]))
            status = change(app, SQL_TYPED_NAME_DELETE, names->items[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < types->count; i++) {
        const struct text name = text_of(types->items[i].name);

        if (types->items[i].layout != NULL && !is_listed(names, name))
            status = change(app, SQL_TYPED_NAME_ADD, name, diag);
    }
    return status;
}

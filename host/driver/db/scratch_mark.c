#include "driver/db/scratch_mark.h"

#include "base/hash.h"
#include "base/memory.h"
#include "driver/db/db_core.h"
#include "driver/db/scratch_sql.h"
#include "sql_statements.h"

struct scratch_mark {
    struct scratch_rows objects;
    uint64_t definition;
    struct buffer probe;  /* gives the statements that empty the database */
    struct buffer writes; /* its part that finds nothing in an unused one */
};

static enum status read_definition(struct db *db, uint64_t *sum,
                                   struct diag *diag)
{
    struct scratch_rows rows = {.count = 0};
    const enum status status = scratch_sql_list(db, SQL(SCRATCH_DEFINITION),
                                                &rows, diag);

    *sum = 0;
    for (size_t i = 0; i < rows.count; i++)
        *sum += hash_fnv1a64(text_of(rows.items[i].text));
    arena_free(&rows.arena);
    return status;
}

static void join(const struct scratch_rows *rows, const char *separator,
                 struct buffer *out)
{
    for (size_t i = 0; i < rows->count; i++)
        buffer_printf(out, "%s%s", i > 0 ? separator : "", rows->items[i].text);
}

bool scratch_mark_is_blank(struct db *db)
{
    struct scratch_rows rows = {.count = 0};
    struct diag ignored;
    const enum status status = scratch_sql_list(db, SQL(SCRATCH_OBJECTS), &rows,
                                                &ignored);

    arena_free(&rows.arena);
    return status == STATUS_OK && rows.count == 0;
}

enum status scratch_mark_take(struct db *db, struct scratch_mark **mark,
                              struct diag *diag)
{
    struct scratch_mark *made = mem_alloc(sizeof(*made));
    enum status status = scratch_sql_list(db, SQL(SCRATCH_PROBES),
                                          &made->objects, diag);

    join(&made->objects, " UNION ALL ", &made->probe);
    for (size_t i = 0; i < made->objects.count; i++)
        if (*made->objects.items[i].name == '\0')
            buffer_printf(&made->writes, "%s%s",
                          made->writes.len > 0 ? " UNION ALL " : "",
                          made->objects.items[i].text);
    if (status == STATUS_OK)
        status = scratch_sql_list(db, SQL(SCRATCH_OBJECTS), &made->objects,
                                  diag);
    if (status == STATUS_OK)
        status = read_definition(db, &made->definition, diag);
    if (status != STATUS_OK)
        scratch_mark_free(made);
    *mark = status == STATUS_OK ? made : NULL;
    return status;
}

void scratch_mark_free(struct scratch_mark *mark)
{
    if (mark == NULL)
        return;
    arena_free(&mark->objects.arena);
    buffer_free(&mark->probe);
    buffer_free(&mark->writes);
    mem_free(mark);
}

static bool has_object(const struct scratch_mark *mark, const char *drop)
{
    for (size_t i = 0; i < mark->objects.count; i++)
        if (strcmp(mark->objects.items[i].text, drop) == 0)
            return true;
    return false;
}

static enum status list_newer(const struct scratch_mark *mark, struct db *db,
                              struct scratch_rows *rows, struct diag *diag)
{
    const enum status status = scratch_sql_list(db, SQL(SCRATCH_OBJECTS), rows,
                                                diag);
    size_t kept = 0;

    for (size_t i = 0; i < rows->count; i++)
        if (!has_object(mark, rows->items[i].text))
            rows->items[kept++] = rows->items[i];
    rows->count = kept;
    return status;
}

/* Lists the statements that empty the recorded objects. */
static enum status list_used(const struct scratch_mark *mark,
                             const struct buffer *query, struct db *db,
                             struct scratch_rows *rows, struct diag *diag)
{
    const struct db_sql probe = db_sql_make(buffer_text(query), DB_HOST);
    uint64_t definition;
    const enum status status = read_definition(db, &definition, diag);

    if (status != STATUS_OK)
        return status;
    if (definition != mark->definition)
        return diag_set(diag, STATUS_REFUSED, "the host's tables were altered");
    return scratch_sql_list(db, DB_BIND(&probe), rows, diag);
}

static enum status run_all(struct db *db, const struct scratch_rows *rows,
                           struct diag *diag)
{
    struct buffer script = BUFFER_EMPTY;
    enum status status;

    for (size_t i = 0; db->driver->dropped != NULL && i < rows->count; i++)
        if (*rows->items[i].name != '\0')
            db->driver->dropped(db->session, rows->items[i].name);
    join(rows, ";\n", &script);
    status = scratch_sql_run(db, buffer_text(&script), diag);
    buffer_free(&script);
    return status;
}

enum status scratch_mark_restore(const struct scratch_mark *mark, struct db *db,
                                 struct diag *diag)
{
    struct scratch_rows rows = {.count = 0};
    enum status status = list_newer(mark, db, &rows, diag);

    if (status == STATUS_OK)
        status = run_all(db, &rows, diag);
    if (status == STATUS_OK)
        status = list_used(mark, &mark->probe, db, &rows, diag);
    if (status == STATUS_OK)
        status = run_all(db, &rows, diag);
    arena_free(&rows.arena);
    return status;
}

enum status scratch_mark_drop_unused(const struct scratch_mark *mark,
                                     struct db *db, struct diag *diag)
{
    struct scratch_rows rows = {.count = 0};
    enum status status = list_newer(mark, db, &rows, diag);

    if (status == STATUS_OK && rows.count == 0)
        status = list_used(mark, &mark->writes, db, &rows, diag);
    if (status == STATUS_OK && rows.count == 0)
        status = run_all(db, &mark->objects, diag);
    arena_free(&rows.arena);
    return status == STATUS_REFUSED ? STATUS_OK : status;
}

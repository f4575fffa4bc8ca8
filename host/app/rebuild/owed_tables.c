#include "app/rebuild/owed_tables.h"

#include "app/declared_table.h"
#include "base/memory.h"
#include "base/system.h"
#include "driver/db/db_cluster.h"
#include "store/topic/high_water_mark.h"

#include <strings.h>

/* A smaller backlog would save only a few milliseconds. */
#define LARGE_BACKLOG 20000

#define WAIT_US (CLOCK_SECOND / 10)

bool owed_tables_may_be_queried(const struct script *script)
{
    const struct event_types *types = script_event_types(script);

    for (size_t i = 0; i < types->nlisteners; i++)
        if (types->listeners[i].delivery.mode == DELIVERY_SYNC)
            return true;
    return false;
}

static bool can_wait(const struct declaration_field *field)
{
    return !field->unique && !field->unindexed;
}

static enum status create_owing(struct db *db, const struct declaration *d,
                                int64_t through, struct diag *diag)
{
    struct declaration bare = *d;
    struct declaration_field *fields = mem_alloc(d->nfields * sizeof(*fields));
    enum status status;

    for (size_t i = 0; i < d->nfields; i++) {
        fields[i] = d->fields[i];
        fields[i].unindexed |= can_wait(&d->fields[i]);
    }
    bare.fields = fields;
    status = declared_table_create(db, &bare, diag);
    for (size_t i = 0; status == STATUS_OK && i < d->nfields; i++)
        if (can_wait(&d->fields[i]))
            status = owed_indexes_record(db, d->table, d->fields[i].name,
                                         through, diag);
    mem_free(fields);
    return status;
}

enum status owed_tables_create(struct db *db, const struct script *script,
                               const struct declaration *d, struct diag *diag)
{
    struct high_water_mark mark = {.end = 0};
    enum status status = STATUS_OK;

    if (db_cluster_builds_online(db) && d->nfields > 0 && d->nsources == 1 &&
        strcmp(d->source, TOPIC_EVENT_STORE) == 0 &&
        !owed_tables_may_be_queried(script))
        status = high_water_mark_read(db, TOPIC_EVENT_STORE, &mark, diag);
    if (status != STATUS_OK)
        return status;
    return mark.end >= LARGE_BACKLOG ? create_owing(db, d, mark.end, diag)
                                     : declared_table_create(db, d, diag);
}

const char *owed_tables_unwanted(const struct script *script, const char *table,
                                 struct arena *arena)
{
    size_t count = 0;
    const struct declaration *all = script != NULL
                                        ? script_declarations(script, &count)
                                        : NULL;
    struct buffer names = BUFFER_EMPTY;
    const char *unwanted;

    for (size_t i = 0; i < count; i++) {
        const struct declaration *d = &all[i];

        if (d->kind != DECLARATION_PROJECTION ||
            strcasecmp(d->table, table) != 0)
            continue;
        for (size_t k = 0; k < d->nfields; k++)
            if (d->fields[k].unindexed)
                buffer_printf(&names, "%s,", d->fields[k].name);
    }
    unwanted = arena_string(arena, buffer_text(&names));
    buffer_free(&names);
    return unwanted;
}

static const struct owed_table *first_owned(const struct owed_list *list)
{
    for (size_t i = 0; i < list->count; i++)
        if (list->tables[i].owned)
            return &list->tables[i];
    return NULL;
}

enum status owed_tables_finish(struct db *db, const struct script *script,
                               void (*begins)(const char *table),
                               struct buffer *report, struct diag *diag)
{
    struct owed_list list = {.count = 0};
    bool waits = false;
    const struct owed_table *t;
    enum status status;

    while ((status = owed_indexes_list(db, &list, diag)) == STATUS_OK &&
           (t = first_owned(&list)) != NULL) {
        const char *unwanted = owed_tables_unwanted(script, t->name,
                                                    &list.arena);

        if (!waits && begins != NULL)
            begins(t->name);
        status = t->busy ? STATUS_BUSY
                         : owed_indexes_create(db, t->name, unwanted, diag);
        waits = status == STATUS_BUSY;
        if (status == STATUS_OK) {
            buffer_printf(report, "created the indexes on %s in %s\n",
                          t->columns, t->name);
        } else if (status == STATUS_BUSY) {
            system_sleep(WAIT_US);
        } else {
            status = diag_wrap(diag, "cannot index table %s", t->name);
            break;
        }
    }
    arena_free(&list.arena);
    return status;
}

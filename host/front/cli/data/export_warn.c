#include "front/cli/data/export_warn.h"

#include "engine/rows/registry.h"
#include "store/topic/read_model_topic.h"

static const struct {
    const char *what, *condition;
} REST[TABLE_COUNT] = {
    [TABLE_SAGA_INSTANCES] = {"active sagas", " WHERE completed_at IS NULL"},
    [TABLE_SAGA_DEADLINES] = {"deadlines", ""},
    [TABLE_JOBS] = {"unfinished jobs", " WHERE status <> 'done'"},
    [TABLE_JOB_REQUESTS] = {"job requests", ""},
    [TABLE_OUTBOX] = {"unsent messages", " WHERE status <> 'published'"},
    [TABLE_OUTBOX_DELAYS] = {"delayed messages", ""},
    [TABLE_UNDELIVERED] = {"undelivered messages", ""},
    [TABLE_INBOX] = {"ids of received messages", ""},
    [TABLE_COMMAND_RESULTS] = {"outcomes of commands", ""},
    [TABLE_SCHEDULES] = {"schedules", ""},
    [TABLE_ERASURES] = {"erasure requests", ""},
};

static int64_t count_rest(struct application *app, enum table_id id)
{
    const struct names *names = &app->settings->names;
    struct buffer text = BUFFER_EMPTY;
    int64_t total = 0;

    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like);
        struct diag ignored;
        struct db_sql sql;
        int64_t count;
        bool found;

        if (like != id || table == NULL)
            continue;
        buffer_clear(&text);
        buffer_printf(&text, "SELECT count(*) FROM %s%s", table,
                      REST[id].condition);
        sql = db_sql_make(buffer_text(&text), DB_HOST);
        if (db_query_int64(app->db, DB_BIND(&sql), &count, &found, &ignored) ==
            STATUS_OK)
            total += count;
    }
    buffer_free(&text);
    return total;
}

void export_warn_of_rest(struct application *app, FILE *err)
{
    struct buffer list = BUFFER_EMPTY;

    for (enum table_id id = 0; id < TABLE_COUNT; id++) {
        const int64_t count = REST[id].what != NULL ? count_rest(app, id) : 0;

        if (count > 0)
            buffer_printf(&list, "%s%s (%lld)", list.len > 0 ? ", " : "",
                          REST[id].what, (long long)count);
    }
    if (list.len > 0)
        fprintf(err,
                "warning: an export has only events, and leaves behind: %s; "
                "`moontide copy` moves everything\n",
                list.data);
    buffer_free(&list);
}

static bool reads_models(const struct declaration *d)
{
    for (size_t i = 0; i < d->nsources; i++)
        if (read_model_topic_projection(d->sources[i]) != NULL)
            return true;
    return false;
}

static bool reads(const struct declaration *d, const char *topic,
                  struct text type)
{
    for (size_t i = 0; i < d->nsources; i++)
        if (strcmp(d->sources[i], topic) == 0)
            return d->nstored == 0 || declaration_reads(d, type);
    return false;
}

/* `start = "now"` protects only a consumer that has not started yet. */
static bool starts_later(struct application *app, const struct declaration *d)
{
    const struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct consumer_row row;
    struct diag ignored;

    return d->starts_now &&
           registry_read(app->db, &name, &row, &ignored) == STATUS_OK &&
           !row.exists;
}

void export_warn_of_repeats(struct map *seen, struct application *app,
                            const char *topic, struct text type, FILE *err)
{
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);

    for (const struct declaration *d = list; d < list + count; d++) {
        bool first = false;

        if (!declaration_is_projection(d) &&
            (reads(d, topic, type) || reads_models(d)))
            (void)map_put(seen, text_of(d->name), 0, &first);
        if (first && (reads_models(d) || !starts_later(app, d)))
            fprintf(err,
                    "warning: %s '%s' will act again on these exported events; "
                    "use `moontide copy` instead, or add it with start = "
                    "\"now\" once the projections have caught up\n",
                    declaration_consumer_type(d), d->name);
    }
}

#include "engine/rows/removed_sources.h"

#include "base/arena.h"
#include "engine/rows/checkpoint.h"
#include "sql_statements.h"
#include "store/topic/message.h"

struct search {
    const char *const *sources;
    size_t nsources;
    struct arena arena;
    const char **removed;
    size_t nformer;
};

static bool is_listed(const char *const *list, size_t count, struct text name)
{
    for (size_t i = 0; i < count; i++)
        if (text_equal(text_of(list[i]), name))
            return true;
    return false;
}

static enum status take_source(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct search *s = arg;
    const struct text name = db_get_text(row, 0);

    (void)diag;
    if (is_listed(s->sources, s->nsources, name) ||
        is_listed(s->removed, s->nformer, name))
        return STATUS_OK;
    s->removed = arena_grow(&s->arena, s->removed, s->nformer,
                            sizeof(*s->removed));
    s->removed[s->nformer++] = arena_string(&s->arena, name);
    return STATUS_OK;
}

enum status removed_sources_forget(struct db *db, const char *consumer_id,
                                   const char *const *sources, size_t count,
                                   int64_t epoch, struct diag *diag)
{
    struct search s = {.sources = sources, .nsources = count};
    struct db_value params[] = {db_string(consumer_id), db_null()};
    enum status status = db_rows_each(db, SQL(STATUS_CHECKPOINTS, params[0]),
                                      take_source, &s, diag);

    for (size_t i = 0; status == STATUS_OK && i < s.nformer; i++) {
        params[1] = db_string(s.removed[i]);
        status = checkpoint_reset(db, consumer_id, s.removed[i], epoch,
                                  CHECKPOINT_NONE, diag);
        if (status == STATUS_OK && topic_table_source(s.removed[i]) != NULL)
            status = db_execute(
                db, DB_BIND_ALL(SQL_UNSUBSCRIBE_CHECKPOINTS, params), NULL,
                diag);
    }
    if (status == STATUS_OK && s.nformer > 0)
        status = db_flush(db, NULL, diag);
    arena_free(&s.arena);
    return status;
}

#include "app/deploy/plan/stored_moves.h"

#include "app/deploy/facts/runners.h"
#include "app/deploy/plan/undeclared.h"
#include "engine/rows/undelivered.h"
#include "sql_statements.h"

struct stored {
    struct application *app;
    const struct state_table *state;
    struct arena *arena;
};

static enum status read_progress(void *self, struct progress *progress,
                                 const char *consumer_id, struct diag *diag)
{
    const struct stored *s = self;

    progress->app = s->app;
    return progress_read(progress, consumer_id, s->arena, diag);
}

static enum status runs(void *self, const struct consumer_name *name, bool *any,
                        struct diag *diag)
{
    const struct stored *s = self;
    struct runners runners = {.any = false};
    const enum status status = runners_add(s->app, name, &runners, diag);

    *any = runners.any;
    return status;
}

static enum status has_sagas(void *self, const struct consumer_name *name,
                             bool *found, struct diag *diag)
{
    const struct stored *s = self;
    int64_t count;
    const enum status status = undeclared_sagas(s->app, name->type, name->name,
                                                &count, diag);

    *found = count > 0;
    return status;
}

static enum status has_undelivered(void *self, const struct progress *progress,
                                   const char *consumer_id, struct text type,
                                   bool *found, struct diag *diag)
{
    struct application *app = ((const struct stored *)self)->app;
    struct arena list = ARENA_EMPTY, arena = ARENA_EMPTY;
    struct undelivered_recorded *rows;
    size_t count;
    enum status status = undelivered_recorded(app->db, consumer_id,
                                              progress->d->source, 0, INT64_MAX,
                                              &list, &rows, &count, diag);

    *found = false;
    for (size_t i = 0; status == STATUS_OK && i < count && !*found; i++) {
        const struct message *message = NULL;

        status = undelivered_message(app->db, &app->settings->names,
                                     text_of(rows[i].id), &arena, &message,
                                     diag);
        *found = message == NULL || progress_covers(progress, type, message);
        arena_reset(&arena);
    }
    arena_free(&arena);
    arena_free(&list);
    return status;
}

static enum status read_ranges(void *self, struct missed_ranges *ranges,
                               struct diag *diag)
{
    const struct stored *s = self;

    ranges->state = s->state;
    ranges->arena = s->arena;
    return missed_ranges_read(ranges, false, diag);
}

static bool has_topic(void *self, const char *source)
{
    const struct stored *s = self;

    return topics_find(&s->app->topics, source) != NULL;
}

static enum status take_party(void *arg, struct db_rows *row, struct diag *diag)
{
    struct moves *m = arg;
    const char *type = arena_string(m->arena, db_get_text(row, 1));

    (void)diag;
    if (strcmp(type, CONSUMER_TYPE_PROJECTION) != 0)
        moves_add_party(m, type, arena_string(m->arena, db_get_text(row, 2)));
    return STATUS_OK;
}

static enum status read_party(const struct stored *s, const struct moves *m,
                              struct party *p, struct diag *diag)
{
    enum status status = predecessor_read(s->state, m->manifest, &p->name,
                                          m->arena, &p->former, diag);

    if (status == STATUS_OK)
        status = registry_read(s->app->db, &p->name, &p->row, diag);
    return status == STATUS_OK
               ? held_return_read(s->state, &p->row, m->arena, &p->hold, diag)
               : status;
}

enum status stored_moves_find(struct application *app,
                              const struct script *script,
                              const struct state_table *state, struct moves *m,
                              struct diag *diag)
{
    struct stored *s = arena_alloc(m->arena, sizeof(*s));
    enum status status = db_rows_each(app->db, SQL(STATUS_CONSUMERS),
                                      take_party, m, diag);

    *s = (struct stored){app, state, m->arena};
    m->facts = (struct move_facts){.self = s,
                                   .read = read_progress,
                                   .find = progress_find,
                                   .find_unread = progress_find_unread,
                                   .runs = runs,
                                   .has_sagas = has_sagas,
                                   .has_undelivered = has_undelivered,
                                   .ranges = read_ranges,
                                   .has_topic = has_topic};
    m->declared = script_declarations(script, &m->ndeclared);
    m->running = script_declarations(app->script, &m->nrunning);
    m->now = clock_now(&app->clock);
    m->keep_missed = app->settings->deploy_keep_missed_us;
    if (status == STATUS_OK && m->nparties > 0)
        status = left_type_list(state, m->arena, &m->left, &m->nleft, diag);
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++)
        status = read_party(s, m, &m->parties[i], diag);
    return status == STATUS_OK ? moves_find(m, diag) : status;
}

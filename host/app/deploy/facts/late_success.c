#include "app/deploy/facts/late_success.h"

#include "app/deploy/facts/event_search.h"
#include "app/deploy/facts/progress.h"
#include "model/handler_unit.h"
#include "model/outgoing.h"
#include "model/saga/saga_declared.h"
#include "model/saga/saga_problem.h"
#include "sql_statements.h"

/* No script declares this event type, because its prefix is reserved. */
#define UNDECLARED_TYPE "moontide:reply"

bool late_step_open(struct late_step *s, const struct manifest *manifest,
                    const struct state_row *entry)
{

    const struct declaration *d = s->saga;

    s->required = saga_declared_replies(entry->value, SAGA_DECLARED_REQUIRED) !=
                  NULL;
    if (strcmp(entry->name, d->name) != 0 ||
        (!s->required &&
         saga_declared_replies(entry->value, SAGA_DECLARED_REMOVABLE) == NULL))
        return false;
    for (size_t i = 0; i < d->nsteps; i++)
        if (strcmp(saga_declared_key(d->steps[i].name, s->arena), entry->key) ==
            0)
            return false;
    s->key = entry->key;
    s->successes = manifest_list_read(
        manifest_get(manifest, d->name,
                     manifest_successes_key(entry->key, s->arena)),
        s->arena, &s->nsuccesses);
    return s->nsuccesses > 0;
}

void late_step_free(struct late_step *s)
{
    map_free(&s->by_command);
    map_free(&s->by_saga);
}

static bool is_state(struct text word, enum saga_step_state state)
{
    return text_equal(word, text_of(saga_step_state_word(state)));
}

/* With `strict`, a UUID reaches its saga in either case. */
static struct text normal_id(const struct late_step *s, struct text id,
                             char room[UUID_TEXT_LEN + 1])
{
    struct uuid uuid;

    if (!script_is_strict(s->script) || !uuid_parse(id, &uuid))
        return id;
    uuid_format(&uuid, room);
    return text_of(room);
}

static enum status take_command(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct late_step *s = arg;
    const struct uuid id = db_get_uuid(row, 2);
    const int64_t index = (int64_t)s->ncommands;
    char room[UUID_TEXT_LEN + 1];
    struct late_command *c;
    bool added;

    (void)diag;
    if (strcmp(saga_declared_key(db_get_text(row, 1), s->arena), s->key) != 0)
        return STATUS_OK;
    s->commands = arena_grow(s->arena, s->commands, s->ncommands, sizeof(*c));
    c = &s->commands[s->ncommands++];
    *c = (struct late_command){
        .saga_id = arena_copy(s->arena, db_get_text(row, 0)),
        .step = arena_copy(s->arena, db_get_text(row, 1)),
        .id = id,
        .failed = is_state(db_get_text(row, 3), SAGA_STEP_FAILED),
        .sent_at = db_get_timestamp(row, 4)};
    (void)map_put(&s->by_command, arena_copy(s->arena, uuid_bytes(&id)), index,
                  &added);
    /* A reply without an id answers the step's newest round. */
    if (!is_state(db_get_text(row, 3), SAGA_STEP_REPLACED))
        (void)map_put(&s->by_saga,
                      arena_copy(s->arena, normal_id(s, c->saga_id, room)),
                      index, &added);
    return STATUS_OK;
}

static enum status take_problem(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    const struct late_step *s = arg;
    const struct uuid id = db_get_uuid(row, 0);
    struct late_command
        *c = &s->commands[map_get(&s->by_command, uuid_bytes(&id))];

    (void)diag;
    c->raised = true;
    c->found = !db_is_null(row, 1);
    return STATUS_OK;
}

static enum status load_problems(struct late_step *s, struct diag *diag)
{
    struct application *app = s->app;
    struct text *ids = arena_alloc(s->arena, s->ncommands * sizeof(*ids));
    for (size_t i = 0; i < s->ncommands; i++) {
        char id[UUID_TEXT_LEN + 1];

        uuid_format(&s->commands[i].id, id);
        ids[i] = arena_copy(s->arena, text_of(id));
    }
    return db_rows_each(app->db,
                        SQL(SAGA_PROBLEMS_LATE, db_texts(ids, s->ncommands)),
                        take_problem, s, diag);
}

enum status late_step_load(struct late_step *s, struct diag *diag)
{
    const struct declaration *d = s->saga;
    struct text *names;
    enum status status;

    if (s->loaded)
        return STATUS_OK;
    s->loaded = true;
    names = arena_alloc(s->arena, (d->nsteps + 1) * sizeof(*names));
    for (size_t i = 0; i < d->nsteps; i++)
        names[i] = d->steps[i].name;
    status = db_rows_each(s->app->db,
                          SQL(SAGA_STEPS_UNCONFIRMED, db_string(d->name),
                              db_texts(names, d->nsteps)),
                          take_command, s, diag);
    return status == STATUS_OK && s->required && s->ncommands > 0
               ? load_problems(s, diag)
               : status;
}

struct matching {
    struct late_step *step;
    const struct late_search *search;
    struct event_search events;
    const struct message *event;
    bool has_id;
    struct arena scratch;
    enum status status;
    struct diag *diag;
};

static void report(const struct matching *m, struct late_command *c)
{
    struct buffer text = BUFFER_EMPTY;

    if (c->found)
        return;
    c->found = true;
    c->raises = m->step->required && !c->raised &&

                m->event->position > m->search->raises_after;
    buffer_printf(&text,
                  "step '" TEXT_FORMAT "' of saga '" TEXT_FORMAT
                  "' has got the late reply '" TEXT_FORMAT
                  "' at position %lld of %s, but is no longer declared%s",
                  TEXT_ARGS(c->step), TEXT_ARGS(c->saga_id),
                  TEXT_ARGS(m->event->type), (long long)m->event->position,
                  m->search->source->source,
                  m->step->required
                      ? ", so nothing compensates a success: undo it manually"
                      : "; it had nothing to undo");
    if (c->raised || c->raises)
        buffer_append_string(&text, ", then run `moontide sagas resolve`");
    m->search->report(m->search->arg, text.data);
    buffer_free(&text);
}

static void take_saga(void *arg, struct text id)
{
    struct matching *m = arg;
    struct late_step *s = m->step;
    char room[UUID_TEXT_LEN + 1];
    const int64_t index = map_get(&s->by_saga, normal_id(s, id, room));

    m->has_id = true;
    /* The former instances of a saga that restarts have had the same id. */
    if (index != MAP_ABSENT &&
        (!s->saga->restarts ||
         m->event->occurred_at >= s->commands[index].sent_at))
        report(m, &s->commands[index]);
}

/* The id function need not know the reply any longer, so it may fail. A
 * declared event type reaches it only if the saga has a handler. */
static void match_by_saga(struct matching *m)
{
    const struct handler handler = script_handler(m->step->script);
    struct message message = *m->event;
    struct failure failure;

    m->has_id = false;
    if (handler_unit_keys(&handler, m->search->source, &message, 1, take_saga,
                          m, &failure) != STATUS_OK ||
        m->has_id ||
        event_types_find(script_event_types(m->step->script), message.type) ==
            NULL)
        return;
    message.type = TEXT_LITERAL(UNDECLARED_TYPE);
    (void)!handler_unit_keys(&handler, m->search->source, &message, 1,
                             take_saga, m, &failure);
}

/* Returns true to end the search. */
static bool match(void *arg, const struct message *event)
{
    struct matching *m = arg;
    struct late_step *s = m->step;
    int64_t index = MAP_ABSENT;
    struct text named;
    struct uuid id;

    if (event->position > high_water_mark_readable(s->app->db, &m->events.mark))
        return true;
    m->status = late_step_load(s, m->diag);
    if (m->status != STATUS_OK || s->ncommands == 0)
        return true;
    arena_reset(&m->scratch);
    m->event = event;
    named = outgoing_member(&m->scratch, event->metadata, "command_id");
    if (uuid_parse(
            named.data != NULL
                ? named
                : outgoing_member(&m->scratch, event->metadata, "causation_id"),
            &id))
        index = map_get(&s->by_command, uuid_bytes(&id));
    if (index != MAP_ABSENT)
        report(m, &s->commands[index]);
    else if (named.data == NULL)
        match_by_saga(m);
    return false;
}

enum status late_step_search(struct late_step *s, struct late_search *search,
                             struct diag *diag)
{
    const struct declaration *source = search->source;
    struct matching m = {.step = s, .search = search, .diag = diag};
    const bool needless = s->loaded && s->ncommands == 0;
    int64_t end;
    enum status status;

    if (!progress_can_search(source->source))
        return STATUS_OK;
    m.events = (struct event_search){
        .app = s->app,
        .topic = source->source,
        .filter = progress_filter(&(struct progress){.d = source}, s->successes,
                                  s->nsuccesses),
        .matches = match,
        .arg = &m};
    m.events.filter.firsts = source->first_field != NULL;
    status = event_search_after(&m.events, search->after,
                                needless ? 0 : search->span, diag);
    arena_free(&m.scratch);
    if (status != STATUS_OK || m.status != STATUS_OK)
        return status != STATUS_OK ? status : m.status;
    end = high_water_mark_readable(s->app->db, &m.events.mark);

    search->after = !needless && end - search->after > search->span
                        ? search->after + search->span
                        : end;
    return STATUS_OK;
}

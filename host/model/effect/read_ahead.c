#include "model/effect/read_ahead.h"

#include "base/memory.h"
#include "base/sizes.h"
#include "model/aggregate/dispatch_buffer.h"
#include "model/effect/guess_budget.h"
#include "model/effect/guess_credit.h"

/* A call that reads a row more often queries it again, so that a loop which
 * waits for a change ends. */
#define USES_MAX 16

/* The bytes that a lookup sends and receives besides the state. */
#define ROW_BYTES 64

struct model {
    struct text state;
    struct model_test *test; /* or NULL */
    size_t call;             /* the last call that read it */
    int uses;                /* by that call */
};

struct read_ahead {
    struct db *db;
    struct handler_sql *sql; /* NULL outside a batch */
    struct guess_batch batch;
    struct guess_budget budget;
    struct guess_credit credit;
    bool close;           /* of the latest dispatch; see struct guess_account */
    size_t call;          /* counts from 1 */
    struct arena scratch; /* of one guess */

    struct arena arena; /* of the read models */
    struct map places;  /* table and key -> index in `models` */
    struct model *models;
    struct buffer key;
    bool unconfined;

    struct dispatch_buffer commands;
    size_t call_first; /* the running call's first command */
    bool appended;
};

struct read_ahead *read_ahead_new(struct db *db, bool unconfined)
{
    struct read_ahead *r = mem_alloc(sizeof(*r));

    r->db = db;
    r->unconfined = unconfined;
    return r;
}

void read_ahead_free(struct read_ahead *r)
{
    dispatch_buffer_free(&r->commands);
    guess_credit_free(&r->credit);
    arena_free(&r->scratch);
    arena_free(&r->arena);
    map_free(&r->places);
    buffer_free(&r->key);
    mem_free(r);
}

/* --- the order against the handler's statements --------------------------- */

static void forget_models(struct read_ahead *r)
{
    if (r->places.count == 0)
        return;
    map_clear(&r->places);
    arena_free(&r->arena);
    r->models = NULL;
}

static void forget(struct read_ahead *r)
{
    guess_budget_drop(&r->budget);
    forget_models(r);
    dispatch_buffer_clear(&r->commands);
    r->call_first = 0;
}

bool read_ahead_is_lone(const struct read_ahead *r)
{
    return r->batch.count < 2;
}

bool read_ahead_has_commands(const struct read_ahead *r)
{
    return r->commands.count > r->commands.written;
}

bool read_ahead_has_appended(const struct read_ahead *r)
{
    return r->appended;
}

int64_t read_ahead_horizon(const struct read_ahead *r)
{
    return r->batch.count > 0
               ? r->batch.units[r->batch.count - 1].message->position
               : 0;
}

static struct handler_commands count_commands(const void *self)
{
    const struct read_ahead *r = self;

    return (struct handler_commands){r->commands.written, r->call_first,
                                     r->commands.count};
}

static enum status write_commands(void *self, size_t count, struct diag *diag)
{
    struct read_ahead *r = self;

    return dispatch_buffer_write(&r->commands, count, &r->appended, diag);
}

static void drop(void *self)
{
    forget(self);
}

static enum status write_all(struct read_ahead *r, struct diag *diag)
{
    enum status status = write_commands(r, r->commands.count, diag);

    forget(r);
    return status;
}

static enum status cancel(void *self, struct diag *diag)
{
    struct read_ahead *r = self;

    /* The commands of earlier calls were written before the savepoint. */
    dispatch_buffer_undo(&r->commands, 0);
    return write_all(r, diag);
}

void read_ahead_begin(struct read_ahead *r, struct handler_sql *sql,
                      struct guess_batch batch)
{
    guess_budget_begin(&r->budget);
    guess_credit_begin(&r->credit);
    forget(r);
    dispatch_buffer_begin(&r->commands,
                          sql != NULL && handler_sql_ever_blocked(sql));
    r->sql = sql;
    r->batch = batch;
    r->appended = false;
    handler_sql_set_buffer(sql, (struct handler_buffer){r, count_commands,
                                                        write_commands, drop,
                                                        cancel});
}

void read_ahead_call(struct read_ahead *r, size_t unit)
{
    r->batch.at = unit;
    r->call++;
    r->call_first = r->commands.count;
}

void read_ahead_undo(struct read_ahead *r)
{
    /* A rollback to the savepoint also undoes rows and locks that were seen. */
    if (r->sql != NULL && handler_sql_call_is_guarded(r->sql))
        forget(r);
    else
        dispatch_buffer_undo(&r->commands, r->call_first);
}

enum status read_ahead_finish(struct read_ahead *r, bool *appended,
                              struct diag *diag)
{
    enum status status;

    guess_budget_finish(&r->budget);
    status = write_all(r, diag);
    *appended |= r->appended;
    return status;
}

/* --- guessing ------------------------------------------------------------- */

static bool applies(const struct read_ahead *r)
{
    return r->sql != NULL && r->batch.at < r->batch.count &&
           handler_sql_may_reorder(r->sql);
}

static void guess(struct read_ahead *r, struct guess *g, struct text id)
{
    g->batch = &r->batch;
    if (g->most > 1)
        g->units = guess_budget_miss(&r->budget, r->batch.at);
    else
        guess_budget_pass(&r->budget, r->batch.at);
    arena_reset(&r->scratch);
    guess_ids(g, id, &r->scratch);
}

/* The limit of a guess for the latest dispatch, if its rows are tiny. */
static size_t most_keys(const struct read_ahead *r)
{
    return r->close ? SIZE(READ_AHEAD_KEYS) : 1;
}

/* --- read models ---------------------------------------------------------- */

struct reading {
    struct read_ahead *r;
    const struct read_ahead_model *wanted;
    const char *table;
    struct text *states;
    bool *skipped;
    size_t bytes;
};

static struct text key_of(const struct reading *reading, struct text key)
{
    struct buffer *joined = &reading->r->key;

    buffer_clear(joined);
    buffer_append_char(joined, reading->wanted->wait != NULL ? 'w' : '-');
    buffer_append(joined, reading->table, strlen(reading->table) + 1);
    buffer_append_text(joined, key);
    return buffer_text(joined);
}

static bool lacks_model(const struct guess *g, struct text key)
{
    const struct reading *reading = g->arg;

    return map_get(&reading->r->places, key_of(reading, key)) == MAP_ABSENT;
}

static enum status take_model(void *arg, size_t index, struct db_rows *row,
                              struct diag *diag)
{
    struct reading *reading = arg;
    struct arena *arena = &reading->r->arena;

    (void)diag;
    reading->bytes += db_get_text(row, 0).len;
    reading->skipped[index] = index > 0 &&
                              arena->used >= SIZE(READ_AHEAD_BYTES);
    if (!reading->skipped[index])
        reading->states[index] = arena_copy(arena, db_get_text(row, 0));
    return STATUS_OK;
}

static enum status read_models(struct reading *reading,
                               struct guess_account *account, struct text key,
                               struct diag *diag)
{
    static const struct db_column columns[] = {
        {"read_model_id", DB_TEXT, DB_KEY}, {"state", DB_TEXT, DB_SET}};
    const struct db_table table = {reading->table, columns, 2, DB_HOST};
    struct read_ahead *r = reading->r;
    struct guess g = {
        .wanted = lacks_model,
        .arg = reading,
        .most = guess_credit_rows(account, SIZE(READ_AHEAD_KEYS))};
    const struct model_wait *wait = reading->wanted->wait;
    struct model_test *test = NULL;
    enum status status = STATUS_OK;

    if (r->arena.used >= SIZE(READ_AHEAD_BYTES))
        forget_models(r);
    guess(r, &g, key);
    reading->states = arena_alloc_zero(&r->scratch,
                                       g.count * sizeof(struct text));
    reading->skipped = arena_alloc_zero(&r->scratch, g.count);
    if (wait != NULL)
        status = wait->ops->queue(wait->self, reading->wanted->read, g.ids,
                                  g.count, &r->arena, &test, diag);
    if (status == STATUS_OK)
        status = db_lookup(r->db, &table, g.ids, g.count, take_model, reading,
                           diag);
    guess_credit_read(account, ROW_BYTES + reading->states->len,
                      ROW_BYTES * g.count + reading->bytes, g.count);
    for (size_t i = 0; status == STATUS_OK && i < g.count; i++) {
        const size_t count = r->places.count;
        bool added;

        if (reading->skipped[i])
            continue;
        r->models = arena_grow(&r->arena, r->models, count, sizeof(*r->models));
        r->models[count] = (struct model){.state = reading->states[i],
                                          .test = test};
        map_put(&r->places, arena_copy(&r->arena, key_of(reading, g.ids[i])),
                (int64_t)count, &added);
    }
    return status;
}

enum status read_ahead_model(struct read_ahead *r, struct read_ahead_model *m,
                             struct diag *diag)
{
    const char *table = m->read->projection->table;
    const struct text key = m->read->key;
    struct reading reading = {.r = r, .wanted = m, .table = table};
    struct guess_account *account;
    struct model *model;
    int64_t place;
    enum status status;

    m->done = false;
    if (!applies(r) || key.len == 0 || key.len > MESSAGE_KEY_MAX)
        return STATUS_OK;
    status = handler_sql_ahead(r->sql, diag);
    if (status != STATUS_OK)
        return status;
    account = guess_credit_lookup(&r->credit, &r->batch, table);
    place = map_get(&r->places, key_of(&reading, key));
    if (place != MAP_ABSENT) {
        guess_budget_hit(&r->budget, r->batch.at);
        if (r->models[place].uses == 0)
            guess_credit_hit(account, ROW_BYTES + r->models[place].state.len);
    } else {
        status = read_models(&reading, account, key, diag);
        if (status != STATUS_OK)
            return handler_sql_ahead_done(r->sql, status, diag);
        place = map_get(&r->places, key_of(&reading, key));
    }
    model = &r->models[place];
    model->uses = model->call == r->call ? model->uses + 1 : 1;
    m->done = model->uses <= (r->unconfined ? 1 : USES_MAX);
    m->state = model->state;
    m->test = model->test;
    model->call = r->call;
    return STATUS_OK;
}

/* --- commands ------------------------------------------------------------- */

struct target {
    const struct dispatch_buffer *commands;
    const struct declaration *declaration;
};

static bool lacks_stream(const struct guess *g, struct text id)
{
    const struct target *target = g->arg;

    return !dispatch_buffer_has_stream(target->commands, target->declaration,
                                       id);
}

static bool lacks_id(const struct guess *g, struct text text)
{
    const struct target *target = g->arg;
    char canonical[UUID_TEXT_LEN + 1];
    struct uuid id;

    if (!uuid_parse(text, &id))
        return false;
    uuid_format(&id, canonical);
    return text_equal(text, text_of(canonical)) &&
           !dispatch_buffer_has_id(target->commands, text);
}

struct second_target {
    const struct second_streams *streams;
    struct text type;
};

static bool lacks_second(const struct guess *g, struct text id)
{
    const struct second_target *target = g->arg;

    return second_streams_get(target->streams, target->type, id) ==
           SECOND_STREAM_UNKNOWN;
}

static size_t guess_seconds(void *self, struct text type, struct text id,
                            const struct text **ids)
{
    struct read_ahead *r = self;
    const struct second_target target = {&r->commands.seconds, type};
    struct guess g = {
        .wanted = lacks_second, .arg = &target, .most = most_keys(r)};

    guess(r, &g, id);
    *ids = g.ids;
    return g.count;
}

/* Sets *current if the stream was read for this command, not ahead of it. */
static enum status read_stream(struct read_ahead *r,
                               struct aggregates *aggregates, struct guess *g,
                               struct text id, bool *current, struct diag *diag)
{
    const struct declaration *d = ((const struct target *)g->arg)->declaration;
    struct guess_account *account = guess_credit_lookup(&r->credit, &r->batch,
                                                        d->name);
    size_t bytes = 0;
    enum status status;

    r->close = account->close;
    *current = lacks_stream(g, id);
    if (!*current) {
        guess_budget_hit(&r->budget, r->batch.at);
        guess_credit_hit(account, dispatch_buffer_use(&r->commands, d, id));
        return STATUS_OK;
    }
    g->most = guess_credit_rows(account, SIZE(READ_AHEAD_STREAMS));
    guess(r, g, id);
    status = dispatch_buffer_read_streams(&r->commands, aggregates, r->db, d,
                                          g->ids, g->count, &bytes, diag);
    if (status == STATUS_OK)
        guess_credit_read(account, dispatch_buffer_use(&r->commands, d, id),
                          bytes, g->count);
    return status;
}

static enum status read_id(struct read_ahead *r, struct aggregates *aggregates,
                           struct guess *g, const struct uuid *command_id,
                           struct diag *diag)
{
    char id[UUID_TEXT_LEN + 1];

    uuid_format(command_id, id);
    if (!lacks_id(g, text_of(id)))
        return STATUS_OK;
    g->wanted = lacks_id;
    g->most = most_keys(r);
    guess(r, g, text_of(id));
    return dispatch_buffer_read_ids(&r->commands, aggregates, r->db, g->ids,
                                    g->count, diag);
}

/* A wrong assumption gives the handler a wrong result, on which it must not act
 * outside the database. Only a server has round trips to save. */
static bool may_assume(const struct read_ahead *r)
{
    return r->batch.may_assume && !r->unconfined &&
           !handler_sql_ever_blocked(r->sql) &&
           (db_abilities(r->db) & DB_CAN_MANY_HOSTS) != 0;
}

bool read_ahead_retract(struct read_ahead *r)
{
    return contention_retract(&r->commands.contention);
}

enum status read_ahead_dispatch(struct read_ahead *r,
                                struct aggregates *aggregates,
                                const struct declaration *declaration,
                                const struct aggregate_command *command,
                                const struct delivery_of *delivery,
                                struct aggregate_outcome *outcome, bool *done,
                                struct failure *failure, struct diag *diag)
{
    const struct target target = {&r->commands, declaration};
    struct guess streams = {
        .delivery = delivery, .wanted = lacks_stream, .arg = &target};
    struct guess ids = streams;
    enum status status;
    const bool lone = read_ahead_is_lone(r);
    bool admits, current = false;
    size_t before;

    *done = false;
    if (!applies(r))
        return STATUS_OK;
    if (lone && !(may_assume(r) &&
                  dispatch_buffer_trusts(&r->commands, aggregates, command)))
        return STATUS_OK;
    status = handler_sql_ahead(r->sql, diag);
    if (status != STATUS_OK)
        return status;
    status = dispatch_buffer_admits(&r->commands, aggregates, r->db,
                                    declaration, &admits, diag);
    if (!admits)
        return handler_sql_ahead_done(r->sql, status, diag);
    if (handler_sql_call_has_unsent(r->sql))
        dispatch_buffer_follow_rows(&r->commands, r->db);
    if (!lone)
        status = read_stream(r, aggregates, &streams, command->id, &current,
                             diag);
    else if (lacks_stream(&streams, command->id))
        status = dispatch_buffer_assume(&r->commands, aggregates, r->db,
                                        declaration, command, &admits, diag);
    if (!admits)
        return handler_sql_ahead_done(r->sql, status, diag);
    if (status == STATUS_OK && command->has_command_id)
        status = read_id(r, aggregates, &ids, &command->command_id, diag);
    if (status != STATUS_OK)
        return handler_sql_ahead_done(r->sql, status, diag);
    r->commands.seconds.guess = guess_seconds;
    r->commands.seconds.arg = r;
    before = r->commands.count;
    status = dispatch_buffer_add(&r->commands, aggregates, r->db, declaration,
                                 command, outcome, done, failure, diag);
    if (!*done)
        return handler_sql_ahead_done(r->sql, status, diag);
    handler_sql_note_command(r->sql, r->commands.count > before);
    if (status == STATUS_OK)
        dispatch_buffer_preview(&r->commands, outcome);
    if (r->commands.count > before && current)
        dispatch_buffer_note_current(&r->commands);
    return status;
}

enum status read_ahead_bypass(struct read_ahead *r,
                              struct aggregates *aggregates,
                              const struct aggregate_command *command,
                              struct aggregate_outcome *outcome,
                              struct failure *failure, struct diag *diag)
{
    enum status status = r->sql != NULL
                             ? dispatch_buffer_lock(&r->commands, aggregates,
                                                    r->db, diag)
                             : STATUS_OK;

    if (status == STATUS_OK)
        status = aggregate_dispatch(aggregates, r->db, command, outcome,
                                    failure, diag);
    dispatch_buffer_note(&r->commands, command, outcome, status, diag);
    return status;
}

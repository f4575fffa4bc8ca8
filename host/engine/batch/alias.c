#include "engine/batch/alias.h"

#include "base/hash.h"
#include "engine/batch/drain.h"
#include "engine/core/sources.h"
#include "sql_statements.h"

#define CLASS    "association"
#define IN_DOUBT CLASS ".doubt" /* alias_release finds its rows by this */

struct first_key {
    struct arena *arena;
    struct text key;
};

static void take_first(void *arg, struct text key)
{
    struct first_key *first = arg;

    if (first->key.data == NULL)
        first->key = arena_copy(first->arena, key);
}

struct text alias_of_stored(const struct consumer *c, const struct unit *unit,
                            struct arena *arena)
{
    struct first_key first = {arena, TEXT_NONE};
    struct failure ignored;
    bool parked = applier_is_alias(unit->key);

    if (c->applier.ops->keys(c->applier.self, unit->message, unit->attempt,
                             take_first, &first, &ignored) != STATUS_OK ||
        first.key.data == NULL)
        return parked ? unit->key : TEXT_NONE;
    return parked || applier_is_alias(first.key) ? first.key : TEXT_NONE;
}

void alias_begin(struct consumer *c, bool stored)
{
    /* While due rows are applied, any of them may still acquire an alias. */
    c->batch.blocker = stored && c->retries.drain.phase != DRAIN_IGNORES ? 0
                                                                         : -1;
    for (size_t i = 0; i < c->batch.nunits; i++) {
        struct unit *unit = &c->batch.units[i];

        unit->consumer = c;
        if (stored)
            unit->alias = alias_of_stored(c, unit, &c->arena);
        else if (unit->deadline == NULL && unit->recorded == NULL &&
                 applier_is_alias(unit->key))
            unit->alias = unit->key;
    }
}

enum alias_owner alias_resolve(struct consumer *c, struct unit *unit)
{
    struct text key = unit->alias;
    enum alias_owner owner = ALIAS_OWNED;

    if (applier_is_alias(key))
        owner = c->applier.ops->resolve(c->applier.self, unit, &key);
    unit->key = arena_copy(&c->arena, key);
    unit->partition = hash_partition(key, c->env->partitions);
    return owner;
}

struct doubt {
    int64_t blocker;     /* the first message that may still acquire an alias */
    int64_t first, last; /* the messages in doubt, or 0 */
};

static enum status take_doubt(void *arg, struct db_rows *row, struct diag *diag)
{
    struct doubt *doubt = arg;

    (void)diag;
    if (!db_is_null(row, 0))
        doubt->blocker = db_get_int64(row, 0);
    if (!db_is_null(row, 1)) {
        doubt->first = db_get_int64(row, 1);
        doubt->last = db_get_int64(row, 2);
    }
    return STATUS_OK;
}

static enum status read_doubt(const struct consumer *c, struct doubt *doubt,
                              struct diag *diag)
{
    const struct db_value params[] = {
        db_string(c->row.id), db_string(c->source),
        db_string(APPLIER_ALIAS_PREFIX), db_string(IN_DOUBT)};

    *doubt = (struct doubt){.blocker = INT64_MAX};
    return db_rows_each(c->env->db, DB_BIND_ALL(SQL_ALIAS_BLOCKER, params),
                        take_doubt, doubt, diag);
}

/* Sets batch.blocker as read_doubt would. That query reads all parked rows, but
 * only it sees the sources that are no longer declared. */
static enum status find_blocker(struct consumer *c, struct diag *diag)
{
    struct doubt doubt;
    struct alias_rows rows;
    enum status status = STATUS_OK;

    if (!c->aliases.covers_keys) {
        status = read_doubt(c, &doubt, diag);
        c->batch.blocker = doubt.blocker;
        c->aliases.covers_keys = status == STATUS_OK && doubt.blocker > 0;
        return status;
    }
    c->batch.blocker = INT64_MAX;
    for (struct consumer *s = sources_first(c);
         status == STATUS_OK && s != NULL; s = s->sources.next) {
        status = alias_index_find(s, TEXT_NONE, &c->arena, &rows, diag);
        for (size_t i = 0; i < rows.count; i++) {
            const int64_t position = s == c ? rows.items[i].position : 0;

            if (position < c->batch.blocker)
                c->batch.blocker = position;
        }
    }
    return status;
}

/* Whether this batch leaves a message before `position` undelivered. */
static bool batch_blocks(const struct consumer *c, int64_t position)
{
    for (size_t i = 0; i < c->batch.nentries; i++)
        if (c->batch.entries[i].message->position < position &&
            !applier_is_alias(c->batch.entries[i].key))
            return true;
    return false;
}

enum status alias_park(struct consumer *c, const struct unit *unit,
                       enum alias_owner owner, bool *parks,
                       struct failure *failure, struct diag *diag)
{
    const size_t prefix = strlen(APPLIER_ALIAS_PREFIX);
    const struct text shown = {unit->key.data + prefix, unit->key.len - prefix};
    int64_t position = unit->message->position, cleared;
    enum status status = STATUS_OK;

    *parks = true;
    if (owner == ALIAS_AWAITED) {
        failure_set(failure, true, CLASS,
                    "no saga is associated with %.*s yet; the event is "
                    "delivered as soon as a saga is",
                    TEXT_ARGS(shown));
        return STATUS_OK;
    }
    if (c->batch.blocker < 0)
        status = find_blocker(c, diag);
    *parks = c->batch.blocker < position || batch_blocks(c, position) ||
             (owner == ALIAS_RELEASED && drain_awaits(c, position));
    if (status == STATUS_OK && !*parks && owner == ALIAS_RELEASED) {
        status = drain_await_sources(c, position, &cleared, diag);
        *parks = cleared < position;
    }
    failure_set(failure, true, IN_DOUBT,
                "an earlier message is undelivered and may still associate a "
                "saga with %.*s; this event continues when that message is "
                "applied or deleted",
                TEXT_ARGS(shown));
    return status;
}

bool alias_is_parking(const struct failure *failure)
{
    return failure_class_is(failure->class, CLASS);
}

enum status alias_release(struct consumer *c, bool *any, struct diag *diag)
{
    struct doubt doubt;
    int64_t upto = 0;
    enum status status = read_doubt(c, &doubt, diag);

    *any = false;
    if (status != STATUS_OK || doubt.first == 0 || doubt.first > doubt.blocker)
        return status;
    status = drain_await_sources(c, doubt.last, &upto, diag);
    if (status != STATUS_OK || doubt.first > upto)
        return status;
    *any = true;
    c->retries.drain.phase = DRAIN_IGNORES;
    return db_execute(
        c->env->db,
        SQL(ALIAS_RELEASE, db_string(c->row.id), db_string(c->source),
            db_string(IN_DOUBT),
            db_integer(upto < doubt.blocker ? upto : doubt.blocker)),
        NULL, diag);
}

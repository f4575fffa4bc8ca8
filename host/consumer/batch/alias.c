#include "consumer/batch/alias.h"

#include "base/hash.h"
#include "sql_statements.h"

#define CLASS "association"
/* alias_release finds its rows by this beginning of the reason. */
#define IN_DOUBT "an earlier message is undelivered"

struct alias_claim {
    struct text alias, key;
    int64_t since;
};

struct first_key {
    struct consumer *consumer;
    struct text key;
};

static void take_first(void *arg, struct text key)
{
    struct first_key *first = arg;

    if (first->key.data == NULL)
        first->key = arena_copy(&first->consumer->arena, key);
}

/* Returns the alias of a stored message. If the scripts no longer give an alias
 * to a parked message, the result is its ordinary key. */
static struct text alias_of_stored(struct consumer *c, const struct unit *unit)
{
    struct first_key first = {c, TEXT_NONE};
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
    c->batch.aliases = (struct consumer_aliases){.blocker = -1};
    for (size_t i = 0; alias_is_used(c) && i < c->batch.nunits; i++) {
        struct unit *unit = &c->batch.units[i];

        if (stored)
            unit->alias = alias_of_stored(c, unit);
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

static enum status take_blocker(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    (void)diag;
    *(int64_t *)arg = db_is_null(row, 0) ? INT64_MAX : db_get_int64(row, 0);
    return STATUS_OK;
}

static enum status read_blocker(const struct consumer *c, int64_t *position,
                                struct diag *diag)
{
    const struct db_value params[] = {db_string(c->row.id),
                                      db_string(c->source),
                                      db_string(APPLIER_ALIAS_PREFIX)};

    return db_rows_each(c->env->db,
                        catalog_sql(c->env->catalog, SQL_ALIAS_BLOCKER), params,
                        3, take_blocker, position, diag);
}

/* Whether this batch leaves a message before `position` undelivered. */
static bool batch_blocks(const struct consumer *c, int64_t position)
{
    for (size_t i = 0; i < c->batch.nentries; i++)
        if (c->batch.entries[i].message->position < position &&
            !applier_is_alias(c->batch.entries[i].key))
            return true;
    return c->batch.aliases.nclaims > 0;
}

enum status alias_park(struct consumer *c, const struct unit *unit,
                       enum alias_owner owner, bool *parks,
                       struct failure *failure, struct diag *diag)
{
    const size_t prefix = strlen(APPLIER_ALIAS_PREFIX);
    const struct text shown = {unit->key.data + prefix, unit->key.len - prefix};
    int64_t *blocker = &c->batch.aliases.blocker;
    int64_t position = unit->message->position;
    enum status status = STATUS_OK;

    *parks = true;
    if (owner == ALIAS_AWAITED) {
        failure_set(failure, true, CLASS,
                    "no saga is associated with %.*s yet; the event is "
                    "delivered as soon as a saga is",
                    TEXT_ARGS(shown));
        return STATUS_OK;
    }
    if (*blocker < 0)
        status = read_blocker(c, blocker, diag);
    *parks = *blocker < position || batch_blocks(c, position);
    failure_set(failure, true, CLASS,
                IN_DOUBT " and may still associate a saga with %.*s; this "
                         "event continues when that message is applied or "
                         "deleted",
                TEXT_ARGS(shown));
    return status;
}

bool alias_is_parking(const struct failure *failure)
{
    return strncmp(failure->reason, CLASS ":", strlen(CLASS ":")) == 0;
}

static struct consumer *first_source(struct consumer *c)
{
    return c->sources.first != NULL ? c->sources.first : c;
}

static bool may_be_parked(struct consumer *c, struct text alias)
{
    for (struct consumer *s = first_source(c); s != NULL; s = s->sources.next)
        if (!s->held_known ||
            undelivered_keys_held(&s->held, alias) != KEY_FREE)
            return true;
    return undelivered_keys_held(&c->batch.newly, alias) != KEY_FREE;
}

void alias_note_claims(struct consumer *c, const struct unit *unit)
{
    struct consumer_aliases *all = &c->batch.aliases;
    struct alias_claim claim = {.key = unit->key};

    for (size_t at = 0; alias_is_used(c) && c->applier.ops->next_claim(
                                                c->applier.self, &at,
                                                &claim.alias, &claim.since);) {
        if (!may_be_parked(c, claim.alias))
            continue;
        claim.alias = arena_copy(&c->arena, claim.alias);
        all->claims = arena_grow(&c->arena, all->claims, all->nclaims,
                                 sizeof(*all->claims));
        all->claims[all->nclaims++] = claim;
        undelivered_keys_hold(&c->batch.newly, unit->key, KEY_WAITS);
    }
}

static enum status move_parked(const struct consumer *c,
                               const struct alias_claim *claim,
                               struct diag *diag)
{
    const struct db_value params[] = {
        db_string(c->row.id),
        db_text_value(claim->alias),
        db_text_value(claim->key),
        db_integer((int64_t)hash_fnv1a64(claim->key)),
        db_integer(hash_partition(claim->key, c->env->partitions)),
        db_string(c->source),
        db_integer(claim->since),
    };

    return db_execute(c->env->db, catalog_sql(c->env->catalog, SQL_ALIAS_MOVE),
                      params, 7, NULL, diag);
}

enum status alias_record(struct consumer *c, struct diag *diag)
{
    const struct consumer_aliases *all = &c->batch.aliases;
    enum status status = STATUS_OK;

    if (all->nclaims == 0)
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < all->nclaims; i++)
        status = move_parked(c, &all->claims[i], diag);
    /* Every source reads its blocked keys again and retries at once. That is
     * harmless if the transaction is rolled back. */
    for (struct consumer *s = first_source(c); s != NULL; s = s->sources.next) {
        s->held_known = false;
        s->retries.any = true;
        s->retries.next_at = s->retries.not_before = 0;
    }
    return status;
}

enum status alias_release(struct consumer *c, struct diag *diag)
{
    int64_t blocker = 0;
    enum status status = alias_is_used(c) ? read_blocker(c, &blocker, diag)
                                          : STATUS_OK;
    const struct db_value params[] = {
        db_string(c->row.id), db_string(c->source),
        db_string(CLASS ": " IN_DOUBT "%"), db_integer(blocker)};

    if (status != STATUS_OK || blocker == 0)
        return status;
    return db_execute(c->env->db,
                      catalog_sql(c->env->catalog, SQL_ALIAS_RELEASE), params,
                      4, NULL, diag);
}

#include "consumer/run/rebuild_key.h"

#include "base/hash.h"
#include "consumer/batch/units.h"
#include "consumer/core/recorded.h"
#include "consumer/store/code_mark.h"
#include "sql_statements.h"
#include "topic/high_water_mark.h"
#include "topic/topic_mark.h"

struct key_search {
    struct consumer *consumer;
    const struct message *message;
    struct text key;
    int partition;
};

static void take_key(void *arg, struct text key)
{
    const struct key_search *search = arg;

    if (text_equal(key, search->key))
        units_add(search->consumer, &(struct unit){
                                        .message = search->message,
                                        .key = search->key,
                                        .partition = search->partition,
                                        .attempt = 1,
                                    });
}

/* Reads the keyless undelivered rows of the page's messages, in position order.
 * The rebuild must leave these messages out, because their retry would apply
 * them a second time. */
static enum status read_keyless(struct consumer *c, struct recorded *keyless,
                                struct diag *diag)
{
    int64_t *positions;

    arena_reset(&c->arena);
    positions = arena_alloc(&c->arena,
                            (c->page.count + 1) * sizeof(*positions));
    for (size_t i = 0; i < c->page.count; i++)
        positions[i] = c->page.messages[i].position;
    return undelivered_keyless(c->env->db, c->env->catalog, c->row.id,
                               c->source, positions, c->page.count, &c->arena,
                               &keyless->rows, &keyless->count, diag);
}

/* Adds a unit for each message of the page that has the key, except for skipped
 * messages and those in `keyless`. */
static enum status key_units(struct consumer *c, struct text key, int partition,
                             const struct recorded *keyless,
                             struct failure *failure, struct diag *diag)
{
    struct key_search search = {c, NULL, key, partition};

    c->batch.nunits = 0;
    for (size_t i = 0; i < c->page.count; i++) {
        enum status status;

        search.message = &c->page.messages[i];
        if (skips_hold(&c->batch.skips, search.message->position, TEXT_NONE) ||
            skips_hold(&c->batch.skips, search.message->position, key) ||
            recorded_in(keyless, search.message, partition))
            continue;
        if (!c->options.own_key) {
            if (search.message->key.data != NULL)
                take_key(&search, search.message->key);
            continue;
        }
        status = c->applier.ops->keys(c->applier.self, search.message, 1,
                                      take_key, &search, failure);
        if (status == STATUS_FAILED)
            return diag_set(diag, STATUS_FAILED,
                            "the keys of the message at position %lld cannot "
                            "be determined: %s",
                            (long long)search.message->position,
                            failure->reason);
        if (status != STATUS_OK)
            return diag_set(diag, status, "%s", failure->reason);
    }
    return STATUS_OK;
}

static enum status key_apply(struct consumer *c, bool resume,
                             struct failure *failure, struct diag *diag)
{
    const struct applier_ops *ops = c->applier.ops;
    void *self = c->applier.self;
    size_t unit = 0;
    enum status status = ops->begin(self, c->env->db, c->batch.units,
                                    c->batch.nunits, 0, diag);

    if (status == STATUS_OK && resume &&
        ops->resume(self, failure) != STATUS_OK)
        status = diag_set(diag, STATUS_FAILED, "%s", failure->reason);
    for (; status == STATUS_OK && unit < c->batch.nunits; unit++) {
        enum apply_verdict verdict = APPLY_DONE;

        status = ops->apply(self, c->env->db, unit, &verdict, failure, diag);
        if (status != STATUS_OK || verdict == APPLY_DONE)
            continue;
        status = diag_set(diag, STATUS_FAILED,
                          "the message at position %lld cannot be applied: %s",
                          (long long)c->batch.units[unit].message->position,
                          failure->reason);
        break;
    }
    if (status == STATUS_OK)
        status = ops->finish(self, c->env->db, failure, diag);
    if (status == STATUS_OK)
        status = db_flush(c->env->db, NULL, diag);
    ops->end(self);
    return status;
}

/* A past state may have a unique value that another key holds today. Such a
 * state is carried to the next page, and *refused keeps the error. */
static enum status key_page(struct consumer *c, struct diag *refused,
                            struct failure *failure, struct diag *diag)
{
    enum status status = db_savepoint(c->env->db, diag);

    if (status == STATUS_OK)
        status = key_apply(c, refused->status != STATUS_OK, failure, diag);
    refused->status = STATUS_OK;
    if (status != STATUS_UNIQUE)
        return status == STATUS_OK ? db_release(c->env->db, diag) : status;
    *refused = *diag;
    return db_rollback_to(c->env->db, diag);
}

static enum status key_pages(struct consumer *c, struct text key,
                             int64_t *applied, struct failure *failure,
                             struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct event_filter filter = c->options.filter;
    int partition = hash_partition(key, env->partitions);
    struct event_range range = {
        .after = 0,
        .upto = c->checkpoints.stored.position[partition],
        .limit = env->batch,
        .byte_limit = env->batch_bytes,
    };
    struct diag refused = {.status = STATUS_OK};
    enum status status = STATUS_OK;

    if (!c->options.own_key)
        filter.key = key;
    while (status == STATUS_OK && range.after < range.upto) {
        struct recorded keyless = {.count = 0};

        c->batch.nunits = 0;
        status = event_page_read(c->topic, env->db, &filter, &range, &c->page,
                                 diag);
        if (status == STATUS_OK)
            status = read_keyless(c, &keyless, diag);
        if (status == STATUS_OK)
            status = key_units(c, key, partition, &keyless, failure, diag);
        if (status == STATUS_OK && c->batch.nunits > 0)
            status = key_page(c, &refused, failure, diag);
        *applied += (int64_t)c->batch.nunits;
        range.after = c->page.through;
    }
    if (status != STATUS_OK || refused.status == STATUS_OK)
        return status;
    *diag = refused;
    return refused.status;
}

/* Refuses to rebuild one key after the declaration has changed. That would mix
 * read models of two declarations, which the halt at startup exists to
 * prevent. */
static enum status refuse_change(const struct consumer *c, struct diag *diag)
{
    struct fingerprint_change change = fingerprint_compare(
        registry_fingerprint(&c->row), c->declaration.fingerprint);
    struct buffer what = BUFFER_EMPTY;

    if (change.verdict != FINGERPRINT_CHANGED)
        return STATUS_OK;
    fingerprint_describe(&change, &what);
    (void)diag_set(diag, STATUS_REFUSED,
                   "%s '%s' was derived by a different declaration: %s "
                   "changed, so rebuilding one key would mix old and new read "
                   "models; run `moontide rebuild %s` without --key",
                   c->name.type, c->name.name, what.data, c->name.name);
    buffer_free(&what);
    return STATUS_REFUSED;
}

/* Refuses the rebuild if the topic has deleted messages, because their effects
 * cannot be recreated. */
static enum status refuse_gap(const struct consumer *c, struct text key,
                              struct diag *diag)
{
    struct high_water_mark mark;
    enum status status = topic_mark_read(
        &c->env->topics, c->env->db, c->env->catalog, c->source, &mark, diag);

    if (status != STATUS_OK || mark.start == 0)
        return status;
    return diag_set(
        diag, STATUS_REFUSED,
        "topic '%s' no longer holds positions up to %lld, so '%.*s' of %s '%s' "
        "cannot be rebuilt from all of its messages: it is unchanged",
        c->source, (long long)mark.start, (int)key.len, key.data, c->name.type,
        c->name.name);
}

static enum status prepare_source(struct consumer *c, struct text key,
                                  struct diag *diag)
{
    const struct consumer_env *env = c->env;
    const struct db_value params[] = {db_string(c->row.id),
                                      db_string(c->source), db_text_value(key)};
    struct checkpoint_lock lock = {.epoch = 0};
    enum status status = checkpoint_lock(env->db, env->catalog, c->row.id,
                                         c->source, &c->checkpoints.stored,
                                         &lock, diag);

    if (status != STATUS_OK)
        return status;
    if (lock.replay_through != CHECKPOINT_NONE)
        return diag_set(
            diag, STATUS_REFUSED,
            "%s '%s' is already being rebuilt, including all its keys",
            c->name.type, c->name.name);
    status = refuse_change(c, diag);
    if (status == STATUS_OK)
        status = refuse_gap(c, key, diag);
    if (status != STATUS_OK)
        return status;
    status = skips_read(env->db, env->catalog, c->row.id, c->source, 0,
                        INT64_MAX, &c->batch.skips, diag);
    if (status == STATUS_OK)
        status = db_queue(env->db,
                          catalog_sql(env->catalog, SQL_UNDELIVERED_CLEAR_KEY),
                          params, 3, DB_ANY_ROWS, -1, diag);
    return status;
}

static enum status key_within(struct consumer *c, struct text key,
                              int64_t *applied, struct failure *failure,
                              struct diag *diag)
{
    const struct consumer_env *env = c->env;
    enum status status = checkpoint_lock_all(env->db, env->catalog, c->row.id,
                                             diag);

    for (struct consumer *s = c; status == STATUS_OK && s != NULL;
         s = s->sources.next) {
        s->row = c->row;
        status = prepare_source(s, key, diag);
    }
    if (status == STATUS_OK)
        status = code_mark_keep(env->db, env->catalog, &c->row,
                                c->declaration.fingerprint, diag);
    if (status == STATUS_OK)
        status = c->applier.ops->remove(c->applier.self, env->db, key, diag);
    if (status == STATUS_OK)
        status = db_flush(env->db, NULL, diag);
    for (struct consumer *s = c; status == STATUS_OK && s != NULL;
         s = s->sources.next)
        status = key_pages(s, key, applied, failure, diag);
    return status;
}

enum status rebuild_key(struct consumer *c, struct text key, int64_t *applied,
                        struct failure *failure, struct diag *diag)
{
    enum status status;

    *applied = 0;
    if (c->applier.ops->remove == NULL)
        return diag_set(diag, STATUS_REFUSED,
                        "'%s' keeps no state per key: rebuild it without --key",
                        c->name.name);
    status = db_begin(c->env->db, diag);
    if (status != STATUS_OK)
        return status;
    status = key_within(c, key, applied, failure, diag);
    if (status == STATUS_OK)
        status = db_commit(c->env->db, NULL, diag);
    if (status != STATUS_OK)
        db_rollback(c->env->db);
    c->applier.ops->end(c->applier.self);
    return status;
}

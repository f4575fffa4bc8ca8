#include "engine/operate/seek.h"

#include "engine/operate/operation.h"
#include "engine/operate/table_readers.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/hole.h"
#include "engine/rows/missed_range.h"
#include "engine/rows/renewed_ids.h"
#include "sql_statements.h"
#include "store/source/source.h"
#include "store/source/source_store.h"
#include "store/topic/events/archived_streams.h"
#include "store/topic/topic_mark.h"

struct seek {
    const struct seek_order *order;
    struct seek_result *result;
    struct topic *topic;
    int64_t start, readable; /* the topic's bounds */
    /* If it reveals a restore, no host has stored that restore yet. */
    struct source_state source;
    struct checkpoints counted, locked;
    int64_t lowest; /* of `counted` */
    struct halted_readers halted;
};

static bool is_type(const struct seek *s, const char *type)
{
    return strcmp(s->order->name.type, type) == 0;
}

static bool goes_back(const struct seek *s)
{
    return s->order->position < s->result->before;
}

/* Whether the undelivered messages before the position are skipped. A backward
 * seek keeps them, and so must its repetition. Only after a restore can such a
 * seek lead to the topic's end. */
static bool skips(const struct seek *s)
{
    const int64_t to = s->order->position;

    return !goes_back(s) &&
           (s->lowest < to ||
            (to == s->readable && s->result->reason != HALT_MISSING_HISTORY));
}

static enum status refuse(const struct seek *s, const char *why,
                          struct diag *diag)
{
    return diag_set(diag, STATUS_REFUSED, "%s '%s' %s", s->order->name.type,
                    s->order->name.name, why);
}

static enum status read_bounds(const struct operate_env *env, struct seek *s,
                               struct diag *diag)
{
    const struct seek_order *o = s->order;
    struct source *source = source_of(s->topic);
    struct high_water_mark mark = {.start = 0};
    enum status status;

    if (source != NULL)
        source_close(source);
    status = topic_mark_poll(o->topics, env->db, o->source, &s->readable, diag);
    if (status == STATUS_OK)
        status = topic_mark_read(o->topics, env->db, o->source, &mark, diag);
    s->start = mark.start;
    if (source != NULL)
        s->source = *source_last_state(source);
    return status;
}

/* Reads the consumer's row and checkpoints, and requires that it is stopped. */
static enum status read_stopped(struct operation *op, struct seek *s,
                                struct checkpoints *checkpoints,
                                struct diag *diag)
{
    const struct operate_env *env = op->env;
    struct checkpoint_lock lock = {.epoch = 0};
    enum status status = registry_read(env->db, &s->order->name, &op->row,
                                       diag);

    if (status == STATUS_OK && op->row.exists)
        status = checkpoint_read(env->db, op->row.id, s->order->source,
                                 checkpoints, &lock, diag);
    if (status == STATUS_REFUSED || (status == STATUS_OK && !op->row.exists))
        return refuse(s,
                      "has no position in this topic, because no host has run "
                      "it there yet",
                      diag);
    if (status != STATUS_OK)
        return status;
    if (lock.state == CONSUMER_REBUILDING ||
        lock.replay_through != CHECKPOINT_NONE)
        return refuse(s, "is being rebuilt; let the replay finish first", diag);
    if (lock.state == CONSUMER_RUNNING)
        return refuse(s, "is running; stop it with `moontide pause` first",
                      diag);
    for (int p = 0; p < checkpoints->partitions; p++)
        if (checkpoints->position[p] == CHECKPOINT_NONE)
            checkpoints->position[p] = 0;
    return STATUS_OK;
}

static enum status check_archives(struct operation *op, const struct seek *s,
                                  bool locks, struct diag *diag)
{
    const struct seek_order *o = s->order;
    struct archived_streams archived = {.db = op->env->db, .arena = &op->arena};
    struct buffer files = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    if (!goes_back(s) || strcmp(o->source, TOPIC_EVENT_STORE) != 0)
        return STATUS_OK;
    if (locks)
        status = archived_streams_hold(archived.db, diag);
    if (status == STATUS_OK)
        status = archived_streams_read(&archived, diag);
    if (status == STATUS_OK && o->position < archived.through &&
        archived_streams_match(&archived, &o->filter, &files))
        status = archived_streams_refuse(&files, diag,
                                         "%s '%s' cannot go back that far",
                                         o->name.type, o->name.name);
    buffer_free(&files);
    return status;
}

static bool is_restored(const struct operation *op, const struct seek *s)
{
    return source_of(s->topic) != NULL &&
           (op->row.halt_reason == HALT_MISSING_HISTORY ||
            s->source.restored_at != 0 || s->result->before > s->source.drawn);
}

static enum status check_position(const struct operation *op,
                                  const struct seek *s, struct diag *diag)
{
    const struct seek_order *o = s->order;
    const bool repeats = is_type(s, CONSUMER_TYPE_LISTENER) ||
                         is_type(s, CONSUMER_TYPE_ROUTE);

    /* New rows have taken the positions that the saga passes again. */
    if (goes_back(s) && !repeats &&
        !(is_type(s, CONSUMER_TYPE_SAGA) && is_restored(op, s)))
        return diag_set(
            diag, STATUS_REFUSED,
            "%s '%s' is at position %lld and cannot go back, "
            "because its states would get messages twice%s",
            o->name.type, o->name.name, (long long)s->result->before,
            is_type(s, CONSUMER_TYPE_SAGA) ? "" : "; rebuild it instead");
    if (o->new_ids && (!repeats || source_of(s->topic) == NULL))
        return refuse(
            s, "is not a listener or route of a source; omit --new-ids", diag);
    if (o->applies_all)
        return refuse(s,
                      "retracts states, so it cannot skip messages; rebuild it "
                      "instead",
                      diag);
    if (o->position < s->start || o->position > s->readable)
        return diag_set(diag, STATUS_REFUSED,
                        "topic '%s' has the positions from %lld to %lld, so "
                        "%s '%s' cannot continue after %lld",
                        o->source, (long long)s->start, (long long)s->readable,
                        o->name.type, o->name.name, (long long)o->position);
    return STATUS_OK;
}

/* Adds the messages between a checkpoint and the new position. */
static enum status count_from(const struct operate_env *env, struct seek *s,
                              const struct event_filter *filter,
                              int64_t checkpoint, struct diag *diag)
{
    const int64_t to = s->order->position;
    const int64_t from = checkpoint < s->readable ? checkpoint : s->readable;
    int64_t count = 0;
    enum status status = STATUS_OK;

    if (from != to)
        status = event_page_count(s->topic, env->db, filter,
                                  from < to ? from : to, from < to ? to : from,
                                  INT32_MAX, &count, diag);
    *(from < to ? &s->result->skipped : &s->result->repeated) += count;
    return status;
}

static enum status count_messages(struct operation *op, struct seek *s,
                                  struct diag *diag)
{
    const struct checkpoints *at = &s->counted;
    const int64_t to = s->order->position;
    struct event_filter filter = s->order->filter;
    enum status status = STATUS_OK;

    if (s->order->own_key || s->lowest == s->result->before) {
        if (s->lowest < to)
            status = count_from(op->env, s, &filter, s->lowest, diag);
        if (status == STATUS_OK && goes_back(s))
            status = count_from(op->env, s, &filter, s->result->before, diag);
        return status;
    }
    for (int64_t p = 0; status == STATUS_OK && p < at->partitions; p++) {
        filter.partitions = &p;
        filter.npartitions = 1;
        status = count_from(op->env, s, &filter, at->position[p], diag);
    }
    return status;
}

/* Runs a statement with the first `count` of its possible parameters. */
static enum status run(struct operation *op, const struct seek *s,
                       enum sql_statement statement, size_t count,
                       int64_t *value, struct diag *diag)
{
    const struct db_value params[] = {
        db_string(op->row.id), db_string(s->order->source),
        db_integer(s->order->position), db_integer(skips(s))};
    bool found;

    return value != NULL
               ? db_query_int64(op->env->db,
                                DB_BIND_N(statement, params, count), value,
                                &found, diag)
               : db_execute(op->env->db, DB_BIND_N(statement, params, count),
                            NULL, diag);
}

/* Completes the result from the consumer's row and undelivered messages. */
static enum status judge(struct operation *op, struct seek *s,
                         struct diag *diag)
{
    struct seek_result *r = s->result;
    const bool moves = s->lowest < s->order->position || goes_back(s);
    enum status status;

    r->reason = op->row.halt_reason;
    r->state = op->row.state;
    status = run(op, s, SQL_SEEK_UNDELIVERED_COUNT, 4, &r->undelivered, diag);
    r->changed = moves || r->undelivered > 0;
    r->incomplete = r->skipped > 0 || (r->changed && skips(s));
    r->new_ids = (is_restored(op, s) && goes_back(s)) || s->order->new_ids;
    r->changed |= r->new_ids;
    return status;
}

static enum status preview(struct operation *op, void *arg, struct diag *diag)
{
    struct seek *s = arg;
    enum status status = read_stopped(op, s, &s->counted, diag);

    s->lowest = INT64_MAX;
    for (int p = 0; status == STATUS_OK && p < s->counted.partitions; p++) {
        const int64_t at = s->counted.position[p];

        s->lowest = at < s->lowest ? at : s->lowest;
        s->result->before = at > s->result->before ? at : s->result->before;
    }
    if (status == STATUS_OK)
        status = check_position(op, s, diag);
    if (status == STATUS_OK)
        status = check_archives(op, s, false, diag);
    if (status == STATUS_OK)
        status = count_messages(op, s, diag);
    return status == STATUS_OK ? judge(op, s, diag) : status;
}

/* The consumer passes the later gaps again, and would report a row twice. */
static enum status cut_holes(struct operation *op, const struct seek *s,
                             struct diag *diag)
{
    const struct operate_env *env = op->env;
    const struct hole_owner owner = {env->db, env->names, op->row.id,
                                     s->order->source};
    struct hole *holes = NULL;
    size_t count = 0, kept = 0;
    enum status status = holes_read(&owner, INT32_MAX, &op->arena, &holes,
                                    &count, diag);

    for (size_t i = 0; i < count; i++) {
        if (holes[i].range.last > s->order->position)
            holes[i].range.last = s->order->position;
        if (holes[i].range.first <= holes[i].range.last)
            holes[kept++] = holes[i];
    }
    if (status == STATUS_OK)
        status = holes_clear(&owner, INT64_MAX, diag);
    return status == STATUS_OK
               ? holes_write(&owner, DB_UPSERT, holes, kept, &op->arena, diag)
               : status;
}

static enum status renew_ids(struct operation *op, const struct seek *s,
                             struct diag *diag)
{
    const struct state_table state = state_table_of(op->env->db,
                                                    op->env->names);

    return renewed_ids_add(&state, &op->row, s->order->source,
                           s->order->position, diag);
}

static enum status cut_missed(struct operation *op, const struct seek *s,
                              struct diag *diag)
{
    const struct state_table state = state_table_of(op->env->db,
                                                    op->env->names);
    struct missed_ranges ranges = {&state, op->row.id, s->order->source,
                                   .arena = &op->arena};

    return missed_ranges_seek(&ranges, s->order->position, diag);
}

/* An idle host may miss a short pause, but it notices a new epoch. */
static enum status raise_epoch(struct operation *op, struct diag *diag)
{
    const struct operate_env *env = op->env;
    const struct consumer_row *row = &op->row;
    enum status status = registry_rebuilt(env->db, row, row->epoch + 1,
                                          row->state_since, diag);

    return status == STATUS_OK
               ? registry_set_state(env->db, row, row->state, row->halt_reason,
                                    row->state_since, diag)
               : status;
}

/* Does what a host does when it notices a restore. The next host would
 * otherwise halt the consumer again. */
static enum status store_restore(struct operation *op, struct seek *s,
                                 struct diag *diag)
{
    const struct source_state *now = &s->source;
    const struct source_stored stored = {now->mark.mark, now->mark.start,
                                         now->origin, now->anchor};
    enum status status = table_readers_halt_in(op, &s->halted, diag);

    return status == STATUS_OK
               ? source_store_put(op->env->db, op->env->names, s->order->source,
                                  &stored, diag)
               : status;
}

static enum status move(struct operation *op, void *arg, struct diag *diag)
{
    struct seek *s = arg;
    const struct seek_result *r = s->result;
    enum status status = s->source.restored_at != 0 ? store_restore(op, s, diag)
                                                    : STATUS_OK;

    if (status == STATUS_OK)
        status = read_stopped(op, s, &s->locked, diag);
    if (status == STATUS_OK &&
        memcmp(s->locked.position, s->counted.position,
               (size_t)s->locked.partitions * sizeof(int64_t)) != 0)
        return refuse(s, "has moved meanwhile; run the command again", diag);
    if (status == STATUS_OK)
        status = check_archives(op, s, true, diag);
    if (status == STATUS_OK)
        status = judge(op, s, diag);
    if (status == STATUS_OK)
        status = run(op, s, SQL_SEEK_UNDELIVERED, 4, NULL, diag);
    if (status == STATUS_OK)
        status = run(op, s, SQL_SEEK_SKIPPED, 3, NULL, diag);
    if (status == STATUS_OK && r->incomplete)
        status = run(op, s, SQL_CHECKPOINT_ACCEPT_GAP, 3, NULL, diag);
    if (status == STATUS_OK)
        status = run(op, s, SQL_CHECKPOINT_SEEK, 3, NULL, diag);
    if (status == STATUS_OK && goes_back(s) && source_of(s->topic) != NULL)
        status = cut_holes(op, s, diag);
    if (status == STATUS_OK && r->new_ids)
        status = renew_ids(op, s, diag);
    if (status == STATUS_OK && (goes_back(s) || r->new_ids)) {
        status = cut_missed(op, s, diag);
        if (status == STATUS_OK)
            status = raise_epoch(op, diag);
    }
    return status;
}

enum status seek_run(const struct operate_env *env,
                     const struct seek_order *order, struct seek_result *result,
                     struct diag *diag)
{
    struct seek s = {.order = order,
                     .result = result,
                     .topic = topics_find(order->topics, order->source),
                     .halted.topic = order->source};
    enum status status = read_bounds(env, &s, diag);

    *result = (struct seek_result){.changed = false};
    checkpoints_init(&s.counted, order->partitions);
    checkpoints_init(&s.locked, order->partitions);
    if (status == STATUS_OK)
        status = operation_check(env, preview, &s, diag);
    if (status == STATUS_OK && result->changed && !order->dry_run)
        status = operation_run(env, order->name.name, false, move, &s, diag);
    if (status == STATUS_OK)
        table_readers_log(&s.halted, order->log);
    arena_free(&s.halted.arena);
    checkpoints_free(&s.locked);
    checkpoints_free(&s.counted);
    return status;
}

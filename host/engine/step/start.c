/*
 * Registration can race with a rename or an unsubscribe on another host, so the
 * stored former names are checked in the registering transaction.
 *
 * Invariant: a renamed consumer is never registered under both its names. The
 * second name would get new checkpoints, and apply the history again.
 *
 * Example: a host loads scripts with the projection `totals`. Another host then
 * renames it to `sales`, at position 900. The first host finds no row for
 * `totals`, but finds its successor, and refuses to start it. Otherwise it
 * would add events 1 to 900 to the same tables again. If neither name exists
 * yet, the schema lock orders the two registrations, and the second is refused.
 */
#include "engine/step/start.h"

#include "engine/core/declared.h"
#include "engine/rows/deadline.h"
#include "engine/rows/former.h"
#include "engine/step/checkpoint_cache.h"
#include "sql_statements.h"
#include "store/schema/schema.h"
#include "store/topic/events/archived_streams.h"
#include "store/topic/models/compaction.h"
#include "store/topic/topic_mark.h"

/* How long a start is retried after conflicts with other starts. */
#define START_FOR_US (2 * CLOCK_SECOND)

/* A start resets the attempts of the message that halted the consumer. */
static enum status revive(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    enum status status = undelivered_revive(env->db, c->row.id, diag);

    if (status == STATUS_OK)
        status = registry_set_state(env->db, &c->row, CONSUMER_RUNNING,
                                    HALT_NONE, clock_now(env->clock), diag);
    if (status == STATUS_OK) {
        c->row.state = CONSUMER_RUNNING;
        c->row.halt_reason = HALT_NONE;
    }
    return status;
}

/* Returns the highest checkpoint, or 0 if all are equal. */
static int64_t uneven_end(const struct checkpoints *stored)
{
    const int64_t highest = checkpoints_highest(stored);

    return checkpoints_lowest(stored) < highest ? highest : 0;
}

/* Skips the existing messages. Messages that commit later are not skipped, even
 * at lower positions. */
static enum status begin_at(struct consumer *c, int64_t end, struct diag *diag)
{
    const struct consumer_env *env = c->env;

    return db_execute(env->db,
                      SQL(CHECKPOINT_BEGIN, db_string(c->row.id),
                          db_string(c->source), db_integer(end)),
                      NULL, diag);
}

/* Reads the consumer's row. Sets *known if it has checkpoints of its source. */
static enum status find_checkpoints(struct consumer *c,
                                    struct consumer_row *row, bool *known,
                                    struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct checkpoint_lock lock;
    enum status status = registry_read(env->db, &c->name, row, diag);

    *known = false;
    if (status != STATUS_OK || !row->exists)
        return status;
    status = checkpoint_read(env->db, row->id, c->source,
                             &c->checkpoints.stored, &lock, diag);
    *known = status == STATUS_OK;
    return status == STATUS_REFUSED ? STATUS_OK : status;
}

/* Sets *end to the topic's last position if a saga is new to the topic. */
static enum status find_saga_history(struct consumer *c, int64_t *end,
                                     struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct consumer_row row;
    bool known;
    enum status status;

    if (strcmp(c->name.type, CONSUMER_TYPE_SAGA) != 0 ||
        c->options.states_start)
        return STATUS_OK;
    status = find_checkpoints(c, &row, &known, diag);
    if (status != STATUS_OK || known)
        return status;
    return topic_mark_poll(&env->topics, env->db, c->source, end, diag);
}

/* Whether the source is new to the projection because its declaration has
 * changed. declared_check handles that. */
static bool gains_source(const struct consumer *c)
{
    return c->declaration.fingerprint != NULL &&
           registry_verdict(&c->row, c->declaration.fingerprint) ==
               FINGERPRINT_CHANGED;
}

/* A new projection had nothing to rename. Older scripts must not run it under
 * an earlier name too. */
static enum status reserve_name(const struct consumer *c, const char *earlier,
                                struct arena *arena, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    const struct consumer_name name = {c->name.type, earlier};
    const char *successor;
    struct consumer_row row;
    enum status status = former_read(env->db, earlier, arena, &successor, diag);

    if (status == STATUS_OK && successor == NULL)
        status = former_write(env->db, earlier, c->name.name, diag);
    if (status == STATUS_OK)
        status = registry_read(env->db, &name, &row, diag);
    if (status != STATUS_OK || !row.exists)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "another host has just started projection '%s'; restart "
                    "this host to rename it to '%s'",
                    earlier, c->name.name);
}

/* Under its former name, a consumer would repeat its effects. */
static enum status check_not_renamed(struct consumer *c, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const char *successor = NULL;
    enum status status = STATUS_OK;

    if (strcmp(c->name.type, CONSUMER_TYPE_PROJECTION) != 0)
        status = former_read(c->env->db, former_name_of(&c->name, &arena),
                             &arena, &successor, diag);
    c->declaration.superseded = successor != NULL;
    if (successor != NULL)
        status = diag_set(diag, STATUS_REFUSED,
                          "%s '%s' was renamed to '%s': update the scripts, "
                          "then run `moontide reload` or restart this host",
                          c->name.type, c->name.name, successor);
    arena_free(&arena);
    return status;
}

/* A failover can lose a rename. A new start would repeat every effect. */
static enum status check_rename_done(const struct consumer *c,
                                     struct diag *diag)
{
    struct consumer_row row = {.exists = false};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < c->options.nrenamed_from;
         i++) {
        const struct consumer_name name = {c->name.type,
                                           c->options.renamed_from[i].data};

        status = registry_read(c->env->db, &name, &row, diag);
        if (status == STATUS_OK && row.exists)
            status = diag_set(
                diag, STATUS_REFUSED,
                "%s '%s' still has its former name '%s': run `moontide reload`",
                name.type, c->name.name, name.name);
    }
    return status;
}

/* A projection can be renamed or unsubscribed after the host has checked its
 * tables. Subscribing it again would apply their events twice. */
static enum status subscribe(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    const char *successor = NULL;
    struct arena arena = ARENA_EMPTY;
    struct consumer_row before;
    bool known, registered;
    enum status status = find_checkpoints(c, &before, &known, diag);

    /* An archive must either see the new checkpoints, or be seen by them. */
    if (status == STATUS_OK && !known &&
        strcmp(c->source, TOPIC_EVENT_STORE) == 0)
        status = archived_streams_hold(env->db, diag);
    if (status == STATUS_OK && !before.exists)
        status = check_not_renamed(c, diag);
    if (status == STATUS_OK && !before.exists &&
        strcmp(c->name.type, CONSUMER_TYPE_PROJECTION) != 0) {
        c->row = before;
        status = check_rename_done(c, diag);
    }
    if (status == STATUS_OK && known)
        c->row = before;
    else if (status == STATUS_OK)
        status = registry_subscribe(env->db, &c->name, c->source,
                                    env->partitions, env->ids,
                                    clock_now(env->clock), &c->row, diag);
    if (status != STATUS_OK ||
        strcmp(c->name.type, CONSUMER_TYPE_PROJECTION) != 0)
        return status;
    registered = before.exists && strcmp(before.id, c->row.id) == 0;
    if (registered && (known || gains_source(c)))
        return STATUS_OK;
    status = former_read(env->db, c->name.name, &arena, &successor, diag);
    if (status == STATUS_OK && successor != NULL &&
        (!registered || strcmp(successor, c->name.name) == 0))
        status = diag_set(
            diag, STATUS_REFUSED,
            "projection '%s' was %s after this host loaded its scripts: update "
            "them if needed, then run `moontide reload` or restart this host",
            c->name.name,
            strcmp(successor, c->name.name) == 0 ? "unsubscribed" : "renamed");
    for (size_t i = 0;
         status == STATUS_OK && !registered && i < c->options.nrenamed_from;
         i++)
        status = reserve_name(c, c->options.renamed_from[i].data, &arena, diag);
    if (status != STATUS_OK)
        c->row = before;
    arena_free(&arena);
    return status;
}

/* First registrations of projections are serialized. Otherwise a former and a
 * new name could miss each other in `subscribe`, and both fill the same tables.
 */
static enum status begin_start(const struct consumer *c, struct diag *diag)
{
    struct db *db = c->env->db;
    struct consumer_row row = {.exists = true};
    enum status status = STATUS_OK;

    if (strcmp(c->name.type, CONSUMER_TYPE_PROJECTION) == 0)
        status = registry_read(db, &c->name, &row, diag);
    if (status != STATUS_OK)
        return status;
    return row.exists ? db_begin(db, diag) : schema_lock(db, diag);
}

static enum status start_once(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct declared_outcome outcome;
    int64_t end = 0, now;
    bool revives;
    enum status status = deadline_clock(env->db, env->clock, &now, diag);

    if (status == STATUS_OK && c->options.starts_now)
        status = topic_mark_poll(&env->topics, env->db, c->source, &end, diag);
    else if (status == STATUS_OK)
        status = find_saga_history(c, &end, diag);
    if (status == STATUS_OK)
        status = begin_start(c, diag);

    if (status != STATUS_OK)
        return status;
    status = subscribe(c, diag);
    /* Checked after the row is read, so the row is not from a later release. */
    if ((status == STATUS_OK || status == STATUS_REFUSED) &&
        declared_is_current(c, diag) != STATUS_OK)
        status = diag->status;
    if (status == STATUS_OK && c->options.starts_now)
        status = begin_at(c, end, diag);
    revives = c->row.state == CONSUMER_HALTED &&
              c->row.halt_reason == HALT_APPLY_ERROR &&
              !c->declaration.keeps_halt;
    if (status == STATUS_OK && revives)
        status = revive(c, diag);
    if (status == STATUS_OK)
        status = declared_check(c, true, &outcome, diag);
    if (status == STATUS_OK && c->options.filter.previous)
        status = compaction_hold_take(env->db, env->names, c->row.id, c->source,
                                      diag);
    if (status == STATUS_OK)
        status = checkpoint_cache_load(c, diag);
    status = db_end(env->db, status, diag);
    if (status == STATUS_OK)
        declared_log(c, &outcome);
    if (status == STATUS_OK && revives)
        c->retries.level_to = uneven_end(&c->checkpoints.stored);
    if (status == STATUS_OK && !c->options.starts_now && end > 0)
        log_write(env->log, LOG_WARN,
                  &(struct log_about){.consumer = c->name.name},
                  "this new saga will act on existing events of %s, up to "
                  "position %lld; if that is not intended, pause it now (start "
                  "= \"now\" makes a new saga skip existing events)",
                  c->source, (long long)end);
    return status;
}

/* Hosts that start together can conflict. The applier's `fits` check is left to
 * the first step, so that a mismatch stalls only this consumer. */
enum status start_consumer(struct consumer *c, struct diag *diag)
{
    int64_t end = clock_monotonic() + START_FOR_US;
    enum status status;

    do {
        status = start_once(c, diag);
    } while (status == STATUS_CONFLICT && clock_monotonic() < end);
    if (status != STATUS_OK)
        return status;
    c->declaration.joins = false;
    c->declaration.unchecked |= c->applier.ops->fits != NULL;
    return STATUS_OK;
}

enum status start_open(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    enum status status = db_begin(env->db, diag);

    if (status != STATUS_OK)
        return status;
    status = registry_read(env->db, &c->name, &c->row, diag);
    if (status == STATUS_OK && !c->row.exists)
        status = diag_set(
            diag, STATUS_REFUSED,
            "%s '%s' is declared, but no host has run it yet, or not "
            "since it was unsubscribed",
            c->name.type, c->name.name);
    if (status == STATUS_OK)
        status = checkpoint_cache_load(c, diag);
    db_rollback(env->db);
    return status;
}

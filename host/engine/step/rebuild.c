/*
 * Starts a rebuild. The replay then runs as ordinary pages, up to the
 * checkpoints' `replay_through`, and rebuild_finish.c ends it. The epoch
 * numbers the rebuilds, and each read model has the epoch that wrote it.
 *
 * Invariant: one transaction, with all checkpoints locked, raises the epoch
 * above that of every read model, resets the checkpoints, deletes the
 * undelivered messages, and replaces the skips by those of operators. The
 * replay treats read models of older epochs as absent, and a batch of an older
 * epoch cannot commit.
 *
 * Example: `balances` is at position 900 in epoch 1, and A-7 has a balance of
 * 50. The reset stores epoch 2 and replay_through 900. A-7's row stays in the
 * table, but its first replayed event starts from the initial state. Starting
 * from the row would end at a balance of 100.
 *
 * Where DDL commits implicitly, a table change cannot share that transaction.
 * The consumer is halted first, so a crash cannot leave it running on a
 * half-changed table.
 */
#include "engine/step/rebuild.h"

#include "base/sizes.h"
#include "engine/core/declared.h"
#include "engine/core/sources.h"
#include "engine/rows/archived_replay.h"
#include "engine/rows/code_note.h"
#include "engine/rows/removed_sources.h"
#include "engine/rows/transition.h"
#include "engine/rows/undelivered.h"
#include "engine/step/checkpoint_cache.h"
#include "sql_statements.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/models/compaction.h"
#include "store/topic/read_model_topic.h"
#include "store/topic/topic_mark.h"

enum status rebuild_lock(struct consumer *c, struct checkpoints *stored,
                         struct checkpoint_lock *lock, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    enum status status = c->sources.count > 1
                             ? checkpoint_lock_all(env->db, c->row.id, diag)
                             : STATUS_OK;

    if (status != STATUS_OK)
        return status;
    return checkpoint_lock(env->db, c->row.id, c->source, stored, lock, diag);
}

static enum status lock_result(struct consumer *c, struct checkpoint_lock *lock,
                               struct rebuild_result *result, struct diag *diag)
{
    struct sources_replay replay;
    struct checkpoints stored;
    enum status status;

    checkpoints_init(&stored, c->checkpoints.stored.partitions);
    status = rebuild_lock(c, &stored, lock, diag);
    checkpoints_free(&stored);
    if (status == STATUS_OK)
        status = sources_read_replay(c, &replay, diag);
    if (status != STATUS_OK)
        return status;
    lock->replay_through = replay.through;
    *result = (struct rebuild_result){
        .was = lock->state,
        .reason = lock->halt_reason,
        .epoch = lock->epoch,
        .replay_through = lock->replay_through,
    };
    return STATUS_OK;
}

typedef enum status (*locked_fn)(struct consumer *c,
                                 const struct checkpoint_lock *lock,
                                 struct rebuild_result *result,
                                 struct diag *diag);

/* Runs `fn` in one transaction with the checkpoints locked. */
static enum status locked(struct consumer *c, locked_fn fn,
                          struct rebuild_result *result, struct diag *diag)
{
    struct checkpoint_lock lock = {.epoch = 0};
    enum status status = db_begin(c->env->db, diag);

    if (status == STATUS_OK)
        status = lock_result(c, &lock, result, diag);
    if (status == STATUS_OK)
        status = declared_is_current(c, diag);
    if (status == STATUS_OK)
        status = fn(c, &lock, result, diag);
    if (status == STATUS_OK && result->changed)
        status = db_commit(c->env->db, NULL, diag);
    db_rollback(c->env->db);
    return status;
}

static enum status set_state(struct consumer *c, enum consumer_state state,
                             struct diag *diag)
{
    return registry_set_state(c->env->db, &c->row, state, HALT_NONE,
                              clock_now(c->env->clock), diag);
}

/* Applies the transition for `action`, and sets result->changed if the state
 * changes. */
static enum status move(struct consumer *c, const struct checkpoint_lock *lock,
                        enum operator_action action,
                        struct rebuild_result *result, struct diag *diag)
{
    const struct transition *t = transition_find(action, lock->state,
                                                 lock->halt_reason);

    result->changed = t->kind == TRANSITION_TO;
    result->unchanged = t->text;
    return result->changed ? set_state(c, t->state, diag) : STATUS_OK;
}

/* Cancels the rebuild request and makes halted messages due again. The consumer
 * is no longer halted, so such a message would otherwise block its key and
 * never be retried. */
static enum status move_back(struct consumer *c,
                             const struct checkpoint_lock *lock,
                             struct rebuild_result *result, struct diag *diag)
{
    enum status status = move(c, lock, OPERATOR_REBUILD_CANCEL, result, diag);

    if (status != STATUS_OK || !result->changed)
        return status;
    return undelivered_revive(c->env->db, c->row.id, diag);
}

static enum status cancel(struct consumer *c,
                          const struct checkpoint_lock *lock,
                          struct rebuild_result *result, struct diag *diag)
{
    if (lock->state == CONSUMER_REBUILDING ||
        lock->replay_through == CHECKPOINT_NONE)
        return move_back(c, lock, result, diag);
    return diag_set(
        diag, STATUS_REFUSED,
        "the rebuild of %s '%s' is already replacing its read models: let it "
        "finish, or stop it with `moontide pause %s`",
        c->name.type, c->name.name, c->name.name);
}

enum status rebuild_cancel(struct consumer *c, struct rebuild_result *result,
                           struct diag *diag)
{
    return locked(c, cancel, result, diag);
}

/* --- the reset ------------------------------------------------------------ */

/*
 * Sets *end to the highest checkpoint, or to the end of a running replay if
 * that is higher. A topic that the consumer has never read is replayed to its
 * end, because read models may exist from another topic or from an earlier
 * subscription.
 */
static enum status end_of_replay(const struct consumer *c, const char *source,
                                 const struct checkpoints *stored,
                                 const struct checkpoint_lock *lock,
                                 int64_t *end, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct high_water_mark mark;
    enum status status;

    *end = lock->replay_through;
    for (int p = 0; p < stored->partitions; p++)
        if (stored->position[p] > *end)
            *end = stored->position[p];
    /* No page ends at 0, so such a replay would never finish. */
    if (*end == 0)
        *end = CHECKPOINT_NONE;
    if (*end != CHECKPOINT_NONE && topic_table_source(source) == NULL)
        return STATUS_OK;
    status = topic_mark_read(&env->topics, env->db, source, &mark, diag);
    /* The high-water mark must be able to reach the end of the replay. A source
     * restored from a backup may end below the checkpoints. */
    if (status == STATUS_OK && (*end == CHECKPOINT_NONE || *end > mark.end))
        *end = mark.end > 0 ? mark.end : CHECKPOINT_NONE;
    return status;
}

enum status rebuild_check_history(const struct lost_history *history,
                                  const char *const *sources, size_t count,
                                  struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        int64_t lost;

        status = lost_history_check(history, sources[i],
                                    "be rebuilt completely", &lost, diag);
        if (status == STATUS_OK && lost > 0)
            status = diag_set(
                diag, STATUS_REFUSED,
                "projection '%s' cannot be rebuilt completely: topic '%s' has "
                "deleted its messages up to position %lld; `moontide rebuild "
                "%s --force` replays only the remaining ones%s",
                history->projection, sources[i], (long long)lost,
                history->projection,
                topic_table_source(sources[i]) != NULL
                    ? ", and deletes the read models that have none"
                    : "");
    }
    return status;
}

static struct lost_history history_of(const struct consumer *c)
{
    const struct consumer_env *env = c->env;

    return (struct lost_history){&env->topics, env->db, env->names,
                                 c->name.name};
}

static enum status check_history(const struct consumer *c, bool force,
                                 struct diag *diag)
{
    const struct lost_history history = history_of(c);

    if (force || c->options.passes_gaps)
        return STATUS_OK;
    return rebuild_check_history(&history, c->sources.names, c->sources.count,
                                 diag);
}

/* Moves the checkpoints past deleted history. The replay would otherwise halt
 * at once with MISSING_HISTORY. */
static enum status accept_gap(const struct consumer *c, const char *source,
                              bool force, struct diag *diag)
{
    const struct lost_history history = history_of(c);
    const bool archives = lost_history_is_archived(history.topics, source);
    const bool is_table = topic_table_source(source) != NULL && !archives;
    struct db_value params[] = {db_string(c->row.id), db_string(source),
                                db_null()};
    struct high_water_mark mark;
    int64_t lost = 0;
    enum status status;

    /* The projection expects purges, so its read models may be the only copy.
     * The replay passes the gap itself, and keeps them. */
    if (is_table && c->options.passes_gaps)
        force = false;
    if (!force && !is_table)
        return STATUS_OK;
    status = topic_mark_read(history.topics, history.db, source, &mark, diag);
    if (status == STATUS_OK && !force)
        status = lost_history_read(&history, source, &lost, diag);
    if (status != STATUS_OK || lost > 0)
        return status;
    if (is_table)
        return lost_history_accept(&history, c->row.id, source, mark.start,
                                   diag);
    if (mark.start == 0)
        return STATUS_OK;
    if (archives)
        return archived_replay_flag(history.db, c->row.id, source, mark.start,
                                    diag);
    params[2] = db_integer(mark.start);
    return db_write(history.db, DB_BIND_ALL(SQL_CHECKPOINT_ACCEPT_GAP, params),
                    diag);
}

/* Resets the checkpoints of all sources. *total is the sum of the positions to
 * replay, or CHECKPOINT_NONE. */
static enum status reset_checkpoints(struct consumer *c, int64_t epoch,
                                     bool force, int64_t *total,
                                     struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct checkpoints stored;
    enum status status = STATUS_OK;

    *total = CHECKPOINT_NONE;
    checkpoints_init(&stored, c->checkpoints.stored.partitions);
    for (size_t i = 0; status == STATUS_OK && i < c->sources.count; i++) {
        const char *source = c->sources.names[i];
        struct checkpoint_lock lock = {.epoch = 0};
        int64_t end = CHECKPOINT_NONE;

        status = checkpoint_lock(env->db, c->row.id, source, &stored, &lock,
                                 diag);
        if (status == STATUS_OK)
            status = end_of_replay(c, source, &stored, &lock, &end, diag);
        if (status == STATUS_OK)
            status = checkpoint_reset(env->db, c->row.id, source, epoch, end,
                                      diag);
        if (status == STATUS_OK && c->options.retracts &&
            read_model_topic_projection(source) != NULL)
            status = compaction_hold_take(env->db, env->names, c->row.id,
                                          source, diag);
        if (status == STATUS_OK)
            status = accept_gap(c, source, force, diag);
        if (end != CHECKPOINT_NONE)
            *total = end + (*total > 0 ? *total : 0);
    }
    checkpoints_free(&stored);
    return status;
}

/* Deletes all read models of older epochs. If there is nothing to replay, no
 * later step would delete them. */
static enum status drop_all(struct consumer *c, int64_t epoch,
                            struct diag *diag)
{
    const struct applier_stale stale = {.epoch = epoch,
                                        .limit = SIZE(REBUILD_SWEEP_ROWS)};
    enum status status = STATUS_OK;
    bool more = c->applier.ops->sweep != NULL;
    struct buffer after = BUFFER_EMPTY;

    while (status == STATUS_OK && more) {
        status = c->applier.ops->sweep(c->applier.self, c->env->db, &stale,
                                       &after, &more, diag);
        if (status == STATUS_OK)
            status = db_flush(c->env->db, NULL, diag);
    }
    buffer_free(&after);
    return status;
}

enum status rebuild_empty(const struct applier *applier, struct db *db,
                          const char *name, struct diag *diag)
{
    struct failure failure;
    enum status status;
    int64_t tag = -1;

    if (applier->ops->reset == NULL)
        return STATUS_OK;
    status = applier->ops->reset(applier->self, db, &failure, diag);
    if (status == STATUS_FAILED)
        return diag_set(diag, STATUS_FAILED, "the reset of '%s' failed: %s",
                        name, failure.reason);
    if (status == STATUS_OK)
        status = db_flush(db, &tag, diag);
    if (applier_is_fault(status)) {
        const char *where = tag >= 0 ? applier->ops->where(applier->self, tag)
                                     : "";

        failure_set(&failure, false, "sql", "%s%s%s", where,
                    where[0] != '\0' ? ": " : "", diag->message);
        return diag_set(diag, STATUS_FAILED, "the reset of '%s' failed: %s",
                        name, failure.reason);
    }
    return status;
}

static enum status clear(struct consumer *c, enum sql_statement statement,
                         struct diag *diag)
{
    return db_write(c->env->db, DB_BIND(statement, db_string(c->row.id)), diag);
}

/* Chooses an epoch above that of every existing read model, including read
 * models left by an unsubscribed consumer of the same name. */
static enum status next_epoch(struct consumer *c, int64_t known, int64_t *epoch,
                              struct diag *diag)
{
    struct db_rows *rows;
    bool more = false;
    enum status status = db_query(
        c->env->db, SQL(EPOCHS_HIGHEST, db_string(c->name.name)), &rows, diag);

    *epoch = known + 1;
    if (status != STATUS_OK)
        return status;
    status = db_next(rows, &more, diag);
    if (status == STATUS_OK && more && !db_is_null(rows, 0) &&
        db_get_int64(rows, 0) >= *epoch)
        *epoch = db_get_int64(rows, 0) + 1;
    db_rows_close(rows);
    return status;
}

static enum status judge_archived(struct consumer *c,
                                  const struct rebuild_terms *terms,
                                  struct archived_rebuild *archived,
                                  struct diag *diag)
{
    const struct consumer *s = c->sources.first != NULL ? c->sources.first : c;

    while (s != NULL && strcmp(s->source, TOPIC_EVENT_STORE) != 0)
        s = s->sources.next;
    *archived = (struct archived_rebuild){
        .db = c->env->db,
        .names = c->env->names,
        .projection = c->name.name,
        .fingerprint = c->declaration.fingerprint,
        .table = c->options.stream_table,
        .table_changes = terms->change_table != NULL,
        .force = terms->force || c->options.passes_gaps,
    };
    if (s == NULL)
        return STATUS_OK;
    archived->filter = s->options.filter;
    archived->named = s->options.named_types;
    return archived_rebuild_judge(archived, true, diag);
}

static enum status reset_all(struct consumer *c,
                             const struct checkpoint_lock *lock,
                             const struct rebuild_terms *terms,
                             struct rebuild_result *result, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    const bool force = terms->force;
    const struct replay_skips skips = {env->db,      env->names,
                                       c->name.name, c->options.corrections,
                                       &env->topics, c->options.retracts};
    struct archived_rebuild archived;
    int64_t epoch, end;
    enum status status = check_history(c, force, diag);

    if (status == STATUS_OK)
        status = judge_archived(c, terms, &archived, diag);
    if (status == STATUS_OK)
        status = next_epoch(c, lock->epoch, &epoch, diag);
    if (status == STATUS_OK)
        status = reset_checkpoints(c, epoch, force, &end, diag);
    if (status == STATUS_OK)
        status = archived_rebuild_apply(&archived, c->row.id, epoch, diag);
    if (status == STATUS_OK)
        status = removed_sources_forget(env->db, c->row.id, c->sources.names,
                                        c->sources.count, epoch, diag);
    if (status != STATUS_OK)
        return status;
    result->changed = true;
    result->epoch = epoch;
    result->replay_through = end;
    /* the stored fingerprint is compared and replaced under the lock */
    status = registry_read(env->db, &c->name, &c->row, diag);
    if (status == STATUS_OK)
        status = code_note_clear(env->db, &c->row, diag);
    if (status == STATUS_OK)
        status = rebuild_empty(&c->applier, env->db, c->name.name, diag);
    if (status == STATUS_OK)
        status = clear(c, SQL_SKIPPED_CLEAR, diag);
    if (status == STATUS_OK)
        status = clear(c, SQL_UNDELIVERED_CLEAR, diag);
    if (status == STATUS_OK)
        status = replay_skips_start(&skips, c->row.id, c->sources.names,
                                    c->sources.count, terms->replay_skipped,
                                    diag);
    if (status == STATUS_OK && end == CHECKPOINT_NONE)
        status = drop_all(c, epoch, diag);
    if (status == STATUS_OK)
        status = registry_rebuilt(env->db, &c->row, epoch,
                                  clock_now(env->clock), diag);
    if (status == STATUS_OK && c->declaration.fingerprint != NULL)
        status = registry_fingerprint_rebuild(env->db, &c->row,
                                              c->declaration.fingerprint, diag);
    return status;
}

static enum status reset(struct consumer *c, const struct checkpoint_lock *lock,
                         struct rebuild_result *result, struct diag *diag)
{
    if (lock->state != CONSUMER_REBUILDING)
        return STATUS_OK;
    return reset_all(c, lock, &(struct rebuild_terms){.force = false}, result,
                     diag);
}

static enum status reset_held(struct consumer *c,
                              const struct checkpoint_lock *lock,
                              struct rebuild_result *result, struct diag *diag)
{
    if (lock->state != CONSUMER_HALTED ||
        lock->halt_reason != HALT_DECLARATION_CHANGED)
        return STATUS_OK;
    return reset_all(c, lock, &(struct rebuild_terms){.force = false}, result,
                     diag);
}

static enum status end_reset(struct consumer *c, enum status status,
                             struct diag *diag)
{
    c->applier.ops->end(c->applier.self);
    return status == STATUS_OK ? checkpoint_cache_reload(c, diag) : status;
}

enum status rebuild_reset_if_asked(struct consumer *c, bool *worked,
                                   struct diag *diag)
{
    struct rebuild_result result;
    bool held = c->declaration.asks_rebuild;
    enum status status;

    if (!held && c->row.state != CONSUMER_REBUILDING)
        return STATUS_OK;
    *worked = true;
    status = end_reset(c, locked(c, held ? reset_held : reset, &result, diag),
                       diag);
    c->declaration.asks_rebuild = held && status != STATUS_OK;
    return status;
}

/* --- the start ------------------------------------------------------------ */

/* Locks the consumer, and adds the checkpoints of new sources. */
static enum status lock_consumer(struct consumer *c,
                                 struct checkpoint_lock *lock,
                                 struct rebuild_result *result,
                                 struct diag *diag)
{
    const struct consumer_env *env = c->env;
    enum status status = registry_read(env->db, &c->name, &c->row, diag);

    if (status == STATUS_OK && !c->row.exists)
        return diag_set(diag, STATUS_REFUSED,
                        "%s '%s' is declared, but no host has run it yet, or "
                        "not since it was "
                        "unsubscribed",
                        c->name.type, c->name.name);
    if (status == STATUS_OK)
        status = checkpoint_lock_all(env->db, c->row.id, diag);
    for (size_t i = 0; status == STATUS_OK && i < c->sources.count; i++)
        status = registry_subscribe(env->db, &c->name, c->sources.names[i],
                                    env->partitions, env->ids,
                                    clock_now(env->clock), &c->row, diag);
    return status == STATUS_OK ? lock_result(c, lock, result, diag) : status;
}

/* Why the rebuild need not start, or NULL. */
static const char *needless(const struct consumer *c,
                            const struct checkpoint_lock *lock,
                            const struct rebuild_terms *terms)
{
    enum fingerprint_verdict verdict = fingerprint_compare(
                                           &c->row.fingerprint,
                                           c->declaration.fingerprint)
                                           .verdict;

    if (verdict != FINGERPRINT_EQUAL && verdict != FINGERPRINT_NEW)
        return NULL;
    if (terms->only_if_changed)
        return "was just reset by another process";
    /* A repeated rebuild request must not discard the work of a long replay. */
    if (terms->restart || terms->change_table != NULL ||
        lock->replay_through == CHECKPOINT_NONE)
        return NULL;
    if (lock->state == CONSUMER_PAUSED)
        return "is paused during a rebuild: resume it to finish the replay, or "
               "use --restart to start over";
    return lock->state == CONSUMER_RUNNING
               ? "is already replaying; use --restart to start over"
               : NULL;
}

/* Halts the consumer before its table is changed. On databases where DDL
 * commits implicitly, this halt is committed first. No declaration matches the
 * stored shape, so only another rebuild can end the halt after a crash. */
static enum status hold(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct fingerprint unfinished = *c->declaration.fingerprint;
    struct stored_fingerprint next = c->row.fingerprint;
    enum status status = registry_set_state(env->db, &c->row, CONSUMER_HALTED,
                                            HALT_DECLARATION_CHANGED,
                                            clock_now(env->clock), diag);

    strcpy(unfinished.part[FINGERPRINT_SHAPE], "unfinished");
    if (status != STATUS_OK)
        return status;
    fingerprint_accept(&next, &unfinished);
    return registry_fingerprint_set(env->db, &c->row, &next, diag);
}

/* Undoes `hold`, unless another process has changed the row. */
static enum status release(struct consumer *c,
                           const struct consumer_row *before, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct consumer_row held = c->row;
    enum status status = checkpoint_lock_all(env->db, before->id, diag);

    if (status == STATUS_OK)
        status = registry_fingerprint_set(env->db, &held, &before->fingerprint,
                                          diag);
    if (status != STATUS_OK)
        return status;
    return registry_set_state(env->db, before, before->state,
                              before->halt_reason, before->state_since, diag);
}

static enum status change_table(struct consumer *c,
                                const struct rebuild_terms *terms,
                                struct diag *diag)
{
    struct db *db = c->env->db;
    const struct consumer_row before = c->row;
    struct diag ignored;
    bool changed = false;
    enum status status;

    if ((db_abilities(db) & DB_CAN_UNDO_DDL) != 0)
        return terms->change_table(terms->arg, &changed, diag);
    status = hold(c, diag);
    if (status == STATUS_OK)
        status = terms->change_table(terms->arg, &changed, diag);
    if (status == STATUS_OK)
        return release(c, &before, diag);
    db_rollback(db);
    if (!changed && (status == STATUS_REFUSED || status == STATUS_CONFLICT) &&
        db_begin(db, &ignored) == STATUS_OK &&
        release(c, &before, &ignored) == STATUS_OK)
        (void)!db_commit(db, NULL, &ignored);
    return status;
}

enum status rebuild_start(struct consumer *c, const struct rebuild_terms *terms,
                          struct rebuild_result *result, struct diag *diag)
{
    struct db *db = c->env->db;
    struct checkpoint_lock lock = {.epoch = 0};
    enum status status = terms->change_table != NULL ? db_begin_schema(db, diag)
                                                     : db_begin(db, diag);

    if (status == STATUS_OK)
        status = lock_consumer(c, &lock, result, diag);
    if (status == STATUS_OK)
        result->unchanged = needless(c, &lock, terms);
    if (status != STATUS_OK || result->unchanged != NULL) {
        db_rollback(db);
        return status;
    }
    if (terms->change_table != NULL)
        status = change_table(c, terms, diag);
    if (status == STATUS_OK)
        status = move(c, &lock, OPERATOR_REBUILD, result, diag);
    if (status == STATUS_OK)
        status = reset_all(c, &lock, terms, result, diag);
    status = db_end(db, status, diag);
    return end_reset(c, status, diag);
}

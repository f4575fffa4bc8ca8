/*
 * Compares a consumer's progress with its topic's start, which is the position
 * up to which messages were deleted.
 *
 * Invariant: a consumer never passes deleted, unread messages silently. It
 * halts or is marked as incomplete. The cached positions only suggest a gap;
 * the decision is made with all checkpoints of the source locked.
 *
 * Example: a projection is paused at 300, and retention deletes up to 500. The
 * next page would begin at 501 and look normal, but the totals would be wrong.
 * The projection halts with MISSING_HISTORY instead. If the locked checkpoints
 * differ from the cache, another process has acted first, and this one only
 * reloads. Archived streams that a replay needs count as a gap too.
 */
#include "engine/step/gap.h"

#include "engine/batch/pending_commit.h"
#include "engine/rows/archived_replay.h"
#include "engine/step/checkpoint_cache.h"
#include "sql_statements.h"
#include "store/source/source.h"

/* A store with archives still has events below its start, which an incomplete
 * consumer reads. */
bool gap_is_met(const struct consumer *c, int64_t start)
{
    for (int p = 0; start > c->replay.accepted_start &&
                    p < c->checkpoints.reached.partitions;
         p++)
        if (leases_hold(&c->leases, p) &&
            c->checkpoints.reached.position[p] < start)
            return true;
    return c->replay.lacks_archived;
}

static enum status halt(struct consumer *c, struct diag *diag)
{
    return registry_set_state(c->env->db, &c->row, CONSUMER_HALTED,
                              HALT_MISSING_HISTORY, clock_now(c->env->clock),
                              diag);
}

static enum status pass(struct consumer *c, int64_t start, struct diag *diag)
{
    const struct db_value params[] = {db_string(c->row.id),
                                      db_string(c->source), db_integer(start)};

    if (source_is_event_store(c->topic))
        return archived_replay_flag(c->env->db, c->row.id, c->source, start,
                                    diag);
    return db_write(c->env->db, DB_BIND_ALL(SQL_CHECKPOINT_ACCEPT_GAP, params),
                    diag);
}

static void log_gap(const struct consumer *c, int64_t start)
{
    const struct log_about about = {
        .consumer = c->name.name,
        .topic = c->source,
        .position = start,
    };

    if (c->options.passes_gaps)
        log_write(c->env->log, LOG_WARN, &about,
                  "unread messages up to position %lld were deleted from the "
                  "topic: continuing after them, marked as incomplete",
                  (long long)start);
    else
        log_write(c->env->log, LOG_ERROR, &about,
                  "halted with MISSING_HISTORY: unread messages up to position "
                  "%lld were deleted from the topic; restore the topic, or run "
                  "`moontide resume %s --accept` to continue without them",
                  (long long)start, c->name.name);
}

static void log_archived(const struct consumer *c, const struct buffer *files)
{
    const struct log_about about = {.consumer = c->name.name,
                                    .topic = c->source};
    struct diag diag;

    if (c->options.passes_gaps) {
        log_write(c->env->log, LOG_WARN, &about,
                  "continuing without the archived streams, marked as "
                  "incomplete");
        return;
    }
    if (files->len > 0) {
        (void)archived_streams_refuse(files, &diag,
                                      "halted with MISSING_HISTORY");
    } else {
        (void)source_refuse_archived(c->topic, c->name.name, "continue", &diag);
        (void)diag_wrap(&diag, "halted with MISSING_HISTORY");
    }
    log_write(c->env->log, LOG_ERROR, &about,
              "%s, or do without them; then run `moontide resume %s --accept`",
              diag.message, c->name.name);
}

/* The files may have been restored since the checkpoints were read. */
static enum status handle_archived(struct consumer *c, bool *handled,
                                   struct buffer *files, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    int64_t through;
    enum status status = archived_replay_read(
        env->db, c->row.id, &c->options.filter, &through, handled, files, diag);

    if (status != STATUS_OK || !*handled)
        return status;
    return c->options.passes_gaps
               ? archived_replay_flag(env->db, c->row.id, TOPIC_EVENT_STORE,
                                      through, diag)
               : halt(c, diag);
}

/* Halts the consumer or skips the gap, for all partitions, including those of
 * other processes. */
static enum status halt_or_pass(struct consumer *c, int64_t start,
                                bool *handled, struct buffer *files,
                                struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct checkpoint_lock lock = {.epoch = 0};
    struct checkpoints stored;
    enum status status;

    checkpoints_init(&stored, c->checkpoints.stored.partitions);
    status = checkpoint_lock(env->db, c->row.id, c->source, &stored, &lock,
                             diag);
    /* If the state, epoch or checkpoints differ, another process has handled
     * the gap or changed the consumer. */
    *handled = status == STATUS_OK && lock.state == CONSUMER_RUNNING &&
               lock.epoch == c->row.epoch && consumer_is_at(c, &stored);
    checkpoints_free(&stored);
    if (!*handled)
        return status;
    if (c->replay.lacks_archived)
        return handle_archived(c, handled, files, diag);
    return c->options.passes_gaps ? pass(c, start, diag) : halt(c, diag);
}

enum status gap_handle(struct consumer *c, int64_t start, struct diag *diag)
{
    struct buffer files = BUFFER_EMPTY;
    bool handled = false, undone;
    enum status status = pending_commit_wait(c->env->pending_commit, &undone,
                                             diag);

    if (status == STATUS_OK)
        status = db_begin(c->env->db, diag);
    if (status != STATUS_OK)
        return status;
    status = halt_or_pass(c, start, &handled, &files, diag);
    if (status == STATUS_OK && handled)
        status = db_commit(c->env->db, NULL, diag);
    db_rollback(c->env->db);
    if (status == STATUS_OK && handled &&
        (files.len > 0 || source_is_event_store(c->topic)))
        log_archived(c, &files);
    else if (status == STATUS_OK && handled)
        log_gap(c, start);
    buffer_free(&files);
    return status == STATUS_OK ? checkpoint_cache_reload(c, diag) : status;
}

/*
 * Deletes the read models of older epochs in batches, and appends the changed
 * states to the topic. It then clears `replay_through`. A restart continues.
 *
 * Invariant: nothing is deleted until the stored checkpoints of all sources and
 * partitions have reached the end of this replay. Each batch checks that with
 * all checkpoints locked. `replay.swept` advances only after a batch commits.
 *
 * Example: a replay in epoch 2 ends at 900. One worker is there, and waits for
 * another at 640. Deleting now would remove A-7, whose first event is at 700,
 * although the replay will recreate it. Once both are at 900, a read model that
 * is still in epoch 1 is obsolete. A replay that lacked history keeps such read
 * models, because they may be the only copy; see `sweep`.
 */
#include "engine/step/rebuild_finish.h"

#include "base/sizes.h"
#include "engine/core/sources.h"
#include "engine/step/checkpoint_cache.h"
#include "engine/step/rebuild.h"
#include "store/topic/models/compaction.h"

/* How often a process that has finished its part of a replay polls the progress
 * of the other processes. */
#define FINISH_PAUSE_US (CLOCK_SECOND / 10)

/* Sets *read if the stored checkpoints of all sources and partitions have
 * reached the end of this replay. Otherwise, another process is still
 * replaying, has finished the replay, or has started a new one. */
static enum status all_have_read(const struct consumer *c,
                                 const struct checkpoint_lock *lock,
                                 struct sources_replay *replay, bool *read,
                                 struct diag *diag)
{
    enum status status = sources_read_replay(c, replay, diag);

    *read = status == STATUS_OK && lock->state == CONSUMER_RUNNING &&
            lock->epoch == c->row.epoch &&
            lock->replay_through == c->replay.through &&
            replay->done == replay->through;
    return status;
}

static enum status sweep(struct consumer *c, struct buffer *after,
                         bool *publishes, bool *more, struct diag *diag)
{
    struct applier_stale stale = {
        .epoch = c->row.epoch,
        .silent = true,
        .limit = SIZE(REBUILD_SWEEP_ROWS),
    };
    enum status status;

    *more = false;
    if (c->applier.ops->sweep == NULL)
        return STATUS_OK;
    if (*publishes)
        return c->applier.ops->publish(c->applier.self, c->env->db, after, more,
                                       diag);
    /* Read models built from deleted history cannot be recreated, so they are
     * kept. Only those of keys with undelivered messages are deleted. The old
     * read model already includes such a message, so the retry must start from
     * an empty one. */
    if (c->replay.incomplete) {
        stale.held_by = c->row.id;
        stale.source = c->sources.count > 1 ? NULL : c->source;
    }
    status = c->applier.ops->sweep(c->applier.self, c->env->db, &stale, after,
                                   more, diag);
    *publishes = !*more;
    if (*publishes)
        buffer_clear(after);
    *more = true;
    return status;
}

/* Deletes one batch of old read models, or ends the replay. Locking all
 * partitions excludes running batches, and serializes the processes that reach
 * the end together. */
static enum status finish(struct consumer *c, struct buffer *after,
                          bool *publishes, bool *read, bool *more,
                          struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct checkpoint_lock lock = {.epoch = 0};
    struct checkpoints stored;
    struct sources_replay replay;
    enum status status;

    *read = *more = false;
    checkpoints_init(&stored, c->checkpoints.stored.partitions);
    status = rebuild_lock(c, &stored, &lock, diag);
    if (status == STATUS_OK)
        status = all_have_read(c, &lock, &replay, read, diag);
    checkpoints_free(&stored);
    if (!*read)
        return status;
    /* Another process may have skipped a gap. */
    c->replay.incomplete = replay.incomplete;
    status = sweep(c, after, publishes, more, diag);
    if (status == STATUS_OK && !*more &&
        fingerprint_was_replaced(&c->row.fingerprint))
        status = compaction_expire_tombstones(env->db, env->names, c->name.name,
                                              diag);
    for (size_t i = 0; status == STATUS_OK && !*more && i < c->sources.count;
         i++)
        status = checkpoint_replayed(env->db, c->row.id, c->sources.names[i],
                                     diag);
    return status;
}

/* Periodically checks whether the other processes have finished replaying.
 * Reloads the checkpoint cache if one of them has ended or restarted the
 * replay. */
static enum status await_others(struct consumer *c, bool *read,
                                struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct checkpoint_lock lock = {.epoch = 0};
    struct checkpoints stored;
    struct sources_replay replay;
    enum status status;

    *read = c->sources.count == 1 && leases_hold_all(&c->leases);
    if (*read || consumer_time(env) < c->replay.finish_at)
        return STATUS_OK;
    checkpoints_init(&stored, c->checkpoints.stored.partitions);
    status = db_begin(env->db, diag);
    if (status == STATUS_OK)
        status = checkpoint_read(env->db, c->row.id, c->source, &stored, &lock,
                                 diag);
    if (status == STATUS_OK)
        status = all_have_read(c, &lock, &replay, read, diag);
    db_rollback(env->db);
    checkpoints_free(&stored);
    if (status != STATUS_OK || *read)
        return status;
    if (lock.epoch != c->row.epoch || lock.replay_through != c->replay.through)
        return checkpoint_cache_reload(c, diag);
    c->replay.finish_at = consumer_time(env) + FINISH_PAUSE_US;
    return STATUS_OK;
}

static enum status finish_step(struct consumer *c, bool *more,
                               struct diag *diag)
{
    struct buffer after = BUFFER_EMPTY;
    bool read = false, publishes = c->replay.publishes;
    enum status status = db_begin(c->env->db, diag);

    if (status != STATUS_OK)
        return status;
    buffer_append_text(&after, buffer_text(&c->replay.swept));
    status = finish(c, &after, &publishes, &read, more, diag);
    if (status == STATUS_OK && read)
        status = db_commit(c->env->db, NULL, diag);
    db_rollback(c->env->db);
    c->applier.ops->end(c->applier.self);
    if (status == STATUS_OK) {
        buffer_clear(&c->replay.swept);
        buffer_append_text(&c->replay.swept, buffer_text(&after));
        c->replay.publishes = publishes && *more;
    }
    buffer_free(&after);
    if (status != STATUS_OK)
        return status;
    if (!read) {
        *more = true;
        return checkpoint_cache_reload(c, diag);
    }
    return STATUS_OK;
}

enum status rebuild_finish(struct consumer *c, bool *worked, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    bool read, more;
    enum status status = checkpoint_cache_save(c, diag);

    *worked = false;
    if (status != STATUS_OK || c->row.state != CONSUMER_RUNNING ||
        !consumer_has_replayed(c))
        return status;
    status = await_others(c, &read, diag);
    if (status != STATUS_OK || !read)
        return status;
    *worked = true;
    status = finish_step(c, &more, diag);
    if (status != STATUS_OK || more)
        return status;
    for (struct consumer *s = c->sources.first != NULL ? c->sources.first : c;
         s != NULL; s = s->sources.next)
        s->replay.through = CHECKPOINT_NONE;
    buffer_clear(&c->replay.swept);
    log_write(env->log, LOG_INFO,
              &(struct log_about){.consumer = c->name.name, .topic = c->source},
              "rebuilt, epoch %lld", (long long)c->row.epoch);
    return STATUS_OK;
}

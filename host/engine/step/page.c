#include "engine/step/page.h"

#include "engine/batch/blocked.h"
#include "engine/batch/pending_commit.h"
#include "engine/recovery/recovery.h"
#include "engine/recovery/recovery_page.h"
#include "engine/step/group.h"
#include "engine/step/page_batch.h"

/* The body of the transaction: applies the messages, and queues the new
 * checkpoints and the query for the next page. */
static enum status run_locked(struct consumer *c, void *arg,
                              struct transaction_pass *pass, struct diag *diag)
{
    struct page_batch *page = arg;
    enum status status;

    page->pass = pass;
    status = page_batch_begin(page, diag);
    if (status == STATUS_OK)
        status = page_batch_apply(page, diag);
    pass->count = c->page.count;
    if (status != STATUS_OK || pass->repeat)
        return status;
    status = checkpoint_advance(c->env->db, c->row.id, c->source,
                                page->poll->partitions, page->poll->npartitions,
                                page->through, diag);
    if (status == STATUS_OK)
        poll_announce(c, page->poll, page->through);
    return status;
}

/* Applies the page in a transaction that reads the checkpoints first. */
static enum status page_apply_locked(struct consumer *c,
                                     const struct poll *poll, bool per_unit,
                                     struct diag *diag)
{
    struct page_batch page = {.consumer = c, .poll = poll, .locked = true};
    struct transaction t = {.run = run_locked,
                            .arg = &page,
                            .per_unit = per_unit,
                            .only = poll->narrowed ? poll : NULL,
                            .conflicts = &c->batch.conflicts};
    enum status status;

    c->batch.per_unit = false;
    status = transaction_run(c, &t, diag);
    if (t.outcome == TRANSACTION_COMMITTED) {
        page_committed(c, poll, page.through);
        c->batch.may_pipeline &= !t.pass.lock.skipped;
    } else if (t.outcome == TRANSACTION_SPLIT) {
        c->batch.one_by_one = t.pass.count;
    }
    return status;
}

/* Applies a page whose messages may have crashed a host. Each attempt is stored
 * before it is made, so that a further crash counts. With one message per
 * transaction, each commit also stores the attempt of the next message. */
static enum status page_recover(struct consumer *c, const struct poll *poll,
                                struct diag *diag)
{
    struct poll here = *poll;
    bool go;
    enum status status = recovery_begin_page(c, &here, &go, diag);

    while (status == STATUS_OK && go) {
        status = page_apply_locked(c, &here, c->batch.per_unit, diag);
        here.after = c->page.through;
        if (status == STATUS_OK)
            status = recovery_next(c, &here, &go, diag);
    }
    c->recovery.counted.with_batch = false;
    c->recovery.counted.next = NULL;
    return status;
}

/* The fast way: sends the writes and COMMIT without reading the checkpoints
 * first, and lets the server verify them (engine/step/group.h). If that fails,
 * *done is false, and page_apply_locked repeats the page. */
static enum status page_apply_pipelined(struct consumer *c,
                                        const struct poll *poll, bool *done,
                                        struct diag *diag)
{
    struct group_member member = {c, *poll, .applies = true};
    struct group group = {&member, 1, .wait = blocked_wait(c),
                          .pipelined = true};
    enum status status = group_run(&group, diag);

    *done = true;
    if (group.outdated || (status == STATUS_OK && !group.repeat))
        return status;
    if (status == STATUS_LOST && c->batch.conflicts == 0)
        /* Count the first lost connection here; only the locked path counts
         * further ones. */
        c->batch.conflicts = 1;
    if (status != STATUS_OK && status != STATUS_CONFLICT &&
        !applier_is_fault(status))
        return status;
    blocked_suspect(c, status, diag);
    c->batch.per_unit = status != STATUS_CONFLICT;
    *done = false;
    return STATUS_OK;
}

enum status page_apply(struct consumer *c, const struct poll *poll,
                       struct diag *diag)
{
    enum status status = STATUS_OK;
    bool done = false;

    /* An empty page of a table source has positions that may still commit. They
     * are stored with the checkpoints. */
    if (c->page.count == 0)
        return page_apply_locked(c, poll, false, diag);
    if (recovery_is_of(c, poll))
        return page_recover(c, poll, diag);
    if (pending_commit_allowed(c, poll))
        status = page_apply_pipelined(c, poll, &done, diag);
    return done ? status : page_apply_locked(c, poll, c->batch.per_unit, diag);
}

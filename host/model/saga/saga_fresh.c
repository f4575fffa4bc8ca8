#include "model/saga/saga_fresh.h"

#include "base/json_member.h"
#include "model/saga/saga_round.h"
#include "sql_statements.h"
#include "store/topic/topic_lookup.h"

#define ORIGIN "built_from"

/* The first column of saga_step_staged. */
enum staged { STAGED_GONE, STAGED_UNSENT, STAGED_RESENDING };

static bool is_published(const struct saga_steps *steps,
                         const struct saga_step_row *row)
{
    const struct saga_step_message *message = saga_steps_declared(steps, row);

    return !saga_round_is_call(
               saga_round_find(steps, saga_step_message_id(row))) &&
           (message == NULL || message->aggregate.data == NULL);
}

struct reading {
    struct saga_fresh_former *former;
    enum staged staged;
};

static enum status take_former(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct reading *r = arg;

    (void)diag;
    r->staged = (enum staged)db_get_int64(row, 0);
    r->former->has_cause = !db_is_null(row, 1);
    if (r->former->has_cause)
        r->former->cause = db_get_uuid(row, 1);
    return STATUS_OK;
}

enum status saga_fresh_inspect(struct db *db, const struct saga_steps *steps,
                               struct saga_fresh_former *former,
                               struct diag *diag)
{
    const struct saga_step_row *row = saga_steps_awaited(steps);
    const struct uuid *id = saga_step_message_id(row);
    const struct saga_round *round = saga_round_find(steps, id);
    const int sends = row->has_compensation_id ? row->compensation_sends
                                               : row->sends;
    struct reading reading = {former, STAGED_GONE};
    enum status status;

    /* A local command that is still awaited was rejected. */
    *former = (struct saga_fresh_former){
        .may_have_run = saga_round_is_call(round) && round->unanswered > 0};
    if (sends == 0 || !is_published(steps, row))
        return STATUS_OK;
    status = db_rows_each(db, SQL(SAGA_STEP_STAGED, db_uuid(*id)), take_former,
                          &reading, diag);
    /* A retriable step keeps the reason of a failure until its next send. */
    former->in_outbox = row->state != SAGA_STEP_OVERDUE ||
                        row->reason.data == NULL ||
                        reading.staged != STAGED_GONE;
    /* A resend erases the traces of earlier attempts. */
    former->may_have_run = former->in_outbox &&
                           (reading.staged != STAGED_UNSENT || sends > 1);
    return status;
}

enum status saga_fresh_note_spare(struct db *db, struct saga_steps *steps,
                                  struct diag *diag)
{
    const struct saga_step_row *row = saga_steps_awaited(steps);
    struct saga_fresh_former former;
    enum status status;

    if (row == NULL || row->round == 1 || row->has_compensation_id)
        return STATUS_OK;
    status = saga_fresh_inspect(db, steps, &former, diag);
    if (status == STATUS_OK && former.in_outbox && former.may_have_run)
        saga_round_mark_sent(steps, row);
    return status;
}

enum status saga_fresh_withdraw(struct db *db, const struct saga_steps *steps,
                                int64_t tag, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < steps->nrows; i++) {
        const struct saga_step_row *row = &steps->rows[i];

        if (row->state == SAGA_STEP_REPLACED && row->changed &&
            is_published(steps, row))
            status = db_queue(
                db,
                SQL(SAGA_STEP_WITHDRAW, db_uuid(*saga_step_message_id(row))),
                DB_ANY_ROWS, tag, diag);
    }
    return status;
}

struct text saga_fresh_origin(struct arena *arena, struct text metadata)
{
    const struct text kept = outgoing_member(arena, metadata, ORIGIN);

    return kept.data != NULL ? kept
                             : outgoing_member(arena, metadata, "causation_id");
}

struct text saga_fresh_keep_origin(struct arena *arena, struct text metadata,
                                   struct text origin)
{
    struct buffer out = BUFFER_EMPTY;
    bool first = false;

    if (origin.data == NULL)
        return metadata;
    buffer_append(&out, metadata.data, metadata.len - 1);
    json_member_text(&out, &first, ORIGIN, origin);
    buffer_append_char(&out, '}');
    metadata = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return metadata;
}

enum status saga_fresh_find(struct saga_batch *b, const struct uuid *id,
                            struct event_page *page, struct handler_call *call,
                            struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && page->count == 0 &&
                       i < b->options.declaration->nsources;
         i++) {
        const struct declaration *d = declaration_source(b->options.declaration,
                                                         i);
        const struct event_filter filter = declaration_filter(d);
        struct topic *topic = topics_find(b->options.topics, d->source);

        if (topic != NULL)
            status = topic_lookup(topic, b->options.db, &filter, id, page,
                                  diag);
        if (status == STATUS_OK && page->count > 0) {
            call->declaration = d;
            call->message = page->messages;
        }
    }
    return status;
}

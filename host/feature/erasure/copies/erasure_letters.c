#include "feature/erasure/copies/erasure_letters.h"

#include "engine/rows/failure.h"
#include "engine/rows/message_copy.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"

struct letter_row {
    struct uuid id;
    struct text consumer, copy, class;
};

struct letters {
    struct erasure_work *work;
    struct letter_row *rows;
    size_t count;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct letters *l = arg;

    (void)diag;
    l->rows = arena_grow(&l->work->arena, l->rows, l->count, sizeof(*l->rows));
    l->rows[l->count++] = (struct letter_row){
        db_get_uuid(row, 0), erasure_work_text(l->work, row, 1),
        erasure_work_text(l->work, row, 2), erasure_work_text(l->work, row, 3)};
    return STATUS_OK;
}

/* Computes the erased form of a copy. The copy of a source's event, or of one
 * that retention has deleted, has no change in `topic`. */
static struct erasure_change change_of(struct erasure_work *work,
                                       const struct erasure_topic *topic,
                                       const struct message *copy)
{
    const struct erasure_change *known = erasure_work_at(topic, copy->position);
    struct erasure_change change = {*copy, *copy, false};
    struct diag ignored;
    bool concerns;

    if (known != NULL) {
        change.after.payload = known->after.payload;
        change.after.metadata = known->after.metadata;
    } else if (event_rewrite(work->app->script, work->subject, copy,
                             &change.after, &concerns, work->values,
                             &ignored) != STATUS_OK) {
        change.after = *copy;
    }
    return change;
}

static enum status rewrite_row(struct erasure_work *work,
                               const struct erasure_topic *topic,
                               const struct letter_row *row, struct diag *diag)
{
    const char *table = work->app->settings->names.table[TABLE_UNDELIVERED];
    struct buffer text = BUFFER_EMPTY;
    struct erasure_change change;
    struct message copy;
    enum status status;

    if (message_copy_read(row->copy, &work->arena, &copy, diag) != STATUS_OK)
        return STATUS_OK; /* the final search reports a damaged copy */
    change = change_of(work, topic, &copy);
    if (!erasure_work_differs(&change))
        return STATUS_OK;
    erasure_work_erased(work, "undelivered", table, row->consumer.data, 1);
    if (work->order->dry_run)
        erasure_work_account_for(work, typed_store_id(&work->arena, &row->id));
    message_copy_write(&change.after, &text);
    status = erasure_work_update(work, table, "id", row->id, "message_copy",
                                 buffer_text(&text), diag);
    /* A reason may quote the message in any form, so only its class stays. */
    if (status == STATUS_OK && row->class.data != NULL &&
        !failure_class_is(row->class.data, "revision")) {
        buffer_clear(&text);
        buffer_printf(&text, "%.*s: (erased; retry to see the error)",
                      (int)failure_class_stem(row->class.data),
                      row->class.data);
        status = erasure_work_update(work, table, "id", row->id,
                                     "failure_reason", buffer_text(&text),
                                     diag);
    }
    buffer_free(&text);
    return status;
}

static enum status rewrite_topic(struct erasure_work *work,
                                 const struct erasure_topic *topic,
                                 struct diag *diag)
{
    struct application *app = work->app;
    const struct erasure_subject *subject = work->subject;
    const bool searches = work->takes_new &&
                          (strcmp(topic->name, TOPIC_EVENT_CAPTURE) == 0 ||
                           topic_table_source(topic->name) != NULL);
    int64_t *positions = arena_alloc(&work->arena,
                                     topic->count * sizeof(*positions) + 1);
    const struct db_value params[] = {
        db_string(topic->name), db_integers(positions, topic->count),
        db_texts(subject->parts, searches ? subject->nparts : 0)};
    struct letters l = {.work = work};
    enum status status;

    if (topic->count == 0 && !searches)
        return STATUS_OK;
    for (size_t i = 0; i < topic->count; i++)
        positions[i] = topic->changes[i].before.position;
    status = db_rows_each(app->db, DB_BIND_ALL(SQL_ERASURE_LETTERS, params),
                          take_row, &l, diag);
    for (size_t i = 0; status == STATUS_OK && i < l.count; i++)
        status = rewrite_row(work, topic, &l.rows[i], diag);
    return status;
}

enum status erasure_letters_rewrite(struct erasure_work *work,
                                    struct diag *diag)
{
    enum status status = STATUS_OK;

    for (const struct erasure_topic *topic = work->topics;
         status == STATUS_OK && topic != NULL; topic = topic->next)
        status = rewrite_topic(work, topic, diag);
    return status;
}

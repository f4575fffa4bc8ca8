#include "feature/erasure/copies/erasure_commands.h"

#include "model/aggregate/command_results.h"
#include "sql_statements.h"

#define ERASED_REJECTION "{\"rejected\":{\"reason\":\"(erased)\"}}"

/* A number is often the id of unrelated aggregates too, so it names only the
 * types that have an event of the subject. */
static struct db_value own_types(struct erasure_work *work, struct text subject)
{
    const struct erasure_topic *topic = erasure_work_topic(work,
                                                           TOPIC_EVENT_STORE);
    struct text *types = arena_alloc(&work->arena,
                                     topic->count * sizeof(*types) + 1);
    size_t ntypes = 0;

    for (size_t i = 0; i < topic->count; i++)
        if (text_equal(topic->changes[i].before.aggregate_id, subject))
            types[ntypes++] = topic->changes[i].before.aggregate_type;
    return db_texts(types, ntypes);
}

/* A rejected command may quote data that never reached an event. */
static enum status redact_rejections(struct erasure_work *work,
                                     struct text subject, struct diag *diag)
{
    struct application *app = work->app;
    int64_t count = 0;
    const enum status status = db_execute(
        app->db,
        SQL(ERASURE_REJECTIONS, db_text_value(subject),
            db_string(ERASED_REJECTION), own_types(work, subject),
            db_integer(!erasure_work_is_number(subject))),
        &count, diag);

    erasure_work_erased(work, "command-results",
                        app->settings->names.table[TABLE_COMMAND_RESULTS], NULL,
                        count);
    return status;
}

/* A digest cannot be searched, so every digest that may cover the subject's
 * data is deleted. */
static enum status delete_digests(struct erasure_work *work,
                                  struct text subject, struct diag *diag)
{
    struct application *app = work->app;
    const char *table = app->settings->names.table[TABLE_COMMAND_RESULTS];
    const struct erasure_topic *topic = erasure_work_topic(work,
                                                           TOPIC_EVENT_STORE);
    struct text *events = arena_alloc(&work->arena,
                                      topic->count * sizeof(*events) + 1);
    struct buffer event = BUFFER_EMPTY;
    int64_t count = 0;
    enum status status;

    for (size_t i = 0; i < topic->count; i++) {
        const struct message *message = &topic->changes[i].before;

        buffer_clear(&event);
        command_result_print_event(message->aggregate_type,
                                   message->aggregate_id, message->sequence,
                                   &event);
        events[i] = arena_copy(&work->arena, buffer_text(&event));
    }
    buffer_free(&event);
    status = db_execute(app->db,
                        SQL(ERASURE_DIGESTS, db_text_value(subject),
                            db_texts(events, topic->count),
                            own_types(work, subject),
                            db_integer(!erasure_work_is_number(subject))),
                        &count, diag);
    erasure_work_erased(work, "command-digests", table, NULL, count);
    return status;
}

enum status erasure_commands_erase(struct erasure_work *work, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; i < work->subject->nspellings; i++) {
        const struct text subject = work->subject->spellings[i];

        if (status == STATUS_OK && work->takes_new)
            status = redact_rejections(work, subject, diag);
        if (status == STATUS_OK && (work->takes_new || work->fresh > 0))
            status = delete_digests(work, subject, diag);
    }
    return status;
}

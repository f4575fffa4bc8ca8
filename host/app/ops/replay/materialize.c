#include "app/ops/replay/materialize.h"

#include "app/archived_reads.h"
#include "app/ops/replay/field_columns.h"
#include "app/rebuild/rebuild_skips.h"
#include "base/hash.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "engine/rows/registry.h"
#include "engine/rows/skipped.h"
#include "model/projection/read_model.h"
#include "sql_statements.h"
#include "store/topic/event_page.h"
#include "store/topic/read_model_topic.h"
#include "store/topic/topic_mark.h"

#include <stdarg.h>

#define SLOT 0 /* slot of the only read model */

struct materializer {
    struct application *app;
    const struct materialize_request *request;
    const struct declaration *declaration;
    struct handler handler;
    struct materialized *result;
    int partition;
    struct skips skips;
    bool replaying; /* a rebuild is in progress */
    int64_t incomplete;
    /* the state that is being computed */
    struct buffer state;   /* kept between pages; valid if `present` */
    struct buffer columns; /* the field columns of `state` */
    bool present;
    bool loaded; /* the slot holds `state` */
    bool found;  /* the current message has the key */
    struct event_page page;
};

static PRINTF_LIKE(2, 3) const
    char *clause(struct materializer *m, const char *format, ...)
{
    struct buffer text = BUFFER_EMPTY;
    const char *copy;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&text, format, args);
    va_end(args);
    copy = arena_string(&m->result->arena, buffer_text(&text));
    buffer_free(&text);
    return copy;
}

/* --- the stored state ----------------------------------------------------- */

static enum status take_stored(void *arg, const struct db_value *key,
                               const struct db_value *state,
                               struct text columns, struct diag *diag)
{
    struct materialized *result = arg;

    (void)key;
    if (state->type != DB_TEXT)
        return diag_set(diag, STATUS_FAILED, "the stored state is not text");
    result->stored = (struct state_diff_row){
        arena_copy(&result->arena, state->as.text),
        arena_copy(&result->arena, columns)};
    return STATUS_OK;
}

static enum status take_progress(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct materializer *m = arg;

    (void)diag;
    if (!text_equal(db_get_text(row, 1), text_of(m->declaration->source)) ||
        db_get_int64(row, 2) != m->partition)
        return STATUS_OK;
    if (!db_is_null(row, 3))
        m->result->stored_position = db_get_int64(row, 3);
    m->replaying = !db_is_null(row, 4);
    if (!db_is_null(row, 5))
        m->incomplete = db_get_int64(row, 5);
    return STATUS_OK;
}

static enum status read_undelivered(struct materializer *m, const char *id,
                                    struct diag *diag)
{
    int64_t count = 0;
    bool found;
    enum status status = db_query_int64(m->app->db,
                                        SQL(UNDELIVERED_OF_KEY, db_string(id),
                                            db_string(m->declaration->source),
                                            db_text_value(m->request->key),
                                            db_integer(m->partition)),
                                        &count, &found, diag);

    if (status == STATUS_OK && count > 0)
        m->result->incomparable = clause(
            m, "%lld of its messages could not be delivered yet",
            (long long)count);
    return status;
}

static enum status read_row(struct materializer *m, const char *id,
                            struct diag *diag)
{
    struct application *app = m->app;
    const char *key = arena_string(&m->result->arena, m->request->key);
    enum status status = db_rows_each(
        app->db, SQL(STATUS_PROGRESS, db_string(id)), take_progress, m, diag);

    if (status == STATUS_OK)
        status = rebuild_skips_read(app, m->declaration, &m->skips, diag);
    if (status == STATUS_OK)
        status = read_undelivered(m, id, diag);
    if (status == STATUS_OK)
        status = field_columns_each(app->db, m->declaration, key, take_stored,
                                    m->result, diag);
    return status;
}

/* Reads everything from one snapshot. */
static enum status read_stored(struct materializer *m, struct diag *diag)
{
    struct application *app = m->app;
    const struct consumer_name name = {
        declaration_consumer_type(m->declaration), m->declaration->name};
    struct consumer_row row = {.exists = false};
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &row, diag);
    if (status == STATUS_OK && row.exists)
        status = read_row(m, row.id, diag);
    db_rollback(app->db);
    if (status != STATUS_OK)
        return read_model_explain(app->db, m->declaration, row.exists, status,
                                  diag);
    if (!row.exists)
        m->result->incomparable =
            "no host has run the projection yet, or not since it was "
            "unsubscribed";
    else if (m->replaying || row.state == CONSUMER_REBUILDING)
        m->result->incomparable = "the projection is being rebuilt";
    return STATUS_OK;
}

/* --- computing the state -------------------------------------------------- */

static enum status report_failure(const struct message *message,
                                  const char *what,
                                  const struct failure *failure,
                                  enum status status, struct diag *diag)
{
    if (status != STATUS_FAILED)
        return status;
    return diag_set(diag, STATUS_FAILED, "the message at position %lld %s: %s",
                    (long long)message->position, what, failure->reason);
}

static void take_key(void *arg, struct text key)
{
    struct materializer *m = arg;

    m->found |= text_equal(key, m->request->key);
}

static struct handler_call call_of(const struct materializer *m,
                                   const struct message *message)
{
    return (struct handler_call){
        .declaration = m->declaration,
        .message = message,
        .key = m->request->key,
        .partition = m->partition,
        .attempt = 1,
    };
}

static enum status find_keys(struct materializer *m,
                             const struct message *message, struct diag *diag)
{
    const struct handler_call call = call_of(m, message);
    struct failure failure = {.reason = ""};

    m->found = false;
    if (m->declaration->own_key)
        return report_failure(
            message, "has unknown keys", &failure,
            m->handler.ops->keys(m->handler.code, &call, take_key, m, &failure),
            diag);
    if (message->key.data != NULL)
        take_key(m, message->key);
    return STATUS_OK;
}

static enum status load_state(struct materializer *m,
                              const struct handler_call *call,
                              struct failure *failure)
{
    if (m->loaded)
        return STATUS_OK;
    if (m->present)
        return m->handler.ops->state_decode(m->handler.code, call, SLOT,
                                            buffer_text(&m->state), failure);
    return m->handler.ops->state_initial(m->handler.code, call, SLOT, failure);
}

static enum status apply(struct materializer *m, const struct message *message,
                         struct diag *diag)
{
    const struct handler_call call = call_of(m, message);
    enum handler_outcome outcome;
    struct failure failure;
    enum status status = load_state(m, &call, &failure);

    m->loaded = m->present;
    if (status == STATUS_OK)
        status = m->handler.ops->apply_state(m->handler.code, &call, SLOT,
                                             &outcome, &failure, diag);
    if (status != STATUS_OK)
        return report_failure(message, "cannot be applied", &failure, status,
                              diag);
    m->result->messages++;
    if (outcome == HANDLER_UNTOUCHED)
        return STATUS_OK;
    m->present = m->loaded = outcome == HANDLER_CHANGED;
    return STATUS_OK;
}

/* Saves the slot's state as JSON, because slots are cleared after each page. */
static enum status keep_state(struct materializer *m,
                              const struct message *message, struct diag *diag)
{
    const struct handler_call call = call_of(m, message);
    struct arena arena = ARENA_EMPTY;
    struct db_value *fields;
    struct failure failure = {.reason = ""};
    enum status status;

    if (!m->loaded)
        return STATUS_OK;
    fields = mem_alloc((m->declaration->nfields + 1) * sizeof(*fields));
    buffer_clear(&m->state);
    status = report_failure(
        message, "leaves a state that cannot be stored", &failure,
        m->handler.ops->state_encode(m->handler.code, &call, SLOT, &m->state,
                                     fields, &arena, &failure),
        diag);
    buffer_clear(&m->columns);
    if (status == STATUS_OK)
        field_columns_write(&m->columns, m->declaration, fields);
    m->loaded = false;
    mem_free(fields);
    arena_free(&arena);
    return status;
}

static enum status fold_page(struct materializer *m, struct diag *diag)
{
    const struct message *last = NULL;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < m->page.count; i++) {
        const struct message *message = &m->page.messages[i];

        if (skips_hold(&m->skips, message->position, m->request->key))
            continue;
        status = find_keys(m, message, diag);
        if (status != STATUS_OK || !m->found)
            continue;
        last = message;
        status = apply(m, message, diag);
    }
    if (status == STATUS_OK && last != NULL)
        status = keep_state(m, last, diag);
    m->loaded = false;
    m->handler.ops->batch_end(m->handler.code);
    return status;
}

static enum status fold_range(struct materializer *m, struct topic *topic,
                              int64_t after, int64_t upto, struct diag *diag)
{
    const struct declaration *d = m->declaration;
    struct event_filter filter = declaration_filter(d);
    struct event_range range = {.after = after,
                                .upto = upto,
                                .limit = SIZE(MATERIALIZE_PAGE_MESSAGES),
                                .byte_limit = SIZE(MATERIALIZE_PAGE_BYTES)};
    enum status status = STATUS_OK;

    filter.key = d->own_key ? TEXT_NONE : m->request->key;
    while (status == STATUS_OK && range.after < upto) {
        status = event_page_read(topic, m->app->db, &filter, &range, &m->page,
                                 diag);
        if (status == STATUS_OK)
            status = fold_page(m, diag);
        if (m->page.start > m->incomplete)
            m->incomplete = m->page.start;
        range.after = m->page.through;
        if (m->request->progress != NULL)
            m->request->progress(m->request->arg, range.after,
                                 m->result->position);
    }
    return status;
}

static struct text state_now(struct materializer *m)
{
    if (!m->present)
        return TEXT_NONE;
    return arena_copy(&m->result->arena, buffer_text(&m->state));
}

static enum status fold(struct materializer *m, struct diag *diag)
{
    struct topic *topic = topics_find(&m->app->topics, m->declaration->source);
    struct materialized *result = m->result;
    enum status status = topic_mark_poll(&m->app->topics, m->app->db,
                                         m->declaration->source,
                                         &result->position, diag);

    /* Without a snapshot, compaction could delete a replayed state before its
     * retraction. */
    if (status == STATUS_OK && m->declaration->retracts)
        status = db_begin_read(m->app->db, diag);
    if (status == STATUS_OK)
        status = fold_range(m, topic, 0, result->stored_position, diag);
    if (status != STATUS_OK)
        return status;
    result->expected = (struct state_diff_row){
        state_now(m), arena_copy(&result->arena, buffer_text(&m->columns))};
    status = fold_range(m, topic, result->stored_position, result->position,
                        diag);
    result->state = state_now(m);
    if (m->incomplete > 0)
        result->incomparable = clause(
            m, "the messages up to position %lld were deleted",
            (long long)m->incomplete);
    else if (result->incomparable == NULL && !materialized_fits(result) &&
             read_model_topic_projection(m->declaration->source) != NULL)
        result->incomparable = "they differ, but compaction may have deleted "
                               "older messages of its topic";
    return status;
}

static enum status check_archives(const struct materializer *m,
                                  struct diag *diag)
{
    return archived_reads_check(m->app, m->declaration, &m->request->key, 1,
                                "compute this read model", diag);
}

enum status materialize(struct application *app,
                        const struct materialize_request *request,
                        struct materialized *result, struct diag *diag)
{
    struct materializer m = {
        .app = app,
        .request = request,
        .declaration = request->declaration,
        .handler = script_handler(app->script),
        .result = result,
        .partition = hash_partition(request->key, app->settings->partitions),
    };
    enum status status;

    *result = (struct materialized){.arena = ARENA_EMPTY};
    if (request->declaration->kind != DECLARATION_PROJECTION)
        return diag_set(diag, STATUS_USAGE,
                        "'%s' keeps no read models: there is none to compute",
                        request->declaration->name);
    if (request->declaration->nsources > 1)
        return diag_set(diag, STATUS_REFUSED,
                        "'%s' has several sources, so its messages have no "
                        "single order to compute it in; `moontide rebuild "
                        "--key` recomputes the stored read model",
                        request->declaration->name);
    status = read_stored(&m, diag);
    if (status == STATUS_OK)
        status = check_archives(&m, diag);
    if (status == STATUS_OK)
        status = fold(&m, diag);
    if (status == STATUS_OK) /* the fold reads no single snapshot */
        status = check_archives(&m, diag);
    if (m.declaration->retracts)
        db_rollback(app->db);
    buffer_free(&m.state);
    buffer_free(&m.columns);
    skips_free(&m.skips);
    event_page_free(&m.page);
    if (status != STATUS_OK)
        materialized_free(result);
    return status;
}

void materialized_free(struct materialized *result)
{
    arena_free(&result->arena);
    *result = (struct materialized){.arena = ARENA_EMPTY};
}

static void note_difference(void *arg, struct text path, struct text stored,
                            struct text computed)
{
    (void)path;
    (void)stored;
    (void)computed;
    *(bool *)arg = true;
}

bool materialized_fits(const struct materialized *result)
{
    bool differs = !state_equal(result->stored.state, result->expected.state);

    if (result->incomparable == NULL && !differs)
        state_diff_row(&result->stored, &result->expected, note_difference,
                       &differs);
    return result->incomparable != NULL || !differs;
}

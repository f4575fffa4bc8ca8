#include "erasure/erasure_projections.h"

#include "consumer/store/checkpoint.h"
#include "consumer/store/shadow.h"
#include "db/shape.h"
#include "erasure/erasure_models.h"
#include "model/handler_unit.h"
#include "script/call/sql_text.h"
#include "sql_statements.h"
#include "topic/event_page.h"
#include "topic/event_stream.h"
#include "topic/topic_mark.h"

#define PLACE "read-models"

static bool reads(const struct declaration *d, const struct message *message)
{
    bool listed = d->naggregates == 0 || message->aggregate_type.data == NULL;

    for (size_t i = 0; !listed && i < d->naggregates; i++)
        listed = text_equal(d->aggregates[i], message->aggregate_type);
    return listed && declaration_reads(d, message->type);
}

static void add_remaining(struct erasure_work *work, const char *place,
                          const char *table, const char *name,
                          const char *reason)
{
    const struct erasure_entry entry = {
        .place = place, .table = table, .name = name, .reason = reason};

    erasure_report_add(work->report, &work->report->remaining, &entry,
                       TEXT_NONE);
}

/* --- finding the keys ----------------------------------------------------- */

struct key_search {
    struct erasure_fold *fold;
    struct buffer keys; /* of the current message, each followed by a NUL */
    bool moves;         /* the erasure changes the keys of a message */
};

static void take_key(void *arg, struct text key)
{
    struct key_search *search = arg;

    erasure_models_add(search->fold, key);
    buffer_append_text(&search->keys, key);
    buffer_append_char(&search->keys, '\0');
}

static struct text keys_of(struct key_search *search,
                           const struct declaration *d,
                           const struct message *message)
{
    struct erasure_work *work = search->fold->work;
    const struct handler handler = script_handler(work->app->script);
    struct failure ignored;

    buffer_clear(&search->keys);
    if (handler_unit_keys(&handler, d, message, 1, take_key, search,
                          &ignored) != STATUS_OK)
        return TEXT_NONE;
    return arena_copy(&work->arena, buffer_text(&search->keys));
}

/* Gives the message the links that a page read would give it. */
static enum status link_message(struct erasure_work *work,
                                const struct declaration *d,
                                struct message *message, struct diag *diag)
{
    const struct event_filter filter = declaration_filter(d);
    struct first_event *first = arena_alloc(&work->arena, sizeof(*first));
    struct message *read = NULL;
    size_t count = 0;
    enum status status = STATUS_OK;

    if (filter.previous) { /* the next message retracts this state */
        read = arena_alloc(&work->arena, sizeof(*read));
        *read = *message;
        message->previous = read;
    }
    if (filter.firsts && message->aggregate_type.data != NULL)
        status = event_stream_read(
            work->app->store, work->app->db, message->aggregate_type,
            message->aggregate_id, 0, 1, &work->arena, &read, &count, diag);
    if (status == STATUS_OK && count > 0) {
        *first = (struct first_event){read->type, read->payload,
                                      read->revision};
        message->first = first;
    }
    return status;
}

static enum status find_keys(struct key_search *search,
                             const struct declaration *d, struct diag *diag)
{
    struct erasure_work *work = search->fold->work;
    const struct erasure_topic *topic = erasure_work_topic(work, d->source);

    for (size_t i = 0; i < topic->count; i++) {
        struct erasure_change change = topic->changes[i];
        struct text before;
        enum status status;

        if (!reads(d, &change.before))
            continue;
        status = link_message(work, d, &change.before, diag);
        if (status == STATUS_OK)
            status = link_message(work, d, &change.after, diag);
        if (status != STATUS_OK)
            return status;
        before = keys_of(search, d, &change.before);
        search->moves |= !text_equal(keys_of(search, d, &change.after),
                                     before) &&
                         before.data != NULL && !change.guessed;
    }
    return STATUS_OK;
}

static enum status take_holder(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct erasure_fold *fold = arg;

    (void)diag;
    if (erased_values_any(fold->work->values, db_get_text(row, 1)))
        erasure_models_add(fold, db_get_text(row, 0));
    return STATUS_OK;
}

/* Adds the keys of the rows whose states hold an erased value. */
static enum status find_holders(struct erasure_fold *fold, struct diag *diag)
{
    struct erasure_work *work = fold->work;
    const struct db_value values = erased_values_param(work->values);
    struct buffer source = BUFFER_EMPTY;
    bool exists = false;
    struct db_sql sql;
    enum status status = STATUS_OK;

    if (work->values->count > 0)
        status = erasure_work_has_table(work, fold->declaration->table, &exists,
                                        diag);
    if (status != STATUS_OK || !exists)
        return status;
    buffer_append_string(&source, "(SELECT read_model_id AS read_model_key, "
                                  "state AS payload FROM ");
    db_print_name(work->app->db, fold->declaration->table, &source);
    buffer_append_char(&source, ')');
    sql = erasure_work_sql(work, SQL_ERASURE_HOLDERS, source.data);
    buffer_free(&source);
    return db_rows_each(work->app->db, &sql, &values, 1, take_holder, fold,
                        diag);
}

/* --- one keyed projection ------------------------------------------------- */

/* Compaction deletes the messages that led to some keys of a key function. */
static bool may_miss_keys(struct erasure_work *work,
                          const struct declaration *d)
{
    for (size_t s = 0; d->own_key && s < d->nsources; s++)
        if (read_model_topic_projection(d->sources[s]) != NULL &&
            erasure_work_topic(work, d->sources[s])->count > 0)
            return true;
    return false;
}

static enum status check_shadow(struct erasure_work *work,
                                const struct declaration *d, struct diag *diag)
{
    struct application *app = work->app;
    struct shadow shadow = {.db = app->db,
                            .catalog = app->catalog,
                            .names = &app->settings->names,
                            .projection = d->name};
    enum status status = shadow_read(&shadow, diag);

    if (status == STATUS_OK && shadow.phase >= SHADOW_KEPT) {
        add_remaining(work, "kept-tables", shadow.table, d->name,
                      "the previous version is kept for a rollback; drop it "
                      "with `moontide rebuild --finish`");
        work->partial = true;
    } else if (status == STATUS_OK && shadow.phase != SHADOW_NONE) {
        status = diag_set(diag, STATUS_REFUSED,
                          "a side-by-side rebuild is running; wait for its "
                          "switch, or cancel it");
    }
    shadow_free(&shadow);
    return status;
}

static enum status check_source(struct erasure_fold *fold, const char *source,
                                struct diag *diag)
{
    struct application *app = fold->work->app;
    struct high_water_mark mark = {.start = 0};
    struct checkpoint_lock lock = {.replay_through = CHECKPOINT_NONE};
    struct checkpoints stored;
    enum status status;

    checkpoints_init(&stored, app->settings->partitions);
    status = checkpoint_read(app->db, app->catalog, fold->consumer_id, source,
                             &stored, &lock, diag);
    checkpoints_free(&stored);
    if (status != STATUS_OK)
        return status;
    if (lock.replay_through != CHECKPOINT_NONE ||
        lock.state == CONSUMER_REBUILDING)
        return diag_set(diag, STATUS_REFUSED,
                        "it is being rebuilt; wait until the rebuild ends");
    if (read_model_topic_projection(source) == NULL)
        status = topic_mark_read(&app->topics, app->db, app->catalog, source,
                                 &mark, diag);
    if (status != STATUS_OK || mark.start == 0)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "%s has deleted messages, so no key can be rebuilt",
                    source);
}

/* REFUSED if the projection cannot rebuild a key now. */
static enum status check(struct erasure_fold *fold,
                         const struct consumer_row *row, bool moves,
                         struct diag *diag)
{
    const struct declaration *d = fold->declaration;
    enum status status = check_shadow(fold->work, d, diag);

    if (status != STATUS_OK)
        return status;
    if (moves)
        return diag_set(diag, STATUS_REFUSED,
                        "its key function uses an erased member; use an id "
                        "without personal data, and rebuild the projection");
    if (fingerprint_compare(registry_fingerprint(row), &d->fingerprint)
            .verdict == FINGERPRINT_CHANGED)
        return diag_set(diag, STATUS_REFUSED,
                        "its sources, key or shape changed; rebuild it first");
    for (size_t s = 0; status == STATUS_OK && s < d->nsources; s++)
        status = check_source(fold, d->sources[s], diag);
    return status;
}

static enum status rewrite(struct erasure_fold *fold, struct consumer_row *row,
                           bool moves, struct diag *diag)
{
    struct db *db = fold->work->app->db;
    enum status status = db_savepoint(db, diag);

    if (status != STATUS_OK)
        return status;
    status = check(fold, row, moves, diag);
    if (status == STATUS_OK)
        status = erasure_models_rewrite(fold, row, diag);
    if (status == STATUS_OK)
        return db_release(db, diag);
    if (status == STATUS_UNIQUE)
        diag_set(diag, status,
                 "a replacement is not unique (%s); use moontide.null, or a "
                 "text with " PERSONAL_TOKEN,
                 arena_string(&fold->work->arena, text_of(diag->constraint)));
    else if (status != STATUS_REFUSED && !applier_is_fault(status))
        return status;
    erasure_work_obstacle(fold->work, PLACE, fold->declaration->name, "%s",
                          diag->message);
    return db_rollback_to(db, diag);
}

/* A projection without checkpoints has applied nothing, unless it was
 * unsubscribed. */
static enum status check_unsubscribed(struct erasure_fold *fold,
                                      struct diag *diag)
{
    const struct declaration *d = fold->declaration;
    enum status status;
    bool added;

    (void)map_put(&fold->work->unstarted, text_of(d->name), 0, &added);
    map_clear(&fold->keys);
    fold->count = 0;
    status = find_holders(fold, diag);
    if (status == STATUS_OK && fold->count > 0)
        erasure_work_obstacle(fold->work, PLACE, d->name,
                              "it is unsubscribed, but its table has rows; "
                              "rebuild it, or drop the table");
    return status;
}

static enum status lock_and_rewrite(struct erasure_fold *fold, bool moves,
                                    struct diag *diag)
{
    struct application *app = fold->work->app;
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION,
                                       fold->declaration->name};
    struct consumer_row row = {.exists = false};
    enum status status = registry_read(app->db, app->catalog, &name, &row,
                                       diag);

    if (status != STATUS_OK)
        return status;
    if (!row.exists)
        return check_unsubscribed(fold, diag);
    fold->consumer_id = row.id;
    status = checkpoint_lock_all(app->db, app->catalog, row.id, diag);
    if (status == STATUS_OK) /* the row may have changed during the wait */
        status = registry_read(app->db, app->catalog, &name, &row, diag);
    if (status == STATUS_OK && may_miss_keys(fold->work, fold->declaration))
        status = find_holders(fold, diag);
    if (status == STATUS_OK && fold->count > 0)
        status = rewrite(fold, &row, moves, diag);
    fold->consumer_id = NULL;
    return status;
}

static enum status update_keyed(struct erasure_work *work,
                                const struct declaration *d, struct diag *diag)
{
    struct erasure_fold fold = {.work = work, .declaration = d};
    struct key_search search = {.fold = &fold};
    enum status status = STATUS_OK;

    read_model_table_init(&fold.table, d, &work->app->settings->names,
                          work->app->catalog);
    for (size_t s = 0; status == STATUS_OK && s < d->nsources; s++)
        status = find_keys(&search, declaration_source(d, s), diag);
    if (status == STATUS_OK && (fold.count > 0 || may_miss_keys(work, d)))
        status = lock_and_rewrite(&fold, search.moves, diag);
    read_model_table_free(&fold.table);
    buffer_free(&search.keys);
    map_free(&fold.keys);
    return status;
}

/* --- all projections ------------------------------------------------------ */

static bool is_affected(struct erasure_work *work, const struct declaration *d)
{
    for (size_t s = 0; s < d->nsources; s++) {
        const struct erasure_topic *topic = erasure_work_topic(work,
                                                               d->sources[s]);

        for (size_t i = 0; i < topic->count; i++)
            if (reads(declaration_source(d, s), &topic->changes[i].before))
                return true;
    }
    return false;
}

/* Reports a projection whose personal events are not in this database, because
 * they belong to another program or retention has deleted them. */
static enum status report_lost_events(struct erasure_work *work,
                                      const struct declaration *d,
                                      struct diag *diag)
{
    struct application *app = work->app;
    struct high_water_mark mark = {.start = 0};
    bool personal = false;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < work->ntypes; i++)
        personal |= declaration_reads(d, work->types[i]);
    if (personal && strcmp(d->source, TOPIC_EVENT_CAPTURE) == 0)
        status = topic_mark_read(&app->topics, app->db, app->catalog, d->source,
                                 &mark, diag);
    if (mark.start > 0)
        add_remaining(work, PLACE, d->table, d->name,
                      "it may hold data of captured events that retention has "
                      "deleted");
    if (personal && topic_table_source(d->source) != NULL)
        add_remaining(work, PLACE, d->table, d->name,
                      "it reads another program's table; erase the subject "
                      "there, and rebuild the projection");
    return status;
}

/* A shadow receives subject.Forgotten too, but a kept version does not. */
static enum status report_versions(struct erasure_work *work,
                                   const struct declaration *d,
                                   struct diag *diag)
{
    enum status status = check_shadow(work, d, diag);

    return status == STATUS_REFUSED ? STATUS_OK : status;
}

/* Reports a SQL projection that will not hear of the erasure, once for each
 * table that it declares. */
static void report_unhandled(struct erasure_work *work,
                             const struct declaration *d)
{
    struct text rest = d->tables_sql, table = TEXT_NONE;
    bool more = rest.len > 0 && sql_text_next_table(&rest, &table);

    do {
        add_remaining(work, "sql-projections",
                      more ? arena_string(&work->arena, table) : NULL, d->name,
                      "it has no handler for " MESSAGE_FORGOTTEN
                      "; rebuild it");
        more = more && sql_text_next_table(&rest, &table);
    } while (more);
}

static enum status update(struct erasure_work *work,
                          const struct declaration *d, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (d->kind == DECLARATION_SQL_PROJECTION &&
        declaration_reads(d, TEXT_LITERAL(MESSAGE_FORGOTTEN)))
        return is_affected(work, d) ? report_versions(work, d, diag)
                                    : STATUS_OK;
    for (size_t s = 0; status == STATUS_OK && s < d->nsources; s++)
        status = report_lost_events(work, declaration_source(d, s), diag);
    if (status == STATUS_OK && d->kind == DECLARATION_PROJECTION)
        return update_keyed(work, d, diag);
    if (status == STATUS_OK && is_affected(work, d))
        report_unhandled(work, d);
    return status;
}

static bool is_ready(const struct declaration *list, size_t count,
                     const bool *done, size_t index)
{
    const struct declaration *d = &list[index];

    for (size_t s = 0; s < d->nsources; s++) {
        const char *source = read_model_topic_projection(d->sources[s]);

        for (size_t i = 0; source != NULL && i < count; i++)
            if (!done[i] && strcmp(list[i].name, source) == 0)
                return false;
    }
    return !done[index];
}

/* Returns a projection whose sources are done, or `count`. One that needs a
 * scan is preferred, so that the others are not locked during that scan. */
static size_t next_of(const struct declaration *list, size_t count,
                      const bool *done)
{
    size_t next = count;

    for (size_t i = 0; i < count; i++)
        if (is_ready(list, count, done, i) &&
            (next == count || (list[i].own_key && !list[next].own_key)))
            next = i;
    return next;
}

enum status erasure_projections_update(struct erasure_work *work,
                                       struct diag *diag)
{
    size_t count, next;
    const struct declaration *list = script_declarations(work->app->script,
                                                         &count);
    bool *done = arena_alloc(&work->arena, count + 1);
    enum status status = STATUS_OK;

    for (size_t i = 0; i < count; i++)
        done[i] = !declaration_is_projection(&list[i]);
    while (status == STATUS_OK && (next = next_of(list, count, done)) < count) {
        status = update(work, &list[next], diag);
        done[next] = true;
    }
    return status;
}

#include "feature/erasure/models/erasure_projections.h"

#include "driver/db/shape.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/lost_history.h"
#include "feature/erasure/erasure_applied.h"
#include "feature/erasure/models/erasure_models.h"
#include "feature/erasure/models/erasure_records.h"
#include "feature/erasure/models/erasure_sql.h"
#include "feature/erasure/models/erasure_states.h"
#include "model/handler_unit.h"
#include "sql_statements.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define PLACE  "read-models"
#define MERGED "merged"
#define UNSURE "unsure"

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

static enum status find_keys(struct key_search *search,
                             const struct declaration *d, struct diag *diag)
{
    struct erasure_work *work = search->fold->work;
    const struct erasure_topic *topic = erasure_work_topic(work, d->source);

    for (size_t i = 0; i < topic->count; i++) {
        struct erasure_change change = topic->changes[i];
        struct text before;
        enum status status;

        if (!erasure_work_reads(d, &change.before))
            continue;
        status = erasure_work_link(work, d, &change.before, diag);
        if (status == STATUS_OK)
            status = erasure_work_link(work, d, &change.after, diag);
        if (status != STATUS_OK)
            return status;
        before = keys_of(search, d, &change.before);
        search->moves |= !text_equal(keys_of(search, d, &change.after),
                                     before) &&
                         before.data != NULL && !change.guessed;
    }
    return STATUS_OK;
}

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

static enum status take_holder(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct erasure_fold *fold = arg;
    struct erasure_work *work = fold->work;
    const struct text key = db_get_text(row, 0);

    if (map_get(&fold->keys, key) == MAP_ABSENT &&
        erased_values_any(work->values, db_get_text(row, 1))) {
        erasure_models_add(fold, key);
        fold->models[fold->count - 1].searched = true;
        fold->models[fold->count - 1].foreign = map_get(&work->links, key) ==
                                                    MAP_ABSENT &&
                                                !may_miss_keys(
                                                    work, fold->declaration);
    }
    return erasure_work_check_stop(work, diag);
}

/* Adds the rows that hold an erased value, so that the fold judges them. Unless
 * it `scans`, it reads only those with the keys of the subject's events. */
static enum status find_holders(struct erasure_fold *fold, bool scans,
                                struct diag *diag)
{
    struct erasure_work *work = fold->work;
    const struct db_value keys = db_texts(work->keys, work->nkeys);
    struct buffer source = BUFFER_EMPTY;
    struct db_sql sql;
    bool exists = false;
    const enum status status = erasure_work_has_table(
        work, fold->declaration->table, &exists, diag);

    if (status != STATUS_OK || !exists || work->values->count == 0)
        return status;
    buffer_append_string(&source, "(SELECT read_model_id AS read_model_key, ");
    db_print_name(work->app->db, "state", &source);
    buffer_append_string(&source, " AS payload FROM ");
    db_print_name(work->app->db, fold->declaration->table, &source);
    buffer_append_char(&source, ')');
    sql = erasure_work_sql(work, scans ? SQL_ERASURE_HOLDERS : SQL_ERASURE_ROWS,
                           source.data);
    sql.large = scans;
    buffer_free(&source);
    return db_rows_each(work->app->db, DB_BIND_N(&sql, &keys, scans ? 0 : 1),
                        take_holder, fold, diag);
}

/* --- what a run leaves to the next ---------------------------------------- */

static void keep_line(struct erasure_work *work, const char *word,
                      const struct consumer_row *row)
{
    char rest[UUID_TEXT_LEN + 32];

    (void)snprintf(rest, sizeof(rest), "%s %" PRId64, row->id, row->epoch);
    erasure_work_keep_line(work, word, text_of(rest));
}

static bool has_line(const struct erasure_work *work, const char *word,
                     const struct consumer_row *row)
{
    const char *lines = work->request.copies.data, *line;

    while ((line = erasure_work_next_line(&lines, word)) != NULL)
        if (strncmp(line, row->id, UUID_TEXT_LEN) == 0 &&
            strtoll(line + UUID_TEXT_LEN, NULL, 10) == row->epoch)
            return true;
    return false;
}

/* A line "merged CONSUMER-ID EPOCH" records that a projection has received the
 * erasure. Without it, the rows may stem from events that are erased by now:
 * after --force, a rollback, or a run with other scripts. A line "unsure" adds
 * that rows were reported. Otherwise a later change of the code raises no
 * doubt. */
static void read_missed(struct erasure_fold *fold,
                        const struct consumer_row *row)
{
    const struct declaration *d = fold->declaration;

    fold->missed = fold->work->covered && !has_line(fold->work, MERGED, row);
    fold->clean = has_line(fold->work, MERGED, row) &&
                  !has_line(fold->work, UNSURE, row);
    for (size_t s = 0; s < d->nsources; s++) {
        const struct erasure_topic *source = erasure_work_topic(fold->work,
                                                                d->sources[s]);

        /* The rows may keep a copy of an unclear state after its deletion. */
        fold->clean &= read_model_topic_projection(source->name) == NULL ||
                       !erasure_states_were_unclear(fold->work);
        for (size_t i = 0; i < source->count; i++)
            fold->clean &= !erasure_work_differs(&source->changes[i]);
    }
}

/* The lines of earlier runs hold until further events are erased. */
static void keep_earlier(struct erasure_work *work, const char *word)
{
    const char *lines = work->request.copies.data, *line;

    while (work->fresh == 0 &&
           (line = erasure_work_next_line(&lines, word)) != NULL)
        erasure_work_keep_line(work, word,
                               (struct text){line, strcspn(line, "\n")});
}

static void report_unsure(struct erasure_fold *fold,
                          const struct consumer_row *row)
{
    struct erasure_work *work = fold->work;
    const struct erasure_entry entry = {
        .place = PLACE,
        .table = fold->declaration->table,
        .name = fold->declaration->name,
        .reason = "the current code does not reproduce the row, which may "
                  "hold the subject's data; rebuild these keys",
        .count = 1,
        .unclear = true,
    };
    size_t count = 0;

    for (size_t i = 0; i < fold->count; i++) {
        const struct erasure_model *model = &fold->models[i];

        if (!model->unsure)
            continue;
        erasure_report_add(work->report, &work->report->remaining, &entry,
                           erased_values_redact(work->values, model->key));
        count++;
    }
    if (count > 0)
        keep_line(work, UNSURE, row);
    if (count == 0 || !fold->missed)
        keep_line(work, MERGED, row);
}

/* --- one keyed projection ------------------------------------------------- */

static enum status check_source(struct erasure_fold *fold, const char *source,
                                struct diag *diag)
{
    struct application *app = fold->work->app;
    int64_t lost = 0;
    struct checkpoint_lock lock = {.replay_through = CHECKPOINT_NONE};
    struct checkpoints stored;
    enum status status;

    checkpoints_init(&stored, app->settings->partitions);
    status = checkpoint_read(app->db, fold->consumer_id, source, &stored, &lock,
                             diag);
    checkpoints_free(&stored);
    if (status != STATUS_OK)
        return status;
    if (lock.replay_through != CHECKPOINT_NONE ||
        lock.state == CONSUMER_REBUILDING)
        return diag_set(diag, STATUS_REFUSED,
                        "it is being rebuilt; wait until the rebuild ends");
    if (read_model_topic_projection(source) == NULL)
        status = lost_history_read(
            &(struct lost_history){&app->topics, app->db, &app->settings->names,
                                   fold->declaration->name},
            source, &lost, diag);
    if (status != STATUS_OK || lost == 0)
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
    enum status status = erasure_work_check_shadow(fold->work, d, diag);

    if (status != STATUS_OK)
        return status;
    if (moves)
        return diag_set(diag, STATUS_REFUSED,
                        "its key function uses an erased member; use an id "
                        "without personal data, and rebuild the projection");
    if (registry_verdict(row, &d->fingerprint) == FINGERPRINT_CHANGED)
        return diag_set(diag, STATUS_REFUSED,
                        "its declaration has changed; rebuild it first");
    for (size_t s = 0; status == STATUS_OK && s < d->nsources; s++)
        status = check_source(fold, d->sources[s], diag);
    return status;
}

static bool has_other_code(const struct declaration *d,
                           const struct consumer_row *row)
{
    return row->fingerprint.has_note ||
           registry_verdict(row, &d->fingerprint) > FINGERPRINT_NEW;
}

static enum status rewrite(struct erasure_fold *fold, struct consumer_row *row,
                           bool moves, struct diag *diag)
{
    struct db *db = fold->work->app->db;
    enum status status = db_savepoint(db, diag);

    if (status != STATUS_OK)
        return status;
    read_missed(fold, row);
    fold->same_code = !has_other_code(fold->declaration, row);
    status = check(fold, row, moves, diag);
    if (status == STATUS_OK)
        status = erasure_models_rewrite(fold, row, diag);
    if (status == STATUS_OK) {
        fold->rewritten = true;
        report_unsure(fold, row);
        return db_release(db, diag);
    }
    if (status == STATUS_UNIQUE)
        diag_set(diag, status,
                 "a replacement is not unique (%s); use moontide.null, or a "
                 "text with " PERSONAL_TOKEN,
                 arena_string(&fold->work->arena, text_of(diag->constraint)));
    else if (status != STATUS_REFUSED && !applier_is_fault(status))
        return status;
    erasure_work_obstacle(fold->work, PLACE, fold->declaration->name, "%s",
                          diag->message);

    keep_line(fold->work, UNSURE, row);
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
    status = find_holders(fold, true, diag);
    if (status == STATUS_OK && fold->count > 0)
        erasure_work_obstacle(fold->work, PLACE, d->name,
                              "it is unsubscribed, but its table has rows; "
                              "rebuild it, or drop the table");
    return status;
}

/* Other code may have put the subject's data into rows that today's code does
 * not reach. With the default key, those rows have the keys of its events. */
static bool needs_scan(struct erasure_fold *fold,
                       const struct consumer_row *row)
{
    const struct declaration *d = fold->declaration;

    return may_miss_keys(fold->work, d) || has_line(fold->work, UNSURE, row) ||
           (d->own_key && has_other_code(d, row));
}

static enum status lock_and_rewrite(struct erasure_fold *fold, bool moves,
                                    struct diag *diag)
{
    struct application *app = fold->work->app;
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION,
                                       fold->declaration->name};
    struct consumer_row row = {.exists = false};
    enum status status = registry_read(app->db, &name, &row, diag);

    if (status != STATUS_OK)
        return status;
    fold->was_changed = !row.exists || row.epoch > 0 ||
                        has_other_code(fold->declaration, &row);
    if (!row.exists)
        return fold->count > 0 || may_miss_keys(fold->work, fold->declaration)
                   ? check_unsubscribed(fold, diag)
                   : STATUS_OK;
    /* The new version reads none of the events, and the live table is
     * redacted as a kept one. */
    if (fold->count == 0 && !may_miss_keys(fold->work, fold->declaration) &&
        erasure_work_has_name(&fold->work->kept, fold->declaration->table))
        return STATUS_OK;
    fold->consumer_id = row.id;
    if (may_miss_keys(fold->work, fold->declaration))
        status = checkpoint_lock_all(app->db, row.id, diag);
    if (status == STATUS_OK)
        status = find_holders(fold, needs_scan(fold, &row), diag);
    if (status == STATUS_OK && fold->count > 0)
        status = checkpoint_lock_all(app->db, row.id, diag);
    if (status == STATUS_OK && fold->count > 0) /* it may have changed */
        status = registry_read(app->db, &name, &row, diag);
    if (status == STATUS_OK && fold->count > 0)
        status = rewrite(fold, &row, moves, diag);
    fold->consumer_id = NULL;
    return status;
}

/* Tells the final search which matches the fold has explained or reported. */
static void note_judged(const struct erasure_fold *fold)
{
    struct erasure_work *work = fold->work;
    const struct declaration *d = fold->declaration;

    for (size_t i = 0; i < fold->count; i++) {
        const struct erasure_model *model = &fold->models[i];
        bool added;

        work->judged = arena_grow(&work->arena, work->judged, work->njudged,
                                  sizeof(void *));
        work->judged[work->njudged] = !fold->rewritten || model->unsure ||
                                              model->unsure_states ||
                                              work->order->dry_run
                                          ? work->values
                                          : &model->shared;
        (void)map_put(
            &work->accounted,
            erasure_work_pair(&work->arena, text_of(d->name), model->key),
            (int64_t)work->njudged++, &added);
    }
    if (erasure_work_has_name(&work->blind, d->name) ||
        map_get(&work->unstarted, text_of(d->name)) != MAP_ABSENT)
        return;
    erasure_work_add_name(work, &work->explained, text_of(d->table));
    if (!fold->was_changed)
        erasure_work_add_name(
            work, &work->explained,
            text_of(erasure_work_models(work, d->name)->name));
}

static enum status update_keyed(struct erasure_work *work,
                                const struct declaration *d, struct diag *diag)
{
    struct erasure_fold fold = {.work = work, .declaration = d};
    struct key_search search = {.fold = &fold};
    enum status status = STATUS_OK;

    read_model_table_init(&fold.table, d, &work->app->settings->names);
    for (size_t s = 0; status == STATUS_OK && s < d->nsources; s++)
        status = find_keys(&search, declaration_source(d, s), diag);
    if (status == STATUS_OK)
        status = lock_and_rewrite(&fold, search.moves, diag);
    note_judged(&fold);
    if (status == STATUS_OK)
        status = erasure_records_declared(&fold, diag);
    read_model_table_free(&fold.table);
    buffer_free(&search.keys);
    map_free(&fold.keys);
    return status;
}

/* --- all projections ------------------------------------------------------ */

/* A source's rows may have other keys than the subject, and no id. */
static void report_sources(struct erasure_work *work,
                           const struct declaration *d)
{
    const bool cleans = d->kind != DECLARATION_PROJECTION &&
                        declaration_reads(d, TEXT_LITERAL(MESSAGE_FORGOTTEN));
    bool foreign = false;

    for (size_t s = 0; s < d->nsources; s++)
        foreign |= topic_table_source(d->sources[s]) != NULL;
    if (foreign)
        erasure_work_unclear(work, PLACE, d->table, d->name,
                             "it reads another program's table; erase the "
                             "subject there, and rebuild the projection");
    else if (!cleans)
        erasure_work_advise(work, PLACE, d->table, d->name,
                            "it may hold data of captured events that "
                            "retention has deleted; correct the subject's rows "
                            "yourself");
}

static enum status update(struct erasure_work *work,
                          const struct declaration *d, struct diag *diag)
{
    const bool keyed = d->kind == DECLARATION_PROJECTION;
    enum status status = work->nevent_ids > 0
                             ? erasure_work_report_previous(work, d, diag)
                             : STATUS_OK;

    if (erasure_work_has_name(&work->blind, d->name))
        report_sources(work, d);
    if (status != STATUS_OK)
        return status;
    return keyed ? update_keyed(work, d, diag)
                 : erasure_sql_check(work, d, diag);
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
    enum status status;

    keep_earlier(work, MERGED);
    keep_earlier(work, UNSURE);
    status = erasure_records_retired(work, diag);
    for (size_t i = 0; i < count; i++) {
        done[i] = !declaration_is_projection(&list[i]);
        if (status == STATUS_OK && done[i] && erasure_applied_matters(&list[i]))
            status = erasure_sql_check(work, &list[i], diag);
    }
    while (status == STATUS_OK && (next = next_of(list, count, done)) < count) {
        status = update(work, &list[next], diag);
        done[next] = true;
    }
    return status;
}

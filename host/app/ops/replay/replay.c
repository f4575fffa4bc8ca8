#include "app/ops/replay/replay.h"

#include "app/archived_reads.h"
#include "app/rebuild/rebuild_skips.h"
#include "base/hash.h"
#include "base/sizes.h"
#include "engine/core/recorded.h"
#include "engine/rows/lost_history.h"
#include "model/handler_unit.h"
#include "sql_statements.h"
#include "store/source/source.h"
#include "store/topic/event_page.h"
#include "store/topic/topic_mark.h"

struct pass {
    struct replay *replay;
    struct application *app;
    struct scratch_projection *scratch;
    const struct replay_source *source;
    const struct declaration *declaration; /* the declaration for `source` */
    struct event_page page;
    struct recorded undelivered; /* in the page's arena */
    struct skips skips;
    const struct message *message;
    struct arena arena; /* memory for the units */
    struct unit *units;
    size_t count;
};

enum status replay_check_stop(const struct op_call *call, struct diag *diag)
{
    if (call->context.stop == NULL || *call->context.stop == 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_STOPPED, "interrupted; nothing was changed");
}

static struct event_filter filter_of(const struct pass *p)
{
    const struct declaration *d = p->declaration;
    struct event_filter filter = declaration_filter(d);

    filter.key = d->own_key ? TEXT_NONE : p->replay->key;
    return filter;
}

/* Compaction does not wait for subscribers, so it may have replaced an applied
 * message by one that is not applied yet. */
static enum status check_compaction(const struct replay *r,
                                    struct replay_source *s, struct diag *diag)
{
    const struct application *app = r->call->context.app;
    const struct event_filter all = {.ntypes = 0};
    int64_t through = 0, unread = 0;
    bool found = false;
    enum status status = db_query_int64(
        app->db, SQL(COMPACTION_POSITION, db_string(s->topic)), &through,
        &found, diag);

    if (status == STATUS_OK && found && through > s->lowest)
        status = event_page_count(topics_find(&app->topics, s->topic), app->db,
                                  &all, s->lowest, through, 1, &unread, diag);
    if (unread > 0)
        s->deleted_through = through;
    return status;
}

static enum status read_archives(const struct replay *r,
                                 struct replay_source *s, struct diag *diag)
{
    struct buffer files = BUFFER_EMPTY;
    enum status status = archived_reads_find(
        r->call->context.app, r->declaration, &r->key, r->key.data != NULL,
        &s->deleted_through, &files, diag);

    s->archives = files.len > 0
                      ? arena_string(&r->call->arena, buffer_text(&files))
                      : NULL;
    buffer_free(&files);
    return status;
}

enum status replay_refuse_archived(const struct replay *r,
                                   const struct replay_source *s,
                                   const char *action, struct diag *diag)
{
    struct buffer files = BUFFER_EMPTY;

    if (s->archives != NULL) {
        buffer_append_string(&files, s->archives);
        (void)archived_streams_refuse(&files, diag, "'%s' cannot %s",
                                      r->declaration->name, action);
    } else {
        (void)source_refuse_archived(
            topics_find(&r->call->context.app->topics, s->topic),
            r->declaration->name, action, diag);
    }
    buffer_free(&files);
    return diag_append(diag, ", or use %s to do without them",
                       r->call->command_line ? "--partial" : "'partial'");
}

/* A replay without one snapshot may have seen only a part of a new archive. */
static enum status check_archives(const struct replay *r,
                                  const struct replay_source *s,
                                  struct diag *diag)
{
    struct replay_source now = *s;
    enum status status = strcmp(s->topic, TOPIC_EVENT_STORE) == 0
                             ? read_archives(r, &now, diag)
                             : STATUS_OK;

    if (status != STATUS_OK ||
        text_equal(text_of(now.archives), text_of(s->archives)))
        return status;
    return diag_set(diag, STATUS_BUSY,
                    "streams were archived or restored during the replay; run "
                    "the command again");
}

static enum status read_source(struct replay *r, struct replay_source *s,
                               struct diag *diag)
{
    const struct application *app = r->call->context.app;
    struct checkpoint_lock lock = {.replay_through = CHECKPOINT_NONE};
    int count = app->settings->partitions;
    int64_t *at = arena_alloc_zero(&r->call->arena,
                                   (size_t)count * sizeof(*at));
    enum status status = STATUS_REFUSED;

    s->checkpoints = (struct checkpoints){.partitions = count, .position = at};
    if (r->row.exists)
        status = checkpoint_read(app->db, r->row.id, s->topic, &s->checkpoints,
                                 &lock, diag);
    s->is_new = status == STATUS_REFUSED;
    if (status != STATUS_OK && !s->is_new)
        return status;
    s->holds = !s->is_new && lock.undelivered;
    r->rebuilding |= !s->is_new && lock.replay_through != CHECKPOINT_NONE;
    s->lowest = INT64_MAX;
    for (int p = 0; p < count; p++) {
        at[p] = s->is_new ? s->end : at[p] < 0 ? 0 : at[p];
        s->lowest = at[p] < s->lowest ? at[p] : s->lowest;
        s->highest = at[p] > s->highest ? at[p] : s->highest;
    }
    s->end = s->highest > s->end ? s->highest : s->end;
    status = lost_history_read(&(struct lost_history){&app->topics, app->db,
                                                      &app->settings->names,
                                                      r->declaration->name},
                               s->topic, &s->deleted_through, diag);
    if (status == STATUS_OK && strcmp(s->topic, TOPIC_EVENT_STORE) == 0)
        status = read_archives(r, s, diag);
    s->lacks_archived = s->archives != NULL ||
                        (s->deleted_through > 0 &&
                         lost_history_is_archived(&app->topics, s->topic));
    s->compacts = read_model_topic_projection(s->topic) != NULL;
    return status == STATUS_OK && s->compacts ? check_compaction(r, s, diag)
                                              : status;
}

enum status replay_begin(struct replay *r, struct diag *diag)
{
    const struct application *app = r->call->context.app;
    const struct declaration *d = r->declaration;
    const struct consumer_name name = {declaration_consumer_type(d), d->name};
    enum status status = STATUS_OK;

    r->nsources = d->nsources;
    r->sources = arena_alloc_zero(&r->call->arena,
                                  r->nsources * sizeof(*r->sources));
    for (size_t i = 0; status == STATUS_OK && i < r->nsources; i++) {
        r->sources[i].topic = d->sources[i];
        status = topic_mark_poll(&app->topics, app->db, r->sources[i].topic,
                                 &r->sources[i].end, diag);
    }
    if (status == STATUS_OK)
        status = db_begin_read(app->db, diag);
    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &r->row, diag);
    r->rebuilding = r->row.exists && r->row.state == CONSUMER_REBUILDING;
    for (size_t i = 0; status == STATUS_OK && i < r->nsources; i++)
        status = read_source(r, &r->sources[i], diag);
    return status;
}

static bool is_later(const struct pass *p)
{
    const struct letter *letter = p->replay->before;

    if (letter == NULL)
        return false;
    return strcmp(letter->source, p->source->topic) == 0
               ? p->message->position > letter->position
               : p->message->occurred_at > letter->recorded_at;
}

static void take_key(void *arg, struct text key)
{
    struct pass *p = arg;
    struct replay *r = p->replay;
    const struct checkpoints *applied = &p->source->checkpoints;
    int partition = hash_partition(key, applied->partitions);

    if (p->message->position > applied->position[partition] ||
        (r->key.data != NULL && !text_equal(key, r->key)) ||
        skips_hold(&p->skips, p->message->position, key))
        return;
    if (recorded_of(&p->undelivered, p->message, key, partition) != NULL ||
        recorded_in(&p->undelivered, p->message, partition)) {
        r->held++;
        if (!r->with_held)
            return;
    }
    if (is_later(p)) {
        r->later++;
        return;
    }
    p->units = arena_grow(&p->arena, p->units, p->count, sizeof(*p->units));
    p->units[p->count++] = (struct unit){.message = p->message,
                                         .key = arena_copy(&p->arena, key),
                                         .partition = partition,
                                         .attempt = 1};
}

static void take_message(struct pass *p)
{
    struct replay *r = p->replay;
    const struct handler handler = script_handler(p->app->script);
    const struct unit keyless = {.message = p->message, .attempt = 1};
    struct failure failure;
    bool held = false;

    if (skips_hold(&p->skips, p->message->position, TEXT_NONE))
        return;
    if (!r->declaration->own_key) {
        if (p->message->key.data != NULL)
            take_key(p, p->message->key);
        return;
    }
    if (handler_unit_keys(&handler, p->declaration, p->message, 1, take_key, p,
                          &failure) == STATUS_OK)
        return;
    for (int i = 0; !held && i < p->source->checkpoints.partitions; i++)
        held = recorded_in(&p->undelivered, p->message, i);
    r->held += held;
    if ((!held || r->with_held) && r->failed != NULL)
        r->failed(r->arg, p->source->topic, &keyless, failure.reason);
}

static enum status apply_units(struct pass *p, struct diag *diag)
{
    struct replay *r = p->replay;
    const char **reasons = arena_alloc_zero(&p->arena,
                                            p->count * sizeof(*reasons));
    enum status status = scratch_projection_apply(
        p->scratch, p->units, p->count, &p->arena, reasons, diag);

    for (size_t i = 0; status == STATUS_OK && i < p->count; i++)
        if (reasons[i] != NULL && r->failed != NULL)
            r->failed(r->arg, p->source->topic, &p->units[i], reasons[i]);
    r->replayed += (int64_t)p->count;
    p->units = NULL;
    p->count = 0;
    arena_reset(&p->arena);
    return status;
}

static enum status replay_page(struct pass *p, int64_t after, struct diag *diag)
{
    const struct op_context *context = &p->replay->call->context;
    const struct replay_source *s = p->source;
    const struct event_filter filter = filter_of(p);
    const struct event_range range = {
        after, s->highest, SIZE(REPLAY_BATCH_UNITS), SIZE(REPLAY_PAGE_BYTES)};
    enum status status = event_page_read(topics_find(&p->app->topics, s->topic),
                                         p->app->db, &filter, &range, &p->page,
                                         diag);

    if (status == STATUS_OK && s->archives != NULL)
        status = archived_streams_skip(p->app->db, s->deleted_through, &p->page,
                                       diag);
    p->undelivered.count = 0;
    if (status == STATUS_OK && s->holds)
        status = undelivered_recorded(
            p->app->db, p->replay->row.id, s->topic, after, p->page.through,
            &p->page.arena, &p->undelivered.rows, &p->undelivered.count, diag);
    for (size_t i = 0; status == STATUS_OK && i < p->page.count; i++) {
        p->message = &p->page.messages[i];
        take_message(p);
        if (p->count >= SIZE(REPLAY_BATCH_UNITS) ||
            (p->count > 0 && i + 1 == p->page.count))
            status = apply_units(p, diag);
    }
    if (context->progress != NULL)
        context->progress(context->arg, p->replay->replayed);
    return status == STATUS_OK ? replay_check_stop(p->replay->call, diag)
                               : status;
}

/* Whether the whole replay must read one snapshot. Only the event store is
 * immutable. A long snapshot delays the database's cleanup, so it is kept only
 * when necessary. */
static bool needs_snapshot(const struct replay *r)
{
    return r->nsources > 1 || r->sources[0].holds ||
           (strcmp(r->sources[0].topic, TOPIC_EVENT_STORE) != 0 &&
            topic_table_source(r->sources[0].topic) == NULL);
}

enum status replay_run(struct replay *r, struct scratch_projection *scratch,
                       struct diag *diag)
{
    struct pass p = {
        .replay = r, .app = r->call->context.app, .scratch = scratch};
    enum status status = STATUS_OK;

    for (size_t i = 0; i < r->nsources; i++) {
        p.source = &r->sources[i];
        p.declaration = declaration_source(r->declaration, i);
        scratch_projection_select(scratch, p.declaration);
        if (status == STATUS_OK)
            status = rebuild_skips_read(p.app, p.declaration, &p.skips, diag);
        for (int64_t after = 0;
             status == STATUS_OK && after < p.source->highest;
             after = p.page.through) {
            status = replay_page(&p, after, diag);
            if (status != STATUS_OK || needs_snapshot(r))
                continue;
            db_rollback(p.app->db);
            status = db_begin_read(p.app->db, diag);
        }
        if (status == STATUS_OK)
            status = check_archives(r, p.source, diag);
    }
    skips_free(&p.skips);
    event_page_free(&p.page);
    arena_free(&p.arena);
    return status;
}

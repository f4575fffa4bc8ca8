#include "feature/erasure/events/erasure_archives.h"

#include "app/archived_reads.h"
#include "app/tagging.h"
#include "base/sizes.h"
#include "feature/erasure/erasure_announce.h"
#include "feature/erasure/erasure_work.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"

#include <inttypes.h>

struct checking {
    struct erasure_work *work;
    struct archived_streams archived;
    struct buffer files;
};

static bool is_personal(const struct checking *c, const struct archived_type *t)
{
    for (size_t i = 0; i < c->work->ntypes; i++)
        if (text_equal(c->work->types[i], t->event_type))
            return true;
    return false;
}

/* A file also has copies of the events that stay, so `deleted` is ignored. */
static void keep_personal(struct checking *c)
{
    struct archived_streams *a = &c->archived;
    size_t kept = 0;

    for (size_t i = 0; i < a->ntypes; i++)
        if (is_personal(c, &a->types[i])) {
            a->types[kept] = a->types[i];
            a->types[kept++].deleted = 1;
        }
    a->ntypes = kept;
}

static void list_missing(struct checking *c, int64_t position)
{
    for (size_t i = 0; i < c->archived.ntypes; i++) {
        const struct archived_type *t = &c->archived.types[i];

        if (t->first_position <= position && position <= t->last_position)
            archived_streams_list(&c->files, t->file);
    }
}

/* The index keeps the rows of archived events. */
static enum status check_digest(struct checking *c, struct text digest,
                                struct diag *diag)
{
    const struct application *app = c->work->app;
    struct arena *arena = &c->work->arena;
    int64_t *positions = arena_alloc(arena, SIZE(ERASURE_ARCHIVE_ROWS) *
                                                sizeof(*positions));
    struct tag_rows rows = {.arena = arena,
                            .count = SIZE(ERASURE_ARCHIVE_ROWS)};
    enum status status = STATUS_OK;

    for (int64_t after = 0;
         status == STATUS_OK && rows.count == SIZE(ERASURE_ARCHIVE_ROWS);) {
        struct message *events = NULL;
        size_t count = 0, found = 0;

        rows = (struct tag_rows){.arena = arena};
        status = event_tags_page(app->db, digest, after,
                                 SIZE(ERASURE_ARCHIVE_ROWS), &rows, diag);
        for (size_t i = 0; i < rows.count; i++)
            after = positions[i] = rows.items[i].position;
        if (status == STATUS_OK && rows.count > 0)
            status = event_tags_events(app->store, app->db, positions,
                                       rows.count, arena, &events, &count,
                                       diag);
        for (size_t i = 0; i < rows.count; i++)
            if (found < count && events[found].position == positions[i])
                found++;
            else
                list_missing(c, positions[i]);
    }
    return status;
}

static enum status check_index(struct checking *c, struct diag *diag)
{
    struct erasure_work *work = c->work;
    const struct tag_index index = tagging_index(work->app, work->app->script);
    struct tag_rules rules = {.count = 0};
    enum status status = tag_rules_read(&index, &work->arena, &rules, diag);

    for (size_t i = 0; status == STATUS_OK && i < c->archived.ntypes; i++) {
        const struct archived_type *t = &c->archived.types[i];
        bool indexed = false;

        for (int former = 0; former < 2 && t->tag_rules.len > 0; former++)
            indexed |= text_equal(
                t->tag_rules,
                archived_reads_tag_rules(work->app, &rules, t->event_type, 0,
                                         former, &work->arena));
        if (!indexed)
            archived_streams_list(&c->files, t->file);
    }
    for (size_t i = 0; status == STATUS_OK && i < work->subject->nspellings;
         i++) {
        struct tag tag = work->subject->as_tag;
        struct tag_digests digests;

        tag.value = work->subject->spellings[i];
        tag_rules_digests(&index, &tag, &digests);
        for (size_t k = 0; status == STATUS_OK && k < digests.count; k++)
            status = check_digest(c, text_of(digests.items[k]), diag);
    }
    return status;
}

static enum status refuse_unfinished(void *arg, struct db_rows *row,
                                     struct diag *diag)
{
    (void)arg;
    return diag_set(diag, STATUS_REFUSED,
                    "the archive " TEXT_FORMAT " is being written and may get "
                    "the subject's events; wait, or run `moontide archive` "
                    "again if it was interrupted",
                    TEXT_ARGS(db_get_text(row, 0)));
}

/* Whether archived events of an aggregate type may take their subject from the
 * stream's id. The index of tags finds all others. */
static bool is_named_by_id(const struct checking *c, struct text aggregate)
{
    const struct event_types *types = script_event_types(c->work->app->script);

    for (size_t i = 0; i < types->count; i++) {
        const struct text name = text_of(types->items[i].name);

        if (!erasure_work_erases(c->work, &types->items[i]) ||
            !types->items[i].personal->stream)
            continue;
        for (size_t k = 0; k < c->archived.ntypes; k++) {
            const struct archived_type *t = &c->archived.types[k];

            if (text_equal(t->aggregate_type, aggregate) &&
                (text_equal(t->event_type, name) ||
                 event_types_lead(types, t->event_type, &name, 1)))
                return true;
        }
    }
    return false;
}

enum status erasure_archives_check(struct erasure_work *work,
                                   const struct erasure_stream *streams,
                                   size_t count, bool tagged, struct diag *diag)
{
    const struct application *app = work->app;
    struct checking c = {.work = work,
                         .archived = archived_reads_of(app, &work->arena)};
    enum status status = archived_streams_read(&c.archived, diag);

    if (status == STATUS_OK && c.archived.used)
        status = db_rows_each(app->db, SQL(ARCHIVE_WRITING), refuse_unfinished,
                              NULL, diag);
    keep_personal(&c);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (!streams[i].by_number || is_named_by_id(&c, streams[i].type))
            status = archived_streams_of_ids(
                &c.archived,
                &(struct event_filter){.aggregates = &streams[i].type,
                                       .naggregates = 1},
                &streams[i].id, 1, &c.files, diag);
    if (status == STATUS_OK && tagged && c.archived.ntypes > 0)
        status = check_index(&c, diag);
    if (status == STATUS_OK && c.files.len > 0)
        status = diag_set(
            diag, STATUS_REFUSED,
            "the subject's events may be archived; restore each file, forget "
            "the subject, archive again and destroy the old file: %s",
            c.files.data);
    buffer_free(&c.files);
    return status;
}

static enum status report_altered(void *arg, struct db_rows *row,
                                  struct diag *diag)
{
    struct erasure_work *work = arg;
    const struct uuid id = db_get_uuid(row, 2);
    const struct erasure_entry entry = {
        .place = "events",
        .reason = "it was restored already erased, so no search can find its "
                  "values; check the subject's other rows yourself",
        .count = 1,
        .unclear = true};

    (void)diag;
    if (db_is_null(row, 0))
        erasure_report_add(work->report, &work->report->remaining, &entry,
                           typed_store_id(&work->arena, &id));
    return STATUS_OK;
}

enum status erasure_archives_report(struct erasure_work *work,
                                    struct diag *diag)
{
    struct application *app = work->app;

    return work->covered
               ? db_rows_each(app->db,
                              SQL(ERASURE_OF_EVENTS,
                                  db_texts(work->event_ids, work->nevent_ids)),
                              report_altered, work, diag)
               : STATUS_OK;
}

/* --- restoring ------------------------------------------------------------ */

struct request {
    struct erasure_subject subject;
    int64_t covers; /* the events below this position */
    struct erased_key key;
    struct erased_values values; /* those that the restore has erased */
};

struct restoring {
    struct application *app;
    struct erasure_restore *restore;
    struct request *due; /* the requests that an archive has obstructed */
    size_t ndue;
    /* per event: whether an erasure lists it, and its request if that is known
     */
    bool *listed;
    struct erasure_subject *erasers;
};

static struct erasure_subject subject_of(const struct restoring *r,
                                         struct db_rows *row)
{
    struct arena *arena = r->restore->arena;
    struct erasure_subject subject = {
        .tag = text_of(arena_string(arena, db_get_text(row, 0))),
        .value = text_of(arena_string(arena, db_get_text(row, 1)))};

    erasure_complete_subject(&subject, r->app->script, arena);
    return subject;
}

static enum status take_due(void *arg, struct db_rows *row, struct diag *diag)
{
    struct restoring *r = arg;

    (void)diag;
    r->due = arena_grow(r->restore->arena, r->due, r->ndue, sizeof(*r->due));
    r->due[r->ndue++] = (struct request){.subject = subject_of(r, row)};
    return STATUS_OK;
}

/* An event after the subject's last subject.Forgotten is new data. */
static enum status read_due(struct restoring *r, struct diag *diag)
{
    struct application *app = r->app;
    enum status status = db_rows_each(app->db, SQL(ERASURE_DUE_ALL), take_due,
                                      r, diag);

    if (status == STATUS_OK && r->ndue > 0 &&
        !event_types_have_personal(script_event_types(app->script)))
        return diag_set(diag, STATUS_REFUSED,
                        "an erasure waits for archived events, but these "
                        "scripts declare no personal members");
    for (size_t i = 0; status == STATUS_OK && i < r->ndue; i++) {
        struct request *due = &r->due[i];
        struct erasure_work work = {.app = app, .subject = &due->subject};
        struct message last = {.position = 0};

        due->values = (struct erased_values){.arena = r->restore->arena,
                                             .key = &due->key};
        status = erased_key_open(&due->key, uuid_bytes(&due->subject.id),
                                 due->subject.value, r->restore->arena, diag);
        if (status == STATUS_OK)
            status = erasure_announce_find(&work, TOPIC_EVENT_STORE, &last,
                                           diag);
        due->covers = last.position > 0 ? last.position : INT64_MAX;
        arena_free(&work.arena);
    }
    return status;
}

static enum status take_eraser(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct restoring *r = arg;
    const struct uuid id = db_get_uuid(row, 2);

    (void)diag;
    for (size_t i = 0; i < r->restore->count; i++) {
        if (!uuid_equal(&r->restore->events[i].id, &id))
            continue;
        r->listed[i] = true;
        if (!db_is_null(row, 0))
            r->erasers[i] = subject_of(r, row);
        r->erasers[i].adopts = true; /* the erasure has taken the event */
    }
    return STATUS_OK;
}

/* An event that has the content with which it was deleted is already erased. */
static enum status read_erasers(struct restoring *r, struct diag *diag)
{
    const struct erasure_restore *all = r->restore;
    struct text *ids = arena_alloc(all->arena, all->count * sizeof(*ids));
    size_t count = 0;

    for (size_t i = 0; i < all->count; i++) {
        char id[UUID_TEXT_LEN + 1];

        if (all->traces[i].present ||
            archived_events_unchanged(&all->events[i], &all->traces[i]))
            continue;
        uuid_format(&all->events[i].id, id);
        ids[count++] = arena_copy(all->arena, text_of(id));
    }
    if (count == 0)
        return STATUS_OK;
    return db_rows_each(r->app->db,
                        SQL(ERASURE_OF_EVENTS, db_texts(ids, count)),
                        take_eraser, r, diag);
}

/* Sets *request to the subject's if the event has personal members of it. */
static enum status apply(const struct restoring *r,
                         const struct erasure_subject *subject,
                         struct erased_values *removed, struct message *event,
                         const struct uuid **request, struct diag *diag)
{
    struct message after;
    bool concerns;
    enum status status = event_rewrite(r->app->script, subject, event, &after,
                                       &concerns, removed, diag);

    if (status != STATUS_OK)
        return diag_wrap(diag,
                         "the event of position %" PRId64 " cannot be erased",
                         event->position);
    if (concerns) {
        *event = after;
        *request = &subject->id;
    }
    return STATUS_OK;
}

static enum status restore_event(const struct restoring *r, size_t i,
                                 struct diag *diag)
{
    static const struct uuid unknown = {{0}};
    struct erasure_restore *all = r->restore;
    struct message *event = &all->events[i];
    struct erasure_change change = {.before = *event};
    const struct uuid *request = &unknown;
    enum status status = STATUS_OK;
    bool erased, differs;

    if (r->erasers[i].tag.data != NULL)
        status = apply(r, &r->erasers[i],
                       &(struct erased_values){.arena = all->arena}, event,
                       &request, diag);
    for (size_t k = 0; status == STATUS_OK && k < r->ndue; k++)
        if (event->position < r->due[k].covers)
            status = apply(r, &r->due[k].subject, &r->due[k].values, event,
                           &request, diag);
    if (status != STATUS_OK)
        return status;
    change.after = *event;
    erased = erasure_work_differs(&change);
    differs = all->traces[i].digest.data != NULL &&
              !archived_events_unchanged(event, &all->traces[i]);
    /* Other scripts may erase fewer members. A later file needs no change. */
    if (r->listed[i] && (request == &unknown || (erased && differs)))
        return diag_set(diag, STATUS_REFUSED,
                        "the event of position %" PRId64
                        " was erased, and these scripts cannot repeat that "
                        "erasure; restore a file that was written after it, or "
                        "use the scripts of that time",
                        event->position);
    all->erased += erased;
    all->altered += differs && !erased;
    if (all->trial || !(erased || differs))
        return STATUS_OK;
    /* Importing the original event must stay a repeat. */
    return db_write(
        r->app->db,
        SQL(ERASURE_EVENT_ADD, db_uuid(event->id), db_uuid(*request)), diag);
}

/* The next run of the request finds the copies of these values. */
static enum status keep_values(const struct restoring *r, struct request *due,
                               struct diag *diag)
{
    struct erasure_request request;
    struct buffer copies = BUFFER_EMPTY;
    enum status status = erasure_request_lock(
        r->app, &due->subject, r->restore->arena, &request, diag);

    erased_values_read(&due->values, request.copies, &copies);
    erased_values_write(&due->values, &copies);
    request.copies = buffer_text(&copies);
    if (status == STATUS_OK)
        status = erasure_request_write(r->app, &due->subject, &request, diag);
    buffer_free(&copies);
    return status;
}

enum status erasure_archives_apply(struct application *app,
                                   struct erasure_restore *restore,
                                   struct diag *diag)
{
    struct restoring r = {
        .app = app,
        .restore = restore,
        .listed = arena_alloc_zero(restore->arena, restore->count),
        .erasers = arena_alloc_zero(restore->arena,
                                    restore->count * sizeof(*r.erasers))};
    enum status status = read_due(&r, diag);

    if (status == STATUS_OK)
        status = read_erasers(&r, diag);
    for (size_t i = 0; status == STATUS_OK && i < restore->count; i++)
        if (!restore->traces[i].present)
            status = restore_event(&r, i, diag);
    for (size_t i = 0; i < r.ndue; i++) {
        if (status == STATUS_OK && !restore->trial && r.due[i].values.count > 0)
            status = keep_values(&r, &r.due[i], diag);
        erased_key_close(&r.due[i].key);
    }
    return status;
}

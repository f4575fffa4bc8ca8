#include "feature/archive/archive_work.h"

#include "app/tagging.h"
#include "app/tries.h"
#include "base/path.h"
#include "base/sizes.h"
#include "sql_statements.h"
#include "store/schema/installation.h"
#include "store/schema/rights.h"

#include <errno.h>
#include <sys/stat.h>

static const char *const STATES[] = {"",         "writing",   "deleting",
                                     "archived", "restoring", "restored"};

struct transaction {
    struct archive_work *work;
    bool alone;
    archive_step *step;
    void *arg;
};

static enum status transact_once(void *arg, struct diag *diag)
{
    const struct transaction *t = arg;
    struct application *app = t->work->app;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK && t->alone)
        status = db_write(app->db, SQL(ARCHIVE_GATE_CLOSE), diag);
    if (status == STATUS_OK)
        status = t->step(t->work, t->arg, diag);
    return db_end(app->db, status, diag);
}

enum status archive_work_transact(struct archive_work *work, bool alone,
                                  archive_step *step, void *arg,
                                  struct diag *diag)
{
    return tries_run(work->app->db, transact_once,
                     &(struct transaction){work, alone, step, arg}, diag);
}

enum status archive_work_progress(const struct archive_work *work, int64_t done,
                                  int64_t total, struct diag *diag)
{
    const struct archive_order *order = work->order;

    if (order->progress != NULL)
        order->progress(order->arg, done, total);
    if (order->stop == NULL || *order->stop == 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_STOPPED, "interrupted");
}

enum status archive_work_begin(const struct archive_work *work,
                               struct diag *diag)
{
    const struct application *app = work->app;
    struct buffer path = BUFFER_EMPTY;
    struct stat info;
    int64_t cluster = 0;
    bool found;
    enum status status = STATUS_OK;

    if (stat(work->order->path, &info) == 0 && !S_ISREG(info.st_mode))
        return diag_set(
            diag, STATUS_REFUSED,
            "%s is a folder, pipe or device; an archive must be a regular file",
            work->order->path);
    (void)path_resolve(work->order->path, &path, NULL, NULL);
    work->report->path = arena_string(work->report->arena, buffer_text(&path));
    buffer_free(&path);
    if (!text_utf8_valid(text_of(work->report->path)))
        return diag_set(diag, STATUS_USAGE, "the file's path must be UTF-8");
    if (catalog_raw(db_dialect(app->db), SQL_ARCHIVE_CLUSTER).len > 0)
        status = db_query_int64(app->db, SQL(ARCHIVE_CLUSTER), &cluster, &found,
                                diag);
    if (status != STATUS_OK || cluster == 0)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "archives are not supported on Galera, because a lock on "
                    "one node cannot exclude a rebuild on another");
}

enum status archive_work_store(const struct archive_work *work, int64_t *store,
                               struct diag *diag)
{
    return installation_time(work->app->db, store, diag);
}

enum status archive_work_read_rules(struct archive_work *work,
                                    struct diag *diag)
{
    struct application *app = work->app;
    const struct tag_index index = tagging_index(app, app->script);

    return tag_rules_read(&index, work->report->arena, &work->rules, diag);
}

static unsigned rights_on(enum table_id id, bool deletes)
{
    if (id == TABLE_EVENT_STORE || id == TABLE_SNAPSHOTS)
        return deletes ? RIGHT_SELECT | RIGHT_DELETE : 0;
    return id == TABLE_CLOSED_STREAMS || id == TABLE_ARCHIVES ||
                   id == TABLE_ARCHIVED_TYPES || id == TABLE_ARCHIVED_EVENTS
               ? RIGHT_ALL
               : 0;
}

enum status archive_work_check_rights(const struct archive_work *work,
                                      bool deletes, struct diag *diag)
{
    const struct names *names = &work->app->settings->names;
    struct rights_wanted *wanted = arena_alloc(
        work->report->arena, names_tables(names) * sizeof(*wanted));
    size_t count = 0;

    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like);

        if (table != NULL)
            wanted[count++] = (struct rights_wanted){table,
                                                     rights_on(like, deletes)};
    }
    return rights_check(work->app->db, wanted, count, diag);
}

/* --- records -------------------------------------------------------------- */

struct listing {
    struct arena *arena;
    void *items;
    size_t count;
};

static enum status take_progress(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct archive_record *record = arg;

    record->done = db_get_int64(row, 6);
    for (record->state = ARCHIVE_RESTORED; record->state > ARCHIVE_NONE;
         record->state--)
        if (text_equal(db_get_text(row, 2), text_of(STATES[record->state])))
            return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED,
                    "an archive has the unknown state '" TEXT_FORMAT
                    "'; use the release that wrote it",
                    TEXT_ARGS(db_get_text(row, 2)));
}

static enum status take_record(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct listing *list = arg;
    struct archive_record *records = list->items = arena_grow(
        list->arena, list->items, list->count, sizeof(*records));

    records[list->count] = (struct archive_record){
        .id = db_get_uuid(row, 0),
        .path = arena_string(list->arena, db_get_text(row, 1)),
        .digest = arena_string(list->arena, db_get_text(row, 3)),
        .created_at = db_get_timestamp(row, 4),
        .events = db_get_int64(row, 5),
        .first_position = db_get_int64(row, 7),
        .last_position = db_get_int64(row, 8),
    };
    return take_progress(&records[list->count++], row, diag);
}

enum status archive_work_list(const struct archive_work *work,
                              struct archive_record **records, size_t *count,
                              struct diag *diag)
{
    const struct application *app = work->app;
    struct listing list = {.arena = work->report->arena};
    const enum status status = db_rows_each(app->db, SQL(ARCHIVE_LIST),
                                            take_record, &list, diag);

    *records = list.items;
    *count = list.count;
    return status;
}

enum status archive_work_lock(struct archive_work *work, struct diag *diag)
{
    const struct db_value id = db_uuid(work->record.id);

    work->record.state = ARCHIVE_NONE;
    return db_rows_each(work->app->db, SQL(ARCHIVE_LOCK, id), take_progress,
                        &work->record, diag);
}

enum status archive_work_overtaken(const struct archive_work *work,
                                   struct diag *diag)
{
    return diag_set(diag, STATUS_BUSY,
                    "another `moontide archive` has taken over %s, or the "
                    "database has lost its latest commits",
                    work->record.path);
}

enum status archive_work_save(const struct archive_work *work,
                              struct diag *diag)
{
    static const struct db_column columns[] = {
        {"id", DB_UUID, DB_KEY},
        {"file", DB_TEXT, DB_SET},
        {"state", DB_TEXT, DB_SET},
        {"digest", DB_TEXT, DB_SET},
        {"created_at", DB_TIMESTAMP, DB_SET},
        {"events", DB_INT64, DB_SET},
        {"progress", DB_INT64, DB_SET},
        {"first_position", DB_INT64, DB_SET},
        {"last_position", DB_INT64, DB_SET},
    };
    const struct archive_record *r = &work->record;
    const struct db_value row[] = {
        db_uuid(r->id),
        db_string(r->path),
        db_string(STATES[r->state]),
        db_string(r->digest),
        db_timestamp(r->created_at),
        db_integer(r->events),
        db_integer(r->done),
        db_integer(r->first_position),
        db_integer(r->last_position),
    };
    const bool deletes = r->state == ARCHIVE_NONE;
    const struct db_table table = {
        work->app->settings->names.table[TABLE_ARCHIVES], columns,
        deletes ? 1 : sizeof(row) / sizeof(*row), DB_HOST};
    enum status status = db_queue_bulk(work->app->db,
                                       deletes ? DB_DELETE : DB_UPSERT, &table,
                                       row, 1, -1, diag);

    return status == STATUS_OK ? db_flush(work->app->db, NULL, diag) : status;
}

enum status archive_work_assign(const struct archive_work *work,
                                const int64_t *closings, size_t count,
                                struct diag *diag)
{
    static const struct db_column columns[] = {
        {"global_position", DB_INT64, DB_KEY}, {"archive_id", DB_UUID, DB_SET}};
    const struct db_table table = {
        work->app->settings->names.table[TABLE_CLOSED_STREAMS], columns, 2,
        DB_HOST};
    struct db_value rows[2 * SIZE_DEFAULT(ARCHIVE_PAGE_STREAMS)];
    enum status status = STATUS_OK;

    for (size_t done = 0, n; status == STATUS_OK && done < count; done += n) {
        for (n = 0; n < SIZE(ARCHIVE_PAGE_STREAMS) && done + n < count; n++) {
            rows[2 * n] = db_integer(closings[done + n]);
            rows[2 * n + 1] = db_uuid(work->record.id);
        }
        status = db_queue_bulk(work->app->db, DB_UPDATE, &table, rows, n, -1,
                               diag);
        if (status == STATUS_OK)
            status = db_flush(work->app->db, NULL, diag);
    }
    return status;
}

enum status archive_work_release(struct archive_work *work,
                                 enum archive_state state, struct diag *diag)
{
    const struct application *app = work->app;
    const struct db_value id = db_uuid(work->record.id);
    enum status status = db_execute(app->db, SQL(ARCHIVE_RELEASE, id), NULL,
                                    diag);

    work->record.state = state;
    if (status == STATUS_OK)
        status = db_execute(app->db, SQL(ARCHIVE_TYPES_DELETE, id), NULL, diag);
    if (status == STATUS_OK)
        status = archive_work_save(work, diag);
    if (status != STATUS_OK)
        return status;
    return db_execute(app->db, SQL(ARCHIVE_MARK_SET), NULL, diag);
}

/* --- the file ------------------------------------------------------------- */

void archive_work_close(struct archive_work *work)
{
    if (work->file.stream != NULL)
        (void)fclose(work->file.stream);
    archive_file_free(&work->file);
    work->file = (struct archive_file){.stream = NULL};
}

enum status archive_work_open(struct archive_work *work, const char *path,
                              struct diag *diag)
{
    archive_work_close(work);
    work->file = (struct archive_file){.stream = fopen(path, "re"),
                                       .path = path};
    if (work->file.stream == NULL)
        return diag_set(diag, STATUS_FAILED, "cannot open %s: %s", path,
                        strerror(errno));
    return archive_file_read_header(&work->file, diag);
}

void archive_work_count(struct archive_report *r, const struct message *event,
                        bool stays)
{
    size_t i = r->ntypes;

    while (i > 0 &&
           !(text_equal(r->types[i - 1].event_type, event->type) &&
             text_equal(r->types[i - 1].aggregate_type, event->aggregate_type)))
        i--;
    if (i == 0) {
        r->types = arena_grow(r->arena, r->types, r->ntypes, sizeof(*r->types));
        r->types[r->ntypes] = (struct archive_type){
            .aggregate_type = arena_copy(r->arena, event->aggregate_type),
            .event_type = arena_copy(r->arena, event->type)};
        i = ++r->ntypes;
    }
    r->types[i - 1].events++;
    r->types[i - 1].deleted += !stays;
    r->deleted += !stays;
    if (r->events++ == 0 || event->position < r->first_position)
        r->first_position = event->position;
    if (event->position > r->last_position)
        r->last_position = event->position;
}

enum status archive_work_verify(struct archive_work *work, struct diag *diag)
{
    struct archive_report *r = work->report;
    struct buffer type = BUFFER_EMPTY, id = BUFFER_EMPTY;
    struct message event;
    bool stays, more = true;
    enum status status = archive_file_read_header(&work->file, diag);

    r->streams = r->events = r->deleted = r->last_position = 0;
    r->types = NULL;
    r->ntypes = 0;
    while (status == STATUS_OK && more) {
        status = archive_file_read(&work->file, &event, &stays, &more, diag);
        if (status != STATUS_OK || !more)
            break;
        if (!text_equal(buffer_text(&id), event.aggregate_id) ||
            !text_equal(buffer_text(&type), event.aggregate_type)) {
            r->streams++;
            buffer_clear(&type);
            buffer_clear(&id);
            buffer_append_text(&type, event.aggregate_type);
            buffer_append_text(&id, event.aggregate_id);
        }
        archive_work_count(r, &event, stays);
        if (r->events % 1000 == 0)
            status = archive_work_progress(work, r->events, 0, diag);
    }
    buffer_free(&type);
    buffer_free(&id);
    return status;
}

enum status archive_work_compare(const struct archive_work *work,
                                 struct diag *diag)
{
    if (strcmp(work->file.trailer.digest, work->record.digest) == 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED,
                    "%s is not the file that was recorded: its digest should "
                    "be %s; use another copy of the file",
                    work->file.path, work->record.digest);
}

/* --- other tables --------------------------------------------------------- */

const char *archive_work_table(const struct names *names, struct text type,
                               enum table_id like)
{
    for (size_t i = 0; i < names->naggregates; i++) {
        const struct aggregate_tables *own = &names->aggregates[i];
        const char *table = like == TABLE_SNAPSHOTS ? own->snapshots
                                                    : own->events;

        if (table[0] != '\0' && text_equal(text_of(own->aggregate_type), type))
            return table;
    }
    return names->table[like];
}

enum status archive_work_sql(const struct archive_work *work,
                             enum sql_statement statement, enum table_id like,
                             const char *table, struct arena *arena,
                             struct db_sql *sql, struct diag *diag)
{
    struct catalog_name names[TABLE_COUNT + 1];
    struct buffer text = BUFFER_EMPTY;
    enum status status;

    memcpy(names, work->app->settings->names.fill, sizeof(names));
    names[like].value = table;
    status = catalog_fill(catalog_raw(db_dialect(work->app->db), statement),
                          names, &text, diag);
    *sql = db_sql_make(text_of(arena_string(arena, buffer_text(&text))),
                       DB_HOST);
    buffer_free(&text);
    return status;
}

static enum status take_subscriber(void *arg, struct db_rows *row,
                                   struct diag *diag)
{
    struct listing *list = arg;
    struct archive_subscriber *items = list->items = arena_grow(
        list->arena, list->items, list->count, sizeof(*items));

    (void)diag;
    items[list->count++] = (struct archive_subscriber){
        arena_string(list->arena, db_get_text(row, 0)),
        arena_string(list->arena, db_get_text(row, 1)), db_get_int64(row, 2),
        db_get_int64(row, 3) != 0, db_get_int64(row, 4) != 0};
    return STATUS_OK;
}

enum status archive_work_subscribers(const struct archive_work *work,
                                     struct archive_subscriber **items,
                                     size_t *count, struct diag *diag)
{
    struct listing list = {.arena = work->report->arena};
    enum status status = db_rows_each(work->app->db, SQL(ARCHIVE_SUBSCRIBERS),
                                      take_subscriber, &list, diag);

    *items = list.items;
    *count = list.count;
    return status;
}

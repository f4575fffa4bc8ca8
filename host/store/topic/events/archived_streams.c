#include "store/topic/events/archived_streams.h"

#include "base/map.h"
#include "base/refusal.h"
#include "sql_statements.h"

#define SEPARATOR ", "
/* Leaves room for the remedy in a message. */
#define FILES_SHOWN 1200

static enum status take_type(void *arg, struct db_rows *row, struct diag *diag)
{
    struct archived_streams *a = arg;

    (void)diag;
    a->types = arena_grow(a->arena, a->types, a->ntypes, sizeof(*a->types));
    a->types[a->ntypes++] = (struct archived_type){
        .file = arena_string(a->arena, db_get_text(row, 0)),
        .aggregate_type = arena_copy(a->arena, db_get_text(row, 1)),
        .event_type = arena_copy(a->arena, db_get_text(row, 2)),
        .deleted = db_get_int64(row, 3),
        .tag_rules = arena_copy(a->arena, db_get_text(row, 4)),
        .first_position = db_get_int64(row, 5),
        .last_position = db_get_int64(row, 6),
    };
    return STATUS_OK;
}

enum status archived_streams_read(struct archived_streams *a, struct diag *diag)
{
    enum status status;

    *a = (struct archived_streams){.db = a->db, .arena = a->arena};
    status = db_query_int64(a->db, SQL(ARCHIVE_MARK), &a->through, &a->used,
                            diag);
    if (status != STATUS_OK || a->through == 0)
        return status;
    return db_rows_each(a->db, SQL(ARCHIVED_TYPES), take_type, a, diag);
}

enum status archived_streams_hold(struct db *db, struct diag *diag)
{
    return db_write(db, SQL(ARCHIVE_GATE_PASS), diag);
}

void archived_streams_list(struct buffer *files, const char *file)
{
    const size_t len = strlen(file);

    for (const char *at = files->data; at != NULL && *at != '\0';) {
        if (strncmp(at, file, len) == 0 && (at[len] == '\0' || at[len] == ','))
            return;
        at = strstr(at, SEPARATOR);
        at = at != NULL ? at + strlen(SEPARATOR) : NULL;
    }
    buffer_printf(files, "%s%s", files->len > 0 ? SEPARATOR : "", file);
}

static bool passes(const struct text *list, size_t count, struct text text)
{
    for (size_t i = 0; i < count; i++)
        if (text_equal(list[i], text))
            return true;
    return count == 0;
}

static bool matches(const struct archived_type *t, const struct event_filter *f)
{
    return t->deleted > 0 && passes(f->types, f->ntypes, t->event_type) &&
           passes(f->aggregates, f->naggregates, t->aggregate_type);
}

bool archived_streams_match(const struct archived_streams *a,
                            const struct event_filter *filter,
                            struct buffer *files)
{
    bool any = false;

    for (size_t i = 0; i < a->ntypes; i++) {
        if (!matches(&a->types[i], filter))
            continue;
        any = true;
        if (files != NULL)
            archived_streams_list(files, a->types[i].file);
    }
    return any;
}

static enum status take_file(void *arg, struct db_rows *row, struct diag *diag)
{
    struct buffer file = BUFFER_EMPTY;

    (void)diag;
    if (db_is_null(row, 2))
        return STATUS_OK;
    buffer_append_text(&file, db_get_text(row, 2));
    archived_streams_list(arg, file.data);
    buffer_free(&file);
    return STATUS_OK;
}

enum status archived_streams_of_ids(const struct archived_streams *a,
                                    const struct event_filter *filter,
                                    const struct text *ids, size_t count,
                                    struct buffer *files, struct diag *diag)
{
    struct map asked = MAP_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < a->ntypes; i++) {
        const struct text type = a->types[i].aggregate_type;
        const struct db_value params[] = {db_text_value(type),
                                          db_texts(ids, count)};
        bool added = false;

        if (matches(&a->types[i], filter))
            (void)map_put(&asked, type, 0, &added);
        if (added)
            status = db_rows_each(a->db,
                                  DB_BIND_ALL(SQL_ARCHIVED_AMONG, params),
                                  take_file, files, diag);
    }
    map_free(&asked);
    return status;
}

enum status archived_streams_refuse(const struct buffer *files,
                                    struct diag *diag, const char *what, ...)
{
    struct buffer text = BUFFER_EMPTY;
    struct text shown = buffer_text(files);
    va_list args;

    va_start(args, what);
    buffer_vprintf(&text, what, args);
    va_end(args);
    shown.len = text_utf8_prefix_chars(shown, FILES_SHOWN);
    diag_set(diag, STATUS_REFUSED,
             "%s, because it needs events that are archived in " TEXT_FORMAT
             "%s; restore them with `moontide archive --restore FILE`",
             text.data, TEXT_ARGS(shown),
             shown.len < files->len ? " and more (see `moontide status`)" : "");
    buffer_free(&text);
    return refusal_set(diag, REFUSAL_ARCHIVED);
}

/* The streams of one aggregate type in a page. */
struct skipping {
    struct map places; /* aggregate id -> index in `ids` */
    struct text *ids;
    bool *archived;
};

static enum status flag_archived(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct skipping *s = arg;
    const int64_t place = map_get(&s->places, db_get_text(row, 0));

    (void)diag;
    if (place != MAP_ABSENT)
        s->archived[place] = !db_is_null(row, 2);
    return STATUS_OK;
}

static enum status skip_type(struct db *db, struct text type,
                             struct skipping *s, struct event_page *page,
                             struct diag *diag)
{
    struct db_value params[] = {db_text_value(type), db_null()};
    size_t kept = 0;
    enum status status;

    map_clear(&s->places);
    memset(s->archived, 0, page->count);
    for (size_t i = 0; i < page->count; i++) {
        const struct message *m = &page->messages[i];
        bool added;

        if (text_equal(m->aggregate_type, type))
            s->ids[map_put(&s->places, m->aggregate_id,
                           (int64_t)s->places.count, &added)] = m->aggregate_id;
    }
    params[1] = db_texts(s->ids, s->places.count);
    status = db_rows_each(db, DB_BIND_ALL(SQL_ARCHIVED_AMONG, params),
                          flag_archived, s, diag);
    for (size_t i = 0; i < page->count; i++) {
        const struct message *m = &page->messages[i];

        if (!text_equal(m->aggregate_type, type) ||
            !s->archived[map_get(&s->places, m->aggregate_id)])
            page->messages[kept++] = *m;
    }
    page->count = kept;
    return status;
}

enum status archived_streams_skip(struct db *db, int64_t through,
                                  struct event_page *page, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct skipping s = {.places = MAP_EMPTY};
    struct text *types = NULL;
    size_t ntypes = 0;
    enum status status = STATUS_OK;

    if (page->count == 0 || page->messages[0].position > through)
        return STATUS_OK;
    s.ids = arena_alloc(&arena, page->count * sizeof(*s.ids));
    s.archived = arena_alloc(&arena, page->count);
    for (size_t i = 0; i < page->count; i++) {
        bool added;

        (void)map_put(&s.places, page->messages[i].aggregate_type, 0, &added);
        if (!added)
            continue;
        types = arena_grow(&arena, types, ntypes, sizeof(*types));
        types[ntypes++] = page->messages[i].aggregate_type;
    }
    for (size_t i = 0; status == STATUS_OK && i < ntypes; i++)
        status = skip_type(db, types[i], &s, page, diag);
    map_free(&s.places);
    arena_free(&arena);
    return status;
}

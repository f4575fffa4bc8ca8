/*
 * The rows of DEV_STATE_OWNS describe each declaration's data. The key is
 * "code", or the kind and name of an object. The value is a digest of what the
 * data depends on, so a row that the scripts no longer give is outdated.
 */
#include "front/cli/dev/dev_derived.h"

#include "app/rebuild/rebuild_trial.h"
#include "driver/db/sql_scan.h"
#include "front/cli/dev/dev_database.h"
#include "sql_statements.h"
#include "store/topic/event_page.h"

#include <strings.h>

#define CODE  "code"
#define TABLE "table "
#define VIEW  "view "

#define PAGE_MESSAGES 5000
#define PAGE_BYTES    ((size_t)16 << 20)

struct derived {
    struct dev_change *change;
    struct manifest stored, declared;
    struct text *dropped; /* keys of objects */
    size_t ndropped;
};

static void declare(struct derived *w, const struct declaration *d,
                    const char *kind, struct text object, const char *digest)
{
    struct arena *arena = &w->change->arena;
    struct manifest *m = &w->declared;
    struct buffer key = BUFFER_EMPTY;

    if (object.len > 2 && strchr("\"`[", object.data[0]) != NULL)
        object = (struct text){object.data + 1, object.len - 2};
    buffer_printf(&key, "%s" TEXT_FORMAT, kind, TEXT_ARGS(object));
    m->entries = arena_grow(arena, m->entries, m->count, sizeof(*m->entries));
    m->entries[m->count++] = (struct state_row){
        d->name, arena_string(arena, buffer_text(&key)),
        arena_string(arena, text_of(digest))};
    buffer_free(&key);
}

static bool is_word(struct text token, const char *word)
{
    return token.len == strlen(word) &&
           strncasecmp(token.data, word, token.len) == 0;
}

static void declare_file(struct derived *w, const struct declaration *d)
{
    const char *dialect = db_dialect(w->change->app->db);
    struct text rest = d->tables_sql, token, last = TEXT_LITERAL("");
    char hash[DIGEST_LEN + 1];
    struct digest digest;
    bool names_view = false;

    if (rest.len == 0)
        return;
    digest_begin(&digest);
    while (sql_scan_next(&rest, dialect, &token))
        digest_text(&digest, token);
    digest_end(&digest, hash);
    for (size_t i = 0; i < d->ntables; i++)
        declare(w, d, TABLE, text_of(d->tables[i]), hash);
    for (rest = d->tables_sql; sql_scan_next(&rest, dialect, &token);
         last = token) {
        if (is_word(token, "if") || is_word(token, "not") ||
            is_word(token, "exists"))
            continue;
        if (names_view)
            declare(w, d, VIEW, token, hash);
        names_view = is_word(token, "view") &&
                     (is_word(last, "create") || is_word(last, "replace"));
    }
}

static void declare_projection(struct derived *w, const struct declaration *d)
{
    char hash[DIGEST_LEN + 1];
    struct digest digest;

    digest_begin(&digest);
    for (int p = 0; p < FINGERPRINT_PARTS; p++)
        digest_text(&digest, text_of(d->fingerprint.part[p]));
    digest_text(&digest, text_of(d->resettable ? d->version : ""));
    digest_text(&digest, text_of(d->key_reach));
    digest_text(&digest, text_of(d->state_reach));
    digest_text(
        &digest,
        text_of(script_is_strict(w->change->app->script) ? "strict" : ""));
    digest_end(&digest, hash);
    declare(w, d, CODE, TEXT_LITERAL(""), hash);
    if (d->kind == DECLARATION_PROJECTION)
        declare(w, d, TABLE, text_of(d->table), "");
}

static bool has_row(const struct manifest *m, const struct state_row *row)
{
    const char *value = manifest_get(m, row->name, row->key);

    return value != NULL && strcmp(value, row->value) == 0;
}

static bool is_dropped(const struct derived *w, const char *key)
{
    for (size_t i = 0; i < w->ndropped; i++)
        if (strcasecmp(w->dropped[i].data, key) == 0)
            return true;
    return false;
}

static const char *object_of(const char *key, const char *kind)
{
    return strncmp(key, kind, strlen(kind)) == 0 ? key + strlen(kind) : NULL;
}

/* A tables file may name one of the host's tables, such as the outbox. */
static bool is_hosts(const struct derived *w, const char *table)
{
    const struct names *names = &w->change->app->settings->names;
    enum table_id like;

    for (size_t i = 0; table != NULL && i < names_tables(names); i++) {
        const char *own = names_table(names, i, &like);

        if (own != NULL && strcasecmp(own, table) == 0)
            return true;
    }
    return false;
}

/* This function and the next return whether they have changed anything. */
static bool drop(struct derived *w, const char *key)
{
    if (strcmp(key, CODE) == 0 || is_dropped(w, key) ||
        is_hosts(w, object_of(key, TABLE)))
        return false;
    w->dropped = arena_grow(&w->change->arena, w->dropped, w->ndropped,
                            sizeof(*w->dropped));
    w->dropped[w->ndropped++] = text_of(key);
    return true;
}

static bool rebuild(struct dev_change *change, const struct declaration *d)
{
    if (d == NULL || !declaration_is_projection(d) ||
        change->rebuilt[d - change->list])
        return false;
    change->rebuilt[d - change->list] = true;
    return true;
}

/* A SQL projection without a file may write to the tables of any file. */
static bool may_write(const struct declaration *d,
                      const struct state_row *object)
{
    if (d->kind == DECLARATION_SQL_PROJECTION && d->tables_file == NULL)
        return object->value[0] != '\0';
    return strcmp(d->name, object->name) == 0;
}

/* A rebuild without `reset` drops tables, which rebuilds their other writers.
 * The readers of a rebuilt projection are rebuilt too. */
static bool spread(struct derived *w, size_t index)
{
    struct dev_change *change = w->change;
    const struct declaration *d = &change->list[index];
    bool more = false;

    for (size_t i = 0; i < d->nsources; i++)
        if (dev_change_replaces(change, d->sources[i]))
            more |= rebuild(change, d);
    for (size_t i = 0; i < w->declared.count; i++) {
        const struct state_row *row = &w->declared.entries[i];

        if (!may_write(d, row))
            continue;
        if (is_dropped(w, row->key))
            more |= rebuild(change, d);
        if (change->rebuilt[index] &&
            (d->kind == DECLARATION_PROJECTION || !d->resettable))
            more |= drop(w, row->key);
    }
    return more;
}

/* A listener's table stays while any declaration has the same file. */
static bool is_kept(const struct derived *w, const struct state_row *row)
{
    if (manifest_get(&w->stored, row->name, CODE) != NULL)
        return has_row(&w->declared, row);
    for (size_t i = 0; i < w->declared.count; i++)
        if (strcmp(w->declared.entries[i].key, row->key) == 0 &&
            strcmp(w->declared.entries[i].value, row->value) == 0)
            return true;
    return false;
}

static void compare(struct derived *w, const struct plan *plan)
{
    struct dev_change *change = w->change;

    for (size_t i = 0; i < w->stored.count; i++)
        if (!is_kept(w, &w->stored.entries[i]))
            (void)drop(w, w->stored.entries[i].key);
    for (size_t i = 0; i < w->declared.count; i++) {
        const struct state_row *row = &w->declared.entries[i];

        if (has_row(&w->stored, row))
            continue;
        (void)rebuild(change, dev_change_find(change, row->name));
        /* --reset leaves the views of some databases. */
        if (object_of(row->key, VIEW) != NULL)
            (void)drop(w, row->key);
    }
    for (size_t i = 0; i < plan->count; i++)
        if (plan->findings[i].verdict >= VERDICT_REBUILD)
            (void)rebuild(change,
                          dev_change_find(change, plan->findings[i].name));
    for (bool more = true; more;) {
        more = false;
        for (size_t i = 0; i < change->count; i++)
            more |= spread(w, i);
    }
}

/* The tables of projections are filled again, so only other rows are lost. */
static void report_table(const struct derived *w, const char *key)
{
    for (size_t i = 0; i < w->stored.count; i++) {
        const struct state_row *row = &w->stored.entries[i];

        if (strcmp(row->key, key) == 0 &&
            manifest_get(&w->stored, row->name, CODE) == NULL) {
            dev_screen_say(w->change->screen, DEV_PLAIN,
                           "discarded the rows of %s", key);
            return;
        }
    }
}

static enum status drop_objects(struct derived *w, struct diag *diag)
{
    struct db *db = w->change->app->db;
    struct text *tables = arena_alloc(&w->change->arena,
                                      (w->ndropped + 1) * sizeof(*tables));
    size_t count = 0;

    for (size_t i = 0; i < w->ndropped; i++) {
        const char *key = w->dropped[i].data;

        if (object_of(key, TABLE) != NULL) {
            tables[count++] = text_of(object_of(key, TABLE));
            report_table(w, key);
            continue;
        }
        /* If another view protects it, both are dropped with their tables. */
        (void)!dev_database_drop_object(db, "VIEW", object_of(key, VIEW), diag);
    }
    return dev_database_drop(db, tables, count, diag);
}

/* The readers of the topic must not see the states of the previous code. */
enum status dev_derived_clear(struct dev_change *change, const char *projection,
                              struct diag *diag)
{
    struct application *app = change->app;
    const struct event_range range = {0, INT64_MAX / 2, PAGE_MESSAGES,
                                      PAGE_BYTES};
    int64_t *positions = arena_alloc(&change->arena,
                                     PAGE_MESSAGES * sizeof(*positions));
    struct event_page page = {.count = 0};
    struct buffer topic = BUFFER_EMPTY;
    enum status status = db_begin(app->db, diag);

    buffer_printf(&topic, TOPIC_READ_MODEL "%s", projection);
    if (status == STATUS_OK)
        status = db_execute(app->db, SQL(EPOCHS_CLEAR, db_string(projection)),
                            NULL, diag);
    for (int64_t deleted = 1; status == STATUS_OK && deleted > 0;) {
        status = event_page_read(topics_find(&app->topics, topic.data), app->db,
                                 &(struct event_filter){.ntypes = 0}, &range,
                                 &page, diag);
        if (status != STATUS_OK || page.count == 0)
            break;
        for (size_t i = 0; i < page.count; i++)
            positions[i] = page.messages[i].position;
        status = db_execute(app->db,
                            SQL(COMPACTION_DELETE, db_string(projection),
                                db_integers(positions, page.count)),
                            &deleted, diag);
    }
    buffer_free(&topic);
    event_page_free(&page);
    return db_end(change->app->db, status, diag);
}

static enum status restart(struct derived *w, const char *name,
                           struct diag *diag)
{
    struct dev_change *change = w->change;
    bool existed;
    enum status status = dev_change_unsubscribe(
        change, &(struct consumer_name){CONSUMER_TYPE_PROJECTION, name},
        &existed, diag);

    if (status != STATUS_OK || change->first)
        return status;
    dev_screen_say(change->screen, DEV_PLAIN, "%s projection %s",
                   manifest_get(&w->stored, name, CODE) != NULL ? "rebuilding"
                                                                : "added",
                   name);
    return dev_derived_clear(change, name, diag);
}

/* The trial warns if `reset` leaves rows. The rebuild reports any failure. */
static void try_resets(struct dev_change *change)
{
    struct application *app = change->app;
    const enum log_level level = app->log.level;
    struct diag ignored;

    app->log.level = LOG_WARN;
    for (size_t i = 0; !change->first && i < change->count; i++)
        if (change->rebuilt[i] &&
            change->list[i].kind == DECLARATION_SQL_PROJECTION &&
            change->list[i].resettable)
            (void)!rebuild_trial(app, app->script, &change->list[i], NULL, NULL,
                                 &ignored);
    app->log.level = level;
}

/* This comes last, so that the next start repeats an interrupted change. */
static enum status record(struct derived *w, struct diag *diag)
{
    const struct state_table *state = &w->change->state;
    enum status status = db_begin(state->db, diag);

    for (size_t i = 0; status == STATUS_OK && i < w->stored.count; i++) {
        const struct state_row *row = &w->stored.entries[i];

        if (!has_row(&w->declared, row))
            status = state_table_delete(state, DEV_STATE_OWNS, row->name,
                                        row->key, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < w->declared.count; i++) {
        const struct state_row *row = &w->declared.entries[i];

        if (!has_row(&w->stored, row))
            status = state_table_put(state, DEV_STATE_OWNS, row->name, row->key,
                                     row->value, diag);
    }
    return db_end(w->change->app->db, status, diag);
}

enum status dev_derived_discard(struct dev_change *change,
                                const struct plan *plan, struct diag *diag)
{
    const struct event_types *types = script_event_types(change->app->script);
    struct derived w = {.change = change};
    enum status status = state_table_list(&change->state, DEV_STATE_OWNS, NULL,
                                          &change->arena, &w.stored.entries,
                                          &w.stored.count, diag);

    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < change->count; i++) {
        declare_file(&w, &change->list[i]);
        if (declaration_is_projection(&change->list[i]))
            declare_projection(&w, &change->list[i]);
    }
    for (size_t i = 0; i < types->nlisteners; i++)
        declare_file(&w, &types->listeners[i]);
    compare(&w, plan);
    for (size_t i = 0; status == STATUS_OK && i < change->count; i++)
        if (change->rebuilt[i])
            status = restart(&w, change->list[i].name, diag);
    if (status == STATUS_OK)
        status = drop_objects(&w, diag);
    if (status == STATUS_OK)
        try_resets(change);
    return status == STATUS_OK ? record(&w, diag) : status;
}

static void check_view(struct dev_change *change, const char *owner,
                       const char *view)
{
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    struct diag diag;
    int64_t count;
    bool found;

    buffer_append_string(&text, "SELECT count(*) FROM ");
    db_print_name(change->app->db, view, &text);
    buffer_append_string(&text, " WHERE 1 = 0");
    sql = db_sql_make(buffer_text(&text), DB_PERSON);
    if (db_query_int64(change->app->db, DB_BIND(&sql), &count, &found, &diag) ==
        STATUS_PERMANENT)
        dev_screen_say(change->screen, DEV_WARNING,
                       "warning: the view %s of %s cannot be read: %s", view,
                       owner, diag.message);
    buffer_free(&text);
}

enum status dev_derived_check_views(struct dev_change *change,
                                    struct diag *diag)
{
    struct manifest owned = {.count = 0};
    const enum status status = state_table_list(
        &change->state, DEV_STATE_OWNS, NULL, &change->arena, &owned.entries,
        &owned.count, diag);

    for (size_t i = 0; status == STATUS_OK && i < owned.count; i++)
        if (object_of(owned.entries[i].key, VIEW) != NULL)
            check_view(change, owned.entries[i].name,
                       object_of(owned.entries[i].key, VIEW));
    return status;
}

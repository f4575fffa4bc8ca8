#include "front/kit/test_source.h"

#include "app/config/settings_databases.h"
#include "store/source/source_table.h"

/* lua/moontide/testing_source.lua uses the same table and column names. */
#define TABLE_PREFIX "moontide_test_"
#define NAME_BYTES   24

#define COLUMNS                                                                \
    "(global_position BIGINT NOT NULL PRIMARY KEY, id TEXT, message_key TEXT," \
    " event_type TEXT, payload TEXT, metadata TEXT, occurred_at TEXT,"         \
    " event_revision BIGINT, aggregate_type TEXT, sequence_no BIGINT)"

static const struct source_declaration stand_in = {
    .text[SOURCE_SIGNATURE] = "stand-in",
    .columns = {"global_position", "id", "message_key", "event_type", "payload",
                "metadata", "occurred_at", "event_revision", "aggregate_type",
                "sequence_no"},
    .required[SOURCE_POSITION] = true,
    .ordered = true,
    .optional_key = true,
};

/* Whether the test has named the source's database, or created its table. */
static bool is_real(struct application *app,
                    const struct source_declaration *declared)
{
    const char *database = declared->text[SOURCE_DATABASE];
    struct source_table table;
    struct diag ignored;
    bool found;

    if (database != NULL)
        return !app->settings->isolated &&
               settings_databases_url(app->settings, database) != NULL;
    found = source_table_open(declared, &(struct source_place){.db = app->db},
                              &table, &ignored) == STATUS_OK ||
            table.found_any;
    source_table_close(&table);
    return found;
}

/* Returns the name of the replacement table. The source's name is encoded in
 * hexadecimal, because it may be any text. */
static const char *table_name(const char *source, struct arena *arena)
{
    struct buffer name = BUFFER_EMPTY;
    const char *copy;

    buffer_append_string(&name, TABLE_PREFIX);
    for (size_t i = 0; source[i] != '\0' && i < NAME_BYTES; i++)
        buffer_printf(&name, "%02x", (unsigned char)source[i]);
    copy = arena_string(arena, buffer_text(&name));
    buffer_free(&name);
    return copy;
}

static enum status create(struct db *db, const char *table, struct diag *diag)
{
    struct buffer sql = BUFFER_EMPTY;
    enum status status = db_begin_schema(db, diag);

    buffer_printf(&sql, "CREATE TABLE IF NOT EXISTS %s " COLUMNS, table);
    if (status == STATUS_OK)
        status = db_script(db, buffer_text(&sql), DB_PERSON, diag);
    status = db_end(db, status, diag);
    buffer_free(&sql);
    return status;
}

enum status test_source_prepare(struct application *app, struct arena *arena,
                                struct diag *diag)
{
    const struct source_declarations *sources = script_sources(app->script);
    struct source_declaration *items;
    size_t count = 0;
    enum status status = STATUS_OK;

    arena_reset(arena);
    items = arena_alloc(arena, sources->count * sizeof(*items) + 1);
    for (size_t i = 0; status == STATUS_OK && i < sources->count; i++) {
        const char *name = sources->items[i].text[SOURCE_NAME];
        struct source_declaration *d = &items[count];

        if (is_real(app, &sources->items[i]))
            continue;
        *d = stand_in;
        d->text[SOURCE_NAME] = arena_string(arena, text_of(name));
        d->text[SOURCE_TABLES] = table_name(name, arena);
        status = create(app->db, d->text[SOURCE_TABLES], diag);
        count++;
    }
    app->source_stand_ins = (struct source_declarations){items, count};
    return status;
}

#include "driver/db/traits.h"

#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/catalog.h"
#include "driver/db/db_core.h"
#include "sql_statements.h"

#include <strings.h>

/* Cached traits expire after this time, because no database reports another
 * session's ALTER TABLE. */
#define LIFETIME_US (10 * CLOCK_SECOND)

struct traits_entry {
    struct traits_entry *next;
    char *table;
    int64_t expires_at; /* a clock_monotonic time */
    struct arena arena;
    struct traits traits;
};

static enum traits_kind kind_of(struct text word)
{
    static const char *const words[TRAITS_KINDS] = {
        "other",   "any",  "integer", "unsigned", "decimal",   "double",
        "boolean", "text", "uuid",    "date",     "timestamp", "datetime"};

    for (int kind = 0; kind < TRAITS_KINDS; kind++)
        if (text_equal(word, text_of(words[kind])))
            return (enum traits_kind)kind;
    return TRAITS_OTHER;
}

static void take_row(struct traits_entry *entry, struct db_rows *row)
{
    struct traits *traits = &entry->traits;

    traits->columns = arena_grow(&entry->arena, traits->columns,
                                 traits->ncolumns, sizeof(*traits->columns));
    traits->columns[traits->ncolumns++] = (struct traits_column){
        .name = arena_string(&entry->arena, db_get_text(row, 0)),
        .kind = kind_of(db_get_text(row, 1)),
        .size = db_get_int64(row, 2),
        .scale = db_get_int64(row, 3),
        .not_null = db_get_int64(row, 4) != 0,
        .required = db_get_int64(row, 5) != 0,
        .exact_key = db_get_int64(row, 6) != 0,
    };
    traits->checked |= db_get_int64(row, 7) != 0;
    traits->reach = (enum traits_reach)db_get_int64(row, 8);
}

/* All tables expire together. The driver forgets all its tables at once, so
 * separate lifetimes would make it read each of them once per table. */
static int64_t common_expiry(struct db *db)
{
    const int64_t now = clock_monotonic();

    for (const struct traits_entry *at = db->traits; at != NULL; at = at->next)
        if (at->expires_at > now)
            return at->expires_at;
    traits_expire(db);
    return now + LIFETIME_US;
}

static enum status load(struct db *db, struct traits_entry *entry,
                        struct diag *diag)
{
    const struct traits_source *source = db->driver->traits;
    const struct db_sql sql = db_sql_make(
        source->query != NULL ? text_of(source->query)
                              : catalog_raw(db_dialect(db), SQL_TABLE_TRAITS),
        DB_HOST);
    const struct db_value table = db_string(entry->table);
    struct db_rows *rows;
    int64_t expires_at;
    bool more = false;
    enum status status = db_core_clear(db, diag);

    if (status != STATUS_OK)
        return status;
    expires_at = common_expiry(db);
    status = db->driver->query(db->session, &sql, &table, 1, &rows, diag);
    if (status != STATUS_OK)
        return db_core_record_status(db, status, diag);
    rows->db = db;
    arena_reset(&entry->arena);
    entry->traits = (struct traits){.reach = TRAITS_ANYTHING,
                                    .sequential = source->sequential,
                                    .keeps_times = source->keeps_times};
    while ((status = db_next(rows, &more, diag)) == STATUS_OK && more)
        take_row(entry, rows);
    db_rows_close(rows);
    if (status == STATUS_OK)
        entry->expires_at = expires_at;
    return status;
}

enum status traits_of(struct db *db, const char *table,
                      const struct traits **traits, struct diag *diag)
{
    struct traits_entry *entry = db->traits;

    while (entry != NULL && strcmp(entry->table, table) != 0)
        entry = entry->next;
    if (entry == NULL) {
        entry = mem_alloc(sizeof(*entry));
        entry->table = mem_copy_text(table, strlen(table));
        entry->next = db->traits;
        db->traits = entry;
    }
    *traits = &entry->traits;
    if (clock_monotonic() < entry->expires_at)
        return STATUS_OK;
    return load(db, entry, db_core_diag(db, diag));
}

const struct traits_column *traits_column(const struct traits *traits,
                                          const char *name)
{
    static const struct traits_column unknown = {.name = "", .not_null = true};

    for (size_t i = 0; i < traits->ncolumns; i++)
        if (strcasecmp(traits->columns[i].name, name) == 0)
            return &traits->columns[i];
    return &unknown;
}

bool traits_keeps_times(const struct db *db)
{
    return db->driver->traits->keeps_times;
}

void traits_expire(struct db *db)
{
    for (struct traits_entry *at = db->traits; at != NULL; at = at->next)
        at->expires_at = 0;
    if (db->driver->forget_tables != NULL)
        db->driver->forget_tables(db->session);
}

void traits_free(struct db *db)
{
    while (db->traits != NULL) {
        struct traits_entry *entry = db->traits;

        db->traits = entry->next;
        mem_free(entry->table);
        arena_free(&entry->arena);
        mem_free(entry);
    }
}

#include "store/source/source_siblings.h"

struct sibling {
    const char *name, *quoted;
};

struct siblings {
    const struct source_table *table;
    struct arena arena;
    struct sibling *items;
    size_t count;
};

static bool is_event_store(const struct source_table *table)
{
    return text_equal(text_of(table->declared->text[SOURCE_MARKS_TOPIC]),
                      TEXT_LITERAL("event-store")) &&
           source_table_has(table, SOURCE_QUERY_SIBLINGS);
}

static enum status take_sibling(void *arg, const struct text *cells,
                                struct diag *diag)
{
    struct siblings *all = arg;

    (void)diag;
    for (size_t i = 0; i < all->table->nparts; i++)
        if (text_equal(cells[1], text_of(all->table->parts[i].name)))
            return STATUS_OK;
    all->items = arena_grow(&all->arena, all->items, all->count,
                            sizeof(*all->items));
    all->items[all->count++] = (struct sibling){
        arena_string(&all->arena, cells[0]),
        arena_string(&all->arena, cells[1])};
    return STATUS_OK;
}

/* Adds the row's first value to the sum. */
static enum status add_value(void *arg, const struct text *cells,
                             struct diag *diag)
{
    int64_t *sum = arg, value = 0;
    enum status status = cells[0].data != NULL
                             ? source_table_position(cells[0], &value, diag)
                             : STATUS_OK;

    *sum += value;
    return status;
}

static enum status count_listed(struct source_table *table, int64_t after,
                                int64_t upto, int64_t *count, struct diag *diag)
{
    const struct db_value params[] = {db_integer(after), db_integer(upto)};
    enum status status = STATUS_OK;

    *count = 0;
    for (size_t i = 0; status == STATUS_OK && i < table->nparts; i++) {
        const char *position = table->parts[i].content[SOURCE_POSITION];

        buffer_clear(&table->sql);
        buffer_printf(&table->sql,
                      "SELECT COUNT(*) FROM %s t WHERE %s > ?1 AND %s <= ?2",
                      table->parts[i].name, position, position);
        status = source_table_run(table, params, 2, add_value, count, diag);
    }
    return status;
}

/* A table belongs to the store if its first and last positions are gaps in the
 * listed tables. A copy, or a table of another store, repeats positions. */
static enum status belongs(struct source_table *table, const char *quoted,
                           int64_t upto, bool *yes, struct diag *diag)
{
    static const char *const ends[] = {"MIN", "MAX"};
    const struct db_value param = db_integer(upto);
    enum status status = STATUS_OK;

    *yes = true;
    for (size_t i = 0; status == STATUS_OK && *yes && i < 2; i++) {
        int64_t position = 0, listed = 0;

        buffer_clear(&table->sql);
        buffer_printf(&table->sql,
                      "SELECT %s(global_position) FROM %s"
                      " WHERE global_position <= ?1",
                      ends[i], quoted);
        status = source_table_run(table, &param, 1, add_value, &position, diag);
        if (status != STATUS_OK)
            return diag_wrap(diag,
                             "cannot check whether %s has events of this store",
                             quoted);
        if (position > 0)
            status = count_listed(table, position - 1, position, &listed, diag);
        *yes = position > 0 && listed == 0;
    }
    return status;
}

enum status source_siblings_find(struct source_table *table, int64_t upto,
                                 struct buffer *name, struct diag *diag)
{
    const char *first = table->declared->text[SOURCE_TABLES];
    const size_t len = strcspn(first, ",");
    const char *dot = memchr(first, '.', len);
    const size_t prefix = dot != NULL ? (size_t)(dot + 1 - first) : 0;
    const struct db_value params[] = {
        dot != NULL ? db_text_value((struct text){first, prefix - 1})
                    : db_null(),
        db_text_value((struct text){first + prefix, len - prefix})};
    struct siblings all = {.table = table, .arena = ARENA_EMPTY};
    bool found = false;
    enum status status;

    if (!is_event_store(table))
        return STATUS_OK;
    status = source_table_ask(table, SOURCE_QUERY_SIBLINGS, params, 2,
                              take_sibling, &all, diag);
    for (size_t i = 0; status == STATUS_OK && !found && i < all.count; i++) {
        status = belongs(table, all.items[i].quoted, upto, &found, diag);
        if (status == STATUS_OK && found)
            buffer_printf(name, "%.*s%s", (int)prefix, first,
                          all.items[i].name);
    }
    arena_free(&all.arena);
    return status;
}

enum status source_siblings_check(struct source_table *table, int64_t after,
                                  int64_t upto, struct diag *diag)
{
    struct buffer name = BUFFER_EMPTY;
    int64_t listed = 0;
    enum status status = STATUS_OK;

    if (upto <= after || !is_event_store(table))
        return STATUS_OK;
    if (after > 0)
        status = count_listed(table, after, upto, &listed, diag);
    if (status == STATUS_OK && listed < upto - after)
        status = source_siblings_find(table, upto, &name, diag);
    if (status == STATUS_OK && name.len > 0)
        status = diag_set(diag, STATUS_CONFIG,
                          "the store also has events in %s, which would be "
                          "skipped; add it to the list in `table`, and use "
                          "`aggregates` to read only some types",
                          name.data);
    buffer_free(&name);
    return status;
}

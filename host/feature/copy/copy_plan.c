#include "feature/copy/copy_plan.h"

#include "app/typed_events.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"
#include "store/schema/table_swap.h"

#include <ctype.h>

/* These describe the hosts and the transactions of the source. */
static const struct {
    enum table_id table;
    const char *column;
} CLEARED[] = {
    {TABLE_OWNERSHIP, "instance_id"},  {TABLE_MARKS, "pending_end"},
    {TABLE_MARKS, "pending_horizon"},  {TABLE_MARKS, "lease_owner"},
    {TABLE_MARKS, "lease_expires_at"},
};

static struct text key_of(struct arena *arena, struct text table,
                          struct text column)
{
    char *key = arena_alloc(arena, table.len + column.len + 1);
    size_t len = 0;

    for (size_t i = 0; i < table.len; i++)
        key[len++] = (char)tolower((unsigned char)table.data[i]);
    if (column.data != NULL)
        key[len++] = '.';
    for (size_t i = 0; i < column.len; i++)
        key[len++] = (char)tolower((unsigned char)column.data[i]);
    return (struct text){key, len};
}

struct reading {
    struct arena *arena;
    struct copy_catalog *catalog;
};

static enum status take_name(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *r = arg;
    struct copy_catalog *c = r->catalog;
    const struct text table = db_get_text(row, 0);
    const struct text column = db_is_null(row, 1) ? TEXT_NONE
                                                  : db_get_text(row, 1);
    bool added;

    (void)diag;
    (void)map_put(&c->found, key_of(r->arena, table, column), (int64_t)c->count,
                  &added);
    if (column.data == NULL) {
        c->tables = arena_grow(r->arena, c->tables, c->count,
                               sizeof(*c->tables));
        c->tables[c->count++] = arena_string(r->arena, table);
    }
    return STATUS_OK;
}

enum status copy_plan_read(struct copy_plan *plan, enum copy_side side,
                           struct db *db, struct diag *diag)
{
    const struct db_sql sql = db_sql_make(
        catalog_raw(db_dialect(db), SQL_COPY_TABLES), DB_HOST);

    map_free(&plan->catalogs[side].found);
    plan->catalogs[side] = (struct copy_catalog){.found = MAP_EMPTY};
    return db_rows_each(db, DB_BIND(&sql), take_name,
                        &(struct reading){&plan->arena, &plan->catalogs[side]},
                        diag);
}

static int64_t place_of(struct copy_plan *plan, enum copy_side side,
                        const char *table, const char *column)
{
    return map_get(&plan->catalogs[side].found,
                   key_of(&plan->arena, text_of(table), text_of(column)));
}

const char *copy_plan_find(struct copy_plan *plan, enum copy_side side,
                           const char *table)
{
    const int64_t at = place_of(plan, side, table, NULL);

    return at >= 0 ? plan->catalogs[side].tables[at] : NULL;
}

static bool is_listed(const struct copy_plan *plan, const char *table)
{
    for (size_t i = 0; i < plan->count; i++)
        if (plan->items[i].table.name[COPY_FROM] == table)
            return true;
    return false;
}

static void add(struct copy_plan *plan, const char *name, enum table_id like)
{
    const char *table = name != NULL ? copy_plan_find(plan, COPY_FROM, name)
                                     : NULL;

    if (table == NULL || is_listed(plan, table))
        return;
    plan->items = arena_grow(&plan->arena, plan->items, plan->count,
                             sizeof(*plan->items));
    plan->items[plan->count++] = (struct copy_item){
        .table.name[COPY_FROM] = table, .like = like};
}

static void add_generated(struct copy_plan *plan, const char *name)
{
    const size_t at = plan->count;

    add(plan, name, TABLE_COUNT);
    if (plan->count > at)
        plan->items[at].generated = true;
}

static void leave(struct copy_plan *plan, const char *table, const char *column)
{
    buffer_printf(&plan->left, "%s%s%s%s", plan->left.len > 0 ? ", " : "",
                  table, column != NULL ? "." : "",
                  column != NULL ? column : "");
}

static void add_consumers(struct copy_plan *plan,
                          const struct declaration *list, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (list[i].kind == DECLARATION_PROJECTION)
            add_generated(plan, list[i].table);
        for (size_t t = 0; t < list[i].ntables; t++)
            add(plan, list[i].tables[t], TABLE_COUNT);
        for (size_t t = 0; t < list[i].nqualified_tables; t++)
            leave(plan, list[i].qualified_tables[t], NULL);
    }
}

static void add_declared(struct copy_plan *plan, struct application *to)
{
    size_t count;
    const struct declaration *list = script_declarations(to->script, &count);
    const struct typed_env env = typed_events_env(to, to->script, &plan->arena);

    add_consumers(plan, list, count);
    add_consumers(plan, env.types->listeners, env.types->nlisteners);
    for (size_t i = 0; i < env.types->count; i++) {
        const struct typed_layout *layout = env.types->items[i].layout;

        for (size_t t = 0; layout != NULL && t < layout->ntables; t++)
            add_generated(plan,
                          typed_store_shape(&env, &layout->tables[t]).name);
    }
}

bool copy_plan_is_own(const struct names *names, const char *table)
{
    enum table_id like;

    for (size_t i = 0; i < names_tables(names); i++)
        if (names_table(names, i, &like) != NULL &&
            strcasecmp(names_table(names, i, &like), table) == 0)
            return true;
    return false;
}

void copy_plan_add_kept(struct copy_plan *plan, const char *table)
{
    plan->kept = arena_grow(&plan->arena, plan->kept, plan->nkept,
                            sizeof(*plan->kept));
    plan->kept[plan->nkept++] = arena_string(&plan->arena, text_of(table));
}

static bool is_kept(const struct copy_plan *plan, const char *table)
{
    for (size_t i = 0; i < plan->nkept; i++) {
        const char *suffix = table_swap_suffix(plan->kept[i]);
        const size_t stem = suffix != NULL && strlen(table) > strlen(suffix)
                                ? strlen(table) - strlen(suffix)
                                : 0;

        if (strcasecmp(table + stem, suffix != NULL ? suffix : plan->kept[i]) ==
            0)
            return true;
    }
    return false;
}

/* The host's tables come last, so that they lose the rows that a trigger of
 * another table adds during the copy. */
void copy_plan_list(struct copy_plan *plan, struct application *to)
{
    const struct names *names = &to->settings->names;
    const struct copy_catalog *from = &plan->catalogs[COPY_FROM];

    add_declared(plan, to);
    for (size_t i = 0; i < from->count; i++) {
        const char *table = from->tables[i];

        if (copy_plan_is_own(names, table) || db_is_lock_table(table) ||
            is_listed(plan, table) || is_kept(plan, table))
            continue;
        if (copy_plan_find(plan, COPY_TO, table) != NULL)
            add(plan, table, TABLE_COUNT);
        else
            leave(plan, table, NULL);
    }
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like);

        if (like != TABLE_INSTANCES && like != TABLE_MEMBERS &&
            like != TABLE_WORKERS)
            add(plan, table, like);
    }
}

static void pair_columns(struct copy_plan *plan, struct copy_item *item,
                         const struct db_shape *from, const struct db_shape *to)
{
    struct copy_table *t = &item->table;

    t->columns = arena_alloc(&plan->arena,
                             from->ncolumns * sizeof(*t->columns));
    for (size_t i = 0; i < from->ncolumns; i++) {
        const char *name = from->columns[i].name;
        const struct db_shape_column *other = db_shape_find(to, name);

        if (other == NULL && place_of(plan, COPY_FROM, from->name,
                                      db_shape_stored(&from->columns[i])) < 0)
            leave(plan, from->name, name);
        if (other == NULL ||
            place_of(plan, COPY_TO, to->name, db_shape_stored(other)) >= 0)
            continue;
        t->columns[t->count] = copy_value_column(&from->columns[i], other);
        for (size_t k = 0; k < sizeof(CLEARED) / sizeof(*CLEARED); k++)
            t->columns[t->count].cleared |= CLEARED[k].table == item->like &&
                                            strcasecmp(CLEARED[k].column,
                                                       name) == 0;
        if (item->like == TABLE_COUNT && !item->generated)
            t->columns[t->count].limit = copy_limit_of(&plan->server,
                                                       other->declared);
        t->columns[t->count++].may_round = plan->rounds;
    }
}

enum status copy_plan_pair_item(struct copy_plan *plan, struct copy_item *item,
                                bool *exists, struct diag *diag)
{
    const struct copy_table *t = &item->table;
    struct db_shape shapes[2];
    enum status status = STATUS_OK;

    *exists = t->name[COPY_TO] != NULL;
    for (int side = 0; status == STATUS_OK && *exists && side < 2; side++)
        status = db_describe_table(t->db[side], t->name[side], &plan->arena,
                                   &shapes[side], exists, diag);
    if (status == STATUS_OK && *exists)
        pair_columns(plan, item, &shapes[COPY_FROM], &shapes[COPY_TO]);
    return status;
}

static bool is_counter(enum table_id like)
{
    return like == TABLE_EVENT_STORE_POSITION ||
           like == TABLE_CAPTURE_POSITION || like == TABLE_READ_MODEL_POSITIONS;
}

enum status copy_plan_pair(struct copy_plan *plan, struct db *from,
                           struct db *to, struct diag *diag)
{
    enum status status = STATUS_OK;
    size_t kept = 0;

    for (size_t i = 0; status == STATUS_OK && i < plan->count; i++) {
        struct copy_item item = plan->items[i];
        struct copy_table *t = &item.table;
        bool exists;

        t->db[COPY_FROM] = from;
        t->db[COPY_TO] = to;
        t->name[COPY_TO] = copy_plan_find(plan, COPY_TO, t->name[COPY_FROM]);
        status = copy_plan_pair_item(plan, &item, &exists, diag);
        if (!exists && !is_counter(item.like)) /* the target has a sequence */
            leave(plan, t->name[COPY_FROM], NULL);
        if (t->count > 0)
            plan->items[kept++] = item;
    }
    plan->count = kept;
    return status;
}

void copy_plan_free(struct copy_plan *plan)
{
    map_free(&plan->catalogs[COPY_FROM].found);
    map_free(&plan->catalogs[COPY_TO].found);
    buffer_free(&plan->left);
    arena_free(&plan->arena);
}

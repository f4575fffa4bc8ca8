#include "model/saga/saga_association.h"

#include "engine/batch/contender.h"
#include "model/saga/saga_batch.h"
#include "model/saga/saga_table.h"
#include "sql_statements.h"

enum { COLUMNS = 8 };

static const struct db_column ROW[COLUMNS] = {
    {"saga_type", DB_TEXT, DB_KEY},    {"name", DB_TEXT, DB_KEY},
    {"value", DB_TEXT, DB_KEY},        {"saga_id", DB_TEXT, DB_SET},
    {"instance_id", DB_UUID, DB_SET},  {"released", DB_INT64, DB_SET},
    {"since_source", DB_TEXT, DB_SET}, {"since_position", DB_INT64, DB_SET},
};

struct saga_association {
    const struct declaration_association *declared;
    struct text alias, value;
    struct text saga_id; /* .data is NULL if the value has no row */
    bool released;
    bool completed; /* as stored; a slot of the batch is more recent */
    bool dirty;
    int restarts; /* of its saga when it was acquired */
    struct text since_source;
    int64_t since_position;
};

struct saga_association_change {
    size_t index;
    struct saga_association before;
};

static struct text alias_of(struct saga_batch *b,
                            const struct declaration_association *declared,
                            struct text value)
{
    struct buffer text = BUFFER_EMPTY;
    struct text alias;

    buffer_append_text(&text, declared->prefix);
    buffer_append_text(&text, value);
    alias = arena_copy(&b->arena, buffer_text(&text));
    buffer_free(&text);
    return alias;
}

/* Returns the index of the alias, whose bytes must outlive the batch. */
static size_t add(struct saga_batch *b,
                  const struct declaration_association *declared,
                  struct text alias, bool *added)
{
    struct saga_associations *all = &b->associations;
    int64_t index = map_put(&all->aliases, alias, (int64_t)all->count, added);

    if (!*added)
        return (size_t)index;
    all->items = arena_grow(&b->arena, all->items, all->count,
                            sizeof(*all->items));
    all->items[all->count] = (struct saga_association){
        .declared = declared,
        .alias = alias,
        .value = {alias.data + declared->prefix.len,
                  alias.len - declared->prefix.len},
    };
    return all->count++;
}

struct reading {
    struct saga_batch *batch;
    const struct declaration_association *declared;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *r = arg;
    struct saga_batch *b = r->batch;
    bool added;
    size_t index = add(b, r->declared,
                       alias_of(b, r->declared, db_get_text(row, 0)), &added);
    struct saga_association *a = &b->associations.items[index];

    (void)diag;
    a->saga_id = arena_copy(&b->arena, db_get_text(row, 1));
    a->released = db_get_int64(row, 2) != 0;
    if (!db_is_null(row, 3))
        a->since_source = arena_copy(&b->arena, db_get_text(row, 3));
    a->since_position = db_get_int64(row, 4);
    a->completed = db_get_int64(row, 5) != 0;
    return STATUS_OK;
}

/* Reads the rows of the items from index `first` on, which have one name. */
static enum status read_from(struct saga_batch *b, struct db *db, size_t first,
                             struct diag *diag)
{
    const struct saga_associations *all = &b->associations;
    const char *type = b->options.declaration->name;
    size_t count = all->count - first;
    struct text *values = arena_alloc(&b->arena, count * sizeof(*values));
    struct reading reading = {b, all->items[first].declared};

    for (size_t i = 0; i < count; i++)
        values[i] = all->items[first + i].value;
    return db_rows_each(
        db,
        DB_BIND(saga_table_sql(db, text_of(type), SQL_SAGA_ASSOCIATIONS_LOAD),
                db_string(type), db_text_value(reading.declared->stored_as),
                db_texts(values, count)),
        take_row, &reading, diag);
}

static bool has_prefix(struct text alias, struct text prefix)
{
    return alias.len > prefix.len &&
           memcmp(alias.data, prefix.data, prefix.len) == 0;
}

enum status saga_association_load(struct saga_batch *b, struct db *db,
                                  const struct unit *units, size_t count,
                                  struct diag *diag)
{
    const struct declaration *d = b->options.declaration;
    struct saga_associations *all = &b->associations;
    enum status status = STATUS_OK;
    bool added;

    map_clear(&all->aliases);
    *all = (struct saga_associations){
        .table = {b->options.names->table[TABLE_SAGA_ASSOCIATIONS], ROW,
                  COLUMNS, DB_HOST},
        .aliases = all->aliases,
    };
    for (size_t n = 0; status == STATUS_OK && n < d->nassociations; n++) {
        size_t first = all->count;

        for (size_t i = 0; i < count; i++)
            if (has_prefix(units[i].alias, d->associations[n].prefix))
                (void)add(b, &d->associations[n], units[i].alias, &added);
        if (all->count > first)
            status = read_from(b, db, first, diag);
    }
    for (size_t i = 0; i < all->count; i++)
        if (all->items[i].saga_id.data != NULL)
            (void)saga_batch_add(b, all->items[i].saga_id);
    return status;
}

/* Whether the instance that acquired the value was replaced since. */
static bool is_former(const struct saga_batch *b,
                      const struct saga_association *a)
{
    const int64_t slot = map_get(&b->ids, a->saga_id);

    return slot != MAP_ABSENT && b->slots[slot].restarts != a->restarts;
}

static bool is_owned(const struct saga_batch *b,
                     const struct saga_association *a)
{
    int64_t slot;

    if (a->saga_id.data == NULL || a->released || is_former(b, a))
        return false;
    slot = map_get(&b->ids, a->saga_id);
    return b->options.declaration->nsteps > 0 ||
           !(slot == MAP_ABSENT ? a->completed : b->slots[slot].completed);
}

enum alias_owner saga_association_resolve(struct saga_batch *b,
                                          const struct unit *unit,
                                          struct text *saga_id)
{
    int64_t index = map_get(&b->associations.aliases, unit->alias);
    const struct saga_association *a;

    if (index == MAP_ABSENT) /* The scripts no longer declare this name. */
        return ALIAS_AWAITED;
    a = &b->associations.items[index];
    if (a->saga_id.data == NULL)
        return a->declared->ignores_unknown ? ALIAS_IGNORED : ALIAS_AWAITED;
    if (!is_owned(b, a) ||
        (unit->message->position < a->since_position &&
         text_equal(a->since_source,
                    text_of(saga_batch_declaration(b, unit)->source))))
        return a->declared->ignores_unknown ? ALIAS_IGNORED : ALIAS_RELEASED;
    *saga_id = a->saga_id;
    return ALIAS_OWNED;
}

void saga_association_unit_begin(struct saga_batch *b)
{
    b->associations.changes = NULL;
    b->associations.nchanges = 0;
}

void saga_association_undo(struct saga_batch *b)
{
    struct saga_associations *all = &b->associations;

    while (all->nchanges > 0) {
        const struct saga_association_change
            *c = &all->changes[--all->nchanges];

        all->items[c->index] = c->before;
    }
}

/* Marks the item as changed, and keeps its state for an undo. */
static void touch(struct saga_batch *b, size_t index)
{
    struct saga_associations *all = &b->associations;

    all->changes = arena_grow(&b->arena, all->changes, all->nchanges,
                              sizeof(*all->changes));
    all->changes[all->nchanges++] = (struct saga_association_change){
        index, all->items[index]};
    all->items[index].dirty = true;
}

static bool is_touched(const struct saga_associations *all, size_t index)
{
    for (size_t i = 0; i < all->nchanges; i++)
        if (all->changes[i].index == index)
            return true;
    return false;
}

static bool takes_early(const struct saga_association *a)
{
    return a->saga_id.data == NULL && !a->declared->ignores_unknown;
}

/* Only the first owner of a value receives the events that arrived early. After
 * a release, earlier events are late events of the prior owner. */
static void acquire(struct saga_batch *b, size_t index,
                    const struct handler_call *call)
{
    struct saga_association *a = &b->associations.items[index];
    int64_t since = takes_early(a) ? 0 : call->message->position;

    if (a->released && is_touched(&b->associations, index)) {
        a->released = false; /* the unit undoes its own release */
        return;
    }
    touch(b, index);
    a->saga_id = call->key;
    a->restarts = b->slots[map_get(&b->ids, call->key)].restarts;
    a->released = false;
    a->since_source = text_of(call->declaration->source);
    a->since_position = since;
}

static enum status change_one(struct saga_batch *b,
                              const struct handler_call *call,
                              const struct handler_association *asked,
                              struct failure *failure, struct diag *diag)
{
    const struct declaration *d = call->declaration;
    struct text contender = TEXT_NONE;
    bool added, owned, own;
    size_t index = add(b, asked->declared,
                       alias_of(b, asked->declared, asked->value), &added);
    enum status status = added ? read_from(b, b->options.db, index, diag)
                               : STATUS_OK;
    struct saga_association *a = &b->associations.items[index];

    if (status == STATUS_OK && !asked->releases && !is_owned(b, a) &&
        !is_touched(&b->associations, index) && b->associations.unit != NULL)
        status = contender_find(b->associations.unit,
                                takes_early(a) ? a->alias : TEXT_NONE, a->value,
                                &contender, diag);
    if (status != STATUS_OK)
        return status;
    if (contender.data != NULL) {
        failure_set(failure, false, "unique",
                    "%s:%d: saga '%.*s' cannot take %s%.*s "
                    "'%.*s' yet, "
                    "because an earlier message of saga '%.*s' has that value "
                    "and is undelivered; "
                    "retry or delete that message first",
                    d->file, d->line, TEXT_ARGS(call->key),
                    takes_early(a) ? "the waiting events of " : "",
                    TEXT_ARGS(asked->declared->name), TEXT_ARGS(a->value),
                    TEXT_ARGS(contender));
        return STATUS_FAILED;
    }
    owned = is_owned(b, a);
    own = owned && text_equal(a->saga_id, call->key);
    if (asked->releases && own) {
        touch(b, index);
        a->released = true;
    } else if (!asked->releases && !owned) {
        acquire(b, index, call);
    } else if (!asked->releases && !own) {
        failure_set(failure, false, "unique",
                    "%s:%d: saga '%.*s' cannot be associated with %.*s '%.*s', "
                    "which belongs to saga '%.*s'",
                    d->file, d->line, TEXT_ARGS(call->key),
                    TEXT_ARGS(asked->declared->name), TEXT_ARGS(a->value),
                    TEXT_ARGS(a->saga_id));
        return STATUS_FAILED;
    }
    return STATUS_OK;
}

enum status saga_association_change(struct saga_batch *b,
                                    const struct handler_call *call,
                                    const struct handler_saga *saga,
                                    struct failure *failure, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < saga->nassociations; i++)
        status = change_one(b, call, &saga->associations[i], failure, diag);
    return status;
}

bool saga_association_next_acquired(const struct saga_batch *b, size_t *at,
                                    struct text *alias, int64_t *since)
{
    const struct saga_associations *all = &b->associations;
    const struct saga_association *a;

    if (*at == all->nchanges)
        return false;
    a = &all->items[all->changes[(*at)++].index];
    *alias = a->alias;
    *since = a->since_position;
    return true;
}

enum status saga_association_save(struct saga_batch *b, struct db *db,
                                  int64_t tag, struct diag *diag)
{
    const struct saga_associations *all = &b->associations;
    struct db_value *values = arena_alloc(
        &b->arena, all->count * COLUMNS * sizeof(*values) + 1);
    struct db_value *v = values;

    for (size_t i = 0; i < all->count; i++) {
        const struct saga_association *a = &all->items[i];

        if (!a->dirty)
            continue;
        *v++ = db_string(b->options.declaration->name);
        *v++ = db_text_value(a->declared->stored_as);
        *v++ = db_text_value(a->value);
        *v++ = db_text_value(a->saga_id);
        *v++ = db_uuid(b->slots[map_get(&b->ids, a->saga_id)].row.id);
        *v++ = db_integer(a->released || is_former(b, a));
        *v++ = db_text_value(a->since_source);
        *v++ = db_integer(a->since_position);
    }
    if (v == values)
        return STATUS_OK;
    return db_queue_bulk(db, DB_UPSERT, &all->table, values,
                         (size_t)(v - values) / COLUMNS, tag, diag);
}

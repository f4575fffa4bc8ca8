#include "engine/batch/parked.h"

#include "base/hash.h"
#include "engine/batch/alias.h"
#include "engine/batch/drain.h"
#include "engine/core/sources.h"
#include "sql_statements.h"

/* A search for one alias costs about as much as listing this many rows. */
#define SEARCH_COST 256

struct item {
    struct unit unit; /* a stored row's message is NULL until it is read */
    struct consumer *source;
    int64_t position;
    struct text id; /* of the stored row; TEXT_NONE for an entry of the batch */
    size_t entry;
    enum alias_owner owner;
    bool may_wait; /* its key may have earlier rows outside the batch */
    bool moved, gone;
};

struct list {
    struct item **items;
    size_t count;
};

struct parked {
    struct map aliases; /* alias -> index in `by_alias` */
    struct list *by_alias;
    struct map sought;  /* `by_alias` has the stored rows of these aliases, */
    bool loaded;        /* or of all aliases, */
    size_t entries;     /* and this many entries of the batch */
    struct map taken;   /* positions in the batch's source */
    struct map applied; /* likewise */
    struct map dead;    /* likewise */
    struct list queue;  /* in order of delivery, from `next` on */
    size_t next;
    struct list moved, ownerless;
    size_t bytes; /* of the payloads that were read */
};

static void append(struct consumer *c, struct list *list, struct item *item)
{
    list->items = arena_grow(&c->arena, list->items, list->count,
                             sizeof(struct item *));
    list->items[list->count++] = item;
}

static struct text position_key(const int64_t *position)
{
    return (struct text){(const char *)position, sizeof(*position)};
}

void parked_begin(struct consumer *c)
{
    c->batch.parked = arena_alloc_zero(&c->arena, sizeof(struct parked));
    c->batch.contenders = NULL;
}

/* --- finding the messages of an alias ------------------------------------- */

static void park(struct consumer *c, struct item *item)
{
    struct parked *p = c->batch.parked;
    bool added;
    size_t index = (size_t)map_put(&p->aliases, item->unit.alias,
                                   (int64_t)p->aliases.count, &added);

    if (added) {
        p->by_alias = arena_grow(&c->arena, p->by_alias, index,
                                 sizeof(*p->by_alias));
        p->by_alias[index] = (struct list){NULL, 0};
    }
    append(c, &p->by_alias[index], item);
}

static struct item *new_item(struct consumer *c, struct consumer *source,
                             struct text alias, int64_t position)
{
    struct item *item = arena_alloc(&c->arena, sizeof(*item));

    *item = (struct item){
        .unit = {.alias = alias,
                 .attempt = 1,
                 .source = source->source,
                 .consumer = source == c ? c : NULL},
        .source = source,
        .position = position,
    };
    return item;
}

static struct item *item_of_entry(struct consumer *c, size_t entry,
                                  struct text alias)
{
    const struct message *message = c->batch.entries[entry].message;
    struct item *item = new_item(c, c, alias, message->position);

    item->unit.message = message;
    item->entry = entry;
    return item;
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct consumer *c = arg, *source = sources_first(c);
    struct item *item;

    (void)diag;
    c->batch.parked_listed++;
    while (source != NULL &&
           !text_equal(db_get_text(row, 1), text_of(source->source)))
        source = source->sources.next;
    if (source == NULL || /* no longer declared */
        map_get(&c->batch.parked->sought, db_get_text(row, 2)) != MAP_ABSENT)
        return STATUS_OK;
    item = new_item(c, source, arena_copy(&c->arena, db_get_text(row, 2)),
                    db_get_int64(row, 3));
    item->id = arena_copy(&c->arena, db_get_text(row, 0));
    park(c, item);
    return STATUS_OK;
}

static bool may_have_rows(const struct consumer *source, struct text key)
{
    return !source->held_known ||
           undelivered_keys_held(&source->held, key) != KEY_FREE;
}

/* Sources come in the order of their names, as in the list of all aliases. */
static struct consumer *source_after(struct consumer *c, const char *name)
{
    struct consumer *next = NULL;

    for (struct consumer *s = sources_first(c); s != NULL; s = s->sources.next)
        if (strcmp(s->source, name) > 0 &&
            (next == NULL || strcmp(s->source, next->source) < 0))
            next = s;
    return next;
}

static enum status search(struct consumer *c, struct text alias,
                          struct diag *diag)
{
    enum status status = STATUS_OK;
    struct alias_rows rows;
    bool added;

    (void)map_put(&c->batch.parked->sought, arena_copy(&c->arena, alias), 0,
                  &added);
    for (struct consumer *s = source_after(c, "");
         status == STATUS_OK && s != NULL; s = source_after(c, s->source)) {
        status = alias_index_find(s, alias, &c->arena, &rows, diag);
        for (size_t i = 0; i < rows.count; i++) {
            const struct alias_row *row = &rows.items[i];
            struct item *item = new_item(c, s, row->key, row->position);

            item->id = row->id;
            if (!row->halted)
                park(c, item);
        }
    }
    return status;
}

/* A batch searches for each alias, until a list of all aliases is cheaper. */
static enum status find(struct consumer *c, struct text alias,
                        struct diag *diag)
{
    const struct db_value params[] = {db_string(c->row.id),
                                      db_string(APPLIER_ALIAS_PREFIX)};
    struct parked *p = c->batch.parked;
    const struct consumer *s = sources_first(c);

    for (; p->entries < c->batch.nentries; p->entries++) {
        struct text key = c->batch.entries[p->entries].key;

        if (applier_is_alias(key))
            park(c, item_of_entry(c, p->entries, key));
    }
    while (s != NULL && !may_have_rows(s, alias))
        s = s->sources.next;
    if (p->loaded || s == NULL || map_get(&p->sought, alias) != MAP_ABSENT)
        return STATUS_OK;
    if (p->sought.count <= s->aliases.count / SEARCH_COST)
        return search(c, alias, diag);
    p->loaded = true;
    return db_rows_each(c->env->db, DB_BIND_ALL(SQL_ALIAS_PARKED, params),
                        take_row, c, diag);
}

enum status parked_last(struct consumer *c, struct text alias,
                        int64_t *position, struct diag *diag)
{
    const struct parked *p = c->batch.parked;
    enum status status = find(c, alias, diag);
    int64_t index = map_get(&p->aliases, alias);

    *position = 0;
    for (size_t i = 0; index != MAP_ABSENT && i < p->by_alias[index].count;
         i++) {
        const struct item *item = p->by_alias[index].items[i];

        if (item->source == c && item->position > *position)
            *position = item->position;
    }
    return status;
}

bool parked_was_applied(const struct consumer *c, int64_t position)
{
    return map_get(&c->batch.parked->applied, position_key(&position)) !=
           MAP_ABSENT;
}

void parked_add_dead(struct consumer *c, const struct unit *unit)
{
    bool added;

    (void)map_put(&c->batch.parked->dead,
                  position_key(&unit->message->position), 0, &added);
}

bool parked_is_dead(const struct consumer *c, int64_t position)
{
    return map_get(&c->batch.parked->dead, position_key(&position)) !=
           MAP_ABSENT;
}

bool parked_is_taken(const struct consumer *c, const struct unit *unit)
{
    return map_get(&c->batch.parked->taken,
                   position_key(&unit->message->position)) != MAP_ABSENT;
}

/* Returns false if the row was taken before. */
static bool take(struct consumer *c, const int64_t *position)
{
    bool added;

    (void)map_put(&c->batch.parked->taken, position_key(position), 0, &added);
    return added;
}

void parked_take(struct consumer *c, const struct unit *unit)
{
    (void)take(c, &unit->message->position);
}

/* --- the queue ------------------------------------------------------------ */

/* Messages of other sources come first, because they are due at once. */
static bool precedes(const struct consumer *c, const struct item *a,
                     const struct item *b)
{
    if ((a->source == c) != (b->source == c))
        return b->source == c;
    return a->position < b->position;
}

static void enqueue(struct consumer *c, struct item *item, struct text key)
{
    struct parked *p = c->batch.parked;
    size_t at = p->queue.count;

    if (!item->moved)
        append(c, &p->moved, item);
    item->moved = true;
    item->owner = ALIAS_OWNED;
    item->unit.key = key;
    item->unit.partition = hash_partition(key, c->env->partitions);
    item->may_wait = may_have_rows(item->source, key);
    append(c, &p->queue, item);
    for (; at > p->next && precedes(c, item, p->queue.items[at - 1]); at--)
        p->queue.items[at] = p->queue.items[at - 1];
    p->queue.items[at] = item;
}

static void acquire(struct consumer *c, const struct unit *unit,
                    struct list *list, int64_t since)
{
    const char *source = unit->source != NULL ? unit->source : c->source;
    const struct list all = *list;

    *list = (struct list){NULL, 0};
    for (size_t i = 0; i < all.count; i++) {
        struct item *item = all.items[i];
        bool same = strcmp(item->unit.source, source) == 0;
        bool own_row = item->source == c && item->id.data != NULL;

        if (same && item->position < since) {
            append(c, list, item);
        } else if (item->moved ? !item->gone
                               : !own_row || take(c, &item->position)) {
            enqueue(c, item, unit->key);
            item->may_wait &= !same; /* the key has just run in that source */
        }
    }
}

enum status parked_acquire(struct consumer *c, const struct unit *unit,
                           struct diag *diag)
{
    struct parked *p = c->batch.parked;
    enum status status = STATUS_OK;
    struct text alias;
    int64_t since, index;
    size_t at = 0;
    bool added;

    if (unit->consumer != NULL && unit->deadline == NULL)
        (void)map_put(&p->applied, position_key(&unit->message->position), 0,
                      &added);
    while (status == STATUS_OK && c->applier.ops->next_acquired(
                                      c->applier.self, &at, &alias, &since)) {
        status = find(c, alias, diag);
        index = map_get(&p->aliases, alias);
        if (index != MAP_ABSENT)
            acquire(c, unit, &p->by_alias[index], since);
    }
    return status;
}

void parked_add_moved(struct consumer *c, const struct unit *unit)
{
    if (!applier_is_alias(unit->key))
        enqueue(c, item_of_entry(c, c->batch.nentries - 1, unit->alias),
                unit->key);
}

bool parked_is_due(struct consumer *c, int64_t position)
{
    struct parked *p = c->batch.parked;

    for (; p->next < p->queue.count; p->next++) {
        const struct item *item = p->queue.items[p->next];

        if (item->source != c)
            return true;
        if (undelivered_keys_held(&c->batch.newly, item->unit.key) == KEY_FREE)
            return item->position <= position;
    }
    return false;
}

/* A crash or a refused commit can be blamed on a message only in a retry. */
static bool seeks_culprit(struct consumer *c)
{
    if (c->recovery.acquisitions > 0) {
        c->recovery.acquisitions--;
        return true;
    }
    return c->recovery.counted.position != 0 || c->batch.one_by_one > 0 ||
           c->retries.one_by_one > 0 || c->fire.one_by_one > 0;
}

enum status parked_read(struct consumer *c, struct unit **unit,
                        struct diag *diag)
{
    struct parked *p = c->batch.parked;
    struct item *item = p->queue.items[p->next];
    enum status status;

    *unit = NULL;
    if (item->may_wait || !applier_is_alias(item->unit.alias) ||
        p->bytes >= c->env->batch_bytes || seeks_culprit(c))
        return STATUS_OK;
    if (item->unit.message == NULL) {
        status = undelivered_message(c->env->db, c->env->names, item->id,
                                     &c->arena, &item->unit.message, diag);
        if (status != STATUS_OK || item->unit.message == NULL ||
            !text_equal(alias_of_stored(item->source, &item->unit, &c->arena),
                        item->unit.alias))
            return status;
        p->bytes += item->unit.message->payload.len;
    }
    c->batch.parked_tried++;
    *unit = &item->unit;
    return STATUS_OK;
}

enum status parked_applied(struct consumer *c, struct diag *diag)
{
    struct parked *p = c->batch.parked;
    struct item *item = p->queue.items[p->next++];

    item->gone = true;
    c->batch.parked_done++;
    return parked_acquire(c, &item->unit, diag);
}

void parked_redirect(struct consumer *c, enum alias_owner owner)
{
    struct parked *p = c->batch.parked;
    struct item *item = p->queue.items[p->next++];

    item->owner = owner;
    if (owner == ALIAS_OWNED) {
        enqueue(c, item, item->unit.key);
    } else {
        park(c, item);
        append(c, &p->ownerless, item);
    }
}

enum status parked_ignore(struct consumer *c, struct diag *diag)
{
    struct list *list = &c->batch.parked->ownerless;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < list->count; i++) {
        struct item *item = list->items[i];
        struct failure failure;
        bool parks = true;

        if (item->gone || item->owner == ALIAS_OWNED || item->source != c)
            continue;
        status = alias_park(c, &item->unit, item->owner, &parks, &failure,
                            diag);
        item->gone = !parks;
        c->batch.parked_done += item->gone;
    }
    *list = (struct list){NULL, 0};
    return status;
}

/* --- the end of a batch --------------------------------------------------- */

void parked_end(struct consumer *c)
{
    struct parked *p = c->batch.parked;
    size_t kept = 0;

    for (size_t i = 0; i < p->moved.count; i++) {
        const struct item *item = p->moved.items[i];

        if (item->id.data == NULL)
            c->batch.entries[item->entry] = (struct undelivered_entry){
                .message = item->gone ? NULL : item->unit.message,
                .key = item->unit.key,
                .partition = item->unit.partition,
                .status = UNDELIVERED_WAITING,
            };
    }
    for (size_t i = 0; i < c->batch.nentries; i++)
        if (c->batch.entries[i].message != NULL)
            c->batch.entries[kept++] = c->batch.entries[i];
    c->batch.nentries = kept;
    map_free(&p->aliases);
    map_free(&p->sought);
    map_free(&p->taken);
    map_free(&p->applied);
    map_free(&p->dead);
}

enum status parked_record(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    const struct parked *p = c->batch.parked;
    struct undelivered_moved *left;
    struct text *gone;
    size_t nleft = 0, ngone = 0;
    enum status status;

    if (p == NULL || p->moved.count == 0)
        return STATUS_OK;
    left = arena_alloc(&c->arena, p->moved.count * sizeof(*left));
    gone = arena_alloc(&c->arena, p->moved.count * sizeof(*gone));
    for (size_t i = 0; i < p->moved.count; i++) {
        const struct item *item = p->moved.items[i];

        /* These are harmless if the transaction is rolled back. */
        if (!item->gone) {
            item->source->held_known = false;
            alias_index_changed(&item->source->aliases, item->position);
            drain_begin(item->source);
        }
        if (item->id.data != NULL && item->gone)
            gone[ngone++] = item->id;
        else if (item->id.data != NULL)
            left[nleft++] = (struct undelivered_moved){item->id, item->unit.key,
                                                       item->unit.partition};
    }
    status = undelivered_delete(env->db, gone, ngone, diag);
    if (status != STATUS_OK)
        return status;
    return undelivered_move(env->db, env->names, left, nleft, &c->arena, diag);
}

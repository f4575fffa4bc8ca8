#include "driver/db/queue.h"

#include "base/memory.h"

static struct db_queued *new_item(struct queue *queue)
{
    struct db_queued *item;

    if (queue->count == queue->capacity) {
        queue->capacity = queue->capacity == 0 ? 64 : 2 * queue->capacity;
        queue->items = mem_grow(queue->items, queue->capacity,
                                sizeof(*queue->items));
    }
    item = &queue->items[queue->count++];
    *item = (struct db_queued){.expect = DB_ANY_ROWS, .race = queue->race};
    return item;
}

static void copy_value(struct arena *arena, struct db_value *to,
                       const struct db_value *from)
{
    *to = *from;
    if (from->type == DB_TEXT || from->type == DB_BYTES ||
        from->type == DB_DECIMAL) {
        to->as.text = arena_copy(arena, from->as.text);
    } else if (from->type == DB_INT64_ARRAY && from->as.integers.count > 0) {
        size_t size = from->as.integers.count * sizeof(int64_t);
        int64_t *items = arena_alloc(arena, size);

        memcpy(items, from->as.integers.items, size);
        to->as.integers.items = items;
    } else if (from->type == DB_TEXT_ARRAY && from->as.texts.count > 0) {
        size_t count = from->as.texts.count;
        struct text *items = arena_alloc(arena, count * sizeof(*items));

        for (size_t i = 0; i < count; i++)
            items[i] = from->as.texts.items[i].data == NULL
                           ? TEXT_NONE
                           : arena_copy(arena, from->as.texts.items[i]);
        to->as.texts.items = items;
    }
}

static struct db_value *copy_values(struct arena *arena,
                                    const struct db_value *values, size_t count)
{
    struct db_value *copy = count > 0
                                ? arena_alloc(arena, count * sizeof(*copy))
                                : NULL;

    for (size_t i = 0; i < count; i++)
        copy_value(arena, &copy[i], &values[i]);
    return copy;
}

void queue_statement(struct queue *queue, const struct db_sql *sql,
                     const struct db_value *params, size_t nparams,
                     int64_t expect, int64_t tag)
{
    struct db_queued *item = new_item(queue);

    item->sql = *sql;
    item->values = copy_values(&queue->arena, params, nparams);
    item->count = nparams;
    item->expect = expect;
    item->tag = tag;
}

void queue_bulk(struct queue *queue, enum db_bulk what,
                const struct db_table *table, const struct db_value *values,
                size_t nrows, int64_t tag)
{
    struct db_queued *item = new_item(queue);

    item->bulk = true;
    item->what = what;
    item->table = table;
    item->values = values;
    item->count = nrows;
    item->tag = tag;
    if (queue->race != NULL)
        queue_keep(queue);
}

void queue_step(struct queue *queue, enum db_step step, int depth)
{
    struct db_queued *item = new_item(queue);

    item->step = step;
    item->count = (size_t)depth;
    item->tag = -1;
}

void queue_keep(struct queue *queue)
{
    struct db_queued *item = &queue->items[queue->count - 1];
    struct db_table *table = arena_alloc(&queue->arena, sizeof(*table));

    *table = *item->table;
    item->table = table;
    item->values = copy_values(&queue->arena, item->values,
                               item->count * table->ncolumns);
}

void queue_clear(struct queue *queue)
{
    queue->count = 0;
    arena_reset(&queue->arena);
}

void queue_free(struct queue *queue)
{
    mem_free(queue->items);
    arena_free(&queue->arena);
    *queue = (struct queue){0};
}

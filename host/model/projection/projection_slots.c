#include "model/projection/projection_slots.h"

#include "base/memory.h"

/* State of projection_slots_read. */
struct reading {
    struct projection_slots *slots;
    const struct read_model_table *table;
    size_t nfields;
    int64_t replay_epoch;
    struct arena *arena;
};

void projection_slots_begin(struct projection_slots *slots)
{
    slots->count = 0;
    map_clear(&slots->keys);
}

void projection_slots_trim(struct projection_slots *slots)
{
    map_free(&slots->keys);
    mem_free(slots->slots);
    slots->slots = NULL;
    slots->count = slots->capacity = 0;
}

void projection_slots_free(struct projection_slots *slots)
{
    projection_slots_trim(slots);
    rebuilt_keys_free(&slots->made);
    state_cache_clear(&slots->cache);
    mem_free(slots->asked);
}

size_t projection_slots_of(struct projection_slots *slots, struct text key)
{
    bool added;
    int64_t index = map_put(&slots->keys, key, (int64_t)slots->count, &added);

    if (!added)
        return (size_t)index;
    if (slots->count == slots->capacity) {
        slots->capacity = slots->capacity == 0 ? 512 : 2 * slots->count;
        slots->slots = mem_grow(slots->slots, slots->capacity,
                                sizeof(*slots->slots));
    }
    slots->slots[slots->count] = (struct projection_slot){
        .key = key,
        .last_unit = PROJECTION_NO_UNIT,
        .changed_by = PROJECTION_NO_UNIT,
        .entry = PROJECTION_TOPIC_NONE,
    };
    return slots->count++;
}

static enum status slot_stored(void *arg, size_t index, struct db_rows *row,
                               struct diag *diag)
{
    const struct reading *reading = arg;
    struct projection_slots *slots = reading->slots;
    struct projection_slot *slot = &slots->slots[slots->asked[index]];
    struct db_value *fields = arena_alloc(
        reading->arena, reading->nfields * sizeof(*fields) + 1);

    (void)diag;
    slots->cache.complete = false;
    slot->stored = slot->present = true;
    slot->read_id = db_get_uuid(row, 0);
    slot->json = arena_copy(reading->arena, db_get_text(row, 1));
    slot->fields = fields;
    read_model_table_take(reading->table, row, reading->arena, fields,
                          &slot->unknown);
    return STATUS_OK;
}

/* During a replay, a row from an older epoch counts as absent. A row written
 * outside the projection has no epoch, and counts as present. */
static void slot_epoch(void *arg, size_t index, int64_t epoch)
{
    const struct reading *reading = arg;
    struct projection_slots *slots = reading->slots;
    struct projection_slot *slot = &slots->slots[slots->asked[index]];

    slot->stale = epoch < reading->replay_epoch;
    slot->present = !slot->stale;
    if (epoch == reading->replay_epoch)
        rebuilt_keys_remember(&slots->made, slot->key, &slot->read_id);
}

/* Reads the epochs of stored slots that are not known to be rebuilt. */
static enum status read_epochs(struct reading *reading, struct db *db,
                               struct diag *diag)
{
    struct projection_slots *slots = reading->slots;
    struct text *keys = arena_alloc(reading->arena,
                                    slots->count * sizeof(*keys) + 1);
    size_t count = 0;

    rebuilt_keys_begin(&slots->made, reading->replay_epoch);
    for (size_t i = 0; i < slots->count; i++) {
        const struct projection_slot *slot = &slots->slots[i];

        if (!slot->stored || slot->predicted ||
            rebuilt_keys_has(&slots->made, slot->key, &slot->read_id))
            continue;
        slots->asked[count] = i;
        keys[count++] = slot->key;
    }
    if (count == 0)
        return STATUS_OK;
    return read_model_table_epochs(reading->table, db, keys, count, slot_epoch,
                                   reading, diag);
}

/* Predicts the slot's row from the cache. An empty cache predicts nothing, so
 * the first batch reads the table and tests whether `complete` holds. */
static bool predict(const struct reading *reading, struct projection_slot *slot)
{
    const struct state_cache *cache = &reading->slots->cache;
    struct read_model_row row;

    if (!state_cache_get(cache, slot->key, reading->nfields, reading->arena,
                         &row))
        return cache->complete && cache->keys.count > 0;
    slot->stored = slot->present = true;
    slot->read_id = row.message_id;
    slot->json = row.state;
    slot->fields = row.fields;
    return true;
}

enum status projection_slots_read(struct projection_slots *slots,
                                  const struct read_model_table *table,
                                  size_t nfields, int64_t replay_epoch,
                                  struct db *db, struct arena *arena,
                                  struct diag *diag)
{
    struct reading reading = {slots, table, nfields, replay_epoch, arena};
    struct text *keys = arena_alloc(arena, slots->count * sizeof(*keys) + 1);
    size_t count = 0;
    enum status status;

    status = slots->aged ? state_cache_warm(&slots->cache, table, db, diag)
                         : STATUS_OK;
    if (status != STATUS_OK)
        return status;
    if (slots->count > slots->asked_capacity) {
        slots->asked_capacity = slots->count;
        slots->asked = mem_grow(slots->asked, slots->count,
                                sizeof(*slots->asked));
    }
    for (size_t i = 0; i < slots->count; i++) {
        struct projection_slot *slot = &slots->slots[i];

        slot->predicted = predict(&reading, slot);
        if (slot->predicted)
            continue;
        slots->asked[count] = i;
        keys[count++] = slot->key;
    }
    slots->any_predicted = count < slots->count;
    slots->cache.misses += count;
    if (count == 0)
        return STATUS_OK;
    status = db_lookup(db, &table->lookup, keys, count, slot_stored, &reading,
                       diag);
    if (status == STATUS_OK && replay_epoch > 0)
        status = read_epochs(&reading, db, diag);
    return status;
}

static enum status take_id(void *arg, size_t index, struct db_rows *row,
                           struct diag *diag)
{
    struct read_model_row *rows = arg;

    (void)diag;
    rows[index].found = true;
    rows[index].read_id = db_get_uuid(row, 0);
    if (rows[index].read_state.data != NULL &&
        !text_equal(rows[index].read_state, db_get_text(row, 1)))
        rows[index].changed = UINT64_MAX;
    return STATUS_OK;
}

/* Whether the slot's write also verifies its predicted row. A delete compares
 * only the row's message_id, not its state. */
static bool is_checked_by_write(const struct projection_slots *slots,
                                const struct projection_slot *slot)
{
    return projection_slot_is_written(slot) && (slot->present || !slots->aged);
}

enum status projection_slots_verify(struct projection_slots *slots,
                                    const struct read_model_table *table,
                                    struct db *db, struct arena *arena,
                                    struct diag *diag)
{
    struct text *keys = arena_alloc(arena, slots->count * sizeof(*keys) + 1);
    struct read_model_row *rows;
    size_t count = 0;
    enum status status;

    for (size_t i = 0; i < slots->count; i++) {
        const struct projection_slot *slot = &slots->slots[i];

        if (!slot->predicted || !slot->used || is_checked_by_write(slots, slot))
            continue;
        slots->asked[count] = i;
        keys[count++] = slot->key;
    }
    if (count == 0)
        return STATUS_OK;
    rows = arena_alloc_zero(arena, count * sizeof(*rows));
    for (size_t i = 0; slots->aged && i < count; i++)
        rows[i].read_state = slots->slots[slots->asked[i]].json;
    status = db_lookup(db, &table->lookup, keys, count, take_id, rows, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct projection_slot *slot = &slots->slots[slots->asked[i]];

        if (rows[i].found != slot->stored || rows[i].changed != 0 ||
            !uuid_equal(&rows[i].read_id, &slot->read_id))
            status = diag_set(diag, STATUS_CONFLICT,
                              "the row \"%.*s\" of table %s was changed by "
                              "another process",
                              TEXT_ARGS(slot->key), table->lookup.name);
    }
    return status;
}

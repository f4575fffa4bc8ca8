/*
 * Projection slots -- one slot for each key of a projection's batch, with the
 * row that was stored when the batch began. model/projection/projection.c
 * updates the slots.
 */
#ifndef HOST_MODEL_PROJECTION_PROJECTION_SLOTS_H
#define HOST_MODEL_PROJECTION_PROJECTION_SLOTS_H

#include "base/map.h"
#include "model/projection/projection_topic.h"
#include "model/projection/read_model_table.h"
#include "model/projection/rebuilt_keys.h"
#include "model/projection/state_cache.h"

/** Ends a slot's chain of applied units. */
#define PROJECTION_NO_UNIT SIZE_MAX

/**
 * One key of the batch. Once loaded, its state lives in the script under the
 * slot's number. Slices live in the batch's arena.
 */
struct projection_slot {
    struct text key;
    bool stored; /* had a row at the start of the batch */
    bool stale;  /* the row predates the rebuild, so it counts as absent */
    struct uuid read_id;           /* message_id of the stored row */
    struct text json;              /* the state that was read */
    const struct db_value *fields; /* the fields that were read */
    uint64_t unknown;  /* one bit per field that cannot be compared */
    bool predicted;    /* the fields above come from the cache, not the table */
    bool used;         /* a handler was called with its state */
    bool present;      /* exists after the units applied so far */
    bool filled;       /* the script holds its state */
    bool dirty;        /* has to be written */
    size_t last_unit;  /* newest applied unit, or ..._NO_UNIT */
    size_t changed_by; /* newest unit that changed it, or ..._NO_UNIT */
    size_t entry;      /* topic entry of its newest state, or ..._NONE */
};

/** The slots of a batch. Zero-initialize. */
struct projection_slots {
    struct projection_slot *slots;
    size_t count;
    struct rebuilt_keys made; /* keys rebuilt by the current replay */
    struct state_cache cache;
    bool any_predicted;
    /* Predicted states must be compared with the table too, because a manual
     * edit keeps a row's message_id. */
    bool aged;

    /* private */
    struct map keys; /* key -> slot number */
    size_t capacity;
    size_t *asked; /* slot of each key in the current query */
    size_t asked_capacity;
};

void projection_slots_begin(struct projection_slots *slots);

/**
 * Returns the number of the key's slot, creating it if needed. The key is
 * borrowed until the next begin.
 */
size_t projection_slots_of(struct projection_slots *slots, struct text key);

/**
 * Reads the slots' rows, which have `nfields` fields. During a replay
 * (replay_epoch > 0), also determines which rows are stale. Returns the
 * statuses of db_lookup.
 */
enum status projection_slots_read(struct projection_slots *slots,
                                  const struct read_model_table *table,
                                  size_t nfields, int64_t replay_epoch,
                                  struct db *db, struct arena *arena,
                                  struct diag *diag) MUST_CHECK;

/** Compares predicted slots with the table, if a handler used them and no
 * conditional write will check them. CONFLICT if the table differs; otherwise
 * statuses as db_lookup. */
enum status projection_slots_verify(struct projection_slots *slots,
                                    const struct read_model_table *table,
                                    struct db *db, struct arena *arena,
                                    struct diag *diag) MUST_CHECK;

static inline bool
projection_slot_is_written(const struct projection_slot *slot)
{
    return slot->dirty && (slot->stored || slot->present);
}

void projection_slots_free(struct projection_slots *slots);
/** Frees the slots of the latest batch and keeps the caches. */
void projection_slots_trim(struct projection_slots *slots);

#endif

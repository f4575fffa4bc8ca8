/*
 * Read-model table -- bulk reads and writes of one query table, and of each
 * read model's epoch row.
 */
#ifndef HOST_MODEL_PROJECTION_READ_MODEL_TABLE_H
#define HOST_MODEL_PROJECTION_READ_MODEL_TABLE_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "engine/core/applier.h"
#include "model/declaration.h"
#include "store/schema/names.h"

struct read_model_update; /* model/projection/read_model_table.c */

/** A bit per declared field; fields beyond 63 share the last bit. */
#define READ_MODEL_FIELD_BIT(i) (UINT64_C(1) << ((i) < 63 ? (i) : 63))

/** The table descriptions that db_lookup and db_queue_bulk need; built once. */
struct read_model_table {
    const struct declaration *declaration;
    struct arena arena; /* owns what the tables point to */
    struct db_table lookup;
    struct db_table insert;            /* built by the first write */
    struct read_model_update *updates; /* one per set of changed fields */
    struct db_table remove;
    struct db_table epoch;  /* upserted: a dropped table may leave epoch rows */
    struct text projection; /* the projection's name */
};

/** One read model to write. */
struct read_model_row {
    struct text key;
    struct uuid message_id; /* the new message_id */
    struct uuid read_id;    /* the message_id that was read */
    struct text read_state; /* UPDATE: if set, the row must have this state */
    uint64_t changed;       /* UPDATE: the fields to write */
    struct text state;      /* JSON */
    const struct db_value *fields; /* one per declared field */
    int64_t epoch;                 /* for a newly created read model */
    bool rebuilt_keys;             /* UPDATE: replaces a stale row */
    bool found;                    /* for the caller's own use */
};

/** The kinds of write. */
enum read_model_write {
    READ_MODEL_INSERT,
    READ_MODEL_UPDATE,
    READ_MODEL_DELETE,
};

void read_model_table_init(struct read_model_table *table,
                           const struct declaration *declaration,
                           const struct names *names);
void read_model_table_free(struct read_model_table *table);

/** Receives a row's key, message_id, state and fields, valid during the call.
 * The fields are only for read_model_table_changed. */
typedef void (*read_model_row_fn)(void *arg, const struct read_model_row *row);

/** Reads at most `limit` rows, in no particular order. Statuses as db_query. */
enum status read_model_table_some(const struct read_model_table *table,
                                  struct db *db, size_t limit,
                                  read_model_row_fn fn, void *arg,
                                  struct diag *diag) MUST_CHECK;

/**
 * Copies the declared fields of a looked-up row (message_id, state, then the
 * fields) into `fields`, with bytes in `arena`. *unknown gets a bit for each
 * field whose stored value cannot be compared.
 */
void read_model_table_take(const struct read_model_table *table,
                           struct db_rows *row, struct arena *arena,
                           struct db_value *fields, uint64_t *unknown);

/**
 * Returns a bit for each field that differs. Updates omit unchanged columns,
 * which spares their indexes.
 */
uint64_t read_model_table_changed(const struct read_model_table *table,
                                  const struct db_value *before,
                                  const struct db_value *after);

/** Receives the epoch of keys[index]. Not called for a key without an epoch
 * row. */
typedef void (*read_model_epoch_fn)(void *arg, size_t index, int64_t epoch);

/** Reads the rebuild epochs in which the read models were created. */
enum status read_model_table_epochs(const struct read_model_table *table,
                                    struct db *db, const struct text *keys,
                                    size_t count, read_model_epoch_fn fn,
                                    void *arg, struct diag *diag) MUST_CHECK;

/**
 * Lists up to stale->limit keys after `after` whose read models come from an
 * older epoch, in order. Bytes go to `arena`.
 */
enum status read_model_table_stale(const struct read_model_table *table,
                                   struct db *db,
                                   const struct applier_stale *stale,
                                   struct text after, struct text *keys,
                                   size_t *count, struct arena *arena,
                                   struct diag *diag) MUST_CHECK;

/** Queues the deletion of the keys' epochs. */
enum status read_model_table_forget(const struct read_model_table *table,
                                    struct db *db, const struct text *keys,
                                    size_t count, struct diag *diag) MUST_CHECK;

/** Queues the writes of the rows, whose bytes must live until the queue is
 * sent. Memory for the parameters comes from `arena`. */
enum status read_model_table_write(struct read_model_table *table,
                                   struct db *db, enum read_model_write what,
                                   const struct read_model_row *rows,
                                   size_t count, struct arena *arena,
                                   struct diag *diag) MUST_CHECK;

#endif

#include "store/source/source_store.h"

#include "store/schema/state_table.h"

#include <stdio.h>
#include <stdlib.h>

static const struct db_column columns[] = {
    {"source_name", DB_TEXT, DB_KEY},
    {"high_water_mark", DB_INT64, DB_SET},
    {"topic_start", DB_INT64, DB_SET},
    {"first_position", DB_INT64, DB_SET},
    {"anchor_position", DB_INT64, DB_SET},
    {"anchor_rows", DB_TEXT, DB_SET},
    {"anchor_columns", DB_INT64, DB_SET},
};

static struct db_table table_of(const struct names *names)
{
    return (struct db_table){names->table[TABLE_SOURCES], columns,
                             sizeof(columns) / sizeof(columns[0]), DB_HOST};
}

/* Each row of the anchor is stored as eight hexadecimal digits. */
#define ROW_DIGITS ((size_t)8)
#define ROWS_SIZE  (SOURCE_ANCHOR_ROWS * ROW_DIGITS + 1)

static const char *encode_rows(const struct source_anchor_row *rows,
                               char text[ROWS_SIZE])
{
    for (size_t i = 0; i < SOURCE_ANCHOR_ROWS; i++)
        (void)snprintf(text + i * ROW_DIGITS, ROW_DIGITS + 1, "%04x%04x",
                       rows[i].identity, rows[i].whole);
    return text;
}

static void decode_rows(struct text text, struct source_anchor_row *rows)
{
    for (size_t i = 0; text.len == ROWS_SIZE - 1 && i < SOURCE_ANCHOR_ROWS;
         i++) {
        char digits[ROW_DIGITS + 1] = "";
        unsigned long value = strtoul(
            memcpy(digits, text.data + i * ROW_DIGITS, ROW_DIGITS), NULL, 16);

        rows[i] = (struct source_anchor_row){(uint16_t)(value >> 16),
                                             (uint16_t)value};
    }
}

static enum status take_row(void *arg, size_t index, struct db_rows *row,
                            struct diag *diag)
{
    struct source_stored *stored = arg;

    (void)index;
    (void)diag;
    stored->mark = db_get_int64(row, 0);
    stored->start = db_get_int64(row, 1);
    stored->origin = db_get_int64(row, 2);
    stored->anchor.position = db_get_int64(row, 3);
    decode_rows(db_get_text(row, 4), stored->anchor.rows);
    stored->anchor.columns = db_get_int64(row, 5);
    return STATUS_OK;
}

enum status source_store_read(struct db *db, const struct names *names,
                              const char *topic, struct source_stored *stored,
                              struct diag *diag)
{
    const struct db_table table = table_of(names);
    const struct text key = text_of(topic);

    *stored = (struct source_stored){.mark = 0};
    return db_lookup(db, &table, &key, 1, take_row, stored, diag);
}

enum status source_store_put(struct db *db, const struct names *names,
                             const char *topic,
                             const struct source_stored *stored,
                             struct diag *diag)
{
    const struct db_table table = table_of(names);
    char rows[ROWS_SIZE];
    const struct db_value values[] = {
        db_string(topic),
        db_integer(stored->mark),
        db_integer(stored->start),
        db_integer(stored->origin),
        db_integer(stored->anchor.position),
        db_string(encode_rows(stored->anchor.rows, rows)),
        db_integer(stored->anchor.columns)};
    enum status status = db_queue_bulk(db, DB_UPSERT, &table, values, 1, -1,
                                       diag);

    return status == STATUS_OK ? db_flush(db, NULL, diag) : status;
}

enum status source_store_write(struct db *db, const struct names *names,
                               const char *topic,
                               const struct source_stored *stored,
                               struct diag *diag)
{
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = source_store_put(db, names, topic, stored, diag);
    return db_end(db, status, diag);
}

#define NOTE_KIND "source"

enum status source_store_read_notes(struct db *db, const struct names *names,
                                    const char *topic,
                                    struct source_notes *notes,
                                    struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct state_table state = state_table_of(db, names);
    struct state_row *rows = NULL;
    size_t count = 0;
    const enum status status = state_table_list(&state, NOTE_KIND, topic,
                                                &arena, &rows, &count, diag);

    *notes = (struct source_notes){.lineage = 0};
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct text value = text_of(rows[i].value);

        if (strcmp(rows[i].key, "lineage") == 0)
            (void)source_reader_integer(value, &notes->lineage);
        else if (strcmp(rows[i].key, "after-gap") == 0)
            (void)source_reader_integer(value,
                                        &notes->doubts.at[SOURCE_DOUBT_GAP]);
        else if (strcmp(rows[i].key, "saw-all") == 0)
            (void)source_reader_integer(value, &notes->saw_all);
        else if (strcmp(rows[i].key, "disorder") == 0)
            (void)source_reader_integer(value,
                                        &notes->doubts.at[SOURCE_DOUBT_ORDER]);
    }
    arena_free(&arena);
    return status;
}

static enum status put_note(const struct state_table *state, const char *topic,
                            const char *key, int64_t value, struct diag *diag)
{
    char text[24];

    (void)snprintf(text, sizeof(text), "%lld", (long long)value);
    return value != 0
               ? state_table_put(state, NOTE_KIND, topic, key, text, diag)
               : STATUS_OK;
}

enum status source_store_write_notes(struct db *db, const struct names *names,
                                     const char *topic,
                                     const struct source_notes *notes,
                                     struct diag *diag)
{
    const struct state_table state = state_table_of(db, names);
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = put_note(&state, topic, "lineage", notes->lineage, diag);
    if (status == STATUS_OK)
        status = put_note(&state, topic, "after-gap",
                          notes->doubts.at[SOURCE_DOUBT_GAP], diag);
    if (status == STATUS_OK)
        status = put_note(&state, topic, "saw-all", notes->saw_all, diag);
    if (status == STATUS_OK)
        status = put_note(&state, topic, "disorder",
                          notes->doubts.at[SOURCE_DOUBT_ORDER], diag);
    return db_end(db, status, diag);
}

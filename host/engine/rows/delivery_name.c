#include "engine/rows/delivery_name.h"

#include "base/hash.h"
#include "base/json.h"
#include "sql_statements.h"

#include <inttypes.h>
#include <stdio.h>

#define KIND "delivery-keyed"
/* The value has `generation`, and as `consumer` the id of its last user. */
#define GENERATION_KIND "delivery-generation"

/* A kept id has this UUID version, minus its part. Other rows have version 7.
 */
#define KEPT_VERSION 6

/* Mixes the bits of a hash. */
static uint64_t spread(uint64_t h)
{
    h = (h ^ h >> 32) * UINT64_C(0xd6e8feb86659fd93);
    h = (h ^ h >> 32) * UINT64_C(0xd6e8feb86659fd93);
    return h ^ h >> 32;
}

/* Derives a version 8 UUID from `name`, whose parts are prefixed with their
 * lengths to keep them distinct. */
static struct uuid id_of(struct buffer *name)
{
    struct uuid id;

    for (int half = 0; half < 2; half++) {
        uint64_t bits;

        buffer_append_char(name, (char)('0' + half));
        bits = spread(hash_fnv1a64(buffer_text(name)));
        for (int i = 0; i < 8; i++)
            id.bytes[8 * half + i] = (uint8_t)(bits >> 8 * (7 - i));
    }
    id.bytes[6] = (uint8_t)((id.bytes[6] & 0x0f) | 0x80);
    id.bytes[8] = (uint8_t)((id.bytes[8] & 0x3f) | 0x80);
    return id;
}

static struct uuid with_version(struct uuid id, int version)
{
    id.bytes[6] = (uint8_t)((id.bytes[6] & 0x0f) | version << 4);
    return id;
}

struct uuid delivery_name_id(const struct delivery_of *d,
                             struct buffer *scratch)
{
    const struct message *m = d->message;
    /* A deadline has no position, and its id is unique. */
    const char *installation = d->installation != NULL && m->position > 0
                                   ? installation_name(d->installation,
                                                       d->source, m->position)
                                   : NULL;
    char id[UUID_TEXT_LEN + 1];

    if (m->kept_id != NULL &&
        m->kept_id->bytes[6] >> 4 == KEPT_VERSION - d->part)
        return with_version(*m->kept_id, 8);
    uuid_format(&m->id, id);
    buffer_clear(scratch);
    if (installation != NULL)
        buffer_printf(scratch, "%zu %s ", strlen(installation), installation);
    buffer_printf(scratch, "%s %zu %s %d %s ", d->name.type,
                  strlen(d->name.name), d->name.name, d->part, id);
    /* The id of a message without a key serves as its key. */
    if (d->keyed ||
        (d->other_keys &&
         !text_equal(d->key, m->key.data != NULL ? m->key : text_of(id))))
        buffer_append_text(scratch, d->key);
    return id_of(scratch);
}

struct uuid delivery_name_keep(struct uuid id, int part)
{
    return with_version(id, KEPT_VERSION - part);
}

bool delivery_name_is_kept(struct uuid row)
{
    return row.bytes[6] >> 4 == KEPT_VERSION ||
           row.bytes[6] >> 4 == KEPT_VERSION - 1;
}

struct reading {
    struct buffer *stored;
    bool taken; /* a renamed consumer still uses the current name */
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *reading = arg;

    (void)diag;
    buffer_append_text(reading->stored, db_get_text(row, 0));
    reading->taken = db_get_int64(row, 1) > 0;
    return STATUS_OK;
}

enum status delivery_name_read(struct db *db, const struct consumer_name *name,
                               const char *consumer_id, struct buffer *out,
                               struct diag *diag)
{
    return db_rows_each(db,
                        SQL(DELIVERY_NAME_READ, db_string(consumer_id),
                            db_string(name->name), db_string(name->type)),
                        take_row, &(struct reading){.stored = out}, diag);
}

enum status delivery_name_load(struct db *db, const struct consumer_name *name,
                               const char *consumer_id, struct buffer *out,
                               struct diag *diag)
{
    struct db_value params[] = {db_string(consumer_id), db_string(name->name),
                                db_string(name->type)};
    struct reading reading = {.stored = out};
    enum status status;

    buffer_clear(out);
    status = db_rows_each(db, DB_BIND_ALL(SQL_DELIVERY_NAME_READ, params),
                          take_row, &reading, diag);
    if (status != STATUS_OK || out->len > 0)
        return status;
    /* If a renamed consumer still uses this name, use the id instead. With
     * equal idempotency keys, a service would skip the calls of one
     * consumer. */
    buffer_append_string(out, reading.taken ? consumer_id : name->name);
    params[1] = db_text_value(buffer_text(out));
    status = db_begin(db, diag);
    if (status == STATUS_OK)
        status = db_write(db, DB_BIND_N(SQL_DELIVERY_NAME_WRITE, params, 2),
                          diag);
    return db_end(db, status, diag);
}

enum status delivery_name_load_keyed(const struct state_table *state,
                                     const char *consumer_id, bool *keyed,
                                     struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const char *stored;
    enum status status = state_table_get(state, KIND, consumer_id, "", &arena,
                                         &stored, diag);

    if (status == STATUS_OK && stored != NULL)
        *keyed = strcmp(stored, "true") == 0;
    else if (status == STATUS_OK)
        status = state_table_put(state, KIND, consumer_id, "",
                                 *keyed ? "true" : "false", diag);
    arena_free(&arena);
    return status;
}

static bool is_used_by(const char *stored, const struct consumer_row *row)
{
    struct text id;

    return json_find_scalar(text_of(stored), TEXT_LITERAL("consumer"), &id) &&
           id.len == UUID_TEXT_LEN + 2 &&
           memcmp(id.data + 1, row->id, UUID_TEXT_LEN) == 0;
}

enum status delivery_name_load_generation(const struct state_table *state,
                                          const char *type,
                                          const struct consumer_row *row,
                                          struct delivery_name *name,
                                          struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    char value[96];
    const char *stored = NULL;
    enum status status = state_table_get(
        state, GENERATION_KIND, name->text.data, type, &arena, &stored, diag);

    name->generation = stored != NULL
                           ? json_integer_member(text_of(stored), "generation")
                           : -1;
    if (status == STATUS_OK && (stored == NULL || !is_used_by(stored, row))) {
        snprintf(value, sizeof(value),
                 "{\"generation\":%" PRId64 ",\"consumer\":\"%s\"}",
                 ++name->generation, row->id);
        status = state_table_put(state, GENERATION_KIND, name->text.data, type,
                                 value, diag);
    }
    arena_free(&arena);
    return status;
}

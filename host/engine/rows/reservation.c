#include "engine/rows/reservation.h"

#include "sql_statements.h"

#include <stdlib.h>

/* A row's name is the consumer's id, and its key "INSTANCE VERSION INDEX". The
 * value is "AFTER TYPE", or SINGLE_OWNER. */
#define KIND         "reservation"
#define SINGLE_OWNER "single-owner"

bool reservation_is_empty(const struct reservation *reservation)
{
    return reservation->awaited.count == 0 && !reservation->single_owner;
}

static void add_row(const char *value, struct text *types,
                    struct reservation *all)
{
    char *type;
    const int64_t after = strtoll(value, &type, 10);

    all->single_owner |= strcmp(value, SINGLE_OWNER) == 0;
    if (*type != ' ')
        return;
    if (all->awaited.count == 0 || after < all->awaited.after)
        all->awaited.after = after;
    types[all->awaited.count++] = text_of(type + 1);
}

enum status reservation_read(const struct state_table *state,
                             const struct owner *owner, const char *version,
                             struct arena *arena, struct reservation *all,
                             struct diag *diag)
{
    struct state_row *rows = NULL;
    size_t count = 0;
    enum status status = state_table_list(state, KIND, owner->consumer_id,
                                          arena, &rows, &count, diag);
    struct text *types = arena_alloc(arena, (count + 1) * sizeof(*types));

    *all = (struct reservation){.awaited.types = types};
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const char *key = rows[i].key;
        const struct db_value instance = db_text_value(
            (struct text){key, strcspn(key, " ")});
        int64_t one;
        bool lives = false;

        if (strstr(key, version) != NULL)
            status = db_query_int64(state->db, SQL(INSTANCE_LIVES, instance),
                                    &one, &lives, diag);
        if (lives)
            add_row(rows[i].value, types, all);
    }
    return status;
}

enum status reservation_write(const struct state_table *state,
                              const struct owner *owner, const char *instance,
                              const struct reservation *reservation,
                              struct diag *diag)
{
    const struct owner_awaited *awaited = &reservation->awaited;
    const size_t count = awaited->count + reservation->single_owner;
    struct buffer key = BUFFER_EMPTY, value = BUFFER_EMPTY;
    enum status status = owner_set_reserved(state->db, owner->consumer_id, true,
                                            diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        buffer_clear(&key);
        buffer_clear(&value);
        buffer_printf(&key, "%s %s %zu", instance, owner->version, i);
        if (i < awaited->count)
            buffer_printf(&value, "%lld " TEXT_FORMAT,
                          (long long)awaited->after,
                          TEXT_ARGS(awaited->types[i]));
        else
            buffer_append_string(&value, SINGLE_OWNER);
        status = state_table_put(state, KIND, owner->consumer_id, key.data,
                                 value.data, diag);
    }
    buffer_free(&key);
    buffer_free(&value);
    return status;
}

enum status reservation_clear(const struct state_table *state,
                              const struct owner *owner, struct diag *diag)
{
    enum status status;

    if (!owner->is_reserved)
        return STATUS_OK;
    status = owner_set_reserved(state->db, owner->consumer_id, false, diag);
    return status == STATUS_OK
               ? state_table_delete(state, KIND, owner->consumer_id, NULL, diag)
               : status;
}

enum status reservation_withdraw(const struct state_table *state,
                                 const char *instance, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct state_row *rows = NULL;
    size_t count = 0;
    enum status status = state_table_list(state, KIND, NULL, &arena, &rows,
                                          &count, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (strncmp(rows[i].key, instance, strlen(instance)) == 0)
            status = state_table_delete(state, KIND, rows[i].name, rows[i].key,
                                        diag);
    arena_free(&arena);
    return status;
}

#include "feature/jobs/job_gap_store.h"

#include "base/hash.h"
#include "base/json.h"

#include <inttypes.h>
#include <stdio.h>

/* The name is the listener. The value is a JSON object with the other members
 * of struct job_gap. */
#define KIND     "job-gap"
#define KEY_SIZE 48

/* Hosts that deploy together compute the same key. */
static const char *key_of(const struct job_gap *gap, char key[KEY_SIZE])
{
    (void)snprintf(key, KEY_SIZE, "%016" PRIx64 " %" PRId64,
                   hash_fnv1a64(text_of(gap->type)),
                   gap->until != 0 ? gap->since : 0);
    return key;
}

enum status job_gap_store_put(const struct state_table *state,
                              const struct job_gap *gap, struct diag *diag)
{
    struct buffer json = BUFFER_EMPTY;
    char key[KEY_SIZE];
    enum status status;

    buffer_printf(&json,
                  "{\"since\":%" PRId64 ",\"until\":%" PRId64
                  ",\"recorded\":%s,\"type\":",
                  gap->since, gap->until, gap->recorded ? "true" : "false");
    json_write_string(&json, text_of(gap->type));
    if (gap->successor != NULL) {
        buffer_append_string(&json, ",\"successor\":");
        json_write_string(&json, text_of(gap->successor));
    }
    buffer_append_char(&json, '}');
    status = state_table_put(state, KIND, gap->listener, key_of(gap, key),
                             json.data, diag);
    buffer_free(&json);
    return status;
}

enum status job_gap_store_delete(const struct state_table *state,
                                 const struct job_gap *gap, struct diag *diag)
{
    char key[KEY_SIZE];

    return state_table_delete(state, KIND, gap->listener, key_of(gap, key),
                              diag);
}

static const char *string_in(struct json_value object, const char *name,
                             struct arena *arena)
{
    struct buffer decoded = BUFFER_EMPTY;
    struct json_value value;
    const char *string;

    if (!json_find(object, text_of(name), &value) || value.kind != JSON_STRING)
        return NULL;
    json_decode_string(value, &decoded);
    string = arena_string(arena, buffer_text(&decoded));
    buffer_free(&decoded);
    return string;
}

static bool time_in(struct json_value object, const char *name, int64_t *time)
{
    struct json_value value;

    return json_find(object, text_of(name), &value) &&
           value.kind == JSON_NUMBER && json_decode_int64(value, time) &&
           *time >= 0 && *time <= CLOCK_MAX;
}

static bool decode(const struct state_row *row, struct arena *arena,
                   struct job_gap *gap)
{
    struct json_value object, flag;

    if (json_check(text_of(row->value), NULL, NULL) != STATUS_OK)
        return false;
    object = json_first(text_of(row->value));
    if (object.kind != JSON_OBJECT)
        return false;
    *gap = (struct job_gap){
        .listener = row->name,
        .type = string_in(object, "type", arena),
        .recorded = json_find(object, TEXT_LITERAL("recorded"), &flag) &&
                    flag.kind == JSON_TRUE,
        .successor = string_in(object, "successor", arena)};
    return gap->type != NULL && time_in(object, "since", &gap->since) &&
           time_in(object, "until", &gap->until);
}

/* An emitter reads the same clock, which job_store_now only estimates. */
enum status job_gap_store_now(const struct typed_env *env, int64_t *now,
                              struct diag *diag)
{
    enum status status = db_now(env->db, now, diag);

    *now = clock_shift(env->clock, *now);
    return status;
}

enum status job_gap_store_read(const struct typed_env *env,
                               const struct state_table *state,
                               struct job_gaps *gaps, struct diag *diag)
{
    struct state_row *rows = NULL;
    size_t count = 0;
    enum status status = state_table_list(state, KIND, NULL, env->arena, &rows,
                                          &count, diag);

    *gaps = (struct job_gaps){
        .items = arena_alloc(env->arena, count * sizeof(struct job_gap) + 1)};
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        gaps->count += decode(&rows[i], env->arena, &gaps->items[gaps->count]);
    return gaps->count > 0 ? job_gap_store_now(env, &gaps->now, diag) : status;
}

enum status job_gap_store_clear(const struct state_table *state,
                                struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct state_row *rows = NULL;
    size_t count = 0;
    enum status status = state_table_list(state, KIND, NULL, &arena, &rows,
                                          &count, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = state_table_delete(state, KIND, rows[i].name, rows[i].key,
                                    diag);
    arena_free(&arena);
    return status;
}

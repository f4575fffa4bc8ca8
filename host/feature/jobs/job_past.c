#include "feature/jobs/job_past.h"

#include "feature/jobs/job_view.h"
#include "store/schema/state_table.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define RENAME "job-rename" /* name: the listener; key: a former name */
#define EXPIRY "job-expiry" /* name: the listener; value: microseconds */

bool job_past_has_name(const struct job_past *past, const char *name)
{
    for (size_t i = 0; i < past->count; i++)
        if (strcmp(past->names[i], name) == 0)
            return true;
    return false;
}

static void add_name(const struct typed_env *env, const struct declaration *own,
                     const char *name, struct job_past *past)
{
    const struct declaration *owner = job_listener_named(env->types, name);

    if (owner != NULL && own != NULL && owner != own) {
        past->reused = true;
    } else if (!job_past_has_name(past, name)) {
        past->names = arena_grow(env->arena, (void *)past->names, past->count,
                                 sizeof(*past->names));
        past->names[past->count++] = name;
    }
}

static enum status read_expiry(const struct state_table *state,
                               const char *listener, struct arena *arena,
                               int64_t *latest, struct diag *diag)
{
    const char *value;
    enum status status = state_table_get(state, EXPIRY, listener, "", arena,
                                         &value, diag);
    const int64_t until = status == STATUS_OK && value != NULL
                              ? strtoll(value, NULL, 10)
                              : 0;

    if (until > *latest)
        *latest = until;
    return status;
}

enum status job_past_read(const struct typed_env *env, const char *listener,
                          struct job_past *past, struct diag *diag)
{
    const struct declaration *own = job_listener_named(env->types, listener);
    const struct state_table state = state_table_of(env->db, env->names);
    struct state_row *renames = NULL;
    size_t count = 0;
    enum status status;

    *past = (struct job_past){.count = 0};
    add_name(env, own, own != NULL ? own->name : listener, past);
    for (size_t i = 0; own != NULL && i < own->delivery.nformer; i++)
        add_name(env, own, own->delivery.former[i].data, past);
    status = state_table_list(&state, RENAME, NULL, env->arena, &renames,
                              &count, diag);
    for (size_t n = 0; status == STATUS_OK && n < past->count; n++) {
        for (size_t i = 0; i < count; i++) {
            if (strcmp(renames[i].name, past->names[n]) == 0)
                add_name(env, own, renames[i].key, past);
            if (strcmp(renames[i].key, past->names[n]) == 0)
                add_name(env, own, renames[i].name, past);
        }
        status = read_expiry(&state, past->names[n], env->arena,
                             &past->kept_since, diag);
    }
    return status;
}

enum status job_past_record_renames(const struct typed_env *env,
                                    struct diag *diag)
{
    const struct state_table state = state_table_of(env->db, env->names);
    enum status status = STATUS_OK;

    for (size_t l = 0; l < env->types->nlisteners; l++) {
        const struct declaration *d = &env->types->listeners[l];

        for (size_t i = 0; status == STATUS_OK && i < d->delivery.nformer; i++)
            status = state_table_put(&state, RENAME, d->name,
                                     d->delivery.former[i].data, "", diag);
    }
    return status;
}

enum status job_past_record_expiry(const struct typed_env *env,
                                   const char *listener, int64_t until,
                                   struct diag *diag)
{
    const struct state_table state = state_table_of(env->db, env->names);
    char value[24];
    enum status status = read_expiry(&state, listener, env->arena, &until,
                                     diag);

    (void)snprintf(value, sizeof(value), "%" PRId64, until);
    return status == STATUS_OK
               ? state_table_put(&state, EXPIRY, listener, "", value, diag)
               : status;
}

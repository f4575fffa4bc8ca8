#include "store/schema/installation.h"

#include "sql_statements.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* A row's name is its scope, its key orders the names, and its value is
 * "POINT NAME". */
#define KIND "installation"

static enum status take_time(void *time_us, struct db_rows *row,
                             struct diag *diag)
{
    (void)diag;
    *(int64_t *)time_us = db_get_timestamp(row, 0);
    return STATUS_OK;
}

enum status installation_time(struct db *db, int64_t *time_us,
                              struct diag *diag)
{
    return db_rows_each(db, SQL(INSTALLATION_TIME), take_time, time_us, diag);
}

enum status installation_read(struct installation *installation,
                              const struct state_table *state,
                              struct diag *diag)
{
    struct installation now = {.count = 0};
    int64_t time_us = 0;
    char name[48];
    enum status status = installation_time(state->db, &time_us, diag);

    snprintf(name, sizeof(name), "installation %" PRId64, time_us);
    now.id = uuid_v5(&(struct uuid){{0}}, text_of(name));
    if (status == STATUS_OK)
        status = state_table_list(state, KIND, NULL, &now.arena, &now.rows,
                                  &now.count, diag);
    /* A failover may have lost a name that requests have already used. */
    if (status != STATUS_OK || (now.count < installation->count &&
                                uuid_equal(&now.id, &installation->id))) {
        installation_free(&now);
        return status;
    }
    installation_free(installation);
    *installation = now;
    return STATUS_OK;
}

void installation_free(struct installation *installation)
{
    arena_free(&installation->arena);
    *installation = (struct installation){.count = 0};
}

/* A name covers all of a topic that no consumer had read before it. */
static bool has_begun(const struct installation *in, const char *key,
                      const char *scope, int64_t point)
{
    for (size_t i = 0; i < in->count; i++)
        if (strcmp(in->rows[i].name, scope) == 0 &&
            strcmp(in->rows[i].key, key) == 0)
            return point > strtoll(in->rows[i].value, NULL, 10);
    return true;
}

const char *installation_name(const struct installation *in, const char *scope,
                              int64_t point)
{
    for (size_t i = in->count; i-- > 0;) {
        const char *space = strchr(in->rows[i].value, ' ');

        if (strcmp(in->rows[i].name, INSTALLATION_TIME) == 0 && space != NULL &&
            has_begun(in, in->rows[i].key, scope, point))
            return space + 1;
    }
    return NULL;
}

struct uuid installation_space(const struct installation *installation,
                               int64_t time_us)
{
    const char *name = installation_name(installation, INSTALLATION_TIME,
                                         time_us);

    return name != NULL ? uuid_v5(&installation->id, text_of(name))
                        : installation->id;
}

/* Stored keys have gaps, and may exceed the number of rows. */
static long long next_key(const struct installation *in)
{
    long long next = 0;

    for (size_t i = 0; i < in->count; i++) {
        const long long key = strtoll(in->rows[i].key, NULL, 10);

        if (key >= next)
            next = key + 1;
    }
    return next;
}

enum status installation_begin_name(const struct installation *installation,
                                    const struct state_table *state,
                                    const char *name, const char *scope,
                                    int64_t after, struct diag *diag)
{
    struct buffer value = BUFFER_EMPTY;
    char key[24];
    enum status status;

    snprintf(key, sizeof(key), "%08lld", next_key(installation));
    buffer_printf(&value, "%" PRId64 " %s", after, name);
    status = state_table_put(state, KIND, scope, key, value.data, diag);
    buffer_free(&value);
    return status;
}

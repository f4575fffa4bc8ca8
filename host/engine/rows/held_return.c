#include "engine/rows/held_return.h"

#include <inttypes.h>
#include <stdio.h>

#define KIND "held-return" /* its names are the consumers' ids */

enum status held_return_read(const struct state_table *state,
                             const struct consumer_row *row,
                             struct arena *arena, struct held_return *hold,
                             struct diag *diag)
{
    *hold = (struct held_return){.count = 0};
    return row->halt_reason == HALT_DECLARATION_CHANGED
               ? state_table_list(state, KIND, row->id, arena, &hold->sources,
                                  &hold->count, diag)
               : STATUS_OK;
}

enum status held_return_begin(const struct state_table *state,
                              const struct consumer_row *row,
                              const char *source, int64_t position, int64_t now,
                              struct diag *diag)
{
    char value[24];
    enum status status;

    (void)snprintf(value, sizeof(value), "%" PRId64, position);
    status = state_table_put(state, KIND, row->id, source, value, diag);
    return status == STATUS_OK
               ? registry_set_state(state->db, row, CONSUMER_HALTED,
                                    HALT_DECLARATION_CHANGED, now, diag)
               : status;
}

enum status held_return_end(const struct state_table *state,
                            const struct consumer_row *row, const char *source,
                            struct diag *diag)
{
    return state_table_delete(state, KIND, row->id, source, diag);
}

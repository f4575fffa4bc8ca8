#include "model/saga/saga_step_reason.h"

#include <stdio.h>

#define CUT "..."

struct text saga_step_reason_column(const struct saga_step_row *row,
                                    struct arena *arena)
{
    size_t len;
    char *cut;

    if (row->reason.len == 0)
        return TEXT_NONE;
    if (text_utf8_length(row->reason) <= SAGA_STEP_REASON_CHARS)
        return row->reason;
    len = text_utf8_prefix_chars(row->reason,
                                 SAGA_STEP_REASON_CHARS - strlen(CUT));
    cut = arena_alloc(arena, len + sizeof(CUT));
    memcpy(cut, row->reason.data, len);
    memcpy(cut + len, CUT, sizeof(CUT));
    return (struct text){cut, len + strlen(CUT)};
}

struct text saga_step_reason_shown(const struct saga_step_row *row,
                                   char out[SAGA_STEP_REASON_SIZE])
{
    const char *late = row->declined_late ? "; declined later" : "";
    const struct text reason = row->cancel_requested
                                   ? TEXT_LITERAL("cancellation requested")
                                   : row->reason;

    if (row->replaced_by > 0)
        snprintf(out, SAGA_STEP_REASON_SIZE, "replaced by round %d%s",
                 row->replaced_by, late);
    else if (row->declined_late)
        snprintf(out, SAGA_STEP_REASON_SIZE, "%.*s%s",
                 (int)text_utf8_prefix_chars(reason, SAGA_STEP_REASON_CHARS),
                 reason.len > 0 ? reason.data : "", late);
    else
        return reason;
    return text_of(out);
}

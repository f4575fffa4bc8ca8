#include "model/saga/saga_revision.h"

#include "model/event_types.h"

enum status saga_revision_admit(const struct declaration *d, int revision,
                                struct failure *failure)
{
    const struct event_type state = {.name = "the saga's state",
                                     .file = d->file,
                                     .line = d->line,
                                     .revision = d->state_revision,
                                     .oldest = d->state_oldest};

    if (revision >= state.oldest && revision <= state.revision)
        return STATUS_OK;
    event_type_refuse(&state, revision, "is stored", failure);
    return STATUS_FAILED;
}

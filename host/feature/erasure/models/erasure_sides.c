#include "feature/erasure/models/erasure_sides.h"

#include "base/hash.h"

static struct handler_call call_of(const struct folding *f, size_t slot,
                                   const struct message *message)
{
    const struct text key = f->fold->models[slot / SIDES].key;

    return (struct handler_call){
        .declaration = f->declaration,
        .message = message,
        .key = key,
        .partition = hash_partition(key, f->app->settings->partitions),
        .attempt = 1,
        .replaying = true,
        .sql = f->sql,
    };
}

bool erasure_sides_encode(struct folding *f, size_t slot,
                          struct db_value *fields, struct arena *arena,
                          struct failure *failure)
{
    const struct message none = {.sequence = MESSAGE_NO_SEQUENCE};
    const struct handler_call call = call_of(f, slot, &none);
    struct track *track = &f->tracks[slot];

    buffer_clear(&f->json);
    if (!track->filled)
        track->filled = f->handler.ops->state_decode(
                            f->handler.code, &call, slot,
                            buffer_text(&track->json), failure) == STATUS_OK;
    track->encoded = track->filled &&
                     f->handler.ops->state_encode(f->handler.code, &call, slot,
                                                  &f->json, fields, arena,
                                                  failure) == STATUS_OK;
    if (track->encoded) {
        buffer_clear(&track->json);
        buffer_append_text(&track->json, buffer_text(&f->json));
    }
    return track->encoded;
}

struct db_value *erasure_sides_new_fields(const struct folding *f,
                                          struct arena *arena)
{
    return arena_alloc(arena,
                       f->declaration->nfields * sizeof(struct db_value) + 1);
}

bool erasure_sides_can_store(struct folding *f, size_t slot,
                             struct failure *failure)
{
    arena_reset(&f->scratch);
    return !f->tracks[slot].present ||
           erasure_sides_encode(f, slot,
                                erasure_sides_new_fields(f, &f->scratch),
                                &f->scratch, failure);
}

enum status erasure_sides_apply(struct folding *f, size_t slot,
                                const struct message *message,
                                struct failure *failure, struct diag *diag)
{
    const struct handler_ops *ops = f->handler.ops;
    const struct handler_call call = call_of(f, slot, message);
    struct track *track = &f->tracks[slot];
    enum handler_outcome outcome = HANDLER_UNTOUCHED;
    enum status status = STATUS_OK;

    handler_sql_call_begin(f->sql);
    if (!track->filled)
        status = track->present
                     ? ops->state_decode(f->handler.code, &call, slot,
                                         buffer_text(&track->json), failure)
                     : ops->state_initial(f->handler.code, &call, slot,
                                          failure);
    if (status == STATUS_OK)
        status = ops->apply_state(f->handler.code, &call, slot, &outcome,
                                  failure, diag);
    if (status == STATUS_OK && outcome != HANDLER_UNTOUCHED)
        track->present = outcome == HANDLER_CHANGED;
    track->filled = status == STATUS_OK && track->present;
    if (status == STATUS_OK && f->paired)
        (void)erasure_sides_can_store(
            f, slot, failure); /* a later message may correct it */
    return status;
}

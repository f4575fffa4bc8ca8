#include "model/projection/projection_fold.h"

#include "base/memory.h"
#include "model/sql/handler_sql.h"

#define NO_SLOT SIZE_MAX

/* A read model during one projection_fold_apply. */
struct slot {
    struct folded *model;
    bool present, invalid;
    bool filled;                   /* the script holds the state */
    const struct unit *changed_by; /* NULL if no unit has changed the state */
    struct text json;
};

struct batch {
    struct projection_fold *fold;
    const struct declaration *declaration;
    struct slot *slots;
    size_t count;
};

void projection_fold_init(struct projection_fold *fold, struct handler handler,
                          struct db *db, const struct text *keys, size_t count)
{
    *fold = (struct projection_fold){
        .handler = handler,
        .models = mem_alloc((count + 1) * sizeof(*fold->models)),
        .count = count,
        .sql = handler_sql_new(db),
    };
    for (size_t i = 0; i < count; i++)
        fold->models[i] = (struct folded){.key = keys[i], .slot = NO_SLOT};
}

void projection_fold_free(struct projection_fold *fold)
{
    for (size_t i = 0; i < fold->count; i++) {
        buffer_free(&fold->models[i].state);
        buffer_free(&fold->models[i].metadata);
    }
    mem_free(fold->models);
    handler_sql_free(fold->sql);
    arena_free(&fold->arena);
    buffer_free(&fold->json);
}

static struct handler_call call_of(const struct batch *b,
                                   const struct unit *unit)
{
    return (struct handler_call){
        .declaration = b->declaration,
        .message = unit->message,
        .key = unit->key,
        .partition = unit->partition,
        .attempt = unit->attempt,
        .sql = b->fold->sql,
    };
}

static size_t slot_of(struct batch *b, struct folded *model)
{
    if (model->slot == NO_SLOT) {
        model->slot = b->count++;
        b->slots[model->slot] = (struct slot){.model = model,
                                              .present = model->present};
    }
    return model->slot;
}

static enum status apply_unit(struct batch *b, const struct unit *unit,
                              struct failure *failure, struct diag *diag)
{
    const struct handler *h = &b->fold->handler;
    const struct handler_call call = call_of(b, unit);
    size_t number = slot_of(b, &b->fold->models[unit->origin]);
    struct slot *slot = &b->slots[number];
    enum handler_outcome outcome = HANDLER_UNTOUCHED;
    enum status status = STATUS_OK;

    handler_sql_call_begin(b->fold->sql);
    if (!slot->filled && slot->present)
        status = h->ops->state_decode(h->code, &call, number,
                                      folded_state(slot->model), failure);
    else if (!slot->filled)
        status = h->ops->state_initial(h->code, &call, number, failure);
    if (status == STATUS_OK)
        status = h->ops->apply_state(h->code, &call, number, &outcome, failure,
                                     diag);
    if (status == STATUS_FAILED)
        b->fold->aborted = !handler_sql_call_undo(b->fold->sql);
    if (status == STATUS_OK && outcome != HANDLER_UNTOUCHED) {
        slot->present = outcome == HANDLER_CHANGED;
        slot->changed_by = unit;
    }
    slot->filled = slot->present;
    return status;
}

static enum status encode(struct batch *b, size_t number,
                          struct failure *failure)
{
    struct projection_fold *fold = b->fold;
    struct slot *slot = &b->slots[number];
    const struct handler *h = &fold->handler;
    struct handler_call call = call_of(b, slot->changed_by);
    struct db_value *fields = arena_alloc(
        &fold->arena, (b->declaration->nfields + 1) * sizeof(*fields));
    enum status status;

    buffer_clear(&fold->json);
    status = h->ops->state_encode(h->code, &call, number, &fold->json, fields,
                                  &fold->arena, failure);
    slot->invalid = call.unchecked = status == STATUS_FAILED;
    fold->met_invalid = slot->invalid && !fold->lenient;
    if (slot->invalid && fold->lenient)
        status = h->ops->state_encode(h->code, &call, number, &fold->json, NULL,
                                      &fold->arena, failure);
    slot->json = arena_copy(&fold->arena, buffer_text(&fold->json));
    return status;
}

static void keep(const struct slot *slot)
{
    const struct message *cause = slot->changed_by->message;
    struct folded *model = slot->model;

    model->present = slot->present;
    model->invalid = slot->invalid;
    model->cascade_depth = cause->cascade_depth;
    buffer_clear(&model->metadata);
    if (cause->metadata.data != NULL)
        buffer_append_text(&model->metadata, cause->metadata);
    if (!slot->present)
        return;
    buffer_clear(&model->state);
    buffer_append_text(&model->state, slot->json);
}

enum status projection_fold_apply(struct projection_fold *fold,
                                  const struct declaration *declaration,
                                  const struct unit *units, size_t count,
                                  struct failure *failure, struct diag *diag)
{
    struct batch b = {.fold = fold, .declaration = declaration};
    enum status status = STATUS_OK;

    arena_reset(&fold->arena);
    b.slots = arena_alloc(&fold->arena, (count + 1) * sizeof(*b.slots));
    fold->aborted = fold->met_invalid = false;
    handler_sql_batch_begin(fold->sql, false);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = apply_unit(&b, &units[i], failure, diag);
    for (size_t i = 0; status == STATUS_OK && i < b.count; i++)
        if (b.slots[i].present && b.slots[i].changed_by != NULL)
            status = encode(&b, i, failure);
    for (size_t i = 0; i < b.count; i++) {
        b.slots[i].model->slot = NO_SLOT;
        if (status == STATUS_OK && b.slots[i].changed_by != NULL)
            keep(&b.slots[i]);
    }
    fold->handler.ops->batch_end(fold->handler.code);
    return status;
}

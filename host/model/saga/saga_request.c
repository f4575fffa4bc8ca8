#include "model/saga/saga_request.h"

#include "base/json_member.h"
#include "engine/rows/deadline.h"
#include "model/saga/saga_correlation.h"

#define SEAL_AT    10 /* the digest replaces the last bytes of the id */
#define SUFFIX_LEN (1 + UUID_TEXT_LEN)

struct saga_request {
    struct text deadline; /* TEXT_NONE: the request is not pending */
    struct uuid instance;
    struct text chain;
};

static struct uuid seal(struct text type, struct text saga_id, struct uuid id)
{
    struct uuid digest;

    memset(id.bytes + SEAL_AT, 0, sizeof(id.bytes) - SEAL_AT);
    digest = uuid_v5(&id, type);
    digest = uuid_v5(&digest, saga_id);
    memcpy(id.bytes + SEAL_AT, digest.bytes + SEAL_AT,
           sizeof(id.bytes) - SEAL_AT);
    return id;
}

static struct text take(struct saga_batch *batch, struct buffer *buffer)
{
    struct text copy = arena_copy(&batch->arena, buffer_text(buffer));

    buffer_free(buffer);
    *buffer = BUFFER_EMPTY;
    return copy;
}

enum status saga_request_stage(struct saga_batch *batch,
                               const struct handler_call *call,
                               struct outgoing *message, struct text reply_to,
                               struct handler_deadline *deadline,
                               struct diag *diag)
{
    const struct outgoing_saga saga = {call->declaration->name, call->key};
    int64_t now = effects_now(batch->effects);
    struct buffer out = BUFFER_EMPTY;
    char id[UUID_TEXT_LEN + 1];
    bool first = false;

    message->event_id = seal(
        text_of(batch->options.declaration->name), call->key,
        effects_next_id(batch->effects,
                        &(struct effect_series){"request", message->route,
                                                message->type, TEXT_NONE}));
    message->own_id = true;
    message->ordering_key = call->key;
    outgoing_trace(message, call->message, &saga, &batch->arena);
    buffer_append(&out, message->metadata.data, message->metadata.len - 1);
    json_member_string(&out, &first, "kind", "request");
    if (db_clock_known(batch->options.db, &now))
        now = clock_shift(batch->options.clock, now);
    json_member_time(&out, &first, "expires_at", now + deadline->at_us);
    if (reply_to.data != NULL)
        json_member_text(&out, &first, "reply_to", reply_to);
    buffer_append_char(&out, '}');
    message->metadata = take(batch, &out);

    uuid_format(&message->event_id, id);
    deadline->request_id = message->event_id;
    buffer_printf(&out, TEXT_FORMAT "#%s",
                  TEXT_ARGS(call->declaration->deadlines[deadline->name]), id);
    deadline->request = take(batch, &out);
    buffer_printf(&out, "{\"command_id\":\"%s\"}", id);
    deadline->payload = take(batch, &out);
    return effects_publish(batch->effects, message, diag);
}

/* Whether the saga made this id, under its name or one in renamed_from. */
static bool is_sealed(const struct saga_batch *batch, struct text saga_id,
                      struct uuid id)
{
    const struct declaration *d = batch->options.declaration;
    struct uuid sealed = seal(text_of(d->name), saga_id, id);

    for (size_t i = 0; i < d->nrenamed_from && !uuid_equal(&id, &sealed); i++)
        sealed = seal(d->renamed_from[i], saga_id, id);
    return uuid_equal(&id, &sealed);
}

/* Pending requests may then have the seal of a name that the scripts lack. */
static bool was_renamed(const struct saga_batch *batch)
{
    const struct delivery_name *first = effects_delivery_name(batch->effects);

    return first != NULL &&
           !text_equal(buffer_text(&first->text),
                       text_of(batch->options.declaration->name));
}

/* Finds the request that the unit's message replies to, among those of a saga.
 * TEXT_NONE if there is none. Without `saga_id`, the request may belong to any
 * saga. */
static struct text request_of(struct saga_batch *batch, const struct unit *unit,
                              struct text saga_id)
{
    char text[UUID_TEXT_LEN + 1];
    struct uuid id;

    if (unit->deadline != NULL ||
        !uuid_parse(outgoing_member(&batch->arena, unit->message->metadata,
                                    "command_id"),
                    &id))
        return TEXT_NONE;
    if (saga_id.data != NULL && !is_sealed(batch, saga_id, id))
        return TEXT_NONE;
    uuid_format(&id, text);
    return arena_copy(&batch->arena, text_of(text));
}

struct loading {
    struct saga_batch *batch;
    size_t first; /* the place of the first id in `requests` */
};

static enum status on_deadline(void *arg, size_t index, struct db_rows *row,
                               struct diag *diag)
{
    const struct loading *loading = arg;
    struct saga_batch *batch = loading->batch;

    (void)diag;
    batch->requests[loading->first + index] = (struct saga_request){
        arena_copy(&batch->arena, db_get_text(row, 0)), db_get_uuid(row, 1),
        db_is_null(row, 2) ? TEXT_NONE
                           : arena_copy(&batch->arena, db_get_text(row, 2))};
    return STATUS_OK;
}

enum status saga_request_load(struct saga_batch *batch, struct db *db,
                              const struct unit *units, size_t count,
                              struct diag *diag)
{
    static const struct db_column columns[] = {
        {"id", DB_UUID, DB_KEY},
        {"name", DB_TEXT, DB_SET},
        {"instance_id", DB_UUID, DB_SET},
        {"metadata_json", DB_TEXT, DB_SET}};
    const struct db_table table = {
        batch->options.names->table[TABLE_SAGA_DEADLINES], columns, 4, DB_HOST};
    struct text *ids = NULL;
    size_t nids = 0;
    struct loading loading = {batch, batch->request_ids.count};

    for (size_t i = 0; i < count; i++) {
        /* An alias, and under `strict` a UUID, may lead to another saga. */
        const bool known = units[i].alias.data == NULL && !was_renamed(batch) &&
                           !batch->options.effects.aggregates.strict;
        struct text id = request_of(batch, &units[i],
                                    known ? units[i].key : TEXT_NONE);
        size_t place = loading.first + nids;
        bool added = false;

        if (id.data != NULL)
            (void)map_put(&batch->request_ids, id, (int64_t)place, &added);
        if (!added)
            continue;
        batch->requests = arena_grow(&batch->arena, batch->requests, place,
                                     sizeof(*batch->requests));
        ids = arena_grow(&batch->arena, ids, nids, sizeof(*ids));
        ids[nids++] = id;
    }
    if (nids == 0)
        return STATUS_OK;
    return db_lookup(db, &table, ids, nids, on_deadline, &loading, diag);
}

bool saga_request_admit(struct saga_batch *batch, size_t slot,
                        const struct unit *unit, struct handler_call *call)
{
    const struct saga_slot *s = &batch->slots[slot];
    const struct saga_deadline_of of = {s->row.saga_id, s->row.id,
                                        s->partition};
    struct text id = batch->request_ids.count > 0
                         ? request_of(batch, unit,
                                      was_renamed(batch) ? TEXT_NONE
                                                         : of.saga_id)
                         : TEXT_NONE;
    const struct saga_request *request;

    if (id.data == NULL)
        return true;
    request = &batch->requests[map_get(&batch->request_ids, id)];
    if (request->deadline.data == NULL || !s->present ||
        !uuid_equal(&request->instance, &s->row.id) ||
        saga_deadlines_changed(batch->deadlines, of.saga_id, request->deadline))
        return request_of(batch, unit, of.saga_id).data == NULL;
    saga_deadlines_cancel(batch->deadlines, &of, request->deadline);
    call->message = saga_correlation_inherit(call->message, request->chain,
                                             &batch->arena);
    return true;
}

struct text saga_request_handler(const struct deadline *deadline)
{
    struct text name = deadline->name;
    char suffix[SUFFIX_LEN + 1] = "#";

    if (name.len <= SUFFIX_LEN)
        return name;
    uuid_format(&deadline->id, suffix + 1);
    if (memcmp(text_end(name) - SUFFIX_LEN, suffix, SUFFIX_LEN) == 0)
        name.len -= SUFFIX_LEN;
    return name;
}

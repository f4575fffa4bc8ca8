#include "engine/batch/contender.h"

#include "base/json.h"
#include "engine/batch/parked.h"
#include "store/input/json_id.h"

static bool has_scalar(struct json_value json, struct text value,
                       struct buffer *scratch)
{
    struct json_members members;
    struct json_value inner;

    if (json.kind == JSON_STRING || json.kind == JSON_NUMBER)
        return text_equal(json_id(json, scratch), value);
    if (json.kind != JSON_OBJECT && json.kind != JSON_ARRAY)
        return text_equal(json.raw, value);
    members = json_members_of(json);
    while (json_items_next(&members, &inner))
        if (has_scalar(inner, value, scratch))
            return true;
    return false;
}

static bool contains(const struct message *message, struct text value)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct diag ignored;
    bool found = (message->key.data != NULL &&
                  text_equal(message->key, value)) ||
                 (json_check(message->payload, NULL, &ignored) == STATUS_OK &&
                  has_scalar(json_first(message->payload), value, &scratch));

    buffer_free(&scratch);
    return found;
}

static enum status list_once(struct consumer *c, struct diag *diag)
{
    if (c->batch.contenders != NULL)
        return STATUS_OK;
    c->batch.contenders = arena_alloc(&c->arena, sizeof(*c->batch.contenders));
    return alias_index_find(c, TEXT_NONE, &c->arena, c->batch.contenders, diag);
}

static bool competes(const struct unit *unit, struct text key, int64_t position,
                     bool retried, int64_t parked)
{
    const struct consumer *c = unit->consumer;
    const enum key_hold hold = undelivered_keys_held(&c->batch.newly, key);

    for (size_t i = 0; i < c->batch.nskipping; i++)
        if (c->batch.skipping[i].message->position == position)
            return false;
    return position < unit->message->position &&
           ((retried && hold != KEY_DEAD) || position < parked) &&
           !applier_is_alias(key) && !text_equal(key, unit->key) &&
           !parked_was_applied(c, position);
}

/* A contender is only a guess, which must not cause a message to be skipped. */
static bool may_yield(const struct unit *unit)
{
    const struct failure_policy *policy = &unit->consumer->options.policy;

    return unit->deadline == NULL &&
           ((policy->on_error != ON_ERROR_SKIP && !policy->decides) ||
            retry_policy_allows(&policy->retry, unit->attempt));
}

enum status contender_find(const struct unit *unit, struct text alias,
                           struct text value, struct text *key,
                           struct diag *diag)
{
    struct consumer *c = unit->consumer;
    int64_t before = 0;
    enum status status = STATUS_OK;

    *key = TEXT_NONE;
    if (c == NULL || !may_yield(unit))
        return STATUS_OK;
    if (alias.data != NULL)
        status = parked_last(c, alias, &before, diag);
    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < c->batch.nentries; i++) {
        const struct undelivered_entry *e = &c->batch.entries[i];

        if (competes(unit, e->key, e->message->position,
                     e->status == UNDELIVERED_FAILED ||
                         e->status == UNDELIVERED_WAITING,
                     before) &&
            contains(e->message, value))
            *key = e->key;
    }
    if (!c->retries.any)
        return STATUS_OK;
    status = list_once(c, diag);
    for (size_t i = 0; status == STATUS_OK && i < c->batch.contenders->count;
         i++) {
        struct alias_row *row = &c->batch.contenders->items[i];

        if (!competes(unit, row->key, row->position,
                      row->retried && !parked_is_dead(c, row->position),
                      before))
            continue;
        if (row->message == NULL)
            status = undelivered_message(c->env->db, c->env->names, row->id,
                                         &c->arena, &row->message, diag);
        if (row->message != NULL && contains(row->message, value))
            *key = row->key;
    }
    return status;
}

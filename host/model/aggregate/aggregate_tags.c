/*
 * Loads the state of a decision: a command that selects events of any stream by
 * their tags, and so has no sequence number to expect.
 *
 * Invariant: a decision sees every earlier event that matches its query. Other
 * transactions cannot add one, because the tags are locked from before the read
 * until the commit. Decisions that were preloaded together share their locks,
 * so `new_tags` lists the tags of their new events.
 *
 * Example: course C-1 has one seat left, and enrolments for Ann and Bob are
 * preloaded together. Ann's returns an event with the tag course = C-1. Bob's
 * selection was read before that, and still shows a free seat.
 * aggregates_invalidate finds the tag in his query, so his decision waits for
 * the next preload, and is rejected. One for course C-2 need not wait.
 */
#include "model/aggregate/aggregate_parts.h"

#include "base/json.h"
#include "model/tags/tag_selection.h"

#include <inttypes.h>

struct aggregate_command aggregate_decision(struct text name)
{
    return (struct aggregate_command){.aggregate = name,
                                      .id = TEXT_LITERAL("-"),
                                      .name = TEXT_LITERAL("decide"),
                                      .by_tags = true};
}

static struct tag_index index_of(const struct aggregates *a, struct db *db)
{
    return (struct tag_index){
        .db = db,
        .names = a->options.names,
        .store = a->options.store,
        .types = a->options.types,
        .handler = a->options.handler,
        .decides = true,
    };
}

static enum status run_query(struct dispatch *d)
{
    struct aggregates *a = d->aggregates;
    const struct handler *handler = &a->options.handler;
    const struct message message = aggregate_command_message(d);
    const struct handler_call call = aggregate_call_of(d, &message);
    const struct handler_command asked = {.name = d->command->name,
                                          .args = aggregate_args(d)};
    enum status status = handler->ops->query(
        handler->code, &call, &asked, &a->arena, &d->decision, d->failure);

    d->selection = arena_alloc_zero(&a->arena, sizeof(*d->selection));
    d->selection->query = d->decision.query;
    return status;
}

enum status aggregate_tags_preload(struct aggregates *a, struct db *db,
                                   struct aggregate_command **commands,
                                   size_t count, struct diag *diag)
{
    const struct tag_index index = index_of(a, db);
    struct tag_selection **selections = arena_alloc(&a->arena,
                                                    count * sizeof(void *));
    struct failure failure;
    size_t n = 0;

    /* aggregate_decide reports why a command is left out here. */
    for (size_t i = 0; i < count; i++) {
        struct dispatch d = {
            .aggregates = a, .command = commands[i], .failure = &failure};

        commands[i]->selection = NULL;
        if (commands[i]->by_tags &&
            aggregate_find_for(a->options.declarations, a->options.count,
                               commands[i], &d.declaration,
                               diag) == STATUS_OK &&
            json_check(aggregate_args(&d), NULL, NULL) == STATUS_OK &&
            run_query(&d) == STATUS_OK)
            commands[i]->selection = selections[n++] = d.selection;
    }
    return tag_selections_open(&index, selections, n, &a->arena, diag);
}

bool aggregates_invalidate(const struct aggregates *aggregates,
                           const struct aggregate_command *command)
{
    const struct tag_selection *selection = command->selection;

    for (size_t i = 0; selection != NULL && i < selection->query.count; i++)
        if (tag_item_is_in(&selection->query.items[i], aggregates->new_tags,
                           aggregates->nnew_tags))
            return true;
    return false;
}

/* Whether the event can reach one of the decision's apply functions. Other
 * events need not be readable. */
static bool is_relevant(const struct declaration *d, struct text type)
{
    for (size_t i = 0; i < d->nstored; i++)
        if (text_equal(d->stored[i], type) ||
            text_equal(d->stored[i], DECLARATION_ANY_TYPE))
            return true;
    return false;
}

/* An event of an unknown type may change what the decision must answer. */
static enum status check_page(const struct dispatch *d,
                              const struct tag_index *index,
                              const struct message *messages, size_t count,
                              struct diag *diag)
{
    struct text checked = TEXT_LITERAL("");
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        if (text_equal(messages[i].type, checked) ||
            event_types_find(index->types, messages[i].type) != NULL)
            continue;
        checked = messages[i].type;
        status = tag_index_check_unknown(index, &d->selection->query,
                                         &messages[i], diag);
    }
    return status;
}

static enum status apply_page(struct dispatch *d,
                              const struct message *messages, size_t count)
{
    for (const struct message *m = messages; m < messages + count; m++) {
        enum status status = is_relevant(d->declaration, m->type)
                                 ? aggregate_apply(d, m)
                                 : STATUS_OK;

        if (status == STATUS_FAILED)
            failure_add(d->failure,
                        "; at position %" PRId64 ": " TEXT_FORMAT
                        ", revision %d",
                        m->position, TEXT_ARGS(m->type), m->revision);
        if (status != STATUS_OK)
            return status;
        d->outcome->loaded++;
    }
    return STATUS_OK;
}

enum status aggregate_tags_load(struct dispatch *d, struct diag *diag)
{
    struct aggregates *a = d->aggregates;
    struct tag_index index = index_of(a, d->db);
    enum status status = STATUS_OK;

    index.brief = d->command->has_cause;
    /* A consumer's transaction may run many decisions, in any order of tags. */
    index.alone = d->command->has_cause || d->command->retried;
    d->selection = d->command->selection;
    if (d->selection == NULL) {
        status = run_query(d);
        d->outcome->invalid = d->decision.invalid;
        if (status == STATUS_OK)
            status = tag_selections_open(&index, &d->selection, 1, &a->arena,
                                         diag);
    }
    if (status == STATUS_OK)
        status = aggregate_restart(d);
    for (size_t next = 0; status == STATUS_OK && next < d->selection->count;) {
        struct message *messages;
        size_t count;

        arena_reset(&a->page);
        status = tag_selection_read(&index, d->selection, &next, &a->page,
                                    &messages, &count, diag);
        if (status == STATUS_OK)
            status = check_page(d, &index, messages, count, diag);
        if (status == STATUS_OK && count > 0)
            status = apply_page(d, messages, count);
    }
    return status;
}

/* Another spelling of a queried value has a lock of its own. */
static bool is_queried(const struct tag_query *query, const struct tag *tag)
{
    const struct tag exact = {.name = tag->name, .value = tag->value};

    for (size_t i = 0; i < query->count; i++)
        if (tag_is_in(&exact, query->items[i].tags, query->items[i].ntags))
            return true;
    return false;
}

/* The trigger may still need its lock for pending events. The append can then
 * conflict, and is repeated without a preload. */
bool aggregate_tags_are_locked(struct dispatch **all, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (all[i]->command->selection == NULL || all[i]->needs_locks)
            return false;
    return true;
}

bool aggregate_tags_hold_counter(const struct dispatch *d)
{
    return d->selection != NULL && d->selection->ndigests > 0 &&
           !event_tags_by_trigger(d->db);
}

enum status aggregate_tags_place(struct dispatch *d, struct append_event *event,
                                 const struct message *message)
{
    struct aggregates *a = d->aggregates;
    const struct handler *handler = &a->options.handler;
    struct tag *tags;
    size_t count;
    enum status status = handler->ops->event_tags(
        handler->code, message, &a->arena, &tags, &count, d->failure);

    /* Decisions that shared a stream would conflict on unrelated tags. */
    if (event->aggregate_id.data == NULL) {
        char id[UUID_TEXT_LEN + 1];

        uuid_format(&d->id, id);
        event->aggregate_id = arena_copy(&a->arena, text_of(id));
    }
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        a->new_tags = arena_grow(&a->arena, a->new_tags, a->nnew_tags,
                                 sizeof(*tags));
        a->new_tags[a->nnew_tags++] = tags[i];
        d->needs_locks |= !is_queried(&d->selection->query, &tags[i]);
    }
    return status;
}

enum status aggregate_tags_decided(struct dispatch **all, size_t count,
                                   struct diag *diag)
{
    struct aggregates *a = all[0]->aggregates;
    const struct tag_index index = index_of(a, all[0]->db);
    struct tag_selection **selections = arena_alloc(&a->arena,
                                                    count * sizeof(void *));
    int64_t last = 0;
    size_t n = 0;

    for (size_t i = 0; i < count; i++) {
        const struct aggregate_outcome *outcome = all[i]->outcome;
        struct tag_selection *s = all[i]->selection;

        if (s == NULL || s->count + outcome->nevents == 0)
            continue;
        selections[n++] = s;
        /* A rejection, too, must have seen every event up to its last one. */
        if (s->count > 0 && s->positions[s->count - 1] > last)
            last = s->positions[s->count - 1];
        for (size_t k = 0; k < outcome->nevents; k++)
            if (outcome->events[k].position > last)
                last = outcome->events[k].position;
    }
    return n > 0 ? tag_selections_decided(&index, selections, n, last,
                                          &a->arena, diag)
                 : STATUS_OK;
}

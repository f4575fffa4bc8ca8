#include "model/tags/tag_index.h"

#include "base/clock.h"
#include "base/refusal.h"
#include "base/sizes.h"
#include "driver/db/db_queue_query.h"
#include "model/tags/tag_spelling.h"
#include "model/tags/tag_trigger.h"
#include "sql_statements.h"
#include "store/topic/event_page.h"

#include <inttypes.h>

#define BRIEF_EVENTS 3000

/* One round of indexing. */
struct step {
    const struct tag_index *index;
    struct text *names; /* only the rules with these names; NULL: all */
    size_t nnames;
    struct arena arena;
    struct tag_rules all;
    struct tag_rules rules; /* those to work on */
    int64_t end;            /* without a trigger: the last position */
    int64_t pending_after;  /* earlier pending events were tried */
    int64_t unreadable;     /* the position of an event that failed, or 0 */
    struct failure failure;
    struct tag_lookup *lookup; /* or NULL */
    bool current; /* the rules were read under their lock, and are unchanged */
    bool left_pending; /* this page has added pending events */
};

static bool is_wanted(const struct step *s, struct text name)
{
    for (size_t i = 0; i < s->nnames; i++)
        if (text_equal(s->names[i], name))
            return true;
    return s->names == NULL;
}

/* Whether other scripts use the rule for an event type that these scripts do
 * not know. No decision uses a rule before the end of its backfill. */
static bool is_foreign(const struct tag_index *index,
                       const struct tag_rule *rule)
{
    return rule->indexed_to >= rule->backfill_to &&
           event_types_find(index->types, rule->type) == NULL;
}

static void select_rules(struct step *s)
{
    s->rules = (struct tag_rules){
        .items = arena_alloc(&s->arena,
                             s->all.count * sizeof(*s->all.items) + 1)};
    for (size_t i = 0; i < s->all.count; i++)
        if ((s->all.items[i].agrees ||
             is_foreign(s->index, &s->all.items[i])) &&
            is_wanted(s, s->all.items[i].name))
            s->rules.items[s->rules.count++] = s->all.items[i];
}

static enum status read_rules(struct step *s, struct diag *diag)
{
    enum status status;

    arena_reset(&s->arena);
    status = tag_rules_read(s->index, &s->arena, &s->all, diag);
    select_rules(s);
    return status;
}

/* The rules precede the lookup. Read later, they could report work that another
 * program finished after the lookup. */
static enum status begin(struct step *s, struct diag *diag)
{
    const struct tag_index *index = s->index;
    const bool by_trigger = event_tags_by_trigger(index->db);
    enum status status = STATUS_OK;

    /* Without a trigger, a decision usually has new events to index. */
    s->current = s->lookup != NULL && !by_trigger;
    if (s->current)
        status = event_tags_lock_rules(index->db, diag);
    if (status == STATUS_OK && !by_trigger)
        status = db_queue_query(index->db, SQL(SCHEMA_EVENT_COUNTER_READ),
                                db_queue_query_int64, &s->end, -1, diag);
    if (status == STATUS_OK)
        status = tag_rules_queue(index, &s->arena, &s->all, diag);
    if (status == STATUS_OK && s->lookup != NULL)
        status = s->lookup->read(s->lookup->arg, diag);
    if (status == STATUS_OK)
        status = db_flush(index->db, NULL, diag);
    select_rules(s);
    return status == STATUS_OK ? tag_rules_take_key(index, &s->all, diag)
                               : status;
}

static int64_t target_of(const struct step *s, const struct tag_rule *rule)
{
    return event_tags_by_trigger(s->index->db) ? rule->backfill_to : s->end;
}

static bool has_work(const struct step *s)
{
    for (size_t i = 0; i < s->rules.count; i++) {
        const struct tag_rule *rule = &s->rules.items[i];

        if (rule->indexed_to < target_of(s, rule) ||
            (rule->agrees && rule->first_pending > 0))
            return true;
    }
    return false;
}

/* Adds the event's rows. Returns false if the scripts cannot read the event. */
static bool add_tags(struct step *s, const struct message *message,
                     struct tag_rows *rows)
{
    const struct handler *handler = &s->index->handler;
    const size_t first = rows->count;
    struct tag *tags;
    size_t count;

    if (handler->ops->event_tags(handler->code, message, &s->arena, &tags,
                                 &count, &s->failure) != STATUS_OK) {
        s->unreadable = message->position;
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        struct tag_digests digests;

        tag_rules_digests(s->index, &tags[i], &digests);
        for (size_t k = 0; k < digests.count; k++)
            tag_rows_add(rows, text_of(digests.items[k]), message->position);
    }
    tag_rows_distinct(rows, first, false);
    return true;
}

static enum status store_rows(const struct step *s, const struct tag_rows *rows,
                              struct diag *diag)
{
    if (s->lookup != NULL)
        s->lookup->added(s->lookup->arg, rows);
    return event_tags_write(s->index->store, s->index->db, DB_UPSERT, rows,
                            diag);
}

static enum status store_tags(struct step *s, const struct message *messages,
                              size_t count, struct diag *diag)
{
    struct tag_rows rows = {.arena = &s->arena};

    for (size_t i = 0; i < count; i++) {
        if (add_tags(s, &messages[i], &rows))
            continue;
        s->left_pending = true;
        for (size_t k = 0; k < s->all.count; k++)
            if (text_equal(s->all.items[k].type, messages[i].type))
                tag_rows_add(&rows, s->all.items[k].pending_tag,
                             messages[i].position);
    }
    return store_rows(s, &rows, diag);
}

/* Leaves the new events of foreign rules to the scripts that know them. */
static enum status store_foreign(struct step *s, const struct tag_rules *rules,
                                 const struct event_page *page,
                                 struct diag *diag)
{
    struct tag_rows rows = {.arena = &s->arena};

    for (size_t k = 0; k < rules->count; k++) {
        const struct tag_rule *rule = &rules->items[k];

        for (size_t i = 0; !rule->agrees && i < page->count; i++)
            if (page->messages[i].position > rule->indexed_to &&
                text_equal(page->messages[i].type, rule->type))
                tag_rows_add(&rows, rule->pending_tag,
                             page->messages[i].position);
    }
    s->left_pending |= rows.count > 0;
    return store_rows(s, &rows, diag);
}

/* Indexes the next page for the rules that are behind, if there are any. */
static enum status scan_page(struct step *s, bool *scanned, struct diag *diag)
{
    struct text *types = arena_alloc(&s->arena,
                                     s->rules.count * sizeof(*types) + 1);
    struct tag_rules behind = {
        .items = arena_alloc(&s->arena,
                             s->rules.count * sizeof(*behind.items) + 1)};
    struct event_range range = {INT64_MAX, 0, SIZE(TAG_PAGE_EVENTS),
                                SIZE(TAG_PAGE_BYTES)};
    struct event_page page = {.arena = ARENA_EMPTY};
    enum status status;

    for (size_t i = 0; i < s->rules.count; i++) {
        const struct tag_rule *rule = &s->rules.items[i];

        if (rule->indexed_to >= target_of(s, rule))
            continue;
        if (rule->indexed_to < range.after)
            range.after = rule->indexed_to;
        if (target_of(s, rule) > range.upto)
            range.upto = target_of(s, rule);
        types[behind.count] = rule->type;
        behind.items[behind.count++] = *rule;
    }
    *scanned = behind.count > 0;
    if (!*scanned)
        return STATUS_OK;
    status = event_page_read(
        event_store_topic(s->index->store), s->index->db,
        &(struct event_filter){.types = types, .ntypes = behind.count}, &range,
        &page, diag);
    if (status == STATUS_OK)
        status = store_tags(s, page.messages, page.count, diag);
    if (status == STATUS_OK)
        status = store_foreign(s, &behind, &page, diag);
    for (size_t i = 0; i < behind.count; i++)
        if (behind.items[i].indexed_to < page.through)
            behind.items[i].indexed_to = page.through;
    for (size_t i = 0, k = 0; i < s->rules.count; i++)
        if (s->rules.items[i].indexed_to < target_of(s, &s->rules.items[i]))
            s->rules.items[i] = behind.items[k++];
    event_page_free(&page);
    return status == STATUS_OK
               ? tag_rules_write(s->index, DB_UPSERT, &behind, diag)
               : status;
}

static enum status read_events(const struct tag_index *index,
                               const struct tag_rows *rows,
                               struct message **messages, size_t *count,
                               struct diag *diag)
{
    int64_t *positions = arena_alloc(rows->arena,
                                     rows->count * sizeof(*positions) + 1);

    for (size_t i = 0; i < rows->count; i++)
        positions[i] = rows->items[i].position;
    return event_tags_events(index->store, index->db, positions, rows->count,
                             rows->arena, messages, count, diag);
}

/* Indexes a page of one rule's pending events. If it is full, lowers *through
 * to its last position. */
static enum status resolve_rule(struct step *s, const struct tag_rule *rule,
                                int64_t *through, struct diag *diag)
{
    const struct tag_index *index = s->index;
    struct tag_rows pending = {.arena = &s->arena};
    struct tag_rows found = pending, resolved = pending;
    struct message *messages = NULL;
    size_t count = 0, at = 0;
    enum status status = event_tags_page(index->db, rule->pending_tag,
                                         s->pending_after,
                                         SIZE(TAG_PAGE_EVENTS), &pending, diag);

    if (status == STATUS_OK)
        status = read_events(index, &pending, &messages, &count, diag);
    for (size_t i = 0; status == STATUS_OK && i < pending.count; i++) {
        int64_t position = pending.items[i].position;
        bool exists = at < count && messages[at].position == position;

        if (!exists || add_tags(s, &messages[at++], &found))
            tag_rows_add(&resolved, rule->pending_tag, position);
        if (i + 1 == SIZE(TAG_PAGE_EVENTS) && position < *through)
            *through = position;
    }
    if (status == STATUS_OK)
        status = store_rows(s, &found, diag);
    return status == STATUS_OK ? event_tags_write(index->store, index->db,
                                                  DB_DELETE, &resolved, diag)
                               : status;
}

static enum status lock_rules(struct step *s, struct diag *diag)
{
    enum status status = event_tags_lock_rules(s->index->db, diag);

    return status == STATUS_OK ? read_rules(s, diag) : status;
}

/* Does a bounded amount of work, in the caller's transaction. */
static enum status work(struct step *s, bool *more, struct diag *diag)
{
    int64_t through = INT64_MAX;
    bool scanned = false;
    enum status status = s->current ? STATUS_OK : lock_rules(s, diag);

    s->current = s->left_pending = false;
    if (status == STATUS_OK)
        status = scan_page(s, &scanned, diag);
    *more = scanned && (s->left_pending || has_work(s));
    if (status != STATUS_OK || *more)
        return status;
    for (size_t i = 0; status == STATUS_OK && i < s->rules.count; i++)
        if (s->rules.items[i].agrees && s->rules.items[i].first_pending > 0)
            status = resolve_rule(s, &s->rules.items[i], &through, diag);
    *more = through < INT64_MAX;
    s->pending_after = *more ? through : 0;
    return status;
}

enum status tag_index_update(struct tag_index *index, int64_t until_us,
                             bool *done, struct diag *diag)
{
    struct step s = {.index = index, .pending_after = index->pending_after};
    enum status status = begin(&s, diag);
    bool more = status == STATUS_OK && has_work(&s);

    while (more && status == STATUS_OK) {
        status = db_begin(index->db, diag);
        if (status == STATUS_OK)
            status = work(&s, &more, diag);
        status = db_end(index->db, status, diag);
        if (until_us != 0 && clock_monotonic() >= until_us)
            break;
    }
    if (status == STATUS_OK)
        index->pending_after = s.pending_after;
    *done = status == STATUS_OK && !more;
    arena_free(&s.arena);
    return status;
}

static enum status check_rule(const struct step *s,
                              const struct event_type *type,
                              const struct event_tag *tag, struct diag *diag)
{
    const struct tag_rule *rule = tag_rules_find(&s->all, type, tag);

    if (rule == NULL || !rule->agrees)
        diag_set(diag, STATUS_REFUSED,
                 "the database has %s tag \"" TEXT_FORMAT
                 "\" of event type \"%s\"; deploy the newest scripts, or run "
                 "`moontide tags index --again` to use these",
                 rule == NULL ? "no" : "another definition of the",
                 TEXT_ARGS(tag->name), type->name);
    else if (tag->form != TAG_VALUE && tag_rules_is_behind(rule))
        diag_set(diag, STATUS_REFUSED,
                 "the tag \"" TEXT_FORMAT "\" is being indexed, at position "
                 "%" PRId64 " of %" PRId64 "; wait for a running host to "
                 "finish, or run `moontide tags index`",
                 TEXT_ARGS(tag->name), rule->indexed_to, rule->backfill_to);
    else
        return STATUS_OK;
    return refusal_set(diag, REFUSAL_TAGS);
}

static enum status refuse_foreign(const struct tag_rule *rule, int64_t position,
                                  struct diag *diag)
{
    diag_set(diag, STATUS_REFUSED,
             "the event at position %" PRId64 " has the tag \"" TEXT_FORMAT
             "\", but these scripts do not declare its type \"" TEXT_FORMAT
             "\"; deploy the newest scripts, or run `moontide tags prune` to "
             "ignore the type",
             position, TEXT_ARGS(rule->name), TEXT_ARGS(rule->type));
    return refusal_set(diag, REFUSAL_TAGS);
}

static bool has_name(const struct tag_query *query, struct text name)
{
    for (size_t i = 0; i < query->count; i++)
        for (size_t k = 0; k < query->items[i].ntags; k++)
            if (text_equal(query->items[i].tags[k].name, name))
                return true;
    return false;
}

enum status tag_index_check_unknown(const struct tag_index *index,
                                    const struct tag_query *query,
                                    const struct message *message,
                                    struct diag *diag)
{
    struct step s = {.index = index};
    enum status status = read_rules(&s, diag);

    for (size_t k = 0; status == STATUS_OK && k < s.all.count; k++)
        if (text_equal(s.all.items[k].type, message->type) &&
            has_name(query, s.all.items[k].name))
            status = refuse_foreign(&s.all.items[k], message->position, diag);
    arena_free(&s.arena);
    return status;
}

static enum status check_rules(const struct step *s, struct diag *diag)
{
    const struct event_types *types = s->index->types;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < s->rules.count; i++)
        if (!s->rules.items[i].agrees && s->rules.items[i].first_pending > 0)
            return refuse_foreign(&s->rules.items[i],
                                  s->rules.items[i].first_pending, diag);
    for (size_t i = 0; i < types->count; i++)
        for (size_t k = 0; status == STATUS_OK && k < types->items[i].ntags;
             k++)
            if (is_wanted(s, types->items[i].tags[k].name))
                status = check_rule(s, &types->items[i],
                                    &types->items[i].tags[k], diag);
    return status;
}

static enum status refuse_behind(struct diag *diag)
{
    diag_set(diag, STATUS_REFUSED,
             "the tags of many new events are still being indexed");
    return refusal_set(diag, REFUSAL_TAGS);
}

static void want(struct step *s, struct text name, struct arena *arena)
{
    if (s->names != NULL && is_wanted(s, name))
        return;
    s->names = arena_grow(arena, s->names, s->nnames, sizeof(name));
    s->names[s->nnames++] = name;
}

/* Under `strict`, text would miss even a value that all clients spell alike. */
static bool needs_values(const struct step *s, const struct event_tag *form)
{
    return s->index->decides &&
           (form->spelling.len > 0 ||
            (tag_spelling_stored(&s->all, form->tag).len > 0 &&
             tag_rules_have(&s->all, form->name)));
}

/* Chooses the rules that a reader of the tag needs. A further form of a tag is
 * behind on its own only when it is new, which is no reason to refuse. */
static enum status want_tag(struct step *s, struct tag *tag,
                            struct arena *arena, struct diag *diag)
{
    const struct event_types *types = s->index->types;

    want(s, tag->name, arena);
    for (size_t i = 0; i < types->count; i++)
        for (size_t k = 0; k < types->items[i].ntags; k++) {
            const struct event_tag *form = &types->items[i].tags[k];

            if (!text_equal(form->tag, tag->name) || is_wanted(s, form->name) ||
                (form->form == TAG_VALUE && form->kind != tag->kind))
                continue;
            /* check_rule refuses a missing rule for nested members. */
            if (tag_rules_are_ready(&s->all, types, form->name) ||
                (form->form == TAG_VALUE && needs_values(s, form)) ||
                (form->form == TAG_NESTED &&
                 !tag_rules_have(&s->all, form->name)))
                want(s, form->name, arena);
            else if (form->form == TAG_VALUE)
                tag->kind = CANONICAL_NONE;
        }
    return s->index->decides ? tag_spelling_check(&s->all, types, tag, diag)
                             : STATUS_OK;
}

enum status tag_index_look_up(const struct tag_index *index, struct tag *tags,
                              size_t count, struct tag_lookup *lookup,
                              struct diag *diag)
{
    struct step s = {.index = index, .lookup = lookup};
    struct arena names = ARENA_EMPTY;
    enum status status = tag_trigger_require(index, diag);
    bool more;

    if (status == STATUS_OK)
        status = begin(&s, diag);
    if (status == STATUS_CONFLICT)
        event_tags_trust(index->store, 0);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = want_tag(&s, &tags[i], &names, diag);
    select_rules(&s);
    more = status == STATUS_OK && has_work(&s);
    if (lookup != NULL)
        lookup->stale = more && !s.current;
    if (status == STATUS_OK)
        status = check_rules(&s, diag);
    for (int pages = 0; status == STATUS_OK && more && s.unreadable == 0;
         pages++) {
        status = index->brief && pages * SIZE(TAG_PAGE_EVENTS) > BRIEF_EVENTS
                     ? refuse_behind(diag)
                     : work(&s, &more, diag);
        if (status == STATUS_OK)
            status = check_rules(&s, diag);
    }
    if (status == STATUS_OK && s.unreadable != 0) {
        diag_set(diag, STATUS_REFUSED,
                 "the tags of the event at position %" PRId64
                 " are unknown: %s",
                 s.unreadable, s.failure.reason);
        status = refusal_set(diag, REFUSAL_TAGS);
    }
    arena_free(&names);
    arena_free(&s.arena);
    return status;
}

enum status tag_index_complete(const struct tag_index *index, struct tag *tags,
                               size_t count, struct diag *diag)
{
    return tag_index_look_up(index, tags, count, NULL, diag);
}

static enum status read_page(const struct tag_index *index,
                             const struct tag *tag, int64_t after, size_t limit,
                             struct tag_rows *rows, struct diag *diag)
{
    struct tag_digests digests;
    enum status status = tag_rules_load_digests(index, tag, &digests, diag);

    for (size_t i = 0; status == STATUS_OK && i < digests.count; i++)
        status = event_tags_page(index->db, text_of(digests.items[i]), after,
                                 limit, rows, diag);
    tag_rows_distinct(rows, 0, true);
    if (rows->count > limit)
        rows->count = limit;
    return status;
}

enum status tag_index_rarest(const struct tag_index *index,
                             const struct tag *tags, size_t count,
                             size_t *rarest, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    enum status status = STATUS_OK;
    bool found = count == 1;

    *rarest = 0;
    for (size_t limit = SIZE(TAG_FIRST_PROBE); status == STATUS_OK && !found;
         limit *= 8)
        for (size_t i = 0; status == STATUS_OK && !found && i < count; i++) {
            struct tag_rows rows = {.arena = &arena};

            arena_reset(&arena);
            status = read_page(index, &tags[i], 0, limit, &rows, diag);
            found = rows.count < limit;
            *rarest = i;
        }
    arena_free(&arena);
    return status;
}

static bool has_all(const struct tag_index *index,
                    const struct message *message, const struct tag_item *item,
                    struct arena *arena)
{
    const struct handler *handler = &index->handler;
    struct failure failure;
    struct tag *tags;
    size_t count;

    /* The index is the only evidence about an unreadable event. */
    return handler->ops->event_tags(handler->code, message, arena, &tags,
                                    &count, &failure) != STATUS_OK ||
           tag_item_is_in(item, tags, count);
}

enum status tag_index_read(const struct tag_index *index, struct tag *tags,
                           size_t ntags, int64_t after, size_t limit,
                           struct arena *arena, struct message **messages,
                           size_t *count, struct diag *diag)
{
    const struct tag_item item = {.tags = tags, .ntags = ntags};
    const size_t page_size = limit < SIZE(TAG_PAGE_EVENTS)
                                 ? limit
                                 : SIZE(TAG_PAGE_EVENTS);
    struct arena scratch = ARENA_EMPTY;
    size_t rarest;
    enum status status = tag_index_rarest(index, tags, ntags, &rarest, diag);

    *messages = NULL;
    *count = 0;
    while (status == STATUS_OK && *count < limit) {
        struct tag_rows rows = {.arena = &scratch};
        struct message *page = NULL;
        size_t n = 0;

        arena_reset(&scratch);
        status = read_page(index, &tags[rarest], after, page_size, &rows, diag);
        if (status == STATUS_OK)
            status = read_events(index, &rows, &page, &n, diag);
        for (size_t i = 0; i < n && *count < limit; i++) {
            if (!has_all(index, &page[i], &item, &scratch))
                continue;
            message_keep(arena, &page[i]);
            *messages = arena_grow(arena, *messages, *count, sizeof(*page));
            (*messages)[(*count)++] = page[i];
        }
        if (rows.count < page_size)
            break;
        after = rows.items[rows.count - 1].position;
    }
    arena_free(&scratch);
    return status;
}

enum status tag_index_replace(const struct tag_index *index,
                              const struct message *messages, size_t count,
                              struct diag *diag)
{
    struct step s = {.index = index};
    struct tag_rows previous = {.arena = &s.arena};
    int64_t *positions;
    enum status status = lock_rules(&s, diag);

    positions = arena_alloc(&s.arena, count * sizeof(*positions) + 1);
    for (size_t i = 0; i < count; i++)
        positions[i] = messages[i].position;
    if (status == STATUS_OK)
        status = event_tags_at(index->db, positions, count, &previous, diag);
    if (status == STATUS_OK)
        status = event_tags_write(index->store, index->db, DB_DELETE, &previous,
                                  diag);
    if (status == STATUS_OK)
        status = store_tags(&s, messages, count, diag);
    /* Programs with other scripts must compute their own tags again. */
    previous = (struct tag_rows){.arena = &s.arena};
    for (size_t i = 0; i < count; i++)
        for (size_t k = 0; k < s.all.count; k++)
            if (!s.all.items[k].agrees &&
                text_equal(s.all.items[k].type, messages[i].type))
                tag_rows_add(&previous, s.all.items[k].pending_tag,
                             positions[i]);
    if (status == STATUS_OK)
        status = event_tags_write(index->store, index->db, DB_UPSERT, &previous,
                                  diag);
    arena_free(&s.arena);
    return status;
}

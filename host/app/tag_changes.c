#include "app/tag_changes.h"

#include "base/json.h"
#include "base/sizes.h"
#include "model/tags/tag_spelling.h"
#include "script/call/tag_call.h"
#include "store/topic/event_page.h"

#include <inttypes.h>
#include <stdlib.h>

#define OVERRIDE "; `moontide tags index --again` accepts the change as it is"

struct names_list {
    struct text *items;
    size_t count;
};

/* The changes of one event type, or of the arguments of `reader`. */
struct review {
    const struct tag_index *index;
    struct event_filter filter;
    const struct declaration *reader;
    struct text spelling;
    const struct event_type *type;
    struct arena arena;
    struct names_list dropped, added; /* members */
    struct names_list respelled;      /* tags */
};

static bool has(const struct names_list *list, struct text name)
{
    for (size_t i = 0; i < list->count; i++)
        if (text_equal(list->items[i], name))
            return true;
    return false;
}

static void add(struct review *r, struct names_list *list, struct text name)
{
    list->items = arena_grow(&r->arena, list->items, list->count, sizeof(name));
    list->items[list->count++] = arena_copy(&r->arena, name);
}

/* Adds the members of the rule's newest revision. */
static void add_members(struct review *r, const struct tag_rule *rule,
                        struct names_list *list)
{
    struct buffer name = BUFFER_EMPTY;
    struct json_members revisions;
    struct json_value paths, member;
    struct text key;

    if (json_check(rule->paths, NULL, NULL) != STATUS_OK ||
        json_first(rule->paths).kind != JSON_OBJECT)
        return;
    revisions = json_members_of(json_first(rule->paths));
    while (json_members_next(&revisions, &name, &key, &paths)) {
        if (paths.kind != JSON_ARRAY ||
            strtoll(key.data, NULL, 10) != rule->revision)
            continue;
        for (struct json_members items = json_members_of(paths);
             json_items_next(&items, &member) && member.kind == JSON_STRING;) {
            buffer_clear(&name);
            json_decode_string(member, &name);
            add(r, list, buffer_text(&name));
        }
    }
    buffer_free(&name);
}

static void compare(struct review *r, const struct tag_rules *stored,
                    enum tag_change how)
{
    const struct event_type *type = r->type;
    struct names_list previous = {NULL, 0}, declared = {NULL, 0};

    for (size_t i = 0; i < stored->count; i++)
        if (text_equal(stored->items[i].type, text_of(type->name)) &&
            stored->items[i].revision <= type->revision)
            add_members(r, &stored->items[i], &previous);
    for (size_t i = 0; i < type->ntags; i++) {
        const struct event_tag *tag = &type->tags[i];
        const struct tag_rule *rule = tag_rules_find(stored, type, tag);
        const bool changes = rule == NULL || (!rule->agrees && how != TAGS_ADD);

        for (size_t k = 0; k < tag->nmembers; k++) {
            add(r, &declared, tag->members[k]);
            if (changes && !has(&previous, tag->members[k]))
                add(r, &r->added, tag->members[k]);
        }
        if (tag->as_written &&
            (rule == NULL ||
             !tag_spelling_covers(tag_spelling_stored(stored, tag->tag),
                                  tag->spelling)))
            add(r, &r->respelled, tag->tag);
    }
    for (size_t i = 0; r->added.count > 0 && i < previous.count; i++)
        if (!has(&declared, previous.items[i]))
            add(r, &r->dropped, previous.items[i]);
}

static struct tag_list values_of(const struct review *r,
                                 const struct message *event,
                                 const struct text *members, size_t count,
                                 struct arena *arena)
{
    struct tag_list list = {.arena = arena};

    tag_call_members(r->index->handler.code, event, members, count, &list);
    return list;
}

/* The first added member that the event lacks, or NULL. */
static const struct text *lacking(const struct review *r,
                                  const struct message *event,
                                  struct arena *arena)
{
    for (size_t i = 0; i < r->added.count; i++)
        if (values_of(r, event, &r->added.items[i], 1, arena).count == 0)
            return &r->added.items[i];
    return NULL;
}

static enum status check_members(const struct review *r,
                                 const struct message *event,
                                 struct arena *arena, struct diag *diag)
{
    const struct text *added = lacking(r, event, arena);

    for (size_t i = 0; added != NULL && i < r->dropped.count; i++) {
        const struct text *dropped = &r->dropped.items[i];
        const struct tag_list old = values_of(r, event, dropped, 1, arena);
        const struct tag_list kept = values_of(r, event, r->added.items,
                                               r->added.count, arena);

        /* An upcast function may have copied the value to another member. */
        if (old.count == 0 || tag_is_in(old.items, kept.items, kept.count))
            continue;
        return diag_set(
            diag, STATUS_REFUSED,
            "%s:%d: the tags of \"%s\" name the member \"" TEXT_FORMAT
            "\" in place of \"" TEXT_FORMAT "\", so they would miss the event "
            "at position %" PRId64 "; raise revision, and rename the member in "
            "an upcast step" OVERRIDE,
            r->type->file, r->type->line, r->type->name, TEXT_ARGS(*added),
            TEXT_ARGS(*dropped), event->position);
    }
    return STATUS_OK;
}

static enum status check_spelling(const struct review *r,
                                  const struct message *event,
                                  struct arena *arena, struct diag *diag)
{
    struct failure failure;
    struct tag *tags;
    size_t count;

    /* An unreadable event stays pending, which refuses its decisions. */
    if (tag_call_event(r->index->handler.code, event, arena, &tags, &count,
                       &failure) != STATUS_OK)
        return STATUS_OK;
    for (size_t i = 0; i < count; i++)
        if (has(&r->respelled, tags[i].name) &&
            !tag_spelling_keeps(
                tag_spelling_declared(r->index->types, tags[i].name),
                tags[i].value))
            return diag_set(
                diag, STATUS_REFUSED,
                "%s:%d: strict = true changes how decisions spell the tag "
                "\"" TEXT_FORMAT "\", so they could miss the \"%s\" at "
                "position %" PRId64 "; give each time, UUID and decimal its "
                "own tag, and declare its type in fields" OVERRIDE,
                r->type->file, r->type->line, TEXT_ARGS(tags[i].name),
                r->type->name, event->position);
    return STATUS_OK;
}

static bool is_kept(struct text spelling, struct json_value value)
{
    struct json_members members;
    struct json_value inner;
    bool kept = true;

    if (value.kind == JSON_STRING) {
        struct buffer text = BUFFER_EMPTY;

        json_decode_string(value, &text);
        kept = tag_spelling_keeps(spelling, buffer_text(&text));
        buffer_free(&text);
    } else if (value.kind == JSON_ARRAY || value.kind == JSON_OBJECT) {
        members = json_members_of(value);
        while (kept && json_items_next(&members, &inner))
            kept = is_kept(spelling, inner);
    }
    return kept;
}

/* The parts of a type that splits have the fields of their own types. */
static bool lacks_fields(const struct event_types *types, struct text name)
{
    const struct event_type *type = event_types_find(types, name);

    return type == NULL || (!type->has_fields && type->ninto == 0);
}

static enum status check_undeclared(const struct review *r,
                                    const struct message *event,
                                    struct diag *diag)
{
    if (!lacks_fields(r->index->types, event->type) ||
        json_check(event->payload, NULL, NULL) != STATUS_OK ||
        is_kept(r->spelling, json_first(event->payload)))
        return STATUS_OK;
    return diag_set(
        diag, STATUS_REFUSED,
        "%s:%d: strict = true converts the arguments of '%s', but not the "
        "time, UUID or decimal in the event at position %" PRId64
        ", so equal values would differ; declare the fields of \"" TEXT_FORMAT
        "\"",
        r->reader->file, r->reader->line, r->reader->name, event->position,
        TEXT_ARGS(event->type));
}

static enum status read_page(const struct review *r, struct event_range *range,
                             struct event_page *page, struct diag *diag)
{

    struct db *db = r->index->db;
    enum status status = db_begin_read(db, diag);

    if (status == STATUS_OK && range->after == 0)
        status = tag_rules_end(r->index, &range->upto, diag);
    if (status == STATUS_OK && range->after < range->upto)
        status = event_page_read(event_store_topic(r->index->store), db,
                                 &r->filter, range, page, diag);
    db_rollback(db);
    range->after = r->index->brief ? range->upto : page->through;
    return status;
}

static enum status scan(const struct review *r, struct diag *diag)
{
    struct event_range range = {0, INT64_MAX, SIZE(TAG_CHANGE_PAGE_EVENTS),
                                SIZE(TAG_CHANGE_PAGE_BYTES)};
    struct event_page page = {.arena = ARENA_EMPTY};
    struct arena arena = ARENA_EMPTY;
    enum status status = STATUS_OK;

    while (status == STATUS_OK && range.after < range.upto) {
        status = read_page(r, &range, &page, diag);
        for (size_t i = 0; status == STATUS_OK && i < page.count; i++) {
            arena_reset(&arena);
            if (r->reader != NULL)
                status = check_undeclared(r, &page.messages[i], diag);
            else if (r->dropped.count > 0)
                status = check_members(r, &page.messages[i], &arena, diag);
            if (status == STATUS_OK && r->respelled.count > 0)
                status = check_spelling(r, &page.messages[i], &arena, diag);
        }
    }
    arena_free(&arena);
    event_page_free(&page);
    return status;
}

enum status tag_changes_check(const struct tag_index *index,
                              const struct tag_rules *stored,
                              enum tag_change how, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < index->types->count; i++) {
        const struct text name = text_of(index->types->items[i].name);
        struct review r = {.index = index, .type = &index->types->items[i]};

        r.filter = (struct event_filter){.types = &name, .ntypes = 1};
        compare(&r, stored, how);
        if (r.dropped.count + r.respelled.count > 0)
            status = scan(&r, diag);
        arena_free(&r.arena);
    }
    return status;
}

enum status tag_changes_check_undeclared(const struct tag_index *index,
                                         const struct declaration *d,
                                         struct text spelling,
                                         struct diag *diag)
{
    const struct text name = text_of(d->name);
    struct review r = {.index = index, .reader = d, .spelling = spelling};
    struct names_list types = {NULL, 0};
    enum status status;

    for (size_t i = 0; !d->by_tags && i < d->nstored; i++)
        if (lacks_fields(index->types, d->stored[i]))
            add(&r, &types, d->stored[i]);
    for (size_t i = 0; d->by_tags && i < index->types->count; i++) {
        const struct text type = text_of(index->types->items[i].name);

        if (index->types->items[i].ntags > 0 && declaration_reads(d, type) &&
            lacks_fields(index->types, type))
            add(&r, &types, type);
    }
    r.filter = (struct event_filter){
        .types = types.items,
        .ntypes = has(&types, DECLARATION_ANY_TYPE) ? 0 : types.count,
        .aggregates = &name,
        .naggregates = d->by_tags ? 0 : 1,
    };
    status = types.count > 0 ? scan(&r, diag) : STATUS_OK;
    arena_free(&r.arena);
    return status;
}

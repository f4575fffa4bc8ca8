#include "script/declare/declare_event_type.h"

#include "model/empty_lists.h"
#include "model/event_correction.h"
#include "model/typed/typed_layout.h"
#include "script/declare/declare_personal.h"
#include "store/topic/message.h"

#include <lauxlib.h>

int *declare_upcast_steps(const struct declare_build *b, const char *member)
{
    int *steps;
    size_t count;

    lua_getfield(b->L, b->at, member);
    count = lua_objlen(b->L, -1);
    steps = arena_alloc(b->set->arena, count * sizeof(*steps) + 1);
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(b->L, -1, (int)i + 1);
        steps[i] = luaL_ref(b->L, LUA_REGISTRYINDEX);
    }
    lua_pop(b->L, 1);
    return steps;
}

static void take_form(struct text word, struct event_tag *tag)
{
    tag->kind = canonical_kind_of(word);
    tag->form = tag->kind != CANONICAL_NONE                ? TAG_VALUE
                : text_equal(word, TEXT_LITERAL("nested")) ? TAG_NESTED
                : text_equal(word, TEXT_LITERAL("type"))   ? TAG_TYPE
                                                           : TAG_TEXT;
}

static void take_tags(const struct declare_build *b, struct event_type *type)
{
    struct declare_build rule = *b;
    struct event_tag *tags;

    lua_getfield(b->L, b->at, "tag_rules");
    type->ntags = lua_objlen(b->L, -1);
    tags = arena_alloc(b->set->arena, type->ntags * sizeof(*tags) + 1);
    for (size_t i = 0; i < type->ntags; i++) {
        lua_rawgeti(b->L, -1, (int)i + 1);
        rule.at = lua_gettop(b->L);
        tags[i].name = declare_text(&rule, "name");
        tags[i].tag = declare_text(&rule, "tag");
        take_form(declare_text(&rule, "form"), &tags[i]);
        tags[i].members = declare_texts(&rule, "members", &tags[i].nmembers);
        tags[i].paths = declare_text(&rule, "paths");
        tags[i].earlier_paths = declare_texts(&rule, "earlier_paths",
                                              &tags[i].nearlier_paths);
        tags[i].spelling = declare_text(&rule, "spelling");
        tags[i].as_written = declare_boolean(&rule, rule.at, "as_written");
        lua_pop(b->L, 1);
    }
    lua_pop(b->L, 1);
    type->tags = tags;
}

static void take_corrections(const struct declare_build *b,
                             struct event_type *type)
{
    struct declare_build one = *b;
    struct event_correction *list;

    lua_getfield(b->L, b->at, "corrections");
    type->ncorrections = lua_objlen(b->L, -1);
    list = arena_alloc(b->set->arena, type->ncorrections * sizeof(*list) + 1);
    for (size_t i = 0; i < type->ncorrections; i++) {
        lua_rawgeti(b->L, -1, (int)i + 1);
        one.at = lua_gettop(b->L);
        (void)uuid_parse(declare_text(&one, "id"), &list[i].id);
        list[i].patch = empty_lists_fix(type->fields, type->nfields,
                                        declare_text(&one, "patch"),
                                        b->set->arena);
        lua_pop(b->L, 1);
    }
    lua_pop(b->L, 1);
    type->corrections = list;
}

static void take_event_type(const struct declare_build *b,
                            struct event_type *type)
{
    type->name = declare_text(b, "name").data;
    type->file = declare_text(b, "file").data;
    type->returned_by = declare_text(b, "returned_by").data;
    type->line = (int)declare_integer(b, b->at, "line");
    type->revision = (int)declare_integer(b, b->at, "revision");
    type->oldest = (int)declare_integer(b, b->at, "oldest");
    type->extra_fields = declare_boolean(b, b->at, "extra_fields");
    type->into = declare_texts(b, "into", &type->ninto);
    take_tags(b, type);
    type->any_revision = declare_boolean(b, b->at, "any_revision");
    type->personal = declare_personal(b);
    type->archives = declare_boolean(b, b->at, "archive");
    lua_getfield(b->L, b->at, "fields");
    type->has_fields = lua_istable(b->L, -1);
    type->fields = declare_fields(b, &type->nfields);
    take_corrections(b, type);
}

/* Builds the table layout of the last entry in `types`, and checks that its
 * table name is unused. */
static void take_layout(const struct declare_build *b, struct event_type *types,
                        size_t count)
{
    struct event_type *type = &types[count - 1];
    struct diag diag;

    type->recorded = declare_boolean(b, b->at, "recorded");
    if (typed_layout_build(type, declare_text(b, "table").data, b->set->arena,
                           &diag) == STATUS_OK) {
        const char *clash = typed_layout_clash(types, count);

        if (clash == NULL)
            return;
        diag_set(&diag, STATUS_CONFIG,
                 "the table name %s is already in use; set another with table "
                 "= \"...\"",
                 clash);
    }
    lua_pushfstring(b->L, "%s:%d: event_type \"%s\": %s", type->file,
                    type->line, type->name, diag.message);
    lua_error(b->L);
}

void declare_event_types(struct declare_build *b, int list)
{
    struct declare_set *set = b->set;
    size_t count = lua_objlen(b->L, list);
    struct event_type *items;

    items = arena_alloc_zero(set->arena, count * sizeof(*items) + 1);
    set->steps = arena_alloc_zero(set->arena, count * sizeof(*set->steps) + 1);
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(b->L, list, (int)i + 1);
        b->at = lua_gettop(b->L);
        items[i].index = i;
        take_event_type(b, &items[i]);
        if (declare_boolean(b, b->at, "typed"))
            take_layout(b, items, i + 1);
        set->steps[i] = declare_upcast_steps(b, "steps");
        lua_pop(b->L, 1);
    }
    set->event_types = (struct event_types){.items = items, .count = count};
    for (size_t i = 0; i < count; i++)
        set->event_types.has_corrections |= items[i].ncorrections > 0;
}

static bool has_type(const struct declaration *d, struct text name)
{
    for (size_t i = 0; i < d->ntypes; i++)
        if (text_equal(d->types[i], name))
            return true;
    return false;
}

void declare_stored_types(const struct declare_build *b)
{
    const struct event_types *types = &b->set->event_types;
    struct declaration *d = b->declaration;
    struct text *stored = arena_alloc(
        b->set->arena, (d->ntypes + types->count + 2) * sizeof(*stored));

    d->stored = stored;
    d->nstored = d->ntypes;
    for (size_t i = 0; i < d->ntypes; i++)
        stored[i] = d->types[i];
    /* Messages of both types retract the state before them. */
    if (d->retracts && !has_type(d, TEXT_LITERAL(READ_MODEL_CHANGED)))
        stored[d->nstored++] = TEXT_LITERAL(READ_MODEL_CHANGED);
    if (d->retracts && !has_type(d, TEXT_LITERAL(READ_MODEL_DELETED)))
        stored[d->nstored++] = TEXT_LITERAL(READ_MODEL_DELETED);
    for (size_t i = 0; i < types->count; i++) {
        struct text name = text_of(types->items[i].name);

        if (!has_type(d, name) &&
            event_types_lead(types, name, d->types, d->ntypes))
            stored[d->nstored++] = name;
    }
}

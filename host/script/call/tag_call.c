#include "script/call/tag_call.h"

#include "model/event_correction.h"
#include "model/tags/tag_values.h"
#include "script/call/event_renamed.h"
#include "script/call/upcast.h"
#include "script/value/big_number.h"
#include "script/value/int64.h"
#include "script/value/json_codec.h"
#include "script/value/json_number.h"
#include "script/vm/lua_call.h"

struct text tag_call_value(struct handler_code *code, lua_State *L, int index,
                           struct arena *arena)
{
    struct buffer *number = &code->scratch;
    struct text text;
    int64_t integer;

    if (lua_type(L, index) == LUA_TSTRING) {
        text.data = lua_tolstring(L, index, &text.len);
        return arena_copy(arena, text);
    }
    if (lua_type(L, index) == LUA_TBOOLEAN)
        return text_of(lua_toboolean(L, index) ? "true" : "false");
    text = big_number_text(L, index);
    if (text.data != NULL)
        return arena_copy(arena, text);
    buffer_clear(number);
    if (int64_read(L, index, &integer) == INT64_VALUE)
        json_number_write_integer(number, integer);
    else if (lua_type(L, index) != LUA_TNUMBER ||
             !json_number_write(number, lua_tonumber(L, index)))
        return TEXT_NONE;
    return arena_copy(arena, buffer_text(number));
}

/* Collects the values of one tag of one event. */
struct walk {
    struct handler_code *code;
    lua_State *L;
    const struct event_type *type;
    struct text name;
    struct tag_list *list;
};

static void add_tag(const struct walk *w, struct text value)
{
    struct tag tag = {.name = w->name, .value = value};
    struct tag_list *list = w->list;

    if (value.data == NULL || tag_is_in(&tag, list->items, list->count))
        return;
    tag_values_fill_for(w->type, &tag, list->arena);
    list->items = arena_grow(list->arena, list->items, list->count,
                             sizeof(tag));
    list->items[list->count++] = tag;
}

/* Pops a value, and adds it if it can be a tag. */
static void add_value(const struct walk *w)
{
    add_tag(w, tag_call_value(w->code, w->L, lua_gettop(w->L), w->list->arena));
    lua_pop(w->L, 1);
}

static void push_member(lua_State *L, struct text name)
{
    lua_pushlstring(L, name.data, name.len);
    lua_rawget(L, -2);
}

static int length_of_top(lua_State *L)
{
    return lua_istable(L, -1) ? (int)lua_objlen(L, -1) : 0;
}

static void descend(const struct walk *w, struct text path);

/* Adds the values at a path in the table on top of the stack. A dot is either
 * part of a name or the end of one. */
static void add_path(const struct walk *w, struct text path)
{
    lua_State *L = w->L;

    luaL_checkstack(L, 8, "the payload is nested too deeply");
    push_member(L, path);
    for (int n = 1, length = length_of_top(L); n <= length; n++) {
        lua_rawgeti(L, -1, n);
        add_value(w);
    }
    add_value(w);
    for (size_t dot = 0; dot < path.len; dot++) {
        if (path.data[dot] != '.')
            continue;
        push_member(L, (struct text){path.data, dot});
        descend(w, (struct text){path.data + dot + 1, path.len - dot - 1});
    }
}

/* Pops a value, and continues the path in it or in each of its items. */
static void descend(const struct walk *w, struct text path)
{
    lua_State *L = w->L;

    if (lua_istable(L, -1))
        add_path(w, path);
    for (int n = 1, length = length_of_top(L); n <= length; n++) {
        lua_rawgeti(L, -1, n);
        descend(w, path);
    }
    lua_pop(L, 1);
}

void tag_call_add(struct handler_code *code, lua_State *L, struct text type,
                  struct tag_list *list)
{
    struct walk w = {code, L, event_types_find(&code->set->event_types, type),
                     TEXT_NONE, list};

    for (size_t i = 0; w.type != NULL && i < w.type->ntags; i++) {
        const struct event_tag *tag = &w.type->tags[i];

        w.name = tag->tag;
        /* The rules of a type that splits include the tags of its parts. */
        if (tag->form == TAG_TYPE &&
            text_equal((struct text){w.name.data + 1, w.name.len - 1}, type))
            add_tag(&w, TEXT_LITERAL(""));
        for (size_t k = 0; lua_istable(L, -1) && k < tag->nmembers; k++)
            add_path(&w, tag->members[k]);
    }
}

struct reading {
    struct handler_code *code;
    const struct event_type *type;
    struct text payload;
    int revision;
    struct tag_list list;
    const struct text *members; /* read in place of the tags, unless NULL */
    size_t nmembers;
};

static int enter_event(lua_State *L)
{
    struct reading *r = lua_touserdata(L, 1);
    const struct walk w = {r->code, L, r->type, TEXT_LITERAL(""), &r->list};
    struct diag diag;

    if (json_codec_decode(L, r->payload, "payload", &diag) != STATUS_OK)
        return luaL_error(L, "%s", diag.message);
    upcast_parts(r->code, L, r->type, r->revision);
    for (int i = 1; i <= (int)lua_objlen(L, 2); i++) {
        struct text type;

        lua_rawgeti(L, 2, i);
        lua_getfield(L, 3, "type");
        type.data = lua_tolstring(L, 4, &type.len);
        lua_getfield(L, 3, "payload");
        if (r->members == NULL)
            tag_call_add(r->code, L, type, &r->list);
        else
            for (size_t k = 0; lua_istable(L, -1) && k < r->nmembers; k++)
                add_path(&w, r->members[k]);
        lua_settop(L, 2);
    }
    return 0;
}

static enum status read_event(struct reading *r, const struct message *message,
                              struct failure *failure)
{
    struct handler_code *code = r->code;
    struct handler_fault outer;
    struct lua_failure raised;
    enum lua_outcome outcome;
    enum event_age age;

    /* An ignored event keeps its tags, so that an erasure finds it. */
    r->payload = event_correction_apply(
        event_correction_find(&code->set->event_types, message->type,
                              &message->id),
        message->payload, r->list.arena);
    r->revision = message->revision;
    handler_call_recover(code);
    r->type = event_types_find(&code->set->event_types, message->type);
    if (r->type == NULL || r->type->ntags == 0)
        return STATUS_OK;
    age = event_type_age(r->type, r->revision);
    if (age == EVENT_NEWER || age == EVENT_UNKNOWN) {
        event_type_refuse(r->type, r->revision, "is stored", failure);
        return STATUS_FAILED;
    }
    if (age == EVENT_CURRENT &&
        event_renamed(code->state, code->set, r->type, r->payload))
        r->revision--;
    outer = code->fault;
    outcome = lua_call_run(code->state, enter_event, r, &raised);
    code->fault = outer;
    if (outcome != LUA_CALL_OK) {
        failure_set(failure, false, "error", "%s",
                    outcome == LUA_CALL_HOST ? raised.host.message
                                             : raised.message);
        return STATUS_FAILED;
    }
    return STATUS_OK;
}

enum status tag_call_event(void *self, const struct message *message,
                           struct arena *arena, struct tag **tags,
                           size_t *count, struct failure *failure)
{
    struct reading r = {.code = self, .list = {.arena = arena}};
    enum status status = read_event(&r, message, failure);

    *tags = r.list.items;
    *count = status == STATUS_OK ? r.list.count : 0;
    return status;
}

void tag_call_members(void *self, const struct message *message,
                      const struct text *members, size_t count,
                      struct tag_list *list)
{
    struct reading r = {
        .code = self, .list = *list, .members = members, .nmembers = count};
    struct failure failure;

    if (read_event(&r, message, &failure) == STATUS_OK)
        *list = r.list;
}

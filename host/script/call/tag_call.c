#include "script/call/tag_call.h"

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

/* Pops a value, and adds it if it can be a tag. */
static void add_value(struct handler_code *code, lua_State *L, struct text name,
                      struct tag_list *list)
{
    const struct tag tag = {
        name, tag_call_value(code, L, lua_gettop(L), list->arena)};

    lua_pop(L, 1);
    if (tag.value.data == NULL || tag_is_in(&tag, list->items, list->count))
        return;
    list->items = arena_grow(list->arena, list->items, list->count,
                             sizeof(tag));
    list->items[list->count++] = tag;
}

void tag_call_add(struct handler_code *code, lua_State *L, struct text type,
                  struct tag_list *list)
{
    const struct event_type *declared = event_types_find(
        &code->set->event_types, type);
    const int payload = lua_gettop(L);

    if (declared == NULL || !lua_istable(L, payload))
        return;
    luaL_checkstack(L, 8, NULL);
    for (size_t i = 0; i < declared->ntags; i++) {
        const struct event_tag *tag = &declared->tags[i];

        for (size_t k = 0; k < tag->nmembers; k++) {
            int length;

            lua_pushlstring(L, tag->members[k].data, tag->members[k].len);
            lua_rawget(L, payload);
            length = lua_istable(L, -1) ? (int)lua_objlen(L, -1) : 0;
            for (int n = 1; n <= length; n++) {
                lua_rawgeti(L, payload + 1, n);
                add_value(code, L, tag->name, list);
            }
            add_value(code, L, tag->name, list);
        }
    }
}

struct reading {
    struct handler_code *code;
    const struct event_type *type;
    struct text payload;
    int revision;
    struct tag_list list;
};

static int enter_event(lua_State *L)
{
    struct reading *r = lua_touserdata(L, 1);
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
        tag_call_add(r->code, L, type, &r->list);
        lua_settop(L, 2);
    }
    return 0;
}

enum status tag_call_event(void *self, const struct message *message,
                           struct arena *arena, struct tag **tags,
                           size_t *count, struct failure *failure)
{
    struct handler_code *code = self;
    struct reading r = {
        code, NULL, message->payload, message->revision, {.arena = arena}};
    struct handler_fault outer;
    struct lua_failure raised;
    enum lua_outcome outcome;
    enum event_age age;

    *tags = NULL;
    *count = 0;
    handler_call_recover(code);
    r.type = event_types_find(&code->set->event_types, message->type);
    if (r.type == NULL || r.type->ntags == 0)
        return STATUS_OK;
    age = event_type_age(r.type, r.revision);
    if (age == EVENT_NEWER || age == EVENT_UNKNOWN) {
        event_type_refuse(r.type, r.revision, "is stored", failure);
        return STATUS_FAILED;
    }
    if (age == EVENT_CURRENT &&
        event_renamed(code->state, code->set, r.type, r.payload))
        r.revision--;
    outer = code->fault;
    outcome = lua_call_run(code->state, enter_event, &r, &raised);
    code->fault = outer;
    if (outcome != LUA_CALL_OK) {
        failure_set(failure, false, "error", "%s",
                    outcome == LUA_CALL_HOST ? raised.host.message
                                             : raised.message);
        return STATUS_FAILED;
    }
    *tags = r.list.items;
    *count = r.list.count;
    return STATUS_OK;
}

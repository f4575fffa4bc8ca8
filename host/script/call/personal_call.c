#include "script/call/personal_call.h"

#include "base/json.h"
#include "model/event_correction.h"
#include "script/call/event_check.h"
#include "script/call/event_renamed.h"
#include "script/call/upcast.h"
#include "script/value/json_codec.h"
#include "script/vm/lua_call.h"

/* Finds the field at a path. Sets *open if the path leads into a record that
 * allows undeclared members. */
static const struct declaration_field *
find_field(const struct declaration_field *record, struct text path, bool *open)
{
    while (record->type == FIELD_LIST || record->type == FIELD_SET)
        record = record->inner;
    *open = record->extra_fields;
    for (size_t i = 0; record->type == FIELD_RECORD && i < record->ninner;
         i++) {
        const struct declaration_field *field = &record->inner[i];
        size_t len = strlen(field->name);

        if (len > path.len || memcmp(field->name, path.data, len) != 0)
            continue;
        if (len == path.len)
            return field;
        if (path.data[len] == '.')
            return find_field(
                field, (struct text){path.data + len + 1, path.len - len - 1},
                open);
    }
    return NULL;
}

static enum status check_replacement(struct script_state *state,
                                     const struct declaration_field *field,
                                     const struct personal_member *member,
                                     struct diag *diag)
{
    struct declaration_field named = *field;
    const struct declaration_field record = {
        .name = "personal.erase", .inner = &named, .ninner = 1};
    struct buffer json = BUFFER_EMPTY;
    struct arena arena = ARENA_EMPTY;
    enum status status;

    named.name = member->path.data;
    buffer_append_char(&json, '{');
    json_write_string(&json, member->path);
    buffer_printf(
        &json, ":%s}",
        event_personal_replacement(member, "0123456789abcdef", &arena).data);
    status = event_check_record(state, &record, buffer_text(&json), diag);
    buffer_free(&json);
    arena_free(&arena);
    return status;
}

static enum status check_type(struct script_state *state,
                              const struct event_type *type, struct diag *diag)
{
    const struct event_personal *personal = type->personal;
    const struct declaration_field payload = {
        .type = FIELD_RECORD,
        .extra_fields = type->extra_fields,
        .inner = type->fields,
        .ninner = type->nfields,
    };
    enum status status = STATUS_OK;
    bool open;

    if (personal->member.data != NULL &&
        find_field(&payload, personal->member, &open) == NULL && !open)
        return diag_set(diag, STATUS_CONFIG,
                        "personal.subject: \"%s\" is not in `fields`",
                        personal->member.data);
    for (size_t i = 0; status == STATUS_OK && i < personal->erase.count; i++) {
        const struct personal_member *member = &personal->erase.items[i];
        const struct declaration_field *field = find_field(&payload,
                                                           member->path, &open);

        if (field != NULL)
            status = check_replacement(state, field, member, diag);
        else if (!open)
            status = diag_set(diag, STATUS_CONFIG,
                              "personal.erase: \"%s\" is not in `fields`",
                              member->path.data);
    }
    return status;
}

enum status personal_call_check(struct script_state *state,
                                const struct event_types *types,
                                struct diag *diag)
{
    for (size_t i = 0; i < types->count; i++) {
        const struct event_type *type = &types->items[i];
        struct diag cause;

        if (type->personal != NULL && type->has_fields &&
            check_type(state, type, &cause) != STATUS_OK)
            return diag_set(diag, STATUS_CONFIG, "%s:%d: event_type \"%s\": %s",
                            type->file, type->line, type->name, cause.message);
    }
    return STATUS_OK;
}

struct upcasting {
    struct handler_code *code;
    const struct event_type *type;
    int revision;
    struct text payload;
    struct arena *arena;
    struct buffer json;
    struct event_part *parts;
    size_t count;
};

static int run_upcast(lua_State *L)
{
    struct upcasting *u = lua_touserdata(L, 1);
    struct diag diag;

    if (json_codec_decode(L, u->payload, "payload", &diag) != STATUS_OK)
        return luaL_error(L, "%s", diag.message);
    upcast_parts(u->code, L, u->type, u->revision);
    u->count = lua_objlen(L, 2);
    u->parts = arena_alloc(u->arena, u->count * sizeof(*u->parts) + 1);
    for (size_t i = 0; i < u->count; i++) {
        lua_rawgeti(L, 2, (int)i + 1);
        lua_getfield(L, 3, "type");
        lua_getfield(L, 3, "payload");
        buffer_clear(&u->json);
        if (json_codec_encode(L, 5, "payload", &u->json, &diag) != STATUS_OK)
            return luaL_error(L, "%s", diag.message);
        u->parts[i].type = arena_copy(u->arena, text_of(lua_tostring(L, 4)));
        u->parts[i].payload = arena_copy(u->arena, buffer_text(&u->json));
        lua_settop(L, 2);
    }
    return 0;
}

enum status personal_call_parts(struct handler_code *code,
                                const struct message *message,
                                struct arena *arena, struct event_part **parts,
                                size_t *count, struct diag *diag)
{
    struct upcasting u = {
        .code = code,
        .type = event_types_find(&code->set->event_types, message->type),
        .revision = message->revision,
        .payload = message->payload,
        .arena = arena,
    };
    struct lua_failure failure;
    enum lua_outcome outcome;

    if (u.type != NULL && u.revision == u.type->revision &&
        event_renamed(code->state, code->set, u.type, u.payload))
        u.revision--;
    if (u.type == NULL || event_type_age(u.type, u.revision) == EVENT_CURRENT) {
        *parts = arena_alloc(arena, sizeof(**parts));
        **parts = (struct event_part){message->type, message->payload};
        *count = 1;
        return STATUS_OK;
    }
    if (event_type_age(u.type, u.revision) != EVENT_OLDER)
        return diag_set(diag, STATUS_INVALID,
                        "the scripts cannot read this revision");
    u.payload = event_correction_apply(
        event_correction_find(&code->set->event_types, message->type,
                              &message->id),
        u.payload, arena);
    outcome = lua_call_run(code->state, run_upcast, &u, &failure);
    buffer_free(&u.json);
    if (outcome != LUA_CALL_OK)
        return diag_set(diag, STATUS_INVALID, "an upcast step fails");
    *parts = u.parts;
    *count = u.count;
    return STATUS_OK;
}

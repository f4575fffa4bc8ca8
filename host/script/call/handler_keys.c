#include "script/call/handler_keys.h"

#include "base/json.h"
#include "engine/core/applier.h"
#include "model/event_correction.h"
#include "model/field_value.h"
#include "script/call/association_call.h"
#include "script/call/event.h"
#include "script/call/handler_parts.h"
#include "script/value/json_codec.h"
#include "script/value/key_value.h"

#define KEYS_FEW 8 /* up to this many keys are compared pairwise */

static bool is_repeated(lua_State *L, int first, int index)
{
    for (int i = first; i < index; i++)
        if (lua_rawequal(L, i, index))
            return true;
    return false;
}

/* Replaces duplicate keys from index `first` on with nil. Uses a table if there
 * are more than KEYS_FEW. */
static void drop_repeated(lua_State *L, int first)
{
    int top = lua_gettop(L);
    bool many = top - first > KEYS_FEW;

    luaL_checkstack(L, 4, "too many keys");
    if (many)
        lua_createtable(L, 0, top - first + 1);
    for (int i = first; i <= top; i++) {
        bool repeated;

        if (lua_isnil(L, i))
            continue;
        if (many) {
            lua_pushvalue(L, i);
            lua_rawget(L, top + 1);
            repeated = lua_toboolean(L, -1) != 0;
            lua_pop(L, 1);
        } else {
            repeated = is_repeated(L, first, i);
        }
        if (repeated) {
            lua_pushnil(L);
            lua_replace(L, i);
        } else if (many) {
            lua_pushvalue(L, i);
            lua_pushboolean(L, 1);
            lua_rawset(L, top + 1);
        }
    }
    lua_settop(L, top);
}

/* Replaces each list from `first` on by its items, and each null by nil. */
static void spread_lists(lua_State *L, int first)
{
    int last = lua_gettop(L);
    /* after the first list, move every value to keep the order */
    bool moving = false;

    for (int i = first; i <= last; i++) {
        int count;

        if (!moving && !lua_istable(L, i))
            continue;
        moving = true;
        luaL_checkstack(L, 8, "too many keys");
        count = json_codec_list_length(L, i);
        luaL_checkstack(L, count + 8, "too many keys");
        if (count < 0)
            lua_pushvalue(L, i);
        for (int item = 1; item <= count; item++)
            lua_rawgeti(L, i, item);
        lua_pushnil(L);
        lua_replace(L, i);
    }
    for (int i = first; i <= lua_gettop(L); i++) {
        if (lua_islightuserdata(L, i) && lua_touserdata(L, i) == NULL) {
            lua_pushnil(L);
            lua_replace(L, i);
        }
    }
}

/* Pushes the key function's results for the current part of the message. */
static void push_keys(lua_State *L, struct handler_job *job)
{
    int first = lua_gettop(L) + 1;
    char where[LIMITS_TEXT_SIZE];

    if (association_call_push_alias(L, job))
        return;
    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_code(job)->key);
    if (job->retraction) {
        /* Only the unchanged previous message gives the keys that it had. */
        job->prior = *job->call;
        job->prior.message = job->call->message->previous;
        job->code->call = &job->prior;
        event_push(job->code, L);
    } else {
        handler_parts_push_event(L, job);
    }
    lua_call(L, 1, LUA_MULTRET);
    job->code->call = job->call;
    job->has_member = lua_gettop(L) >= first;
    spread_lists(L, first);
    for (int i = first; i <= lua_gettop(L); i++) {
        const char *wrong = lua_isnil(L, i) ? NULL : key_value_make(L, i);

        if (wrong == NULL && association_call_is_alias(L, job, i))
            wrong = "text with the reserved prefix " APPLIER_ALIAS_PREFIX;
        if (wrong == NULL)
            continue;
        lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_code(job)->key);
        handler_run_where(L, lua_gettop(L), where, sizeof(where));
        failure_set(job->failure, false, "key",
                    "%s: the key function returned %s%s; a key is text of 1 "
                    "to 255 characters or an integer",
                    where, strchr(wrong, ' ') != NULL ? "" : "a ", wrong);
        handler_run_fail(job);
        return;
    }
}

bool handler_keys_match(lua_State *L, struct handler_job *job)
{
    int top = lua_gettop(L);
    bool match = false;

    /* Under moontide.by_first, all parts have the keys of their stream. */
    if (handler_run_code(job)->key == LUA_NOREF ||
        job->call->declaration->first_field != NULL)
        return true;
    push_keys(L, job);
    for (int i = top + 1; !job->failed && !match && i <= lua_gettop(L); i++) {
        struct text key;

        if (lua_isnil(L, i))
            continue;
        key.data = lua_tolstring(L, i, &key.len);
        /* A message with an alias has no other key. */
        match = text_equal(key, job->call->key) ||
                association_call_is_alias(L, job, i);
    }
    lua_settop(L, top);
    return match;
}

/* Appends a part's keys to the table at index 2, which keeps them alive. */
static int collect_keys(lua_State *L, struct handler_job *job)
{
    int top = lua_gettop(L);

    /* Under moontide.by_first, only the first part with the member counts. */
    if (job->has_member && job->call->declaration->first_field != NULL)
        return 0;
    push_keys(L, job);
    for (int i = top + 1; !job->failed && i <= lua_gettop(L); i++) {
        if (lua_isnil(L, i))
            continue;
        lua_pushvalue(L, i);
        lua_rawseti(L, 2, (int)lua_objlen(L, 2) + 1);
    }
    lua_settop(L, top);
    return 0;
}

/* This function must not raise an error after it has emitted the first key. */
int handler_keys_enter(lua_State *L)
{
    struct handler_job *job = lua_touserdata(L, 1);
    const int first = 3;

    if (job->splits != NULL || job->declared ||
        job->call->declaration->retracts) {
        lua_newtable(L);
        handler_parts_each(L, job, false, collect_keys);
        lua_settop(L, 2);
        luaL_checkstack(L, (int)lua_objlen(L, 2) + 4, "too many keys");
        for (int i = 1; i <= (int)lua_objlen(L, 2); i++)
            lua_rawgeti(L, 2, i);
    } else {
        lua_pushnil(L); /* index 2 */
        push_keys(L, job);
    }
    if (job->failed)
        return 0;
    drop_repeated(L, first);
    if (!association_call_check_alone(L, job, first))
        return 0;
    for (int i = first; i <= lua_gettop(L); i++) {
        struct text key;

        if (lua_isnil(L, i))
            continue;
        key.data = lua_tolstring(L, i, &key.len);
        job->emit(job->arg, key);
    }
    return 0;
}

/* Whether the handler gets the stored payload, neither upcast nor split. */
static bool is_read_as_stored(const struct handler_code *code,
                              const struct handler_call *call)
{
    const struct message *m = call->message;
    const struct event_type *type = event_types_find(&code->set->event_types,
                                                     m->type);

    return type == NULL ||
           (type->ninto == 0 && type->ncorrections == 0 &&
            event_type_age(type, m->revision) == EVENT_CURRENT &&
            (call->declaration->first_field != NULL ||
             handler_code_find(code, call->declaration, m->type) !=
                 MAP_ABSENT));
}

/* Whether handlers receive the member in another form than the stored one. */
static bool is_normalized(const struct handler_code *code,
                          struct text type_name, struct text member)
{
    const struct event_type *type = code->state->inputs.strict
                                        ? event_types_find(
                                              &code->set->event_types,
                                              type_name)
                                        : NULL;

    for (size_t i = 0; type != NULL && i < type->nfields; i++)
        if (text_equal(text_of(type->fields[i].name), member))
            return field_value_kind(&type->fields[i]) != CANONICAL_NONE;
    return false;
}

/* Fast path for moontide.by and by_first: finds a key that is a plain string or
 * an unsigned integer without decoding the payload. The Lua function handles
 * all other values and every error. */
static bool find_key(const struct handler_code *code,
                     const struct handler_call *call, struct text field,
                     struct text *key)
{
    if (field.data == NULL || call->declaration->retracts ||
        call->declaration->nassociations > 0 ||
        !is_read_as_stored(code, call) ||
        is_normalized(code, call->message->type, field) ||
        !json_find_scalar(call->message->payload, field, key))
        return false;
    if (*key->data != '"')
        return *key->data >= '0' && *key->data <= '9' &&
               memchr(key->data, '.', key->len) == NULL;
    *key = (struct text){key->data + 1, key->len - 2};
    return key->len > 0 && key->len <= MESSAGE_KEY_MAX &&
           memchr(key->data, '\\', key->len) == NULL;
}

static enum status lacks_first(const struct handler_call *call,
                               struct failure *failure)
{
    const struct declaration *d = call->declaration;
    const struct message *m = call->message;

    if (m->first == NULL)
        failure_set(failure, false, "key",
                    "%s:%d: the stream " TEXT_FORMAT " '" TEXT_FORMAT
                    "' has no event with sequence number 0 to take \"%s\" "
                    "from; restore that event",
                    d->file, d->line, TEXT_ARGS(m->aggregate_type),
                    TEXT_ARGS(m->aggregate_id), d->first_field);
    else
        failure_set(failure, false, "key",
                    "%s:%d: the stream " TEXT_FORMAT " '" TEXT_FORMAT
                    "' begins with " TEXT_FORMAT
                    ", whose payload has no \"%s\" to take the key from; add "
                    "the member in an upcast, or limit `aggregates`",
                    d->file, d->line, TEXT_ARGS(m->aggregate_type),
                    TEXT_ARGS(m->aggregate_id), TEXT_ARGS(m->first->type),
                    d->first_field);
    return STATUS_FAILED;
}

/* Reports the keys of the stream's first event. The call keeps the position and
 * id of its own message, so that a crash is attributed to that message. */
static enum status report_first(struct handler_code *code,
                                struct handler_job *job)
{
    const struct handler_call *own = job->call;
    const struct first_event *first = own->message->first;
    struct handler_call call = *own;
    struct message message = *own->message;
    struct text key;
    enum status status;

    if (first == NULL)
        return lacks_first(own, job->failure);
    message.type = first->type;
    message.revision = first->revision;
    message.payload = first->payload;
    call.message = &message;
    if (find_key(code, &call, text_of(own->declaration->first_field), &key)) {
        job->emit(job->arg, key);
        return STATUS_OK;
    }
    job->call = &call;
    job->needs_all = true;
    job->first = first;
    status = handler_run(code, ENTRY_KEYS, job, NULL);
    job->call = own;
    return status == STATUS_OK && !job->has_member
               ? lacks_first(own, job->failure)
               : status;
}

/* subject.Forgotten lacks most members that moontide.by and by_first name. It
 * then concerns no state, but a consumer without states must still receive it.
 * Returns false for other messages and for other key functions. */
static bool report_forgotten(const struct handler_code *code,
                             const struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;
    const struct message *message = job->call->message;
    struct text field, value;

    if (!text_equal(message->type, TEXT_LITERAL(MESSAGE_FORGOTTEN)) ||
        message->key.data == NULL)
        return false;
    field = d->first_field != NULL ? text_of(d->first_field)
                                   : code->set->code[d->index].key_field;
    if (field.data == NULL || text_equal(field, TEXT_LITERAL("tag")))
        return false;
    if (json_find_scalar(message->payload, field, &value) ||
        (d->kind != DECLARATION_PROJECTION && d->kind != DECLARATION_SAGA))
        job->emit(job->arg, message->key);
    return true;
}

enum status handler_keys_report(void *self, const struct handler_call *call,
                                handler_key_fn emit, void *arg,
                                struct failure *failure)
{
    struct handler_code *code = self;
    const struct declaration *d = call->declaration;
    struct handler_job job = {
        .call = call,
        .failure = failure,
        .emit = emit,
        .arg = arg,
    };
    struct text key = call->message->key;

    if (code->set->event_types.has_corrections &&
        event_correction_ignores(event_correction_find(
            &code->set->event_types, call->message->type, &call->message->id)))
        return STATUS_OK;
    if (d->own_key && report_forgotten(code, &job))
        return STATUS_OK;
    if (d->first_field != NULL)
        return report_first(code, &job);
    if (call->message->flaw.data != NULL ||
        (d->own_key &&
         !find_key(code, call, code->set->code[d->index].key_field, &key)))
        return handler_run(self, ENTRY_KEYS, &job, NULL);
    if (key.data != NULL)
        emit(arg, key);
    return STATUS_OK;
}

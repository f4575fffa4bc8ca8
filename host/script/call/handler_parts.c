#include "script/call/handler_parts.h"

#include "script/call/event.h"
#include "script/call/handler_keys.h"
#include "script/call/member_watch.h"
#include "script/call/upcast.h"
#include "script/value/json_codec.h"

/* Pushes the parts of the job's message. */
static void push_parts(lua_State *L, struct handler_job *job)
{
    const struct message *message = job->call->message;
    struct diag diag;

    if (json_codec_decode(L, message->payload, "payload", &diag) != STATUS_OK) {
        job->code->decode_failed = true;
        luaL_error(L, "%s; an event that is split must be readable",
                   diag.message);
    }
    /* An event that is split at its newest revision has a renamed type, and is
     * read as the previous revision; see script/call/event_renamed.h. */
    upcast_parts(job->code, L, job->splits,
                 message->revision -
                     (message->revision == job->splits->revision));
}

/* The type of the part on top of the stack, which owns the string. */
static struct text part_type(lua_State *L)
{
    struct text type;

    lua_getfield(L, -1, "type");
    type.data = lua_tolstring(L, -1, &type.len);
    lua_pop(L, 1);
    return type;
}

static bool is_wanted(const struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;

    if (d->kind == DECLARATION_ROUTE && d->ntypes == 0)
        return true;
    return handler_code_find(job->code, d, job->type) != MAP_ABSENT;
}

/* Calls fn for the retraction, which is part 1. The message itself keeps part
 * number 0, so its delivery id does not depend on a retraction. */
static void retract(lua_State *L, struct handler_job *job, bool by_key,
                    handler_part_fn fn)
{
    const struct message *message = job->call->message;
    int top = lua_gettop(L);

    if (job->call->key.data != NULL)
        job->leaves = text_equal(message->type,
                                 TEXT_LITERAL(READ_MODEL_DELETED)) ||
                      !handler_keys_match(L, job);
    job->retraction = true;
    job->part = 1;
    job->type = TEXT_LITERAL(READ_MODEL_RETRACTED);
    if (!job->failed && (!by_key || handler_keys_match(L, job)))
        fn(L, job);
    lua_settop(L, top);
    if (job->failed)
        return;
    job->retraction = false;
    job->part = 0;
    job->type = message->type;
}

static void push_retraction(lua_State *L, struct handler_job *job)
{
    struct diag diag;

    lua_pushliteral(L, "type");
    lua_pushliteral(L, READ_MODEL_RETRACTED);
    lua_rawset(L, -3);
    lua_pushliteral(L, "leaves");
    lua_pushboolean(L, job->leaves);
    lua_rawset(L, -3);
    lua_pushliteral(L, "payload");
    if (json_codec_decode(L, job->call->message->previous->payload, "payload",
                          &diag) != STATUS_OK) {
        job->code->decode_failed = true;
        luaL_error(L, "%s; a retracted state must be readable", diag.message);
    }
    lua_rawset(L, -3);
}

void handler_parts_each(lua_State *L, struct handler_job *job, bool by_key,
                        handler_part_fn fn)
{
    const bool retracts = job->call->declaration->retracts;
    const bool supersedes = retracts && job->call->message->previous != NULL;
    int top = lua_gettop(L);

    if (job->ignored)
        return;
    if (supersedes)
        retract(L, job, by_key, fn);
    if (job->failed)
        return;
    if (job->splits == NULL) {
        /* A type without a handler is read because its older revisions split
         * into handled types, or because it retracts a state. */
        if ((job->declared || retracts) && !job->needs_all && !is_wanted(job))
            return;
        if (!supersedes || !by_key || handler_keys_match(L, job))
            fn(L, job);
        return;
    }
    luaL_checkstack(L, 8, NULL);
    push_parts(L, job);
    for (int i = 1; !job->failed && i <= (int)lua_objlen(L, top + 1); i++) {
        lua_rawgeti(L, top + 1, i);
        job->part = i;
        job->part_at = top + 2;
        job->type = part_type(L);
        if ((job->needs_all || is_wanted(job)) &&
            (!by_key || handler_keys_match(L, job)))
            fn(L, job);
        lua_settop(L, top + 1);
    }
    lua_settop(L, top);
}

void handler_parts_push_event(lua_State *L, struct handler_job *job)
{
    static const char *const fields[] = {"type", "revision", "payload"};

    event_push(job->code, L);
    if (job->retraction)
        push_retraction(L, job);
    if (job->part == 0 || job->retraction)
        return;
    for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
        lua_pushstring(L, fields[i]);
        lua_pushvalue(L, -1);
        lua_rawget(L, job->part_at);
        lua_rawset(L, -3);
    }
    lua_getfield(L, job->part_at, "payload");
    if (job->code->state->inputs.strict)
        upcast_convert(job->code, L, job->type, true);
    member_watch_payload(job->code, L, job->type);
    lua_pop(L, 1);
    lua_pushliteral(L, "part");
    lua_pushinteger(L, job->part);
    lua_rawset(L, -3);
}

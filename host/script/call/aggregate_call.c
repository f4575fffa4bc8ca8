#include "script/call/aggregate_call.h"

#include "model/empty_lists.h"
#include "script/call/command_answer.h"
#include "script/call/ctx.h"
#include "script/call/decision_call.h"
#include "script/call/event_check.h"
#include "script/call/handler_parts.h"
#include "script/call/member_watch.h"
#include "script/call/mistake.h"
#include "script/call/returned.h"
#include "script/value/declared_value.h"
#include "script/value/json_codec.h"
#include "script/value/native.h"
#include "script/value/value.h"

/* Pushes the state of the job's slot. */
static void push_state(lua_State *L, const struct handler_job *job)
{
    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_slots(job));
    lua_rawgeti(L, -1, (int)job->slot + 1);
    lua_remove(L, -2);
}

/* --- apply
 * --------------------------------------------------------------------------------
 */

/* Pushes the `apply` function for the event's type. */
static void push_apply(lua_State *L, const struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;
    int64_t at = handler_code_find(job->code, d, job->type);

    if (at == MAP_ABSENT) {
        lua_pushlstring(L, job->type.data, job->type.len);
        luaL_error(L,
                   "%s:%d: aggregate \"%s\" has no apply for \"%s\": every "
                   "type of its stream needs one",
                   d->file, d->line, d->name, lua_tostring(L, -1));
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_code(job)->handlers[at]);
}

static int apply_part(lua_State *L, struct handler_job *job)
{
    char where[LIMITS_TEXT_SIZE], shown[128];
    int first = lua_gettop(L) + 1;
    bool one, with_args = false;

    if (job->call->query != NULL) {
        int64_t at = handler_code_find(job->code, job->call->declaration,
                                       job->type);

        if (at == MAP_ABSENT)
            return 0;
        with_args = !handler_run_code(job)->omits_args[at];
    }
    push_apply(L, job);
    push_state(L, job);
    handler_parts_push_event(L, job);
    if (job->call->query != NULL && !decision_call_matches(L, job))
        return 0;
    if (with_args) {
        decision_call_push_args(L);
        member_watch_arguments(job->code, L, 0);
    }
    lua_call(L, with_args ? 3 : 2, LUA_MULTRET);
    one = returned_one(L, first, shown, sizeof(shown));
    if (one && lua_isnil(L, -1)) /* `apply` changed the state in place */
        return 0;
    if (one && lua_istable(L, -1) && native_kind(L, first) == NATIVE_NONE) {
        handler_run_fill(L, job);
        return 0;
    }
    if (one)
        value_describe(L, -1, shown, sizeof(shown));
    push_apply(L, job);
    handler_run_where(L, lua_gettop(L), where, sizeof(where));
    failure_set(job->failure, false, "state",
                "%s: apply returned %s; change the state and return nothing, "
                "or return a new state",
                where, shown);
    return handler_run_fail(job);
}

int aggregate_call_enter_apply(lua_State *L)
{
    struct handler_job *job = lua_touserdata(L, 1);

    handler_parts_each(L, job, false, apply_part);
    handler_run_tag_lists(L, job);
    return 0;
}

enum status aggregate_call_apply(void *self, const struct handler_call *call,
                                 size_t slot, struct failure *failure)
{
    struct arena tags = ARENA_EMPTY;
    struct handler_job job = {
        .call = call,
        .failure = failure,
        .slot = slot,
        .needs_all = call->query == NULL,
        .arena = &tags,
    };
    enum status status = handler_run(self, ENTRY_APPLY_EVENT, &job, NULL);

    arena_free(&tags);
    return status;
}

/* --- command: its ctx
 * ------------------------------------------------------------------------------
 */

static const char *const CTX_NAMES[] = {"now", "metadata", "command_id", "log",
                                        NULL};

static int ctx_unknown(lua_State *L)
{
    const char *key = value_name(L, 2);
    const char *near = text_nearest(key, CTX_NAMES);

    if (near != NULL)
        return luaL_error(L,
                          "the ctx of a command has no \"%s\"; did you mean "
                          "\"%s\"?",
                          key, near);
    return luaL_error(
        L,
        "the ctx of a command has no \"%s\": a command decides on its "
        "aggregate alone, and has only now, metadata, command_id and log",
        key);
}

void aggregate_call_register(struct handler_code *code, lua_State *L)
{
    lua_newtable(L);
    code->aggregate_slots = luaL_ref(L, LUA_REGISTRYINDEX);
    lua_createtable(L, 0, 2);
    lua_pushcfunction(L, ctx_unknown);
    lua_setfield(L, -2, "__index");
    lua_pushliteral(L, "moontide.ctx");
    lua_setfield(L, -2, "__metatable");
    code->command_metatable = luaL_ref(L, LUA_REGISTRYINDEX);
}

static void push_json(lua_State *L, struct text json, const char *root)
{
    struct diag diag;

    if (json_codec_decode_narrow(L, json, root, &diag) != STATUS_OK)
        luaL_error(L, "%s", diag.message);
}

void aggregate_call_push_metadata(lua_State *L,
                                  const struct handler_command *command)
{
    if (command->metadata.data != NULL)
        push_json(L, command->metadata, "metadata");
    else
        lua_newtable(L);
}

static void push_ctx(lua_State *L, const struct handler_job *job)
{
    lua_createtable(L, 0, 4);
    aggregate_call_push_metadata(L, job->command);
    lua_setfield(L, -2, "metadata");
    lua_pushlstring(L, job->command->id.data, job->command->id.len);
    lua_setfield(L, -2, "command_id");
    ctx_push_shared(job->code, L); /* `now` and `log`, as in every ctx */
    lua_rawgeti(L, LUA_REGISTRYINDEX, job->code->command_metatable);
    lua_setmetatable(L, -2);
    job->code->context = lua_topointer(L, -1);
}

/* --- command: the call ---------------------------------------------------- */

/* Returns the command's declared arguments, or NULL. */
static const struct declaration_field *
declared_arguments(const struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;

    for (size_t i = 0; i < d->ncommands; i++)
        if (d->arguments[i].name != NULL &&
            text_equal(d->commands[i], job->command->name))
            return &d->arguments[i];
    return NULL;
}

bool aggregate_call_push_arguments(lua_State *L, struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;
    const struct declaration_field *record = declared_arguments(job);
    const struct text args = job->command->args;
    struct diag diag;

    if (record == NULL) {
        push_json(L, args, "args");
        return true;
    }
    if (event_check_record(job->code->state, record, args, &diag) !=
        STATUS_OK) {
        failure_set(job->failure, true, "error", "%s '%s': %s",
                    d->by_tags ? "decision" : "command",
                    d->by_tags ? d->name
                               : d->commands[record - d->arguments].data,
                    diag.message);
        job->failed = true;
        return false;
    }
    if (json_codec_decode(L, args, "args", &diag) != STATUS_OK)
        luaL_error(L, "%s", diag.message);
    declared_value_convert(L, record->inner, record->ninner,
                           job->code->state->inputs.strict);
    member_watch_arguments(job->code, L, (size_t)(record - d->arguments));
    return true;
}

int aggregate_call_enter_command(lua_State *L)
{
    struct handler_job *job = lua_touserdata(L, 1);
    int first = lua_gettop(L) + 1;

    /* If the arguments cannot be decoded, report the command as invalid instead
     * of as a script error. */
    job->decision->invalid = true;
    if (!aggregate_call_push_arguments(L, job))
        return 0;
    push_ctx(L, job);
    job->decision->invalid = false;
    if (job->asks_query) {
        lua_pop(L, 1);
        decision_call_query(L, job);
        return 0;
    }
    push_state(L, job);
    lua_insert(L, first);
    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_command(job));
    lua_insert(L, first);
    job->code->lost_rejection[0] = '\0';
    lua_call(L, 3, LUA_MULTRET);
    (void)command_answer_take(L, job, first);
    mistake_check_command(job);
    return 0;
}

/* The search for empty lists cannot be interrupted, so it comes before the
 * timed call. A decision's query passes the result on to `apply`. */
static enum status run_command(void *self, struct handler_job job)
{
    const struct declaration_field *record = declared_arguments(&job);
    struct handler_command command = *job.command;

    if (record != NULL)
        command.args = empty_lists_fix(record->inner, record->ninner,
                                       command.args, job.arena);
    job.command = &command;
    return handler_run(self, ENTRY_COMMAND, &job, NULL);
}

enum status aggregate_call_query(void *self, const struct handler_call *call,
                                 const struct handler_command *command,
                                 struct arena *arena,
                                 struct handler_decision *decision,
                                 struct failure *failure)
{
    struct handler_job job = {
        .call = call,
        .failure = failure,
        .command = command,
        .decision = decision,
        .asks_query = true,
        .arena = arena,
    };

    return run_command(self, job);
}

enum status aggregate_call_command(void *self, const struct handler_call *call,
                                   size_t slot,
                                   const struct handler_command *command,
                                   struct arena *arena,
                                   struct handler_decision *decision,
                                   struct failure *failure)
{
    struct handler_job job = {
        .call = call,
        .failure = failure,
        .slot = slot,
        .command = command,
        .decision = decision,
        .arena = arena,
    };

    return run_command(self, job);
}

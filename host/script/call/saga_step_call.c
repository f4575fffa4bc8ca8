#include "script/call/saga_step_call.h"

#include "base/clock.h"
#include "model/saga/saga_round.h"
#include "model/saga/saga_step_reason.h"
#include "script/call/ctx.h"
#include "script/call/mistake.h"
#include "script/call/returned.h"
#include "script/value/json_codec.h"
#include "script/value/json_tags.h"
#include "script/value/native.h"
#include "script/value/value.h"

void saga_step_call_take_message(lua_State *L, struct handler_job *job,
                                 int function)
{
    struct handler_saga *saga = job->saga;
    struct buffer *out = &job->code->scratch;
    char where[LIMITS_TEXT_SIZE], shown[128];
    struct diag diag;
    bool one;

    one = returned_one(L, function + 1, shown, sizeof(shown));
    handler_run_where(L, function, where, sizeof(where));
    buffer_clear(out);
    if (!one || !lua_istable(L, -1)) {
        if (one)
            value_describe(L, -1, shown, sizeof(shown));
        failure_set(
            job->failure, false, "state",
            "%s: message returned %s; it must return the payload as a table",
            where, shown);
        handler_run_fail(job);
    } else if (json_codec_encode(L, lua_gettop(L), "payload", out, &diag) !=
               STATUS_OK) {
        failure_set(job->failure, false, "state", "%s: message: %s", where,
                    diag.message);
        handler_run_fail(job);
    } else {
        saga->message = arena_copy(saga->arena, buffer_text(out));
    }
}

/* --- the job of a call ---------------------------------------------------- */

static void refuse_result(lua_State *L, struct handler_job *job, int function,
                          const char *why)
{
    char where[LIMITS_TEXT_SIZE];

    handler_run_where(L, function, where, sizeof(where));
    failure_set(job->failure, false, "state", "%s: call %s", where, why);
    handler_run_fail(job);
}

/* An error result, such as nil and a reason, must not count as a success. */
static void take_answer(lua_State *L, struct handler_job *job, int function)
{
    struct effects_answer *answer = effects_scope(job->call->effects)->answer;
    struct buffer *out = &job->code->scratch;
    const int result = function + 1;
    char shown[128];
    struct diag diag;
    const bool one = returned_one(L, result, shown, sizeof(shown));
    const enum native_kind kind = native_kind(L, result);

    answer->rejected = kind == NATIVE_REJECT;
    answer->json = TEXT_NONE;
    if (one && lua_isnil(L, result))
        return;
    if (!one || !lua_toboolean(L, result) ||
        (kind != NATIVE_NONE && !answer->rejected)) {
        if (one)
            value_describe(L, result, shown, sizeof(shown));
        refuse_result(L, job, function,
                      lua_pushfstring(L,
                                      "returned %s; return one result, nothing "
                                      "or moontide.reject(reason), or raise an "
                                      "error to be retried",
                                      shown));
        return;
    }
    if (answer->rejected)
        native_push_value(L, result);
    buffer_clear(out);
    if (json_codec_encode(L, lua_gettop(L), "result", out, &diag) != STATUS_OK)
        refuse_result(
            L, job, function,
            lua_pushfstring(L, "returned no JSON value: %s", diag.message));
    else if ((int64_t)out->len > job->code->payload)
        refuse_result(
            L, job, function,
            lua_pushfstring(L, "returned %d bytes; limits.payload allows %d",
                            (int)out->len, (int)job->code->payload));
    else
        answer->json = arena_copy(answer->arena, buffer_text(out));
}

void saga_step_call_run(lua_State *L, struct handler_job *job)
{
    const int function = lua_gettop(L) + 1;
    struct diag diag;

    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_code(job)->handlers[0]);
    lua_pushvalue(L, -1);
    if (json_codec_decode(L, job->call->message->payload, "message", &diag) !=
        STATUS_OK)
        luaL_error(L, "the stored %s", diag.message);
    ctx_push(job->code, L);
    lua_call(L, 2, LUA_MULTRET);
    take_answer(L, job, function);
}

/* The row whose compensation the running `message` function builds, or NULL. */
static const struct saga_step_row *undone_row(const struct handler_code *code)
{
    const struct handler_saga *saga = code->saga;

    return saga != NULL && saga->function == HANDLER_SAGA_MESSAGE &&
                   saga->compensation
               ? saga_steps_awaited(saga->steps)
               : NULL;
}

void saga_step_call_push_undone_id(struct handler_code *code, lua_State *L)
{
    const struct saga_step_row *row = undone_row(code);
    const struct effects_answer *answer =
        code->call->effects != NULL ? effects_scope(code->call->effects)->answer
                                    : NULL;
    const struct uuid *id = row != NULL      ? &row->command_id
                            : answer != NULL ? answer->call_id
                                             : NULL;
    char text[UUID_TEXT_LEN + 1];

    if (id != NULL)
        uuid_format(id, text);
    lua_pushstring(L, id != NULL ? text : NULL);
}

static void set_result(lua_State *L, const struct saga_steps *steps,
                       const struct saga_step_row *row)
{
    const struct saga_round *round = saga_round_find(steps, &row->command_id);
    struct diag diag;

    lua_pushlstring(L, row->name.data, row->name.len);
    if (round == NULL || round->outcome != SAGA_ROUND_SUCCESS ||
        round->result.data == NULL)
        lua_pushnil(L);
    else if (json_codec_decode(L, round->result, "result", &diag) != STATUS_OK)
        luaL_error(L, "the stored %s", diag.message);
    lua_rawset(L, -3);
}

/* A step's first success has advanced the saga, so it is set last. */
void saga_step_call_push_results(struct handler_code *code, lua_State *L)
{
    const struct saga_steps *steps = code->saga->steps;
    const struct saga_step_row *undone = undone_row(code);

    if (steps == NULL) {
        lua_pushnil(L);
        return;
    }
    lua_newtable(L);
    for (size_t i = steps->nrows; i-- > 0;)
        if (steps->rows[i].answered_at != 0 &&
            steps->rows[i].state != SAGA_STEP_FAILED &&
            steps->rows[i].state != SAGA_STEP_REPLACED)
            set_result(L, steps, &steps->rows[i]);
    if (undone != NULL)
        set_result(L, steps, undone);
}

/* --- conditions and the history ------------------------------------------- */

size_t saga_step_call_function(const struct handler_saga *saga)
{
    return SAGA_STEP_FUNCTIONS * saga->step +
           (saga->function == HANDLER_SAGA_WHEN ? 2 : saga->compensation);
}

void saga_step_call_take_choice(lua_State *L, struct handler_job *job,
                                int function)
{
    const struct declaration *d = job->call->declaration;
    const struct handler_choice *forced = &job->code->choice;
    const int result = function + 1;

    if (lua_gettop(L) < result) {
        failure_set(
            job->failure, false, "state",
            "when returned nothing; it must return whether the step runs");
        handler_run_fail(job);
    } else if (forced->saga != NULL && strcmp(forced->saga, d->name) == 0 &&
               forced->step == job->saga->step) {
        job->saga->runs = forced->runs;
    } else { /* null is truthy in Lua, but means that a member is absent */
        job->saga->runs = lua_toboolean(L, result) &&
                          !(lua_islightuserdata(L, result) &&
                            lua_touserdata(L, result) == NULL);
        mistake_check_when(job, L, function);
    }
}

static int refuse_lost_event(lua_State *L)
{
    return luaL_error(L, "the event that led to this message cannot be read "
                         "again; build the message from saga.state");
}

void saga_step_call_push_lost_event(lua_State *L)
{
    lua_newuserdata(L, 0);
    lua_createtable(L, 0, 2);
    lua_pushcfunction(L, refuse_lost_event);
    lua_setfield(L, -2, "__index");
    lua_pushliteral(L, "a lost event");
    lua_setfield(L, -2, "__metatable");
    lua_setmetatable(L, -2);
}

static void set_time(lua_State *L, const char *name, int64_t at)
{
    char text[CLOCK_TEXT_SIZE];

    if (at == 0)
        return;
    clock_format(at, text);
    lua_pushstring(L, text);
    lua_setfield(L, -2, name);
}

static void set_text(lua_State *L, const char *name, struct text text)
{
    if (text.data == NULL)
        return;
    lua_pushlstring(L, text.data, text.len);
    lua_setfield(L, -2, name);
}

static void set_id(lua_State *L, const char *name, const struct uuid *id)
{
    char text[UUID_TEXT_LEN + 1];

    uuid_format(id, text);
    set_text(L, name, text_of(text));
}

static void set_number(lua_State *L, const char *name, int number)
{
    lua_pushinteger(L, number);
    lua_setfield(L, -2, name);
}

static void push_row(lua_State *L, const struct saga_step_row *row)
{
    char reason[SAGA_STEP_REASON_SIZE];

    lua_createtable(L, 0, 14);
    set_text(L, "step", row->name);
    set_number(L, "round", row->round);
    set_text(L, "state", text_of(saga_step_state_word(row->state)));
    set_id(L, "command_id", &row->command_id);
    if (row->has_compensation_id)
        set_id(L, "compensation_id", &row->compensation_id);
    set_number(L, "sends", row->sends);
    set_number(L, "compensation_sends", row->compensation_sends);
    set_text(L, "reason", saga_step_reason_shown(row, reason));
    set_time(L, "deadline_at", row->deadline_at);
    set_time(L, "sent_at", row->sent_at);
    set_time(L, "answered_at", row->answered_at);
    set_time(L, "compensation_sent_at", row->compensation_sent_at);
    set_time(L, "compensated_at", row->compensated_at);
}

void saga_step_call_push_history(struct handler_code *code, lua_State *L)
{
    const struct saga_steps *steps = code->saga->steps;

    if (steps == NULL) {
        lua_pushnil(L);
        return;
    }
    lua_createtable(L, (int)steps->nrows, 0);
    json_tags_push_array(L);
    lua_setmetatable(L, -2);
    for (size_t i = 0; i < steps->nrows; i++) {
        push_row(L, &steps->rows[i]);
        lua_rawseti(L, -2, (int)i + 1);
    }
}

#include "script/call/ctx_wait.h"

#include "engine/core/attempt_slot.h"
#include "script/vm/limits.h"

void ctx_wait_begin(struct handler_code *code, lua_State *L)
{
    limits_check(L);
    ctx_wait_resume(code, L);
}

void ctx_wait_resume(struct handler_code *code, lua_State *L)
{
    handler_sql_deadline(code->call->sql, limits_of(L)->deadline);
    attempt_slot_wait(code->slot, true);
}

void ctx_wait_end(struct handler_code *code, lua_State *L)
{
    attempt_slot_wait(code->slot, false);
    limits_spent(L);
}

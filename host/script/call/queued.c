#include "script/call/queued.h"

#include "script/vm/lua_call.h"

/* Estimates of the memory besides the data, so that empty effects count too. */
#define EFFECT_BYTES 128
#define VALUE_BYTES  24

static size_t limit_of(const struct handler_code *code)
{
    const size_t memory = limits_of(code->L)->memory;
    const size_t payloads = 2 * (size_t)code->payload;

    return memory > payloads ? memory : payloads;
}

void queued_begin(struct handler_code *code)
{
    code->queued = 0;
    code->texts.call++;
}

bool queued_exceeds_limit(const struct handler_code *code)
{
    return code->queued > limit_of(code);
}

void queued_add(struct handler_code *code, lua_State *L, size_t bytes)
{
    struct diag diag;

    code->queued += EFFECT_BYTES + bytes;
    if (!queued_exceeds_limit(code))
        return;
    if (code->fault.where[0] == '\0') {
        code->fault = (struct handler_fault){.class = "limit"};
        lua_call_where(L, code->fault.where);
    }
    if (code->call->sql != NULL)
        handler_sql_note_overflow(code->call->sql);
    diag_set(&diag, STATUS_PERMANENT,
             "the handler queued more than %zu bytes of events, messages, "
             "deadlines and statements; divide the work among several "
             "messages, or raise limits.memory",
             limit_of(code));
    /* A script that caught the error would keep adding to the queue. */
    limits_expire(L);
    lua_call_raise_host(L, &diag);
}

size_t queued_value_size(const struct db_value *value)
{
    const bool has_text = value->type == DB_TEXT || value->type == DB_BYTES ||
                          value->type == DB_DECIMAL;

    return VALUE_BYTES + (has_text ? value->as.text.len : 0);
}

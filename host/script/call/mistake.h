/*
 * Mistake -- warns of script mistakes that raise no error, when they happen. No
 * result changes. The checks in this file are cheap, and always run.
 */
#ifndef HOST_SCRIPT_CALL_MISTAKE_H
#define HOST_SCRIPT_CALL_MISTAKE_H

#include "model/sql/handler_sql.h"
#include "script/call/handler_run.h"

/** Call once for each Lua state, from protected code. */
void mistake_register(struct handler_code *code, lua_State *L);

/** Gives a warning to the test probe, or else logs it. Each text is reported
 * once, so it must not contain the values of a message. */
void mistake_report(struct handler_code *code, const char *format, ...)
    PRINTF_LIKE(2, 3);

/** Whether one of the lint's warnings reports the same mistake in the same
 * line. `known` ends with NULL, and may be NULL. */
bool mistake_is_known(const char *warning, const char *const *known);

/** Call after a command has returned. Warns if it has lost a rejection. */
void mistake_check_command(const struct handler_job *job);

/** Call from ctx:emit. Warns if all handlers of the type read other topics. */
void mistake_check_emit(struct handler_code *code, lua_State *L,
                        struct text type);

/** Call from ctx:upsert. Warns if it cuts a time that the handler's own
 * statements would keep. */
void mistake_check_upsert(struct handler_code *code, lua_State *L,
                          const char *table,
                          const struct handler_value *columns, size_t count);

/** Warns if the `when` at stack index `function` has returned a number, which
 * is at the next index. */
void mistake_check_when(const struct handler_job *job, lua_State *L,
                        int function);

#endif

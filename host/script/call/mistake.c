#include "script/call/mistake.h"

#include "model/saga/saga_steps.h"
#include "model/sql/upsert_value.h"
#include "script/call/result_use.h"
#include "script/value/int64.h"
#include "script/value/native.h"
#include "script/vm/probe.h"

#include <stdarg.h>

#define REPORTED   INT64_MAX /* in code->unreceived */
#define LEVELS_MAX 20 /* finding a level takes time in proportion to it */

#define LOST_REJECTION ": a rejection was created but not returned"

/* The texts are those of lua/moontide/lint.lua. */
bool mistake_is_known(const char *warning, const char *const *known)
{
    const char *what = strstr(warning, ": ");
    const char *member_end = strstr(warning, "\" is not declared");
    struct buffer same = BUFFER_EMPTY;
    bool found = false;

    if (what == NULL || known == NULL)
        return false;
    if (strstr(what, LOST_REJECTION) == what)
        buffer_append_string(&same,
                             "the result of moontide.reject is not used");
    else if (member_end != NULL && member_end > what)
        buffer_printf(&same, "has no%.*s", (int)(member_end - what), what + 1);
    for (; same.len > 0 && !found && *known != NULL; known++)
        found = strncmp(*known, warning, (size_t)(what - warning) + 1) == 0 &&
                strstr(*known, same.data) != NULL;
    buffer_free(&same);
    return found;
}

void mistake_report(struct handler_code *code, const char *format, ...)
{
    struct script_probe *probe = probe_here(code->state->inputs.probe);
    struct buffer text = BUFFER_EMPTY;
    char line[DIAG_MESSAGE_SIZE];
    va_list args;
    bool added;

    va_start(args, format);
    buffer_vprintf(&text, format, args);
    va_end(args);
    if (map_get(&code->mistakes, buffer_text(&text)) == MAP_ABSENT) {
        (void)map_put(&code->mistakes,
                      arena_copy(&code->mistake_keys, buffer_text(&text)), 1,
                      &added);
        script_inputs_clean(&code->state->inputs, buffer_text(&text), line,
                            sizeof(line));
        if (probe != NULL)
            probe->mistaken(probe, line);
        else if (code->log != NULL &&
                 !mistake_is_known(line, code->set->warnings))
            log_write(code->log, LOG_WARN, &(struct log_about){.every = true},
                      "%s", line);
    }
    buffer_free(&text);
}

static void find_line(const struct handler_code *code, lua_State *L,
                      char where[LIMITS_TEXT_SIZE])
{
    limits_where(L, where);
    if (where[0] == '\0') /* a tail call has no frame */
        (void)snprintf(where, LIMITS_TEXT_SIZE, "%s:%d",
                       code->call->declaration->file,
                       code->call->declaration->line);
}

/* --- rejections ----------------------------------------------------------- */

/* Called by moontide.reject. A command may test a guard's rejection and accept
 * anyway, so a rejection counts only if one of the open calls drops it. */
static int note_rejection(lua_State *L)
{
    struct handler_code *code = lua_touserdata(L, lua_upvalueindex(1));
    char where[LIMITS_TEXT_SIZE];
    lua_Debug frame;

    if (code->call == NULL || code->lost_rejection[0] != '\0')
        return 0;
    lua_rawgeti(L, LUA_REGISTRYINDEX, code->entries[ENTRY_COMMAND]);
    for (int level = 2;
         level < LEVELS_MAX && lua_getstack(L, level, &frame) != 0; level++) {
        lua_settop(L, 1);
        if (lua_getinfo(L, "f", &frame) == 0 || lua_rawequal(L, 1, 2) != 0)
            break;
        if (result_use_is_dropped(code, L, level) &&
            limits_frame_where(L, &frame, where)) {
            memcpy(code->lost_rejection, where, strlen(where) + 1);
            break;
        }
    }
    return 0;
}

void mistake_check_command(const struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;

    if (job->code->lost_rejection[0] == '\0' || job->failed ||
        job->decision->rejected)
        return;
    mistake_report(
        job->code,
        "%s" LOST_REJECTION ", so the %s "
        "\"" TEXT_FORMAT "\" was accepted; return the rejection from this call",
        job->code->lost_rejection, d->by_tags ? "decision" : "command",
        TEXT_ARGS(d->by_tags ? text_of(d->name) : job->command->name));
}

void mistake_register(struct handler_code *code, lua_State *L)
{
    lua_pushlightuserdata(L, code);
    lua_pushcclosure(L, note_rejection, 1);
    lua_setfield(L, LUA_REGISTRYINDEX, NATIVE_ON_REJECT);
}

/* --- emitted events ------------------------------------------------------- */

static bool is_received(const struct declare_set *set, struct text type)
{
    for (const struct declaration *d = set->items; d < set->items + set->count;
         d++)
        for (size_t i = 0; i < d->nsources; i++)
            if (strcmp(d->sources[i], TOPIC_EVENT_CAPTURE) == 0 &&
                (d->ntypes == 0 || declaration_reads(d, type)))
                return true;
    return false;
}

static void find_unreceived(struct handler_code *code)
{
    const struct declare_set *set = code->set;
    bool added;

    code->knows_unreceived = true;
    for (size_t i = 0; i < set->total - set->event_types.nlisteners; i++) {
        const struct declaration *d = &set->items[i];

        for (size_t t = 0; t < d->ntypes; t++)
            if (!is_received(set, d->types[t]))
                (void)map_put(&code->unreceived,
                              arena_copy(&code->mistake_keys, d->types[t]),
                              (int64_t)i, &added);
    }
}

void mistake_check_emit(struct handler_code *code, lua_State *L,
                        struct text type)
{
    const struct declaration *d;
    char where[LIMITS_TEXT_SIZE];
    int64_t index;

    if (!code->knows_unreceived)
        find_unreceived(code);
    index = map_get(&code->unreceived, type);
    /* A handler that forwards its own event does not expect it back. */
    if (index == MAP_ABSENT || index == REPORTED ||
        text_equal(type, code->call->message->type))
        return;
    map_set(&code->unreceived, type, REPORTED);
    d = &code->set->items[index];
    find_line(code, L, where);
    mistake_report(code,
                   "%s: no handler receives " TEXT_FORMAT ", because ctx:emit "
                   "appends to " TOPIC_EVENT_CAPTURE
                   " and \"%s\" (%s:%d) reads %s; %s",
                   where, TEXT_ARGS(type), d->name, d->file, d->line, d->source,
                   d->kind == DECLARATION_AGGREGATE
                       ? "send it a command with ctx:dispatch"
                       : "add \"" TOPIC_EVENT_CAPTURE "\" to its source");
}

/* --- conditions ----------------------------------------------------------- */

void mistake_check_when(const struct handler_job *job, lua_State *L,
                        int function)
{
    char where[LIMITS_TEXT_SIZE];

    if (lua_type(L, function + 1) != LUA_TNUMBER &&
        lua_type(L, function + 1) != INT64_CDATA)
        return;
    handler_run_where(L, function, where, sizeof(where));
    mistake_report(
        job->code,
        "%s: `when` of the step \"" TEXT_FORMAT "\" returned a number, and "
        "even 0 is true in Lua; return a comparison, such as n > 0 or n ~= nil",
        where, TEXT_ARGS(job->call->declaration->steps[job->saga->step].name));
}

/* --- upserts -------------------------------------------------------------- */

void mistake_check_upsert(struct handler_code *code, lua_State *L,
                          const char *table,
                          const struct handler_value *columns, size_t count)
{
    struct db *db = handler_sql_db(code->call->sql);
    const struct traits *traits;
    char where[LIMITS_TEXT_SIZE];

    for (size_t i = 0; traits_keeps_times(db) && i < count; i++) {
        /* The upsert itself reports a failure. */
        if (!upsert_value_has_time(&columns[i].value) ||
            traits_of(db, table, &traits, NULL) != STATUS_OK ||
            traits_column(traits, columns[i].column)->kind != TRAITS_DATE)
            continue;
        find_line(code, L, where);
        mistake_report(
            code,
            "%s: ctx:upsert cuts the time of a value for the DATE "
            "column %s.%s, but your own statements keep it and miss "
            "that row; pass the date to both, as in "
            "event.occurred_at:sub(1, 10), or use a TIMESTAMP column",
            where, table, columns[i].column);
    }
}

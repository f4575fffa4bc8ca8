#include "script/call/handler_run.h"

#include "engine/core/applier.h"
#include "engine/core/attempt_slot.h"
#include "model/event_correction.h"
#include "model/saga/saga_steps.h"
#include "script/call/decision_call.h"
#include "script/call/event_renamed.h"
#include "script/call/handler_slots.h"
#include "script/call/member_watch.h"
#include "script/call/queued.h"
#include "script/call/returned.h"
#include "script/call/saga_step_call.h"
#include "script/value/json_tags.h"
#include "script/value/value.h"
#include "script/vm/key_order.h"
#include "script/vm/lua_call.h"

#include <stdio.h>

void handler_run_where(lua_State *L, int index, char *out, size_t size)
{
    lua_Debug info;

    lua_pushvalue(L, index);
    if (lua_getinfo(L, ">S", &info) == 0 || *info.source != '@')
        snprintf(out, size, "?");
    else
        snprintf(out, size, "%s:%d", info.source + 1, info.linedefined);
}

/* True if `message` starts with "file:line:" already. */
static bool has_where(const char *message)
{
    const char *colon = strchr(message, ':');
    size_t digits = colon != NULL ? strspn(colon + 1, "0123456789") : 0;

    return digits > 0 && colon[1 + digits] == ':';
}

/* Only the handler of a job can snooze. In other handlers, a snooze is an
 * ordinary error. */
static enum status report_snooze(const struct handler_call *call,
                                 const struct lua_failure *from,
                                 struct failure *failure)
{
    if (call->declaration->delivery.mode != DELIVERY_DEFERRED ||
        effects_scope(call->effects)->gave_up != NULL) {
        failure_set(failure, false, "error",
                    "%s, but only the handler of a deferred listener can call "
                    "moontide.snooze",
                    from->message);
        return STATUS_FAILED;
    }
    failure_set(failure, false, "snooze", "%s", from->message);
    failure->snooze_us = from->snooze_us;
    return STATUS_FAILED;
}

/* Converts a raised error to the models' struct failure. */
static enum status report(const struct handler_code *code,
                          const struct lua_failure *from,
                          struct failure *failure, struct diag *diag)
{
    const char *where = code->fault.where;
    const char *class = code->fault.class;

    if (from->outcome == LUA_CALL_HOST &&
        (from->host.status == STATUS_PERMANENT ||
         from->host.status == STATUS_UNIQUE)) {
        if (has_where(from->host.message))
            where = "";
        if (*class == '\0')
            class = from->host.status == STATUS_UNIQUE ? "unique" : "sql";
        failure_set(failure, code->fault.permanent, class, "%s%s%s", where,
                    *where != '\0' ? ": " : "", from->host.message);
        failure->waits = code->fault.waits;
        failure->snooze_us = code->fault.snooze_us;
        return STATUS_FAILED;
    }
    if (from->outcome == LUA_CALL_HOST && from->host.status == STATUS_FAILED) {
        failure_set(failure, false, lua_call_class(LUA_CALL_TIMEOUT), "%s%s%s",
                    where, *where != '\0' ? ": " : "", from->host.message);
        return STATUS_FAILED;
    }
    if (from->outcome == LUA_CALL_ERROR && from->snooze_us > 0)
        return report_snooze(code->call, from, failure);
    if (from->outcome == LUA_CALL_ERROR && code->decode_failed) {
        failure_set(failure, false, "decode", "%s", from->message);
        return STATUS_FAILED;
    }
    return lua_call_report(from, failure, diag);
}

const struct declare_code *handler_run_code(const struct handler_job *job)
{
    return &job->code->set->code[job->call->declaration->index];
}

int handler_run_slots(const struct handler_job *job)
{
    return job->call->declaration->kind == DECLARATION_AGGREGATE
               ? job->code->aggregate_slots
               : job->code->slots;
}

/* Returns the index of the job's command, whose name
 * model/aggregate/aggregate.c has validated. */
static size_t command_of(const struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;
    size_t at = 0;

    while (at + 1 < d->ncommands &&
           !text_equal(d->commands[at], job->command->name))
        at++;
    return at;
}

int handler_run_command(const struct handler_job *job)
{
    return handler_run_code(job)->commands[command_of(job)];
}

void handler_run_fill(lua_State *L, const struct handler_job *job)
{
    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_slots(job));
    lua_insert(L, -2);
    lua_rawseti(L, -2, (int)job->slot + 1);
    lua_pop(L, 1);
}

void handler_run_tag_lists(lua_State *L, const struct handler_job *job)
{
    if (job->failed)
        return;
    if (job->code->nwatches > 0) /* a watched table cannot be tagged */
        member_watch_end(job->code, L, job->outer_watches);
    lua_rawgeti(L, LUA_REGISTRYINDEX, handler_run_slots(job));
    lua_rawgeti(L, -1, (int)job->slot + 1);
    json_tags_tag_lists(L, -1);
    lua_pop(L, 2);
}

void handler_run_push_initial(lua_State *L, struct handler_job *job)
{
    int top = lua_gettop(L);
    int initial = handler_run_code(job)->initial;
    char where[LIMITS_TEXT_SIZE], shown[128];
    bool one;

    if (job->call->query != NULL)
        decision_call_keep_args(L, job);
    if (initial == LUA_NOREF) {
        lua_newtable(L);
        return;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, initial);
    lua_pushvalue(L, -1);
    if (job->call->query != NULL && !handler_run_code(job)->initial_takes_id)
        decision_call_push_args(L);
    else
        lua_pushlstring(L,
                        job->call->key.data != NULL ? job->call->key.data : "",
                        job->call->key.len);
    lua_call(L, 1, LUA_MULTRET);
    one = returned_one(L, top + 2, shown, sizeof(shown));
    if (one && lua_istable(L, -1)) {
        lua_remove(L, top + 1);
        return;
    }
    if (one)
        value_describe(L, -1, shown, sizeof(shown));
    handler_run_where(L, top + 1, where, sizeof(where));
    failure_set(job->failure, false, "state",
                "%s: initial returned %s; it must return a table", where,
                shown);
    handler_run_fail(job);
    lua_settop(L, top);
}

/* Whether an entry belongs to the handler for the message's type, rather than
 * to a declaration-wide function. */
static bool is_by_type(enum handler_entry entry)
{
    return entry == ENTRY_DECODE || entry == ENTRY_APPLY_STATE ||
           entry == ENTRY_APPLY || entry == ENTRY_APPLY_EVENT ||
           entry == ENTRY_ENCODE || entry == ENTRY_SAGA ||
           entry == ENTRY_SAGA_PARTS;
}

static int own_function(const struct declare_code *functions,
                        enum handler_entry entry)
{
    switch (entry) {
    case ENTRY_KEYS:
        return functions->key;
    case ENTRY_INITIAL:
        return functions->initial;
    case ENTRY_RESET:
        return functions->reset;
    case ENTRY_ON_ERROR:
        return functions->on_error;
    case ENTRY_ON_FAILED:
        return functions->on_failed;
    default:
        return LUA_NOREF;
    }
}

static const char *note_where(struct handler_code *code, lua_State *L,
                              const struct declaration *d, int function)
{
    char where[LIMITS_TEXT_SIZE];

    lua_rawgeti(L, LUA_REGISTRYINDEX, function);
    if (lua_isfunction(L, -1))
        handler_run_where(L, lua_gettop(L), where, sizeof(where));
    else
        snprintf(where, sizeof(where), "%s:%d", d->file, d->line);
    lua_pop(L, 1);
    return arena_string(&code->arena, text_of(where));
}

void handler_run_note_wheres(struct handler_code *code, lua_State *L)
{
    for (size_t i = 0; i < code->set->total; i++) {
        const struct declaration *d = &code->set->items[i];
        const struct declare_code *functions = &code->set->code[i];
        size_t commands = d->ntypes + ENTRY_COUNT;
        const char **wheres = arena_alloc(
            &code->arena, (commands + d->ncommands + d->ndeadlines +
                           SAGA_STEP_FUNCTIONS * d->nsteps + 2) *
                              sizeof(*wheres));
        const char **last = wheres + commands + d->ncommands + d->ndeadlines;

        for (size_t t = 0; t < d->ntypes; t++)
            wheres[t] = note_where(code, L, d, functions->handlers[t]);
        for (int e = 0; e < ENTRY_COUNT; e++)
            wheres[d->ntypes + (size_t)e] = note_where(
                code, L, d, own_function(functions, (enum handler_entry)e));
        for (size_t c = 0; c < d->ncommands; c++)
            wheres[commands + c] = note_where(code, L, d,
                                              functions->commands[c]);
        for (size_t n = 0; n < d->ndeadlines; n++)
            wheres[commands + d->ncommands + n] = note_where(
                code, L, d, functions->deadlines[n]);
        for (size_t m = 0; m < SAGA_STEP_FUNCTIONS * d->nsteps; m++)
            *last++ = note_where(code, L, d, functions->messages[m]);
        *last++ = note_where(code, L, d, functions->on_end);
        *last = note_where(code, L, d, functions->on_cancel_refused);
        code->wheres[i] = wheres;
    }
}

static bool is_of_deadline(const struct handler_job *job)
{
    return job->saga != NULL && handler_saga_of_deadline(job->saga);
}

/* Index of a saga's non-event function, counted from the end of the
 * commands. */
static size_t own_of_saga(const struct declaration *d,
                          const struct handler_saga *saga)
{
    switch (saga->function) {
    case HANDLER_SAGA_MESSAGE:
    case HANDLER_SAGA_WHEN:
        return d->ndeadlines + saga_step_call_function(saga);
    case HANDLER_SAGA_END:
        return d->ndeadlines + SAGA_STEP_FUNCTIONS * d->nsteps;
    case HANDLER_SAGA_REFUSED:
        return d->ndeadlines + SAGA_STEP_FUNCTIONS * d->nsteps + 1;
    default:
        return saga->deadline;
    }
}

/* The location of the function that an entry belongs to. */
static const char *where_of(const struct handler_job *job,
                            enum handler_entry entry)
{
    const struct handler_code *code = job->code;
    const struct declaration *d = job->call->declaration;
    int64_t at = MAP_ABSENT;

    if (entry == ENTRY_COMMAND)
        return code
            ->wheres[d->index][d->ntypes + ENTRY_COUNT + command_of(job)];
    if (job->saga != NULL && job->saga->function != HANDLER_SAGA_EVENT)
        return code->wheres[d->index][d->ntypes + ENTRY_COUNT + d->ncommands +
                                      own_of_saga(d, job->saga)];
    if (is_by_type(entry))
        at = handler_code_find(code, d, job->type);
    return code->wheres[d->index][at == MAP_ABSENT ? d->ntypes + (size_t)entry
                                                   : (size_t)at];
}

/* Adds the function's location to a failure reason that has no location. This
 * is skipped for a message that waits for a newer script, because no function
 * is at fault. */
static void add_where(const struct handler_job *job, enum handler_entry entry)
{
    const char *text = strstr(job->failure->reason, ": ");

    if (text == NULL || has_where(text + 2) || job->failure->waits)
        return;
    failure_set(job->failure, job->failure->permanent, job->failure->class,
                "%s: %s", where_of(job, entry), text + 2);
}

/* Derives the seed from the message, so that it gets the same random numbers
 * whenever it is applied. */
static uint64_t seed_of(const struct message *message)
{
    uint64_t seed;

    memcpy(&seed, message->id.bytes + 8, sizeof(seed));
    return seed;
}

static bool reads_event(enum handler_entry entry)
{
    return entry == ENTRY_KEYS || entry == ENTRY_APPLY ||
           entry == ENTRY_APPLY_STATE || entry == ENTRY_APPLY_EVENT ||
           entry == ENTRY_SAGA || entry == ENTRY_SAGA_PARTS;
}

/* Only a handler for "*" may pass over such a message. */
static enum status judge_keyless(struct handler_job *job)
{
    const struct declaration *d = job->call->declaration;
    const struct text type = job->call->message->type;

    for (size_t i = 0; !job->ignored && i < d->nstored; i++) {
        if (!text_equal(d->stored[i], type))
            continue;
        failure_set(job->failure, true, "key",
                    "%s:%d: this " TEXT_FORMAT
                    " has no key, so it belongs to no read model; give it one, "
                    "or give the projection a `key` function",
                    d->file, d->line, TEXT_ARGS(type));
        return STATUS_FAILED;
    }
    job->ignored = true;
    return STATUS_OK;
}

/* Looks up the message's event type and prepares its upcast. FAILED if the
 * revision cannot be read. */
static enum status judge(struct handler_code *code, enum handler_entry entry,
                         struct handler_job *job)
{
    const struct message *message = job->call->message;
    const struct event_type *type = NULL;

    if (message->flaw.data != NULL) {
        failure_of_flaw(job->failure, message->flaw);
        return STATUS_FAILED;
    }
    job->type = message->type;
    job->ignored |= job->call->declaration->ignores_rebuilt &&
                    message_is_rebuilt(message);
    if (message->key.data == NULL && reads_event(entry) &&
        entry != ENTRY_KEYS &&
        declaration_is_projection(job->call->declaration) &&
        !job->call->declaration->own_key && judge_keyless(job) != STATUS_OK)
        return STATUS_FAILED;
    if (code->set->event_types.count > 0 && entry != ENTRY_COMMAND &&
        !is_of_deadline(job))
        type = event_types_find(&code->set->event_types, message->type);
    /* The filter of a "*" handler passes types that it must not receive. */
    job->declared = type != NULL ||
                    text_equal(message->type,
                               TEXT_LITERAL(MESSAGE_FORGOTTEN)) ||
                    text_equal(message->type, TEXT_LITERAL(MESSAGE_CLOSED));
    if (type == NULL || job->ignored)
        return STATUS_OK;
    if (job->saga != NULL && job->saga->order.reply != NULL) {
        job->saga->order.reply->revision = type->revision;
        return STATUS_OK;
    }
    switch (event_type_age(type, message->revision)) {
    case EVENT_CURRENT:
        if (reads_event(entry) &&
            event_renamed(code->state, code->set, type, message->payload))
            job->splits = type;
        return STATUS_OK;
    case EVENT_OLDER:
        if (type->ninto == 0)
            code->older = type;
        else if (entry != ENTRY_ON_ERROR) /* on_error sees the stored event */
            job->splits = type;
        return STATUS_OK;
    default:
        break;
    }
    if (!reads_event(entry))
        return STATUS_OK;
    event_type_refuse(type, message->revision, "is stored", job->failure);
    return STATUS_FAILED;
}

static enum attempt_kind kind_of(enum handler_entry entry)
{
    switch (entry) {
    case ENTRY_KEYS:
        return ATTEMPT_KEY;
    case ENTRY_ON_ERROR:
        return ATTEMPT_ON_ERROR;
    case ENTRY_RESET:
        return ATTEMPT_RESET;
    default:
        return ATTEMPT_HANDLER;
    }
}

/* Records the attempt in the slot, in case the process dies during the call. */
static void set_slot(const struct handler_job *job, enum handler_entry entry)
{
    const struct handler_call *call = job->call;
    const struct message *order = job->saga != NULL ? job->saga->order.deadline
                                                    : NULL;
    const struct unit *unit = call->charged;
    struct attempt_call attempt = {
        .kind = order != NULL || is_of_deadline(job) ? ATTEMPT_DEADLINE
                                                     : kind_of(entry),
        .message = order != NULL ? order : call->message,
        .key = call->key,
        .partition = call->partition,
        .attempt = entry == ENTRY_ON_ERROR ? job->failures : call->attempt,
    };

    if (unit != NULL)
        attempt = (struct attempt_call){
            .kind = unit->deadline != NULL ? ATTEMPT_DEADLINE : ATTEMPT_HANDLER,
            .message = unit->message,
            .key = unit->key,
            .partition = unit->partition,
            .attempt = unit->attempt,
        };
    attempt.where = where_of(job, entry);
    attempt_slot_start(job->code->slot, &attempt);
}

/* State that a nested call must restore when it ends. */
struct frame {
    const struct handler_call *call;
    const void *event, *context, *saga_object;
    struct handler_saga *saga;
    const struct event_type *older;
    bool decode_failed;
    int part;
    struct db_rows *rows;
    uint64_t random[4];
    struct handler_fault fault;
    struct limits_caller caller;
};

static void frame_save(const struct handler_code *code, struct frame *frame)
{
    frame->call = code->call;
    if (code->call == NULL)
        return;
    frame->event = code->event;
    frame->context = code->context;
    frame->saga = code->saga;
    frame->saga_object = code->saga_object;
    frame->older = code->older;
    frame->decode_failed = code->decode_failed;
    frame->part = code->part;
    frame->rows = code->rows;
    memcpy(frame->random, code->state->random, sizeof(frame->random));
    frame->fault = code->fault;
    frame->caller = limits_enter(code->L);
}

static void frame_restore(struct handler_code *code, const struct frame *frame)
{
    code->call = frame->call;
    if (frame->call == NULL)
        return;
    code->event = frame->event;
    code->context = frame->context;
    code->saga = frame->saga;
    code->saga_object = frame->saga_object;
    code->older = frame->older;
    code->decode_failed = frame->decode_failed;
    code->part = frame->part;
    code->rows = frame->rows;
    memcpy(code->state->random, frame->random, sizeof(frame->random));
    code->fault = frame->fault;
    limits_of(code->L)->caller = frame->caller;
}

/* The build clears all local variables. For the 8 KiB that only a failed or
 * nested call uses, that would take a twentieth of a projection's CPU time. */
#if __has_attribute(uninitialized) && !defined(__SANITIZE_ADDRESS__)
#define NOT_CLEARED __attribute__((uninitialized))
#else
#define NOT_CLEARED
#endif

static enum status run_job(struct handler_code *code, enum handler_entry entry,
                           struct handler_job *job, struct diag *diag)
{
    struct lua_failure failure NOT_CLEARED;
    enum lua_outcome outcome;
    struct frame frame NOT_CLEARED;
    enum status status;
    bool reported;

    handler_call_recover(code);
    frame_save(code, &frame);
    if (frame.call == NULL)
        queued_begin(code);
    job->code = code;
    job->outer_watches = code->nwatches;
    code->rows = NULL;
    code->older = NULL;
    if (judge(code, entry, job) != STATUS_OK) {
        frame_restore(code, &frame);
        return STATUS_FAILED;
    }
    code->call = job->call;
    code->event = code->context = code->saga_object = NULL;
    code->saga = job->saga;
    code->decode_failed = false;
    code->part = 0;
    code->fault = (struct handler_fault){.where = ""};
    script_state_seed(code->state, seed_of(job->call->message));
    if (frame.call == NULL)
        key_order_set(code->state,
                      job->call->declaration->kind == DECLARATION_LISTENER ||
                          job->call->declaration->kind == DECLARATION_SAGA);
    lua_rawgeti(code->L, LUA_REGISTRYINDEX, code->entries[entry]);
    lua_pushlightuserdata(code->L, job);
    /* a nested call belongs to the outer call's attempt */
    reported = code->slot != NULL && frame.call == NULL;
    if (reported)
        set_slot(job, entry);
    outcome = lua_call_protected(code->L, 1, 0, &failure);
    if (reported)
        attempt_slot_end(code->slot);
    if (code->nwatches > 0)
        member_watch_end(code, code->L, job->outer_watches);
    if (code->rows != NULL)
        handler_code_close_rows(code);
    if (job->call->sql != NULL)
        handler_sql_deadline(job->call->sql, 0);
    if (outcome == LUA_CALL_OK && !job->failed) {
        frame_restore(code, &frame);
        return STATUS_OK;
    }
    /* Drop the partly changed state: it is undefined, and it may be what
     * exhausted the memory. */
    if (outcome == LUA_CALL_MEMORY &&
        (entry == ENTRY_APPLY_STATE || entry == ENTRY_APPLY_EVENT ||
         entry == ENTRY_SAGA))
        handler_slots_drop(code->L, handler_run_slots(job), job->slot);
    status = outcome == LUA_CALL_OK
                 ? STATUS_FAILED
                 : report(code, &failure, job->failure, diag);
    if (status == STATUS_FAILED)
        add_where(job, entry);
    if (status == STATUS_FAILED && outcome != LUA_CALL_OK) {
        text_clean(text_of(failure.trace), job->failure->trace,
                   sizeof(job->failure->trace));
        job->failure->blame = outcome == LUA_CALL_HOST ? failure.host.blame
                                                       : code->fault.blame;
    }
    frame_restore(code, &frame);
    return status;
}

static enum status run_corrected(struct handler_code *code,
                                 enum handler_entry entry,
                                 struct handler_job *job,
                                 const struct event_correction *correction,
                                 struct diag *diag)
{
    const struct handler_call *own = job->call;
    struct handler_call call = *own;
    struct message message = *own->message;
    struct arena arena = ARENA_EMPTY;
    enum status status;

    message.payload = event_correction_apply(correction, message.payload,
                                             &arena);
    call.message = &message;
    job->call = &call;
    /* An ignored first event still gives the rest of its stream a key. */
    job->ignored = event_correction_ignores(correction) && job->first == NULL;
    status = run_job(code, entry, job, diag);
    job->call = own;
    arena_free(&arena);
    return status;
}

enum status handler_run(struct handler_code *code, enum handler_entry entry,
                        struct handler_job *job, struct diag *diag)
{
    const struct event_types *types = &code->set->event_types;
    const struct message *m = job->call->message;
    const struct event_correction *correction = NULL;

    if (types->has_corrections && entry != ENTRY_COMMAND &&
        !is_of_deadline(job))
        correction = event_correction_find(
            types, m->type, job->first != NULL ? &job->first->id : &m->id);
    return correction != NULL
               ? run_corrected(code, entry, job, correction, diag)
               : run_job(code, entry, job, diag);
}

bool handler_run_fails_as_asked(struct handler_code *code,
                                const struct handler_call *call,
                                struct failure *failure)
{
    for (size_t i = 0; i < code->nasked; i++) {
        struct handler_failure_asked *asked = &code->asked[i];

        if (asked->times == 0 ||
            strcmp(asked->consumer, call->declaration->name) != 0 ||
            !text_equal(text_of(asked->type), call->message->type))
            continue;
        asked->times--;
        failure_set(failure, false, "error", "failure asked for by the test");
        return true;
    }
    return false;
}

int handler_run_fail(struct handler_job *job)
{
    job->failed = true;
    return 0;
}

#include "front/kit/trace.h"

#include "base/printable.h"
#include "driver/db/db_on_commit.h"
#include "front/kit/trace_sql.h"
#include "front/kit/trace_text.h"
#include "model/effect/effect_note.h"
#include "model/http/journal.h"
#include "model/saga/saga_round.h"
#include "model/sql/handler_sql.h"
#include "script/call/handler_call.h"
#include "script/call/handler_code.h"
#include "script/vm/probe.h"
#include "script/vm/state.h"

static const struct script_inputs *inputs_of(const struct handler_code *code)
{
    return &code->state->inputs;
}

static bool is_host(const struct trace *trace)
{
    return pthread_equal(trace->host, pthread_self()) != 0;
}

const struct uuid *trace_current(const struct trace *trace)
{
    return is_host(trace) ? trace->current : NULL;
}

void trace_clean(char *const *secrets, struct text text, struct buffer *out)
{
    struct buffer masked = BUFFER_EMPTY;
    const struct text all = secrets_mask(secrets, text, &masked);
    size_t len = all.len < TRACE_TEXT_LINE_BYTES ? all.len
                                                 : TRACE_TEXT_LINE_BYTES;

    while (len > 0 && len < all.len && (all.data[len] & 0xC0) == 0x80)
        len--;
    printable_append(out, (struct text){all.data, len});
    buffer_append_string(out, len < all.len ? "..." : "");
    buffer_free(&masked);
}

/* --- changes of the book -------------------------------------------------- */

/* The block that receives lines, and the transaction that they depend on. */
struct place {
    struct trace *trace;
    char *const *secrets;
    struct uuid id;
    struct effects *effects; /* may be NULL */
    struct db *db;           /* may be NULL */
    const char *owner;       /* may be NULL */
};

enum action {
    ACTION_BEGIN,        /* the text is the title */
    ACTION_BEGIN_ALWAYS, /* even if the burst is full */
    ACTION_PUT,
    ACTION_RETRACT,
};

/* Four strings follow it: the text, the owner, the subject and the key. */
struct record {
    struct uuid id;
    enum action action;
    enum trace_tone tone;
};

static void perform(void *book, struct text data)
{
    const char *at = data.data + sizeof(struct record), *strings[4];
    struct record record;

    memcpy(&record, data.data, sizeof(record));
    for (size_t i = 0; i < 4; i++, at += strlen(at) + 1)
        strings[i] = *at != '\0' || i == 0 ? at : NULL;
    if (record.action == ACTION_RETRACT)
        trace_book_retract(book, &record.id, strings[2]);
    else if (record.action != ACTION_PUT)
        (void)trace_book_begin(book, &record.id, strings[0],
                               record.action == ACTION_BEGIN_ALWAYS);
    else
        (void)trace_book_put(book, &record.id,
                             (struct trace_line){record.tone, strings[0],
                                                 strings[1], strings[2],
                                                 strings[3]});
}

/* With `on_commit`, the action shares the fate of the handler's changes. */
static void act(const struct place *place, enum action action,
                struct trace_line line, bool on_commit)
{
    const char *const strings[] = {line.text, place->owner, line.subject,
                                   line.key};
    const struct record record = {place->id, action, line.tone};
    struct trace_book *book = place->trace->book;
    struct buffer data = BUFFER_EMPTY;

    buffer_append(&data, &record, sizeof(record));
    for (size_t i = 0; i < 4; i++) {
        if (strings[i] != NULL)
            trace_clean(place->secrets, text_of(strings[i]), &data);
        buffer_append_char(&data, '\0');
    }
    if (on_commit && place->effects != NULL)
        effect_note_call(place->effects, perform, book, buffer_text(&data));
    else if (on_commit && place->db != NULL && db_in_transaction(place->db))
        db_on_commit(place->db, perform, book, buffer_text(&data));
    else
        perform(book, buffer_text(&data));
    buffer_free(&data);
}

static struct place place_of(const void *code, const struct uuid *id)
{
    return (struct place){
        .trace = (struct trace *)(uintptr_t)inputs_of(code)->wrapper,
        .secrets = inputs_of(code)->secrets,
        .id = *id};
}

/* The kit repeats some calls only to compare their results. */
static bool is_muted(const void *code)
{
    const struct script_probe *probe = probe_here(inputs_of(code)->probe);

    return probe != NULL && probe->muted;
}

bool trace_event(struct trace *trace, char *const *secrets, const char *topic,
                 const struct message *message)
{
    struct buffer title = BUFFER_EMPTY;

    if (!trace_book_admits(trace->book, &message->id))
        return false;
    trace_text_event(secrets, topic, message, &title);
    act(&(struct place){.trace = trace, .secrets = secrets, .id = message->id},
        ACTION_BEGIN, (struct trace_line){.text = title.data}, false);
    buffer_free(&title);
    return true;
}

/* --- handler calls -------------------------------------------------------- */

struct traced {
    struct place place;
    const struct handler_call *call;
    const struct message *message; /* of the block */
    const struct uuid *outer;
    bool deadline, wanted, shown;
    struct buffer subject, details;
    struct sql_watch writes, *outer_writes;
};

/* A synchronous listener belongs to the message whose handler has emitted. */
static struct traced prepare(void *code, const struct handler_call *call,
                             bool deadline)
{
    const struct message *outer = call->effects != NULL
                                      ? effects_message(call->effects)
                                      : NULL;
    const bool nested = outer != NULL &&
                        effects_scope(call->effects)->depth > 0;
    struct traced t = {.call = call,
                       .message = nested ? outer : call->message,
                       .deadline = deadline};
    const struct trace *trace;

    t.place = place_of(code, &t.message->id);
    t.place.effects = call->effects;
    t.place.db = call->sql != NULL ? handler_sql_db(call->sql) : NULL;
    t.place.owner = call->declaration->name;
    trace = t.place.trace;
    /* The HTTP threads run projections only to show their history. */
    t.wanted = !is_muted(code) &&
               (!declaration_is_projection(call->declaration) ||
                (is_host(trace) && !trace->replays && !call->replaying));
    return t;
}

static bool is_call(const struct traced *t)
{
    return t->call->declaration->delivery.saga != NULL;
}

static void open_block(const struct traced *t, enum action action,
                       bool on_commit)
{
    const struct handler_call *call = t->call;
    struct buffer title = BUFFER_EMPTY;

    /* The block of a synchronous listener is that of its emitter. */
    if (action == ACTION_BEGIN &&
        !uuid_equal(&t->message->id, &call->message->id))
        return;
    if (is_call(t)) {
        buffer_printf(&title, "call %s " TEXT_FORMAT, call->declaration->name,
                      TEXT_ARGS(t->message->key));
        trace_text_payload(t->place.secrets, t->message->payload, &title);
    } else if (t->deadline &&
               text_equal(t->message->type, TEXT_LITERAL(SAGA_ROUND_CALL))) {
        buffer_printf(&title, "outcome of a call of " TEXT_FORMAT,
                      TEXT_ARGS(call->key));
    } else if (t->deadline) {
        buffer_printf(&title, "deadline " TEXT_FORMAT " " TEXT_FORMAT,
                      TEXT_ARGS(t->message->type), TEXT_ARGS(call->key));
    } else {
        trace_text_event(t->place.secrets, call->declaration->source,
                         t->message, &title);
    }
    act(&t->place, action, (struct trace_line){.text = title.data}, on_commit);
    buffer_free(&title);
}

static void name_subject(struct traced *t)
{
    const struct handler_call *call = t->call;
    const struct declaration *d = call->declaration;

    buffer_clear(&t->subject);
    buffer_printf(&t->subject, "%s %s",
                  is_call(t) ? "call" : declaration_consumer_type(d), d->name);
    if (call->key.data != NULL &&
        (declaration_is_projection(d) || d->kind == DECLARATION_SAGA))
        buffer_printf(&t->subject, " " TEXT_FORMAT, TEXT_ARGS(call->key));
    if (!uuid_equal(&t->message->id, &call->message->id))
        buffer_printf(&t->subject, " for " TEXT_FORMAT,
                      TEXT_ARGS(call->message->type));
}

/* A line is its own key, because a call can be repeated. */
static void say(const struct traced *t, enum trace_tone tone,
                const char *details, bool on_commit)
{
    struct buffer line = BUFFER_EMPTY;

    buffer_printf(&line, "%s%s%s", t->subject.data,
                  *details != '\0' ? ": " : "", details);
    act(&t->place, ACTION_PUT,
        (struct trace_line){.tone = tone,
                            .text = line.data,
                            .subject = t->subject.data,
                            .key = line.data},
        on_commit);
    buffer_free(&line);
}

/* The block is opened again at the commit, because `dev` may have printed it by
 * then. `dev` shows a retry only if it succeeds. */
static struct traced begin(void *code, const struct handler_call *call,
                           bool deadline)
{
    struct traced t = prepare(code, call, deadline);
    struct trace *trace = t.place.trace;

    if (is_host(trace)) {
        t.outer = trace->current;
        trace->current = &t.message->id;
    }
    t.shown = t.wanted && trace_book_admits(trace->book, &t.place.id);
    if (!t.shown)
        return t;
    name_subject(&t);
    if (call->attempt <= 1 || trace->complete)
        open_block(&t, ACTION_BEGIN, false);
    say(&t, TRACE_UNCOMMITTED, "ran, but its changes were not committed",
        false);
    open_block(&t, ACTION_BEGIN, true);
    return t;
}

static bool is_suspended(const struct handler_call *call)
{
    const struct journal *journal = call->effects != NULL
                                        ? effects_scope(call->effects)->journal
                                        : NULL;

    return journal != NULL && journal->suspended;
}

static void report_failure(struct traced *t, const struct failure *failure)
{
    if (!t->wanted || !t->place.trace->complete || is_suspended(t->call))
        return;
    name_subject(t);
    open_block(t, ACTION_BEGIN_ALWAYS, false);
    buffer_printf(&t->details, "%s%s",
                  failure->snooze_us > 0 ? "" : "failed: ", failure->reason);
    say(t, TRACE_ERROR, t->details.data, false);
}

static enum status end(struct traced *t, enum status status,
                       const struct failure *failure)
{
    if (t->shown && status == STATUS_OK)
        say(t, TRACE_PLAIN, buffer_text(&t->details).data, true);
    else if (status == STATUS_FAILED)
        report_failure(t, failure);
    if (is_host(t->place.trace))
        t->place.trace->current = t->outer;
    buffer_free(&t->details);
    buffer_free(&t->subject);
    return status;
}

/* `json` stays empty if the state has no JSON form, or if the burst has already
 * spent too much time on large states. */
static void encode(void *code, const struct traced *t, size_t slot,
                   struct buffer *json)
{
    struct script_probe *probe = probe_here(inputs_of(code)->probe);
    struct trace_book *book = t->place.trace->book;
    struct handler_call call = *t->call;
    struct failure ignored;

    if (!trace_book_spend(book, 0))
        return;
    call.unchecked = true;
    probe_mute(probe, true);
    if (handler_call_ops.state_encode(code, &call, slot, json, NULL, NULL,
                                      &ignored) != STATUS_OK)
        buffer_clear(json);
    probe_mute(probe, false);
    (void)trace_book_spend(book, json->len);
}

static enum status apply_state(void *code, const struct handler_call *call,
                               size_t slot, enum handler_outcome *outcome,
                               struct failure *failure, struct diag *diag)
{
    struct traced t = begin(code, call, false);
    struct buffer before = BUFFER_EMPTY, after = BUFFER_EMPTY;
    enum status status;

    if (t.shown)
        encode(code, &t, slot, &before);
    status = handler_call_ops.apply_state(code, call, slot, outcome, failure,
                                          diag);
    if (t.shown && status == STATUS_OK && *outcome == HANDLER_DELETED) {
        buffer_append_string(&t.details, "deleted");
    } else if (t.shown && status == STATUS_OK) {
        encode(code, &t, slot, &after);
        if (after.len > 0 &&
            text_equal(buffer_text(&before), buffer_text(&after)))
            buffer_append_string(&t.details, "no change");
        trace_text_changes(t.place.secrets, buffer_text(&before),
                           buffer_text(&after), &t.details);
    }
    buffer_free(&after);
    buffer_free(&before);
    return end(&t, status, failure);
}

/* A projection with a topic undoes such a unit in memory, and commits the
 * others. */
static enum status state_encode(void *code, const struct handler_call *call,
                                size_t slot, struct buffer *json,
                                struct db_value *fields, struct arena *arena,
                                struct failure *failure)
{
    const enum status status = handler_call_ops.state_encode(
        code, call, slot, json, fields, arena, failure);
    struct traced t;

    if (status != STATUS_FAILED || call->sql == NULL)
        return status;
    t = prepare(code, call, false);
    name_subject(&t);
    act(&t.place, ACTION_RETRACT,
        (struct trace_line){.subject = t.subject.data}, true);
    buffer_free(&t.subject);
    return status;
}

static void watch_writes(struct handler_code *code, struct traced *t)
{
    t->writes = trace_sql_watch(t->place.secrets);
    t->outer_writes = code->sql_watch;
    code->sql_watch = t->shown ? &t->writes : NULL;
}

/* The writes follow the other details, which a cut must not remove. */
static void add_writes(struct handler_code *code, struct traced *t,
                       enum status status)
{
    code->sql_watch = t->outer_writes;
    if (status == STATUS_OK && t->writes.text.len > 0) {
        buffer_append_string(&t->details, t->details.len > 0 ? "; " : "");
        buffer_append_text(&t->details, buffer_text(&t->writes.text));
    }
    buffer_free(&t->writes.text);
}

static enum status apply(void *code, const struct handler_call *call,
                         struct failure *failure, struct diag *diag)
{
    struct traced t = begin(code, call, false);
    enum status status;

    watch_writes(code, &t);
    status = handler_call_ops.apply(code, call, failure, diag);
    if (t.shown && status == STATUS_OK && is_call(&t)) {
        const struct effects_answer *answer = effects_scope(call->effects)
                                                  ->answer;

        buffer_append_string(&t.details,
                             answer->rejected ? "rejected" : "returned");
        trace_text_payload(t.place.secrets, answer->json, &t.details);
    }
    add_writes(code, &t, status);
    return end(&t, status, failure);
}

static enum status run_saga(void *code, const struct handler_call *call,
                            size_t slot, struct handler_saga *saga,
                            struct failure *failure, struct diag *diag)
{
    struct traced t = begin(code, call, handler_saga_of_deadline(saga));
    enum status status;

    watch_writes(code, &t);
    status = handler_call_ops.saga(code, call, slot, saga, failure, diag);
    if (t.shown && status == STATUS_OK)
        trace_text_saga(call->declaration, saga, &t.details);
    add_writes(code, &t, status);
    return end(&t, status, failure);
}

struct counted_keys {
    handler_key_fn emit;
    void *arg;
    size_t count;
};

static void count_key(void *arg, struct text key)
{
    struct counted_keys *keys = arg;

    keys->count++;
    keys->emit(keys->arg, key);
}

static enum status keys(void *code, const struct handler_call *call,
                        handler_key_fn emit, void *arg, struct failure *failure)
{
    struct counted_keys counted = {emit, arg, 0};
    const enum status status = handler_call_ops.keys(code, call, count_key,
                                                     &counted, failure);
    struct traced t;

    if (status == STATUS_OK && counted.count > 0)
        return status;
    t = prepare(code, call, false);
    if (status == STATUS_FAILED) {
        report_failure(&t, failure);
    } else if (status == STATUS_OK && t.wanted &&
               trace_book_admits(t.place.trace->book, &t.place.id)) {
        name_subject(&t);
        open_block(&t, ACTION_BEGIN, false);
        say(&t, TRACE_FAINT, "ignored, because it has no key for this event",
            false);
    }
    buffer_free(&t.details);
    buffer_free(&t.subject);
    return status;
}

/* --- what the models report ----------------------------------------------- */

static void remark(void *code, const struct handler_remark *remark)
{
    const struct message *message = effects_message(remark->effects);
    const struct declaration *d = effects_declaration(remark->effects);
    struct buffer line = BUFFER_EMPTY;
    struct place place;

    if (message == NULL)
        return;
    place = place_of(code, &message->id);
    place.effects = remark->effects;
    place.owner = effects_source(remark->effects);
    if ((remark->echoed && !place.trace->complete) ||
        !trace_book_admits(place.trace->book, &place.id))
        return;
    trace_text_event(place.secrets, d != NULL ? d->source : NULL, message,
                     &line);
    act(&place, ACTION_BEGIN, (struct trace_line){.text = line.data}, true);
    buffer_clear(&line);
    buffer_append_string(&line, remark->text);
    trace_text_payload(place.secrets, remark->payload, &line);
    act(&place, ACTION_PUT, (struct trace_line){.text = line.data}, true);
    buffer_free(&line);
}

/* A command can run again on a newer state, so its id is the line's key. */
static void decided(void *code, const struct handler_decided *decided)
{
    const struct message *cause = decided->effects != NULL
                                      ? effects_message(decided->effects)
                                      : NULL;
    const struct uuid *id = &decided->outcome->command_id;
    const bool fails = decided->error != NULL && !decided->outcome->closed;
    const bool on_commit = decided->error == NULL &&
                           !decided->outcome->rejected;
    struct place place = place_of(code, cause != NULL ? &cause->id : id);
    struct buffer line = BUFFER_EMPTY;
    char key[UUID_TEXT_LEN + 1];

    if (!trace_book_admits(place.trace->book, &place.id))
        return;
    place.effects = decided->effects;
    place.db = decided->db;
    trace_text_command(decided, &line);
    if (place.trace->complete)
        trace_text_payload(place.secrets, decided->command->args, &line);
    if (cause != NULL) {
        buffer_append_string(&line, ": ");
    } else {
        act(&place, ACTION_BEGIN, (struct trace_line){.text = line.data},
            on_commit);
        buffer_clear(&line);
    }
    trace_text_outcome(decided, &line);
    uuid_format(id, key);
    act(&place, ACTION_PUT,
        (struct trace_line){.tone = fails ? TRACE_ERROR : TRACE_PLAIN,
                            .text = line.data,
                            .key = key},
        on_commit);
    buffer_free(&line);
}

void trace_init(struct trace *trace, struct trace_book *book, bool complete)
{
    *trace = (struct trace){.ops = handler_call_ops,
                            .book = book,
                            .complete = complete,
                            .host = pthread_self()};
    trace->ops.keys = keys;
    trace->ops.apply_state = apply_state;
    trace->ops.state_encode = state_encode;
    trace->ops.apply = apply;
    trace->ops.saga = run_saga;
    trace->ops.remark = remark;
    trace->ops.decided = decided;
}

#include "front/cli/dev/dev_trace.h"

#include "base/json.h"
#include "front/cli/output.h"
#include "model/outgoing.h"
#include "model/saga/saga_steps.h"
#include "script/call/handler_call.h"
#include "script/call/handler_code.h"
#include "script/vm/state.h"
#include "store/topic/event_page.h"
#include "store/topic/topic_mark.h"

#define PAGE_BYTES ((size_t)4 << 20)

/* One handler call, and its line. */
struct traced {
    struct dev_trace *trace;
    const struct handler_call *call;
    const struct message *outer;
    bool shown;
    struct buffer line;
    size_t subject; /* the length of the line without its details */
};

static struct dev_trace *trace_of(const struct handler_code *code)
{
    return (struct dev_trace *)(uintptr_t)code->state->inputs.wrapper;
}

static bool is_host(const struct dev_trace *trace)
{
    return pthread_equal(trace->host, pthread_self()) != 0;
}

const struct uuid *dev_trace_current(const struct dev_trace *trace)
{
    return is_host(trace) && trace->current != NULL ? &trace->current->id
                                                    : NULL;
}

/* The HTTP threads run projections only to show their history. */
static bool is_wanted(const struct dev_trace *trace,
                      const struct handler_call *call)
{
    return !declaration_is_projection(call->declaration) ||
           (is_host(trace) && !trace->replays && !call->replaying &&
            call->attempt <= 1);
}

static bool show(const struct traced *t, bool deadline)
{
    const struct handler_call *call = t->call;

    return deadline ? dev_screen_begin(t->trace->screen, &call->message->id,
                                       "deadline " TEXT_FORMAT " " TEXT_FORMAT,
                                       TEXT_ARGS(call->message->type),
                                       TEXT_ARGS(call->key))
                    : dev_screen_begin_event(t->trace->screen,
                                             call->declaration->source,
                                             call->message);
}

/* A retry is shown only if it succeeds. The log reports failures. */
static struct traced begin(void *code, const struct handler_call *call,
                           bool deadline)
{
    struct traced t = {.trace = trace_of(code), .call = call};
    const struct declaration *d = call->declaration;

    if (is_host(t.trace)) {
        t.outer = t.trace->current;
        t.trace->current = call->message;
    }
    t.shown = is_wanted(t.trace, call) &&
              (call->attempt > 1 || show(&t, deadline));
    if (!t.shown)
        return t;
    buffer_printf(&t.line, "%s %s", declaration_consumer_type(d), d->name);
    if (d->kind == DECLARATION_PROJECTION || d->kind == DECLARATION_SAGA)
        buffer_printf(&t.line, " " TEXT_FORMAT, TEXT_ARGS(call->key));
    t.subject = t.line.len;
    return t;
}

static struct buffer *detail(struct traced *t)
{
    buffer_append_string(&t->line, t->line.len == t->subject ? ": " : ", ");
    return &t->line;
}

/* Keys, types and rejections may have line breaks, which are shown as escapes.
 * If `key` is NULL, the line is also the key. */
static bool note(struct dev_screen *screen, const struct uuid *id,
                 const char *key, const struct buffer *line)
{
    struct buffer safe = BUFFER_EMPTY;
    bool shown;

    output_safe(&safe, buffer_text(line));
    shown = dev_screen_note(screen, id, key != NULL ? key : safe.data,
                            DEV_PLAIN, safe.data);
    buffer_free(&safe);
    return shown;
}

static enum status end(struct traced *t, bool deadline, enum status status)
{
    if (t->shown && status == STATUS_OK && show(t, deadline))
        (void)note(t->trace->screen, &t->call->message->id, NULL, &t->line);
    if (is_host(t->trace))
        t->trace->current = t->outer;
    buffer_free(&t->line);
    return status;
}

static struct text member_of(struct text object, struct text name)
{
    struct json_value value;

    return json_find(json_first(object), name, &value) ? value.raw
                                                       : TEXT_LITERAL("nil");
}

/* A name can come from a payload, so it is shown like a value. It keeps its
 * quotation marks only if it needs escapes or is empty. */
static void add_change(struct traced *t, struct text name, struct text value)
{
    struct buffer quoted = BUFFER_EMPTY;

    json_write_string(&quoted, name);
    if (name.len == 0 || quoted.len != name.len + 2)
        name = buffer_text(&quoted);
    dev_screen_value(t->trace->screen, name, detail(t));
    buffer_append_string(&t->line, " = ");
    dev_screen_value(t->trace->screen, value, &t->line);
    buffer_free(&quoted);
}

static void add_changes(struct traced *t, struct text before, struct text after)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value value;
    struct text key;

    if (before.data[0] != '{' || after.data[0] != '{')
        return;
    members = json_members_of(json_first(after));
    while (json_members_next(&members, &scratch, &key, &value))
        if (!text_equal(member_of(before, key), value.raw))
            add_change(t, key, value.raw);
    members = json_members_of(json_first(before));
    while (json_members_next(&members, &scratch, &key, &value))
        if (text_equal(member_of(after, key), TEXT_LITERAL("nil")))
            add_change(t, key, TEXT_LITERAL("nil"));
    buffer_free(&scratch);
}

/* A state that has no JSON form leaves `json` empty. */
static void encode(void *code, struct handler_call call, size_t slot,
                   struct buffer *json)
{
    struct failure ignored;

    call.unchecked = true;
    (void)handler_call_ops.state_encode(code, &call, slot, json, NULL, NULL,
                                        &ignored);
}

static enum status apply_state(void *code, const struct handler_call *call,
                               size_t slot, enum handler_outcome *outcome,
                               struct failure *failure, struct diag *diag)
{
    struct traced t = begin(code, call, false);
    struct buffer before = BUFFER_EMPTY, after = BUFFER_EMPTY;
    enum status status;

    if (t.shown)
        encode(code, *call, slot, &before);
    status = handler_call_ops.apply_state(code, call, slot, outcome, failure,
                                          diag);
    if (t.shown && status == STATUS_OK && *outcome == HANDLER_DELETED) {
        buffer_append_string(detail(&t), "deleted");
    } else if (t.shown && status == STATUS_OK) {
        encode(code, *call, slot, &after);
        add_changes(&t, buffer_text(&before), buffer_text(&after));
    }
    buffer_free(&after);
    buffer_free(&before);
    return end(&t, false, status);
}

static enum status apply(void *code, const struct handler_call *call,
                         struct failure *failure, struct diag *diag)
{
    struct traced t = begin(code, call, false);

    return end(&t, false, handler_call_ops.apply(code, call, failure, diag));
}

static void describe_saga(struct traced *t, const struct handler_saga *saga)
{
    const struct declaration *d = t->call->declaration;

    if (saga->function == HANDLER_SAGA_MESSAGE)
        buffer_printf(detail(t), "%s step " TEXT_FORMAT,
                      saga->compensation ? "compensates" : "starts",
                      TEXT_ARGS(d->steps[saga->step].name));
    else if (saga->function == HANDLER_SAGA_WHEN && !saga->runs)
        buffer_printf(detail(t), "skips step " TEXT_FORMAT,
                      TEXT_ARGS(d->steps[saga->step].name));
    else if (saga->function == HANDLER_SAGA_END)
        buffer_append_string(detail(t), saga->outcome);
    else if (saga->function == HANDLER_SAGA_REFUSED)
        buffer_append_string(detail(t), "refuses the cancellation");
    for (size_t i = 0; i < saga->ndeadlines; i++) {
        const struct handler_deadline *deadline = &saga->deadlines[i];

        if (deadline->name >= d->ndeadlines)
            continue;
        buffer_printf(detail(t), "%s deadline " TEXT_FORMAT,
                      deadline->cancelled ? "cancels" : "sets",
                      TEXT_ARGS(d->deadlines[deadline->name]));
    }
    if (saga->completed && saga->function != HANDLER_SAGA_END)
        buffer_append_string(detail(t), "completed");
}

static enum status run_saga(void *code, const struct handler_call *call,
                            size_t slot, struct handler_saga *saga,
                            struct failure *failure, struct diag *diag)
{
    const bool deadline = handler_saga_of_deadline(saga);
    struct traced t = begin(code, call, deadline);
    enum status status = handler_call_ops.saga(code, call, slot, saga, failure,
                                               diag);

    if (t.shown && status == STATUS_OK)
        describe_saga(&t, saga);
    return end(&t, deadline, status);
}

static void describe_decision(const struct handler_decision *decision,
                              struct buffer *line)
{
    if (decision->rejected || decision->invalid) {
        buffer_printf(line, "rejected: " TEXT_FORMAT,
                      TEXT_ARGS(decision->reason));
        return;
    }
    buffer_append_string(line, "accepted");
    for (size_t i = 0; i < decision->count; i++)
        buffer_printf(line, "%s" TEXT_FORMAT, i > 0 ? ", " : " with ",
                      TEXT_ARGS(decision->events[i].type));
    for (size_t i = 0; i < decision->ntyped; i++)
        buffer_printf(line, "%s" TEXT_FORMAT, i > 0 ? ", " : "; emits ",
                      TEXT_ARGS(decision->typed[i].type));
}

/* A command can run again on a newer state, so its id is the line's key. */
static enum status
run_command(void *code, const struct handler_call *call, size_t slot,
            const struct handler_command *command, struct arena *arena,
            struct handler_decision *decision, struct failure *failure)
{
    const struct dev_trace *trace = trace_of(code);
    const enum status status = handler_call_ops.command(
        code, call, slot, command, arena, decision, failure);
    struct buffer line = BUFFER_EMPTY;
    struct uuid block = call->message->id;
    char key[UUID_TEXT_LEN + 1];

    uuid_format(&block, key);
    if (call->declaration->by_tags)
        buffer_printf(&line, "decision %s", call->declaration->name);
    else
        buffer_printf(&line, "command %s " TEXT_FORMAT " " TEXT_FORMAT,
                      call->declaration->name, TEXT_ARGS(call->message->key),
                      TEXT_ARGS(command->name));
    if (is_host(trace) && uuid_parse(command->cause, &block)) {
        buffer_append_string(&line, ": ");
    } else {
        (void)dev_screen_begin(trace->screen, &block, "%s", line.data);
        buffer_clear(&line);
    }
    if (status == STATUS_OK) {
        describe_decision(decision, &line);
        (void)note(trace->screen, &block, key, &line);
    } else {
        buffer_append_string(&line, status == STATUS_FAILED ? failure->reason
                                                            : "failed");
        (void)dev_screen_note(trace->screen, &block, key, DEV_ERROR, line.data);
    }
    buffer_free(&line);
    return status;
}

static struct connector_result publish(void *screen, const char *publisher,
                                       const struct cloudevent *event,
                                       struct arena *arena)
{
    struct buffer line = BUFFER_EMPTY;
    const struct uuid none = {{0}};
    const struct uuid own = uuid_v5(&none, event->id);
    struct uuid cause;

    buffer_printf(&line, "published " TEXT_FORMAT " to %s ",
                  TEXT_ARGS(event->type), publisher);
    dev_screen_value(screen, event->payload, &line);
    if (!uuid_parse(event->causation_id, &cause) ||
        !note(screen, &cause, arena_string(arena, event->id), &line))
        (void)dev_screen_begin(screen, &own, "%s", line.data);
    buffer_free(&line);
    return (struct connector_result){.outcome = CONNECTOR_SENT};
}

void dev_trace_init(struct dev_trace *trace, struct dev_screen *screen)
{
    *trace = (struct dev_trace){
        .ops = handler_call_ops,
        .publisher = {.send = publish, .self = screen, .immediate = true},
        .screen = screen,
        .host = pthread_self(),
    };
    trace->ops.apply_state = apply_state;
    trace->ops.apply = apply;
    trace->ops.saga = run_saga;
    trace->ops.command = run_command;
}

static void note_emitted(struct dev_screen *screen, const struct message *event)
{
    struct buffer line = BUFFER_EMPTY;
    struct arena arena = ARENA_EMPTY;
    struct uuid cause;

    buffer_printf(&line, "emitted " TEXT_FORMAT, TEXT_ARGS(event->type));
    if (uuid_parse(outgoing_member(&arena, event->metadata, "causation_id"),
                   &cause))
        (void)note(screen, &cause, NULL, &line);
    arena_free(&arena);
    buffer_free(&line);
}

static enum status show_range(struct dev_screen *screen, struct db *db,
                              struct topic *topic,
                              const struct event_range *range,
                              struct diag *diag)
{
    const struct event_filter all = {.ntypes = 0};
    struct event_page page = {.count = 0};
    int64_t omitted = 0;
    enum status status = event_page_read(topic, db, &all, range, &page, diag);

    if (status == STATUS_OK && page.through < range->upto)
        status = event_page_count(topic, db, &all, page.through, range->upto,
                                  INT32_MAX, &omitted, diag);
    for (size_t i = 0; status == STATUS_OK && i < page.count; i++) {
        omitted += !dev_screen_begin_event(screen, topic_name(topic),
                                           &page.messages[i]);
        if (page.messages[i].sequence == MESSAGE_NO_SEQUENCE)
            note_emitted(screen, &page.messages[i]);
    }
    dev_screen_omit(screen, omitted);
    event_page_free(&page);
    return status;
}

enum status dev_trace_follow(struct dev_trace *trace, struct application *app,
                             bool skips, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < app->topics.count; i++) {
        struct topic *topic = app->topics.list[i];
        struct event_range range = {trace->after[i], 0, DEV_SCREEN_BLOCKS,
                                    PAGE_BYTES};

        status = topic_mark_poll(&app->topics, app->db, topic_name(topic),
                                 &range.upto, diag);
        if (status == STATUS_OK && !skips && range.upto > range.after)
            status = show_range(trace->screen, app->db, topic, &range, diag);
        if (status == STATUS_OK)
            trace->after[i] = range.upto;
    }
    return status;
}

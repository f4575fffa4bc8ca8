#include "ops/op_inbox.h"

#include "app/inboxes.h"
#include "app/optional_tables.h"
#include "app/tries.h"
#include "base/json_member.h"
#include "inbox/inbox_source.h"
#include "ops/op_list.h"
#include "ops/op_traces.h"
#include "schema/schema.h"

#include <inttypes.h>
#include <sodium.h>

#define PAGE_LETTERS 100
#define PAGE_BYTES   ((size_t)4 << 20)

/* clang-format off */
#define ID_PARAM(required_)                                                    \
    {.name = "id", .type = OP_UUID, .no_option = true,                         \
     .required = (required_), .doc = "the id of a dead letter"}
#define INBOX_PARAM                                                            \
    {.name = "inbox", .argument = "NAME",                                      \
     .doc = "only dead letters of this inbox"},                                \
    OP_PARAMS_SEARCH("the reason", "received")
/* clang-format on */

static const struct op_param list_params[] = {
    ID_PARAM(false), INBOX_PARAM,    OP_PARAM_LIMIT,
    OP_PARAM_CURSOR, OP_PARAM_COUNT, {.name = NULL},
};

static const struct op_param show_params[] = {ID_PARAM(true), {.name = NULL}};

static const struct op_param change_params[] = {
    ID_PARAM(false),
    INBOX_PARAM,
    {.name = "all", .type = OP_FLAG, .doc = "select all dead letters"},
    {.name = NULL},
};

static const struct op_param pause_params[] = {
    {.name = "inbox", .argument = "NAME", .required = true, .doc = "the inbox"},
    {.name = NULL},
};

struct walk {
    struct op_call *call;
    struct inbox_env env;
    struct inbox_letter_filter filter;
    struct op_inbox_result *result;
    struct arena *arena;
    int64_t total; /* set if the call asks for the count */
};

/* Starts a walk over the dead letters and reads its first page. */
static enum status begin(struct walk *w, struct op_call *call,
                         const char *inbox, size_t limit, struct diag *diag)
{
    bool exists = false;
    const char *after;
    enum status status = op_cursor_read(call, "u", &after, diag);

    *w = (struct walk){
        .call = call,
        .env = inboxes_env(call->context.app),
        .filter = {.inbox = inbox,
                   .id = op_text(call, "id"),
                   .search = op_search_of(call),
                   .after = op_cursor_id(after),
                   .limit = limit},
        .result = op_data(call, sizeof(*w->result)),
        .arena = &call->adopted,
    };
    if (status == STATUS_OK)
        status = schema_has_table(w->env.db, w->env.names, TABLE_INBOX_LETTERS,
                                  &exists, diag);
    if (status == STATUS_OK && exists)
        status = inbox_letter_list(&w->env, &w->filter, w->arena,
                                   &w->result->letters, diag);
    if (status == STATUS_OK && exists && op_flag(call, "count"))
        status = inbox_letter_total(&w->env, &w->filter, &w->total, diag);
    if (status != STATUS_OK || w->filter.id == NULL ||
        w->result->letters.count > 0)
        return status;
    call->missing = true;
    return diag_set(diag, STATUS_FAILED,
                    "there is no dead letter %s; moontide inbox lists them",
                    w->filter.id);
}

/* Writes a dead letter as a JSON object, without the closing brace. */
static void write_letter(struct buffer *out, const struct inbox_letter *letter)
{
    bool first = true;

    buffer_append_char(out, '{');
    json_member_id(out, &first, "id", &letter->id);
    json_member_string(out, &first, "inbox", letter->inbox);
    json_member_string(out, &first, "reason", letter->reason);
    json_member_int64(out, &first, "size", letter->size);
    json_member_time(out, &first, "received_at", letter->received_at);
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    struct walk w;
    enum status status = begin(&w, call, op_text(call, "inbox"),
                               (size_t)op_integer(call, "limit"), diag);
    const struct inbox_letters *letters = &w.result->letters;
    const char *last = NULL;

    if (status != STATUS_OK)
        return status;
    buffer_append_string(&call->json, "{\"dead_letters\":[");
    for (size_t i = 0; i < letters->count; i++) {
        write_letter(&call->json, &letters->items[i]);
        buffer_append_string(&call->json, i + 1 < letters->count ? "}," : "}");
    }
    buffer_printf(&call->json, "],\"more\":%s}",
                  letters->more ? "true" : "false");
    if (op_flag(call, "count"))
        op_total_write(call, w.total);
    if (letters->more)
        last = op_cursor_from_id(call,
                                 &letters->items[letters->count - 1].arrival);
    op_cursor_write(call, letters->more ? &last : NULL, 1);
    return STATUS_OK;
}

static void write_bytes(struct op_call *call, bool first, const char *key,
                        struct text bytes)
{
    const int variant = sodium_base64_VARIANT_ORIGINAL;
    size_t size = sodium_base64_encoded_len(bytes.len, variant);

    if (text_utf8_valid(bytes))
        json_member_text(&call->json, &first, key, bytes);
    else
        buffer_printf(&call->json, "%s\"%s_base64\":\"%s\"", first ? "" : ",",
                      key,
                      sodium_bin2base64(arena_alloc(&call->arena, size), size,
                                        (const unsigned char *)bytes.data,
                                        bytes.len, variant));
}

static enum status add_trace(struct op_call *call, struct inbox_letter *letter,
                             struct diag *diag)
{
    struct failed_row row = {.id = letter->id, .reason = letter->reason};
    enum status status = op_traces_read(call, TRACE_OF_INBOX_LETTER, &row, 1,
                                        diag);

    letter->trace = row.trace;
    return status;
}

static enum status run_show(struct op_call *call, struct diag *diag)
{
    struct walk w;
    enum status status = begin(&w, call, NULL, 1, diag);
    struct wire_message *message = &w.result->message;

    if (status == STATUS_OK)
        status = inbox_letter_read(&w.env, w.result->letters.items, w.arena,
                                   message, diag);
    if (status == STATUS_OK)
        status = add_trace(call, w.result->letters.items, diag);
    if (status != STATUS_OK)
        return status;
    write_letter(&call->json, w.result->letters.items);
    json_member_string(&call->json, &(bool){false}, "stack_trace",
                       w.result->letters.items->trace);
    write_bytes(call, false, "position", message->position);
    write_bytes(call, false, "key", message->key);
    write_bytes(call, false, "body", message->body);
    buffer_printf(&call->json, ",\"gap\":%s,\"tombstone\":%s",
                  message->gap.data != NULL ? "true" : "false",
                  message->tombstone ? "true" : "false");
    buffer_append_string(&call->json, ",\"headers\":[");
    for (size_t i = 0; i < message->header_count; i++) {
        buffer_append_string(&call->json, i > 0 ? ",{" : "{");
        write_bytes(call, true, "name", message->headers[i].name);
        write_bytes(call, false, "value", message->headers[i].value);
        buffer_append_char(&call->json, '}');
    }
    buffer_append_string(&call->json, "]}");
    return STATUS_OK;
}

static enum status check_change(struct op_call *call, struct diag *diag)
{
    const struct search search = op_search_of(call);
    bool one = op_text(call, "id") != NULL;

    if (one && op_flag(call, "all"))
        return diag_set(diag, STATUS_USAGE,
                        "--all and an id cannot be combined");
    if (one || op_flag(call, "all") || op_text(call, "inbox") != NULL ||
        search_narrows(&search))
        return op_search_check(call, diag);
    return diag_set(diag, STATUS_USAGE,
                    "specify which dead letters: an id, --inbox or --all");
}

/* Retries the leading letters of the page that belong to one inbox. */
static enum status retry_page(struct walk *w, struct diag *diag)
{
    struct application *app = w->call->context.app;
    const struct inbox_letters *page = &w->result->letters;
    struct wire_message messages[PAGE_LETTERS];
    struct uuid ids[PAGE_LETTERS];
    struct inbox_batch batch = {
        .inbox = inbox_declaration_find(script_inboxes(app->script),
                                        page->items[0].inbox),
        .messages = messages,
        .retried = ids,
        .arena = w->arena,
    };
    enum status status = STATUS_OK;

    if (batch.inbox == NULL)
        return diag_set(diag, STATUS_FAILED,
                        "inbox '%s' is not declared; declare it, delete its "
                        "dead letters, or select another one with --inbox",
                        page->items[0].inbox);
    for (size_t i = 0; i < page->count && w->arena->used < PAGE_BYTES &&
                       strcmp(page->items[i].inbox, batch.inbox->name) == 0;
         i++) {
        status = inbox_letter_read(&w->env, &page->items[i], w->arena,
                                   &messages[i], diag);
        if (status != STATUS_OK || messages[i].body.data == NULL)
            break;
        ids[batch.count++] = page->items[i].id;
    }
    w->filter.after = page->items[0].arrival;
    if (status == STATUS_OK && batch.count > 0)
        status = inboxes_accept(app, &batch, diag);
    for (size_t i = 0; status == STATUS_OK && i < batch.taken; i++) {
        w->filter.after = page->items[i].arrival;
        if (batch.items[i].outcome == INBOX_REFUSED)
            w->result->refused++;
        else
            w->result->changed++;
    }
    return status;
}

static enum status delete_once(void *arg, struct diag *diag)
{
    const struct walk *w = arg;
    const struct inbox_letters *page = &w->result->letters;
    enum status status = db_begin(w->env.db, diag);

    for (size_t i = 0; status == STATUS_OK && i < page->count; i++)
        status = inbox_letter_delete(&w->env, page->items[i].id, diag);
    if (status == STATUS_OK)
        return db_commit(w->env.db, NULL, diag);
    db_rollback(w->env.db);
    return status;
}

static enum status delete_page(struct walk *w, struct diag *diag)
{
    const struct inbox_letters *page = &w->result->letters;

    w->filter.after = page->items[page->count - 1].arrival;
    w->result->changed += (int64_t)page->count;
    return tries_run(w->env.db, delete_once, w, diag);
}

static enum status change(struct op_call *call,
                          enum status (*step)(struct walk *, struct diag *),
                          struct diag *diag)
{
    struct walk w;
    enum status status = begin(&w, call, op_text(call, "inbox"), PAGE_LETTERS,
                               diag);

    while (status == STATUS_OK && w.result->letters.count > 0) {
        if (call->context.stop != NULL && *call->context.stop)
            return diag_set(diag, STATUS_STOPPED,
                            "stopped after %" PRId64 " dead letters",
                            w.result->changed);
        status = step(&w, diag);
        arena_reset(w.arena);
        if (status == STATUS_OK)
            status = inbox_letter_list(&w.env, &w.filter, w.arena,
                                       &w.result->letters, diag);
    }
    buffer_printf(&call->json, "{\"changed\":%" PRId64, w.result->changed);
    if (step == retry_page)
        buffer_printf(&call->json, ",\"refused\":%" PRId64, w.result->refused);
    buffer_append_char(&call->json, '}');
    return status;
}

static enum status run_retry(struct op_call *call, struct diag *diag)
{
    struct application *app = call->context.app;
    enum status status = STATUS_OK;

    /* A subcommand has not prepared the tables of the scripts. */
    if (!app->has_failure_traces)
        status = optional_tables_try(app, TABLE_BIT(TABLE_FAILURE_TRACES),
                                     &app->has_failure_traces, diag);
    return status == STATUS_OK ? change(call, retry_page, diag) : status;
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    return change(call, delete_page, diag);
}

static enum status set_paused(struct op_call *call, bool paused,
                              struct diag *diag)
{
    struct application *app = call->context.app;
    const struct inbox_env env = inboxes_env(app);
    const char *name = op_text(call, "inbox");
    struct op_inbox_result *result = op_data(call, sizeof(*result));
    struct inbox_source source;
    int64_t now_us = 0;
    enum status status;

    call->missing = app->script != NULL &&
                    inbox_declaration_find(script_inboxes(app->script), name) ==
                        NULL;
    if (call->missing)
        return diag_set(
            diag, STATUS_USAGE,
            "no inbox is called '%.255s'; `moontide status` lists them", name);
    status = optional_tables_require(app, INBOX_SOURCE_TABLES, diag);
    if (status == STATUS_OK)
        status = inbox_source_read(&env, name, &source, diag);
    if (status == STATUS_OK && paused)
        status = application_clock(app, &now_us, diag);
    if (status != STATUS_OK)
        return status;
    result->changed = (source.paused_at != 0) != paused;
    buffer_printf(&call->json, "{\"changed\":%" PRId64 "}", result->changed);
    return result->changed ? inbox_source_pause(&env, name, now_us, diag)
                           : STATUS_OK;
}

static enum status run_pause(struct op_call *call, struct diag *diag)
{
    return set_paused(call, true, diag);
}

static enum status run_resume(struct op_call *call, struct diag *diag)
{
    return set_paused(call, false, diag);
}

const struct op op_inbox[] = {
    {.name = "inbox.list",
     .doc = "List the dead letters of inboxes in order of arrival",
     .params = list_params,
     .check = op_search_check,
     .run = run_list},
    {.name = "inbox.show",
     .doc = "Show an inbox dead letter with its headers and body",
     .params = show_params,
     .run = run_show},
    {.name = "inbox.retry",
     .doc = "Pass dead letters through their inbox again",
     .params = change_params,
     .needs = OP_WRITES | OP_SCRIPTS | OP_STOPPABLE,
     .check = check_change,
     .run = run_retry},
    {.name = "inbox.delete",
     .doc = "Delete inbox dead letters",
     .params = change_params,
     .needs = OP_WRITES | OP_STOPPABLE,
     .check = check_change,
     .run = run_delete},
    {.name = "inbox.pause",
     .doc = "Stop receiving into an inbox",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_pause},
    {.name = "inbox.resume",
     .doc = "Continue receiving into an inbox",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_resume},
    {.name = NULL},
};

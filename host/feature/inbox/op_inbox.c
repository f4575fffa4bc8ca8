/* Operations on inboxes and their dead letters. */
#include "app/first_names.h"
#include "app/ops/op_subject.h"
#include "app/ops/ops.h"
#include "app/tries.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "feature/inbox/inbox_letter.h"
#include "feature/inbox/inbox_source.h"
#include "feature/inbox/inboxes.h"

#include <inttypes.h>
#include <sodium.h>

/* clang-format off */
#define ID_PARAM(required_)                                                    \
    {.name = "id", .type = OP_UUID, .no_option = true, .role = OP_FILTER_ONE,  \
     OP_INTO(struct inbox_letter_filter, id),                                  \
     .required = (required_), .doc = "the id of a dead letter"}
#define INBOX_PARAM                                                            \
    {.name = "inbox", .argument = "NAME", .role = OP_FILTER,                   \
     OP_INTO(struct inbox_letter_filter, inbox),                               \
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
    OP_PARAMS_ACTION("select all dead letters"),
    {.name = NULL},
};

static const struct op_param pause_params[] = {
    {.name = "inbox", .argument = "NAME", .required = true, .doc = "the inbox"},
    {.name = NULL},
};

/* --- results -------------------------------------------------------------- */

struct shown {
    struct inbox_letter letter;
    struct wire_message message;
};

struct counts {
    int64_t changed; /* first, so that op_changed describes it too */
    int64_t refused;
};

static void letter_members(struct result *r, const void *value)
{
    const struct inbox_letter *letter = value;

    result_id(r, "id", &letter->id);
    result_string(r, "inbox", letter->inbox);
    result_string(r, "reason", letter->reason);
    result_integer(r, "size", letter->size);
    result_time(r, "received_at", letter->received_at);
}

/* Bytes that are not UTF-8 are written under the second key. */
static void bytes_member(struct result *r, const char *key,
                         const char *base64_key, struct text bytes)
{
    const int variant = sodium_base64_VARIANT_ORIGINAL;
    const size_t size = sodium_base64_encoded_len(bytes.len, variant);
    const bool is_text = text_utf8_valid(bytes);
    char *encoded = is_text
                        ? NULL
                        : sodium_bin2base64(mem_alloc(size), size,
                                            (const unsigned char *)bytes.data,
                                            bytes.len, variant);

    if (result_if(r, is_text))
        result_text(r, key, bytes);
    result_string(r, base64_key, encoded);
    mem_free(encoded);
}

static void header_members(struct result *r, const void *value)
{
    const struct wire_header *header = value;

    bytes_member(r, "name?", "name_base64?", header->name);
    bytes_member(r, "value?|null", "value_base64?", header->value);
}

static const struct result_type header_type = RESULT(NULL, struct wire_header,
                                                     header_members);

static void shown_members(struct result *r, const void *value)
{
    const struct shown *shown = value;
    const struct wire_message *message = &shown->message;

    letter_members(r, &shown->letter);
    result_string(r, "stack_trace|null", shown->letter.trace);
    bytes_member(r, "position?|null", "position_base64?", message->position);
    bytes_member(r, "key?|null", "key_base64?", message->key);
    bytes_member(r, "body?|null", "body_base64?", message->body);
    result_bool(r, "gap", message->gap.data != NULL);
    result_bool(r, "tombstone", message->tombstone);
    result_list(r, "headers", &header_type, message->headers,
                message->header_count);
}

static void retried_members(struct result *r, const void *value)
{
    const struct counts *counts = value;

    result_integer(r, "changed", counts->changed);
    result_integer(r, "refused", counts->refused);
    op_dry_run_members(r);
}

static const struct result_type letter_type = RESULT(NULL, struct inbox_letter,
                                                     letter_members);
static const struct result_type shown_type = RESULT(NULL, struct shown,
                                                    shown_members);
static const struct result_type retried_type = RESULT(NULL, struct counts,
                                                      retried_members);

/* --- reading -------------------------------------------------------------- */

static struct inbox_letter_filter filter_of(const struct op_call *call,
                                            size_t limit)
{
    struct inbox_letter_filter filter = {.search = op_search_of(call),
                                         .limit = limit};

    op_filters_read(call, &filter);
    filter.inbox = first_names_stored(call->context.app->script,
                                      FIRST_NAME_INBOX, filter.inbox);
    return filter;
}

/* Replaces the stored names of inboxes with the declared ones. */
static enum status list_letters(const struct op_call *call,
                                const struct inbox_letter_filter *filter,
                                struct arena *arena,
                                struct inbox_letters *letters,
                                struct diag *diag)
{
    struct application *app = call->context.app;
    const struct inbox_env env = inboxes_env(app);
    enum status status = inbox_letter_list(&env, filter, arena, letters, diag);

    for (size_t i = 0;
         status == STATUS_OK && app->script != NULL && i < letters->count;
         i++) {
        const struct inbox_declaration *inbox = inbox_declaration_stored(
            script_inboxes(app->script), letters->items[i].inbox);

        if (inbox != NULL)
            letters->items[i].inbox = inbox->name;
    }
    return status;
}

static enum status read_letters(struct op_call *call, struct op_page *page,
                                struct diag *diag)
{
    const struct inbox_env env = inboxes_env(call->context.app);
    struct inbox_letter_filter filter = filter_of(call, page->limit);
    struct inbox_letters letters = {.count = 0};
    int64_t total = 0;
    enum status status;

    filter.after = op_cursor_id(page->after[0]);
    status = list_letters(call, &filter, &call->arena, &letters, diag);
    if (status == STATUS_OK && page->counts)
        status = inbox_letter_total(&env, &filter, &total, diag);
    op_page_fill(page, letters.items, letters.count, letters.more, total);
    if (status != STATUS_OK || filter.id == NULL || letters.count > 0)
        return status;
    call->missing = true;
    return diag_set(diag, STATUS_FAILED,
                    "there is no dead letter %s; moontide inbox lists them",
                    filter.id);
}

static const char *id_of(struct op_call *call, const void *row)
{
    return op_cursor_from_id(call, &((const struct inbox_letter *)row)->id);
}

static void position_of(struct op_call *call, const void *row,
                        const char **parts)
{
    parts[0] = op_cursor_from_id(call,
                                 &((const struct inbox_letter *)row)->arrival);
}

static const struct op_subject subject = {
    .member = "dead_letters",
    .row = &letter_type,
    .read = read_letters,
    .order = "u",
    .position = position_of,
    .id = id_of,
    .one = "an id",
    .which = "dead letters: an id, --inbox or --all",
};
static const struct result_type page_type = OP_PAGE(NULL, subject);

static enum status run_show(struct op_call *call, struct diag *diag)
{
    const struct inbox_env env = inboxes_env(call->context.app);
    struct shown *shown = op_data(call, sizeof(*shown));
    struct op_page page = {.limit = 1};
    enum status status = read_letters(call, &page, diag);

    if (status != STATUS_OK)
        return status;
    shown->letter = *(const struct inbox_letter *)page.rows;
    return inbox_letter_read(&env, &shown->letter, &call->arena,
                             &shown->message, diag);
}

/* --- changing ------------------------------------------------------------- */

struct walk {
    struct op_call *call;
    struct inbox_env env;
    struct inbox_letter_filter filter;
    struct inbox_letters page; /* the selected letters; never empty in a step */
    struct counts *result;
    struct arena *arena;
};

/* Reports the first letters of the page in a dry run. */
static enum status report(struct walk *w, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const struct inbox_letter *letter = &w->page.items[i];
        char id[UUID_TEXT_LEN + 1];

        uuid_format(&letter->id, id);
        w->result->changed += selection_takes(&w->call->env.selection,
                                              text_of(id), letter);
        w->filter.after = letter->arrival;
    }
    return STATUS_OK;
}

/* Retries the leading letters of the page that belong to one inbox. */
static enum status retry_page(struct walk *w, struct diag *diag)
{
    struct application *app = w->call->context.app;
    const struct inbox_letters *page = &w->page;
    struct wire_message messages[SIZE_DEFAULT(INBOX_PAGE_LETTERS)];
    struct uuid ids[SIZE_DEFAULT(INBOX_PAGE_LETTERS)];
    struct inbox_batch batch = {
        .inbox = inbox_declaration_find(script_inboxes(app->script),
                                        page->items[0].inbox),
        .messages = messages,
        .retried = ids,
        .arena = w->arena,
    };
    enum status status = STATUS_OK;

    if (batch.inbox == NULL ||
        strcmp(batch.inbox->name, page->items[0].inbox) != 0)
        return diag_set(diag, STATUS_FAILED,
                        "inbox '%s' is not declared; declare it, delete its "
                        "dead letters, or select another one with --inbox",
                        page->items[0].inbox);
    /* The list is in the same arena, and must not crowd out the first letter.
     */
    for (size_t i = 0; i < page->count &&
                       (i == 0 || w->arena->used < SIZE(INBOX_PAGE_BYTES)) &&
                       strcmp(page->items[i].inbox, batch.inbox->name) == 0;
         i++) {
        status = inbox_letter_read(&w->env, &page->items[i], w->arena,
                                   &messages[i], diag);
        if (status != STATUS_OK || messages[i].body.data == NULL)
            break;
        ids[batch.count++] = page->items[i].id;
    }
    w->filter.after = page->items[0].arrival;
    if (status == STATUS_OK && w->call->env.selection.dry_run)
        return report(w, batch.count);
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
    const struct inbox_letters *page = &w->page;
    enum status status = db_begin(w->env.db, diag);

    for (size_t i = 0; status == STATUS_OK && i < page->count; i++)
        status = inbox_letter_delete(&w->env, page->items[i].id, diag);
    return db_end(w->env.db, status, diag);
}

static enum status delete_page(struct walk *w, struct diag *diag)
{
    const struct inbox_letters *page = &w->page;

    if (w->call->env.selection.dry_run)
        return report(w, page->count);
    w->filter.after = page->items[page->count - 1].arrival;
    w->result->changed += (int64_t)page->count;
    return tries_run(w->env.db, delete_once, w, diag);
}

/* Reads pages until one has a selected letter, or none is left. */
static enum status next_page(struct walk *w, struct diag *diag)
{
    for (;;) {
        size_t kept = 0;
        enum status status;

        arena_reset(w->arena);
        status = list_letters(w->call, &w->filter, w->arena, &w->page, diag);
        if (status != STATUS_OK || w->page.count == 0)
            return status;
        for (size_t i = 0; i < w->page.count; i++) {
            char id[UUID_TEXT_LEN + 1];

            uuid_format(&w->page.items[i].id, id);
            if (selection_includes(&w->call->env.selection, text_of(id)))
                w->page.items[kept++] = w->page.items[i];
        }
        if (kept > 0) {
            w->page.count = kept;
            return STATUS_OK;
        }
        w->filter.after = w->page.items[w->page.count - 1].arrival;
    }
}

static enum status change(struct op_call *call,
                          enum status (*step)(struct walk *, struct diag *),
                          struct diag *diag)
{
    struct walk w = {
        .call = call,
        .env = inboxes_env(call->context.app),
        .filter = filter_of(call, SIZE(INBOX_PAGE_LETTERS)),
        .result = op_data(call, sizeof(*w.result)),
        .arena = &call->adopted,
    };
    struct op_page first = {.limit = 1};
    enum status status = op_select(call, &letter_type, diag);

    if (status == STATUS_OK)
        status = read_letters(call, &first, diag);
    while (status == STATUS_OK && first.count > 0 &&
           !selection_is_done(&call->env.selection,
                              w.result->changed + w.result->refused)) {
        status = next_page(&w, diag);
        if (status != STATUS_OK || w.page.count == 0)
            break;
        if (call->context.stop != NULL && *call->context.stop)
            return diag_set(diag, STATUS_STOPPED,
                            "stopped after %" PRId64 " dead letters",
                            w.result->changed);
        status = step(&w, diag);
    }
    return status;
}

static enum status run_retry(struct op_call *call, struct diag *diag)
{
    return change(call, retry_page, diag);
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
    const struct inbox_declaration *inbox = app->script != NULL
                                                ? inbox_declaration_find(
                                                      script_inboxes(
                                                          app->script),
                                                      name)
                                                : NULL;
    int64_t *changed = op_data(call, sizeof(*changed));
    struct inbox_source source;
    int64_t now_us = 0;
    enum status status;

    call->missing = app->script != NULL && inbox == NULL;
    if (call->missing)
        return diag_set(
            diag, STATUS_USAGE,
            "no inbox is called '%.255s'; `moontide status` lists them", name);
    if (inbox != NULL)
        name = inbox->stored_as;
    status = inbox_source_read(&env, name, &source, diag);
    if (status == STATUS_OK && paused)
        status = application_clock(app, &now_us, diag);
    if (status != STATUS_OK)
        return status;
    *changed = (source.paused_at != 0) != paused;
    return *changed ? inbox_source_pause(&env, name, now_us, diag) : STATUS_OK;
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
     .needs = OP_DECLARATIONS,
     .check = op_search_check,
     .run = op_list,
     .result = &page_type,
     .subject = &subject},
    {.name = "inbox.show",
     .doc = "Show an inbox dead letter with its headers and body",
     .params = show_params,
     .needs = OP_DECLARATIONS,
     .run = run_show,
     .result = &shown_type},
    {.name = "inbox.retry",
     .doc = "Pass dead letters through their inbox again",
     .params = change_params,
     .needs = OP_WRITES | OP_SCRIPTS | OP_STOPPABLE,
     .check = op_selection_check,
     .run = run_retry,
     .result = &retried_type,
     .subject = &subject},
    {.name = "inbox.delete",
     .doc = "Delete inbox dead letters",
     .params = change_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = op_selection_check,
     .run = run_delete,
     .result = &op_changed,
     .subject = &subject},
    {.name = "inbox.pause",
     .doc = "Stop receiving into an inbox",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_pause,
     .result = &op_changed},
    {.name = "inbox.resume",
     .doc = "Continue receiving into an inbox",
     .params = pause_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_resume,
     .result = &op_changed},
    {.name = NULL},
};

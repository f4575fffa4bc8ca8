#include "app/ops/op_subject.h"

#include <assert.h>

#include "base/json.h"

/* --- lists ---------------------------------------------------------------- */

void op_page_fill(struct op_page *page, const void *rows, size_t count,
                  bool more, int64_t total)
{
    page->rows = rows;
    page->count = count;
    page->more = more;
    page->total = total;
}

static enum status list(struct op_call *call, bool details, struct diag *diag)
{
    const struct op_subject *subject = call->op->subject;
    struct op_page *page = op_data(call, sizeof(*page));
    const int64_t limit = op_integer(call, "limit");
    const char *parts[OP_CURSOR_PARTS];
    enum status status = op_cursor_read(call, subject->order, page->after,
                                        diag);

    page->limit = limit > 0 ? (size_t)limit : 1;
    page->details = call->details = details;
    page->counts = op_flag(call, "count");
    if (status == STATUS_OK)
        status = subject->read(call, page, diag);
    if (status != STATUS_OK || !page->more)
        return status;
    subject->position(
        call, (const char *)page->rows + (page->count - 1) * subject->row->size,
        parts);
    page->cursor = op_cursor_text(call, parts, strlen(subject->order));
    return STATUS_OK;
}

enum status op_list(struct op_call *call, struct diag *diag)
{
    return list(call, op_flag(call, "payloads"), diag);
}

enum status op_show(struct op_call *call, struct diag *diag)
{
    enum status status = list(call, true, diag);
    const struct op_page *page = call->data;

    call->missing = status == STATUS_OK && page->count == 0;
    return status;
}

void op_page_members(struct result *r, const void *value)
{
    const struct op_subject *subject = r->type->arg;
    const struct op_page *page = value;

    result_list(r, subject->member, subject->row, page->rows, page->count);
    if (subject->total == OP_TOTAL_ALWAYS)
        result_integer(r, "total", page->total);
    else
        result_bool(r, "more", page->more);
    if (subject->total == OP_TOTAL_ON_REQUEST && result_if(r, page->counts))
        result_integer(r, "total?", page->total);
    result_string(r, "cursor|null", page->cursor);
}

/* --- filters -------------------------------------------------------------- */

void op_filters_read(const struct op_call *call, void *filter)
{
    for (const struct op_param *p = call->op->params; p->name != NULL; p++) {
        const char *text = p->member != 0 ? op_text(call, p->name) : NULL;

        if (text != NULL)
            memcpy((char *)filter + p->member - 1, &text, sizeof(text));
    }
}

static bool has_role(const struct op_call *call, enum op_role role)
{
    for (const struct op_param *p = call->op->params; p->name != NULL; p++)
        if (p->role == role && op_given(call, p->name))
            return true;
    return false;
}

enum status op_filters_check(struct op_call *call, struct diag *diag)
{
    if (op_flag(call, "all") && has_role(call, OP_FILTER_ONE))
        return diag_set(diag, STATUS_USAGE, "--all and %s cannot be combined",
                        call->op->subject->one);
    if (op_flag(call, "ids_only") && !op_flag(call, "dry_run"))
        return diag_set(diag, STATUS_USAGE, "--ids-only requires --dry-run");
    return op_search_check(call, diag);
}

enum status op_selection_check(struct op_call *call, struct diag *diag)
{
    if (op_flag(call, "all") || has_role(call, OP_FILTER_ONE) ||
        has_role(call, OP_FILTER))
        return op_filters_check(call, diag);
    return diag_set(diag, STATUS_USAGE, "specify which %s",
                    call->op->subject->which);
}

/* --- actions -------------------------------------------------------------- */

static void report(void *arg, struct text id, const void *row)
{
    struct op_call *call = arg;

    if (call->reported.len > 0)
        buffer_append_string(&call->reported, ",\n");
    if (call->reported_type == NULL)
        json_write_string(&call->reported, id);
    else
        result_write(&(struct result){.out = &call->reported, .context = call},
                     call->reported_type, row);
}

/* Narrows the selection to the page that `list` would print. */
static enum status select_page(struct op_call *call, struct diag *diag)
{
    const struct op_subject *subject = call->op->subject;
    struct op_page page = {.limit = (size_t)op_integer(call, "limit")};
    struct map listed = MAP_EMPTY;
    enum status status = subject->read(call, &page, diag);
    bool added;

    for (size_t i = 0; status == STATUS_OK && i < page.count; i++) {
        const struct text id = text_of(subject->id(
            call, (const char *)page.rows + i * subject->row->size));

        if (selection_includes(&call->env.selection, id))
            map_put(&listed, id, 0, &added);
    }
    map_free(&call->selected);
    call->selected = listed;
    call->env.selection.ids = &call->selected;
    return status;
}

enum status op_select(struct op_call *call, const struct result_type *reported,
                      struct diag *diag)
{
    struct text *ids = NULL;
    size_t count = 0;
    bool added;

    op_texts(call, "ids", &ids, &count);
    for (size_t i = 0; i < count; i++)
        map_put(&call->selected, ids[i], 0, &added);
    call->reported_type = op_flag(call, "ids_only") ? NULL : reported;
    call->env.selection = (struct row_selection){
        .dry_run = op_flag(call, "dry_run"),
        .ids = op_given(call, "ids") ? &call->selected : NULL,
        .report = report,
        .arg = call,
    };
    return op_given(call, "limit") ? select_page(call, diag) : STATUS_OK;
}

static void reported_member(struct result *r, const char *key,
                            const char *shape, bool of_rows)
{
    const struct op_call *call = r->context;

    if (!result_member(r, key, shape,
                       call == NULL ||
                           (call->reported_type != NULL) != of_rows))
        return;
    assert(call != NULL);
    buffer_append_char(r->out, '[');
    buffer_append_text(r->out, buffer_text(&call->reported));
    buffer_append_char(r->out, ']');
}

void op_dry_run_members(struct result *r)
{
    const struct op_call *call = r->context;

    if (!result_if(r, call != NULL && call->env.selection.dry_run))
        return;
    result_bool(r, "dry_run?", true);
    reported_member(r, "rows?", "[\"object\"]", true);
    reported_member(r, "ids?", "[\"string\"]", false);
}

static void changed_members(struct result *r, const void *changed)
{
    result_integer(r, "changed", *(const int64_t *)changed);
    op_dry_run_members(r);
}

const struct result_type op_changed = {
    .name = "Changed", .size = sizeof(int64_t), .members = changed_members};

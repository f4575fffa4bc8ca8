#include "app/ops/read/op_read_models.h"

#include "app/ops/read/live_fields.h"
#include "app/ops/read/read_where.h"
#include "base/json.h"
#include "base/sizes.h"

#include <errno.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdlib.h>

#define NAMES_MAX 64 /* projections named in a suggestion */
#define BASE64    sodium_base64_VARIANT_URLSAFE_NO_PADDING

static const struct op_param params[] = {
    {.name = "where",
     .argument = "F=V",
     .repeated = true,
     .doc = "compare a field or key with =, !=, <, <=, >, >=, ^= (a prefix) or "
            "'F in A,B'; F= and F=null match absent values"},
    {.name = "order",
     .argument = "F",
     .doc = "order by a field or by key; F:desc or -F for descending"},
    {.name = "limit",
     .type = OP_INTEGER,
     .argument = "N",
     .min = 1,
     .max = INT64_MAX,
     .fallback = 100,
     .doc = "at most N read models"},
    {.name = "cursor",
     .no_option = true,
     .doc = "the cursor of the previous page"},
    {.name = "count", .type = OP_FLAG, .doc = "count all matches"},
    OP_PARAM_REQUIRED("projection", "the name of the projection"),
    {.name = "key", .no_option = true, .doc = "the key of a read model"},
    {.name = "wait",
     .argument = "POSITION",
     .doc = "wait until this position is applied: event-store:42, or 42"},
    OP_READ_WAIT_PARAMS,
    {.name = NULL},
};

static const struct op_param wait_params[] = {
    OP_PARAM_REQUIRED("projection", "the name of a keyed or SQL projection"),
    OP_PARAM_REQUIRED("position", "the position: event-store:42, or 42"),
    {.name = "key", .doc = "wait only for the messages of this key"},
    OP_READ_WAIT_PARAMS,
    {.name = NULL},
};

#define SHOW_PARAMS (params + 5)

enum status op_read_projection(const struct script *script, const char *name,
                               const struct declaration **found,
                               struct diag *diag)
{
    const char *names[NAMES_MAX + 1];
    const char *near;
    size_t nnames = 0;
    size_t count = 0;
    const struct declaration *declarations = script_declarations(script,
                                                                 &count);

    for (size_t i = 0; i < count; i++) {
        if (strcmp(declarations[i].name, name) == 0) {
            *found = &declarations[i];
            return STATUS_OK;
        }
        if (nnames < NAMES_MAX)
            names[nnames++] = declarations[i].name;
    }
    names[nnames] = NULL;
    near = text_nearest(name, names);
    return diag_set(diag, STATUS_USAGE,
                    "no projection is called '%.200s'%s%s%s; moontide check "
                    "lists them",
                    name, near != NULL ? "; did you mean '" : "",
                    near != NULL ? near : "", near != NULL ? "'?" : "");
}

const char *op_read_current_name(const struct script *script, const char *name)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    const char *current = name;

    for (const struct declaration *d = list; d < list + count; d++) {
        if (strcmp(d->name, name) == 0)
            return name;
        for (size_t i = 0; i < d->nrenamed_from; i++)
            if (text_equal(d->renamed_from[i], text_of(name)))
                current = d->name;
    }
    return current;
}

/* Converts the sort order "FIELD:desc" to "-FIELD", and "FIELD:asc" to
 * "FIELD". */
static const char *parse_order(const char *given, struct buffer *out)
{
    size_t len;

    if (given == NULL)
        return "key";
    len = strlen(given);
    if (len > 5 && strcmp(given + len - 5, ":desc") == 0) {
        buffer_append_char(out, '-');
        len -= 5;
    } else if (len > 4 && strcmp(given + len - 4, ":asc") == 0) {
        len -= 4;
    }
    buffer_append(out, given, len);
    return out->data;
}

enum status op_read_parse_wait(struct op_call *call, const char *name,
                               struct read_chain *wait, struct diag *diag)
{
    const char *given = op_text(call, name);
    const char *colon = strrchr(given, ':');
    const char *digits = colon != NULL ? colon + 1 : given;
    char *end;

    wait->arena = &call->arena;
    wait->past_dead_letters = op_flag(call, "past_dead_letters");
    if (colon != NULL)
        wait->topic = (struct text){given, (size_t)(colon - given)};
    errno = 0;
    wait->position = strtoll(digits, &end, 10);
    if (digits[0] >= '0' && digits[0] <= '9' && *end == '\0' && errno == 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_USAGE,
                    "--%s takes a position like event-store:42, not '%.100s'",
                    name, given);
}

/* A cursor has up to three parts, separated by NUL: the sort order, the last
 * key, and that row's value in the sort field, if it has one. */
static enum status parse_cursor(const char *given, struct arena *arena,
                                struct read_model_request *request,
                                struct diag *diag)
{
    size_t size = strlen(given), len;
    char *bytes = arena_alloc_zero(arena, size + 1);
    const char *end;

    if (sodium_base642bin((unsigned char *)bytes, size, given, size, NULL, &len,
                          NULL, BASE64) != 0 ||
        !text_utf8_valid((struct text){bytes, len}) || strlen(bytes) >= len ||
        strcmp(bytes, request->order) != 0)
        return diag_set(diag, STATUS_USAGE,
                        "the cursor is invalid, or belongs to another order");
    request->after_key = bytes + strlen(bytes) + 1;
    end = request->after_key + strlen(request->after_key);
    request->after_value = end < bytes + len ? end + 1 : NULL;
    return STATUS_OK;
}

static void make_cursor(struct buffer *out, const char *order, struct text key,
                        struct text state)
{
    struct json_value value = json_first(state);
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct text name;

    buffer_append(out, order, strlen(order) + 1);
    buffer_append_text(out, key);
    order += order[0] == '-';
    if (value.kind != JSON_OBJECT || strcmp(order, "key") == 0)
        return;
    members = json_members_of(value);
    while (json_members_next(&members, &scratch, &name, &value)) {
        if (!text_equal(name, text_of(order)) || value.kind == JSON_NULL)
            continue;
        buffer_append_char(out, '\0');
        if (value.kind == JSON_STRING)
            json_decode_string(value, out);
        else
            buffer_append_text(out, value.raw);
    }
    buffer_free(&scratch);
}

static enum status check_list(struct op_call *call, struct diag *diag)
{
    struct op_read *read = op_data(call, sizeof(*read));
    struct read_model_request *request = &read->request;
    struct read_model_where *where = arena_alloc(&call->arena,
                                                 call->nargs * sizeof(*where));
    struct buffer order = BUFFER_EMPTY;
    const char *given = parse_order(op_text(call, "order"), &order);
    enum status status = STATUS_OK;

    request->key = op_text(call, "key");
    request->limit = op_integer(call, "limit");
    request->where = where;
    request->order = arena_string(&call->arena, text_of(given));
    buffer_free(&order);
    while (status == STATUS_OK &&
           (given = op_text_at(call, "where", request->nwhere)) != NULL)
        status = read_where_parse(given, &call->arena,
                                  &where[request->nwhere++], diag);
    if (status == STATUS_OK && (given = op_text(call, "cursor")) != NULL)
        status = parse_cursor(given, &call->arena, request, diag);
    if (status == STATUS_OK && op_given(call, "wait"))
        status = op_read_parse_wait(call, "wait", &read->wait, diag);
    return status;
}

static enum status check_show(struct op_call *call, struct diag *diag)
{
    if (op_text(call, "key") == NULL)
        return diag_set(diag, STATUS_USAGE, "missing argument 'key'");
    return check_list(call, diag);
}

static enum status check_wait(struct op_call *call, struct diag *diag)
{
    struct op_read *read = op_data(call, sizeof(*read));

    read->request.key = op_text(call, "key");
    return op_read_parse_wait(call, "position", &read->wait, diag);
}

static enum status check_kind(const struct op_call *call,
                              const struct declaration *d, struct diag *diag)
{
    if (call->op != &op_read_models[OP_READ_WAIT])
        return read_model_check(d, diag);
    if (declaration_is_projection(d))
        return STATUS_OK;
    return diag_set(diag, STATUS_USAGE, "'%s' is a %s, not a projection",
                    d->name, declaration_kind_word(d->kind));
}

static void waited_members(struct result *r, const void *value)
{
    const struct op_read *read = value;

    result_string(r, "projection",
                  r->context != NULL ? op_text(r->context, "projection")
                                     : NULL);
    result_integer(r, "position", read->wait.position);
}

enum status op_read_check_replay(const struct op_call *call,
                                 const struct read_progress *progress,
                                 struct diag *diag)
{
    return read_progress_is_replaying(progress) &&
                   !op_flag(call, "partial_rows")
               ? read_progress_refuse_replay(
                     text_of(progress->declaration->name), diag)
               : STATUS_OK;
}

enum status op_read_await(const struct op_call *call, struct read_chain *wait,
                          struct read_progress *progress, int64_t waited_us,
                          bool *ready, struct diag *diag)
{
    const struct declaration *d = progress->declaration;
    enum status status;

    *ready = false;
    if (wait->position > 0 && wait->topic.data == NULL && d->nsources > 1)
        return diag_set(diag, STATUS_USAGE,
                        "projection '%s' has several sources; name the topic "
                        "to wait for, as in %s:%" PRId64,
                        d->name, d->source, wait->position);
    if (wait->topic.data != NULL &&
        !read_chain_reaches(progress->app->script, d, wait->topic))
        return diag_set(diag, STATUS_USAGE,
                        "projection '%s' reads %s, not " TEXT_FORMAT, d->name,
                        d->nsources > 1 ? "other topics" : d->source,
                        TEXT_ARGS(wait->topic));
    status = op_read_check_replay(call, progress, diag);
    if (status != STATUS_OK) /* the replay may end during the wait */
        return wait->position > 0 && !progress->halted &&
                       waited_us < op_integer(call, "timeout")
                   ? STATUS_OK
                   : status;
    status = wait->topic.data != NULL
                 ? read_chain_check(wait, progress, op_text(call, "key"), ready,
                                    diag)
                 : read_progress_check(progress, op_text(call, "key"),
                                       wait->position, wait->past_dead_letters,
                                       ready, diag);
    if (status != STATUS_OK || *ready ||
        waited_us < op_integer(call, "timeout"))
        return status;
    for (; progress != NULL; progress = progress->next)
        *ready |= progress->only_backlog;
    if (*ready)
        return STATUS_OK;
    return diag_set(diag, STATUS_BUSY,
                    "%s '%s' has not applied position %" PRId64
                    " yet; see `moontide status %s`",
                    declaration_is_projection(d)
                        ? "projection"
                        : declaration_kind_word(d->kind),
                    d->name, wait->position, d->name);
}

enum status op_read_ready(const struct op_call *call,
                          struct read_progress *progress, int64_t waited_us,
                          bool *ready, struct diag *diag)
{
    struct read_chain *wait = &((struct op_read *)call->data)->wait;
    enum status status = check_kind(call, progress->declaration, diag);

    *ready = false;
    if (status != STATUS_OK)
        return status;
    if (waited_us < READ_PROGRESS_EAGER_US &&
        waited_us < op_integer(call, "timeout"))
        read_progress_recall(progress, &wait->obstacle);
    status = op_read_await(call, wait, progress, waited_us, ready, diag);
    if (status == STATUS_OK && !*ready)
        wait->obstacle = read_progress_obstacle(progress, op_text(call, "key"));
    return status;
}

struct read_model {
    struct text key, state;
    int64_t position;
};

static void model_members(struct result *r, const void *value)
{
    const struct read_model *model = value;

    result_text(r, "key", model->key);
    result_json(r, "state", model->state);
    result_integer(r, "position", model->position);
}

static const struct result_type model_type = {.name = "ReadModel",
                                              .size = sizeof(struct read_model),
                                              .members = model_members,
                                              .own_line = true};

void op_read_add(struct buffer *items, const struct read_progress *progress,
                 struct text key, struct text state)
{
    result_add(
        items, &model_type,
        &(struct read_model){key, state, read_progress_of(progress, key)});
}

struct page {
    struct op_call *call;
    const struct read_progress *progress;
    int64_t count;
    struct buffer cursor; /* set when the page is full */
    bool more;
    int64_t total;
    const char *next; /* the cursor as text, if more rows follow */
};

static void page_members(struct result *r, const void *value)
{
    const struct page *page = value;

    op_items(r, "read_models", &model_type);
    result_string(r, "cursor|null", page->next);
    result_integer_if(r, "total?",
                      page->call != NULL && op_flag(page->call, "count"),
                      page->total);
}

static enum status take_row(void *arg, struct text key, struct text state,
                            struct diag *diag)
{
    struct page *page = arg;
    const struct op_read *read = page->call->data;
    struct buffer *out = &page->call->items;

    page->more = page->cursor.len > 0;
    if (page->more)
        return STATUS_OK;
    page->count++;
    op_read_add(out, page->progress, key, state);
    if (page->count < read->request.limit && out->len < SIZE(READ_PAGE_BYTES))
        return STATUS_OK;
    if (json_check(state, NULL, NULL) != STATUS_OK)
        return diag_set(diag, STATUS_PERMANENT,
                        "the stored state of '" TEXT_FORMAT "' is not JSON",
                        TEXT_ARGS(key));
    make_cursor(&page->cursor, read->request.order, key, state);
    return STATUS_OK;
}

static enum status read_page(struct page *page,
                             struct read_model_request request, bool adapts,
                             struct diag *diag)
{
    struct application *app = page->progress->app;
    enum status status = adapts ? live_fields_adapt(app, &request,
                                                    &page->call->arena, diag)
                                : STATUS_OK;

    if (status == STATUS_OK && op_flag(page->call, "count"))
        status = read_model_count(app->db, &request, &page->total, diag);
    return status == STATUS_OK
               ? read_model_read(app->db, &request, take_row, page, diag)
               : status;
}

enum status op_read_page(struct op_call *call,
                         const struct read_progress *progress,
                         struct diag *diag)
{
    const struct op_read *read = call->data;
    struct read_model_request request = read->request;
    struct page page = {.call = call, .progress = progress};
    enum status status;

    request.declaration = progress->declaration;
    request.paged = true;
    request.limit += request.limit < INT64_MAX;
    status = read_page(&page, request, !progress->same_shape, diag);
    if (status == STATUS_PERMANENT &&
        page.count == 0) /* the tables may just have switched */
        status = read_page(&page, request, true, diag);
    if (page.more) {
        size_t size = sodium_base64_encoded_len(page.cursor.len, BASE64);

        page.next = sodium_bin2base64(arena_alloc(&call->arena, size), size,
                                      (unsigned char *)page.cursor.data,
                                      page.cursor.len, BASE64);
    }
    op_write(call, &page);
    buffer_free(&page.cursor);
    return status;
}

enum status op_read_one(struct op_call *call,
                        const struct read_progress *progress, struct text state,
                        struct diag *diag)
{
    const char *key = op_text(call, "key");

    call->missing = state.data == NULL;
    if (call->missing)
        return diag_set(
            diag, STATUS_FAILED,
            "projection '%s' has no read model with the key '%.255s'",
            progress->declaration->name, key);
    op_read_add(&call->json, progress, text_of(key), state);
    return STATUS_OK;
}

static enum status run(struct op_call *call, struct diag *diag)
{
    struct application *app = call->context.app;
    struct text key = text_of(op_text(call, "key")), state;
    const struct declaration *d = NULL;
    struct read_progress progress;
    bool ready;
    enum status status = op_read_projection(
        app->script, op_text(call, "projection"), &d, diag);

    if (status == STATUS_OK)
        status = read_progress_load(&progress, app, d, &call->arena, diag);
    if (status == STATUS_OK)
        status = op_read_ready(call, &progress, INT64_MAX, &ready, diag);
    if (status != STATUS_OK)
        return status;
    if (call->op == &op_read_models[OP_READ_WAIT])
        return STATUS_OK;
    if (call->op == &op_read_models[OP_READ_LIST])
        return op_read_page(call, &progress, diag);
    status = read_model_lookup(app->db, d, &key, 1, &call->arena, &state, diag);
    return status == STATUS_OK ? op_read_one(call, &progress, state, diag)
                               : status;
}

const struct op op_read_models[] = {
    [OP_READ_LIST] = {.name = "read-models.list",
                      .result = RESULT_OF(struct page, page_members),
                      .doc = "List the read models of a projection",
                      .params = params,
                      .needs = OP_SCRIPTS,
                      .check = check_list,
                      .run = run},
    [OP_READ_SHOW] = {.name = "read-models.show",
                      .result = &model_type,
                      .doc = "Read one read model",
                      .params = SHOW_PARAMS,
                      .needs = OP_SCRIPTS,
                      .check = check_show,
                      .run = run},
    [OP_READ_WAIT] = {.name = "projections.wait",
                      .result = RESULT_AS("Waited", struct op_read,
                                          waited_members),
                      .doc = "Wait until a projection has applied a position",
                      .params = wait_params,
                      .needs = OP_SCRIPTS,
                      .check = check_wait,
                      .run = run},
    {.name = NULL},
};

/* Validation of an operation's arguments; see app/ops/ops.h. */
#include "app/ops/ops.h"

#include "base/json.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

struct op_arg {
    const struct op_param *param;
    const char *text; /* NULL: the start of a list */
    int64_t number;
};

const struct op_param *op_param_find(const struct op *op, const char *name)
{
    for (const struct op_param *p = op->params; p->name != NULL; p++)
        if (strcmp(p->name, name) == 0)
            return p;
    return NULL;
}

void op_option_name(const struct op_param *param, char out[OP_OPTION_SIZE])
{
    size_t len = strlen(param->name);

    assert(len < OP_OPTION_SIZE);
    memcpy(out, param->name, len + 1);
    for (char *at = out; (at = strchr(at, '_')) != NULL; at++)
        *at = '-';
}

static const struct op_arg *find(const struct op_call *call, const char *name,
                                 size_t n)
{
    for (size_t i = 0; i < call->nargs; i++)
        if (call->args[i].text != NULL &&
            strcmp(call->args[i].param->name, name) == 0 && n-- == 0)
            return &call->args[i];
    return NULL;
}

const char *op_text_at(const struct op_call *call, const char *name, size_t n)
{
    const struct op_arg *arg = find(call, name, n);

    return arg != NULL ? arg->text : NULL;
}

const char *op_text(const struct op_call *call, const char *name)
{
    return op_text_at(call, name, 0);
}

bool op_given(const struct op_call *call, const char *name)
{
    for (size_t i = 0; i < call->nargs; i++)
        if (strcmp(call->args[i].param->name, name) == 0)
            return true;
    return false;
}

static size_t count_of(const struct op_call *call, const char *name)
{
    size_t count = 0;

    for (size_t i = 0; i < call->nargs; i++)
        count += call->args[i].text != NULL &&
                 strcmp(call->args[i].param->name, name) == 0;
    return count;
}

void op_log_fields(const struct op_call *call, struct buffer *fields)
{
    for (const struct op_param *p = call->op->params; p->name != NULL; p++) {
        size_t count = count_of(call, p->name);
        char list[40];

        snprintf(list, sizeof(list), "(%zu values)", count);
        if (op_given(call, p->name) && p->type != OP_OBJECT)
            log_field(fields, p->name,
                      text_of(count == 1 ? op_text(call, p->name) : list));
    }
}

void op_texts(struct op_call *call, const char *name, struct text **texts,
              size_t *count)
{
    for (size_t i = 0; i < call->nargs; i++) {
        const struct op_arg *arg = &call->args[i];

        if (arg->text == NULL || strcmp(arg->param->name, name) != 0)
            continue;
        *texts = arena_grow(&call->arena, *texts, *count, sizeof(**texts));
        (*texts)[(*count)++] = text_of(arg->text);
    }
}

int64_t op_integer(const struct op_call *call, const char *name)
{
    const struct op_arg *arg = find(call, name, 0);
    const struct op_param *param;

    if (arg != NULL)
        return arg->number;
    param = op_param_find(call->op, name);
    return param != NULL ? param->fallback : 0;
}

bool op_flag(const struct op_call *call, const char *name)
{
    return op_integer(call, name) != 0;
}

/* On an error, the parse functions append the reason to the argument name that
 * is already in `diag`. */
static enum status parse_choice(const struct op_arg *arg, struct diag *diag)
{
    const char *const *choices = arg->param->choices;

    for (size_t i = 0; choices[i] != NULL; i++)
        if (strcmp(choices[i], arg->text) == 0)
            return STATUS_OK;
    diag_append(diag, " takes %sone of ",
                arg->param->type == OP_INTEGER ? "a whole number or " : "");
    for (size_t i = 0; choices[i] != NULL; i++)
        diag_append(diag, "%s, ", choices[i]);
    return diag_append(diag, "not '%.100s'", arg->text);
}

static enum status parse_integer(struct op_arg *arg, struct diag *diag)
{
    const struct op_param *param = arg->param;
    char *end;

    if (param->choices != NULL && isalpha((unsigned char)arg->text[0]))
        return parse_choice(arg, diag);
    errno = 0;
    arg->number = strtoll(arg->text, &end, 10);
    if (end != arg->text &&
        (*end == '\0' || (*end == '.' && param->takes_cursor)) && errno == 0 &&
        !isspace((unsigned char)arg->text[0]) && arg->number >= param->min &&
        arg->number <= param->max)
        return STATUS_OK;
    return diag_append(diag,
                       " takes a whole number from %" PRId64 " to %" PRId64
                       ", not '%.100s'",
                       param->min, param->max, arg->text);
}

static enum status parse_duration(struct op_arg *arg, struct diag *diag)
{
    struct diag why;

    if (clock_parse_duration(text_of(arg->text), &arg->number, &why) !=
        STATUS_OK)
        return diag_append(diag, ": %s", why.message);
    return arg->number > 0 ? STATUS_OK
                           : diag_append(diag, " takes a duration above zero");
}

static enum status parse_uuid(struct op_arg *arg, struct arena *arena,
                              struct diag *diag)
{
    char text[UUID_TEXT_LEN + 1];
    struct uuid id;

    if (!uuid_parse(text_of(arg->text), &id))
        return diag_append(diag, ": '%.100s' is not a UUID", arg->text);
    uuid_format(&id, text);
    arg->text = arena_string(arena, text_of(text));
    return STATUS_OK;
}

static enum status parse_object(const struct op_arg *arg, struct diag *diag)
{
    struct diag why;

    if (json_check(text_of(arg->text), NULL, &why) != STATUS_OK)
        return diag_append(diag, " takes a JSON object: %s", why.message);
    return json_first(text_of(arg->text)).kind == JSON_OBJECT
               ? STATUS_OK
               : diag_append(diag, " takes a JSON object");
}

static enum status parse(struct op_arg *arg, struct arena *arena,
                         struct diag *diag)
{
    switch (arg->param->type) {
    case OP_FLAG:
        arg->number = strcmp(arg->text, "true") == 0;
        if (arg->number == 0 && strcmp(arg->text, "false") != 0)
            return diag_append(diag, " takes true or false, not '%.100s'",
                               arg->text);
        return STATUS_OK;
    case OP_INTEGER:
        return parse_integer(arg, diag);
    case OP_DURATION:
        return parse_duration(arg, diag);
    case OP_UUID:
        return parse_uuid(arg, arena, diag);
    case OP_OBJECT:
        return parse_object(arg, diag);
    case OP_TEXT:
        break;
    }
    return arg->param->choices != NULL ? parse_choice(arg, diag) : STATUS_OK;
}

static enum status unknown(const struct op *op, const char *name,
                           struct diag *diag)
{
    diag_set(diag, STATUS_USAGE, "%s has no argument '%.100s'", op->name, name);
    for (const struct op_param *p = op->params; p->name != NULL; p++)
        diag_append(diag, "%s%s", p == op->params ? "; it takes " : ", ",
                    p->name);
    return STATUS_USAGE;
}

enum status op_set(struct op_call *call, const char *name, struct text value,
                   struct diag *diag)
{
    struct op_arg arg = {.param = op_param_find(call->op, name)};
    char option[OP_OPTION_SIZE];

    if (arg.param == NULL)
        return unknown(call->op, name, diag);
    op_option_name(arg.param, option);
    if (call->command_line && !arg.param->no_option)
        diag_set(diag, STATUS_USAGE, "--%s", option);
    else
        diag_set(diag, STATUS_USAGE, "'%s'", name);
    if (!arg.param->repeated && find(call, name, 0) != NULL)
        return diag_append(diag, " is given twice; give it once");
    arg.text = arena_string(&call->arena, value);
    if (strlen(arg.text) != value.len || !text_utf8_valid(value))
        return diag_append(diag, " must be UTF-8 text without NUL");
    if (parse(&arg, &call->arena, diag) != STATUS_OK)
        return STATUS_USAGE;
    call->args = arena_grow(&call->arena, call->args, call->nargs, sizeof(arg));
    call->args[call->nargs++] = arg;
    return STATUS_OK;
}

enum status op_set_list(struct op_call *call, const char *name,
                        struct diag *diag)
{
    const struct op_arg arg = {.param = op_param_find(call->op, name)};

    if (arg.param == NULL)
        return unknown(call->op, name, diag);
    if (!arg.param->repeated)
        return diag_set(diag, STATUS_USAGE,
                        "'%s' must be a string, a number or a boolean", name);
    call->args = arena_grow(&call->arena, call->args, call->nargs, sizeof(arg));
    call->args[call->nargs++] = arg;
    return STATUS_OK;
}

/* Rewrites option names in a message as parameter names, in place: --every-key
 * becomes 'every_key', which has the same length. */
static void rename_options(const struct op *op, char *message)
{
    for (const struct op_param *p = op->params; p->name != NULL; p++) {
        char option[2 + OP_OPTION_SIZE] = "--";
        size_t len = strlen(p->name);

        op_option_name(p, option + 2);
        for (char *at = message; (at = strstr(at, option)) != NULL; at++) {
            if (islower((unsigned char)at[len + 2]) || at[len + 2] == '-')
                continue;
            memcpy(at + 1, p->name, len);
            at[0] = at[len + 1] = '\'';
        }
    }
}

enum status op_check(struct op_call *call, struct diag *diag)
{
    const struct op *op = call->op;
    enum status status = STATUS_OK;

    for (const struct op_param *p = op->params; p->name != NULL; p++)
        if (p->required && find(call, p->name, 0) == NULL)
            return diag_set(diag, STATUS_USAGE, "missing argument '%s': %s",
                            p->name, p->doc);
    if (op->check != NULL)
        status = op->check(call, diag);
    if (status != STATUS_OK && !call->command_line)
        rename_options(op, diag->message);
    return status;
}

const struct op_param op_no_params[] = {{.name = NULL}};

const struct declaration *op_declaration(const struct op_call *call,
                                         const char *name)
{
    size_t count = 0;
    const struct declaration *list = script_declarations(
        call->context.app->script, &count);

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, name) == 0)
            return &list[i];
    return NULL;
}

void *op_data(struct op_call *call, size_t size)
{
    void *data = arena_alloc_zero(&call->arena, size);

    call->data = data;
    return data;
}

#include "app/ops/letters/op_dead_letter_export.h"

#include "app/ops/letters/dead_letter_state.h"
#include "engine/operate/operate_dead_letters.h"

#include <inttypes.h>

static const char head[] =
    "-- Written by `moontide dead-letters export`. It contains stored data:\n"
    "-- review it before you commit it.\n"
    "local testing = require \"moontide.testing\"\n"
    "\n"
    "local letter = {\n";

static const char tail[] =
    "}\n"
    "\n"
    "describe(letter.consumer, function()\n"
    "  it(\"applies message \" .. letter.message.position, function()\n"
    "    local host = testing.host { now = letter.failed_at, "
    "test = { scratch = true } }\n"
    "    finally(function() host:close() end)\n"
    "\n"
    "    host:reproduce(letter) -- raises the handler's error\n"
    "    -- Assert the expected result here.\n"
    "  end)\n"
    "end)\n";

static const struct op_param params[] = {
    {.name = "id",
     .type = OP_UUID,
     .no_option = true,
     .doc = "the id of a message or of its row"},
    {.name = "position",
     .type = OP_INTEGER,
     .min = 1,
     .max = INT64_MAX,
     .no_option = true,
     .doc = "the position of a message"},
    {.name = "consumer", .argument = "NAME", .doc = "only this consumer"},
    {.name = "key", .argument = "K", .doc = "only this key"},
    {.name = "type", .argument = "T", .doc = "only messages of this type"},
    {.name = "table",
     .role = OP_OUTPUT,
     .argument = "NAME",
     .repeated = true,
     .doc = "export: also include this table; repeatable"},
    {.name = "related",
     .role = OP_OUTPUT,
     .argument = "ID",
     .repeated = true,
     .doc = "export: also include rows and streams with this id; repeatable"},
    {.name = "rows",
     .role = OP_OUTPUT,
     .type = OP_INTEGER,
     .argument = "N",
     .min = 1,
     .max = 5000,
     .fallback = 100,
     .doc = "export: include tables of up to N rows whole (default 100)"},
    {.name = NULL},
};

static enum status check_export(struct op_call *call, struct diag *diag)
{
    if (op_text(call, "id") != NULL || op_integer(call, "position") != 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_USAGE,
                    "export needs the position or id of a message; moontide "
                    "dead-letters lists them");
}

static enum status check_letter(struct op_call *call,
                                const struct letters *found, struct diag *diag)
{
    const struct letter *l = found->items;
    const struct declaration *d;

    call->missing = found->count == 0;
    if (call->missing)
        return diag_set(
            diag, STATUS_FAILED,
            "no undelivered message matches; moontide dead-letters lists them");
    if (found->total > 1)
        return diag_set(diag, STATUS_USAGE,
                        "%" PRId64 " messages match; add --consumer or --key, "
                        "or use the row id from `dead-letters show`",
                        found->total);
    if (l->reason == NULL)
        return diag_set(diag, STATUS_REFUSED,
                        "this message has not failed; export the earlier "
                        "message that blocks its key");
    if (l->message.position == 0)
        return diag_set(
            diag, STATUS_REFUSED,
            "the stored copy of this message is missing or damaged");
    d = op_declaration(call, l->consumer);
    if (d == NULL ||
        strcmp(declaration_consumer_type(d), l->consumer_type) != 0)
        return diag_set(
            diag, STATUS_REFUSED,
            "no script declares the %s '%s', so a spec could not run it",
            l->consumer_type, l->consumer);
    return STATUS_OK;
}

static enum status write_spec(struct op_call *call, const struct letter *l,
                              struct spec_text *spec, struct op_notes *notes,
                              struct buffer *out, struct diag *diag)
{
    char time[CLOCK_TEXT_SIZE];
    enum status status;

    *notes = (struct op_notes){.arena = &call->arena};
    clock_format(l->recorded_at, time);
    buffer_clear(out);
    buffer_append_string(out, head);
    spec_text_member(spec, out, "  ", "consumer", db_string(l->consumer), "\n");
    spec_text_member(spec, out, "  ", "reason", db_string(l->reason), "\n");
    spec_text_member(spec, out, "  ", "failed_at", db_string(time), "\n");
    spec_text_member(spec, out, "  ", "attempt",
                     db_integer(l->failures > 0 ? l->failures : 1), "\n");
    spec_text_member(spec, out, "  ", "topic", db_string(l->source), "\n");
    if (!l->unresolved)
        spec_text_member(spec, out, "  ", "key", db_text_value(l->key), "\n");
    status = dead_letter_state_write(call, l, spec, notes, out, diag);
    buffer_append_string(out, tail);
    return status;
}

static void export_members(struct result *r, const void *value)
{
    const struct dead_letter_export *export = value;

    result_text(r, "spec", export->spec);
    result_texts(r, "notes", export->notes.items, export->notes.count);
}

static enum status run_export(struct op_call *call, struct diag *diag)
{
    const struct dead_letter_filter filter = {
        .id = op_text(call, "id"),
        .position = op_integer(call, "position"),
        .key = op_text(call, "key"),
        .type = op_text(call, "type")};
    struct dead_letter_export *result = op_data(call, sizeof(*result));
    struct spec_text spec = {.arena = &call->arena};
    struct buffer out = BUFFER_EMPTY;
    struct letters found;
    size_t configured;
    enum status status = operate_list(&call->env, op_text(call, "consumer"),
                                      &filter, 1, DEAD_LETTER_WHOLE,
                                      &call->arena, &found, diag);

    spec_text_add_secrets(&spec, call->context.app->settings);
    configured = spec.nsecrets;
    if (status == STATUS_OK)
        status = check_letter(call, &found, diag);
    if (status == STATUS_OK)
        status = write_spec(call, found.items, &spec, &result->notes, &out,
                            diag);
    /* Write the spec again if the data revealed new secrets, because they may
     * also occur in text that was already written. */
    if (status == STATUS_OK && spec.nsecrets > configured)
        status = write_spec(call, found.items, &spec, &result->notes, &out,
                            diag);
    result->spec = arena_copy(&call->arena, buffer_text(&out));
    buffer_free(&out);
    if (status != STATUS_OK)
        return status;
    result->letter = arena_string(
        &call->arena,
        (struct text){result->spec.data + strlen(head),
                      result->spec.len - strlen(head) - strlen(tail)});
    if (spec.masked)
        op_note(&result->notes, "secrets were replaced by ***N; use test "
                                "values if the failure depends on them");
    if (failure_class_is(found.items->class, FAILURE_CRASH))
        op_note(&result->notes, "this message ended its worker, and may also "
                                "end or hang the test process");
    return STATUS_OK;
}

/* This operation has no HTTP route, because it can read any table. */
const struct op op_dead_letter_export[] = {
    {.name = "dead-letters.export",
     .doc = "Write a spec that reproduces a failure",
     .params = params,
     .needs = OP_SCRIPTS | OP_LOCAL,
     .check = check_export,
     .run = run_export,
     .result = RESULT_OF(struct dead_letter_export, export_members)},
    {.name = NULL},
};

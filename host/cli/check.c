#include "admin/scope_warnings.h"
#include "app/publishing.h"
#include "cli/check_aggregate.h"
#include "cli/check_list.h"
#include "cli/check_saga.h"
#include "cli/cli.h"
#include "cli/output.h"
#include "cli/schedules.h"
#include "schedule/schedules.h"

#include "app/application.h"
#include "app/inboxes.h"
#include "app/table_sources.h"
#include "app/typed_events.h"
#include "base/json.h"
#include "base/json_member.h"
#include "cli/check_source.h"

#include <inttypes.h>

static void write_field_type(const struct declaration_field *field,
                             struct buffer *out)
{
    buffer_append_string(out, declaration_field_word(field->type));
    if (field->type == FIELD_DECIMAL)
        buffer_printf(out, "(%d, %d)", field->precision, field->scale);
}

/* --- JSON ---------------------------------------------------------------- */

static void write_words(struct buffer *out, const char *const *words)
{
    buffer_append_char(out, '[');
    for (size_t i = 0; words[i] != NULL; i++) {
        if (i > 0)
            buffer_append_char(out, ',');
        json_write_string(out, text_of(words[i]));
    }
    buffer_append_char(out, ']');
}

static void write_field(struct buffer *out,
                        const struct declaration_field *field)
{
    struct buffer type = BUFFER_EMPTY;
    bool first = true;

    write_field_type(field, &type);
    buffer_append_char(out, '{');
    json_member_string(out, &first, "name", field->name);
    json_member_text(out, &first, "type", buffer_text(&type));
    if (field->values != NULL) {
        json_write_key(out, &first, "values");
        write_words(out, field->values);
    }
    json_member_bool(out, &first, "unique", field->unique);
    json_member_bool(out, &first, "optional", field->optional);
    buffer_append_char(out, '}');
    buffer_free(&type);
}

static void write_fingerprint(struct buffer *out,
                              const struct fingerprint *fingerprint)
{
    bool first = true;

    buffer_append_char(out, '{');
    for (int p = 0; p < FINGERPRINT_PARTS; p++) {
        json_member_string(out, &first, fingerprint_part_word(p),
                           fingerprint->part[p]);
    }
    buffer_append_char(out, '}');
}

static const char *spent_word(const struct failure_policy *policy)
{
    return policy->decides ? "function" : error_policy_word(policy->on_error);
}

static void write_policy(struct buffer *out, bool *first,
                         const struct failure_policy *policy)
{
    const struct retry_policy *retry = &policy->retry;

    json_write_key(out, first, "retry");
    buffer_printf(out,
                  "{\"attempts\":%d,\"delay\":%.6g,\"factor\":%.6g,"
                  "\"max_delay\":%.6g,\"jitter\":%.6g}",
                  retry->attempts,
                  (double)retry->delay_us / (double)CLOCK_SECOND, retry->factor,
                  (double)retry->max_delay_us / (double)CLOCK_SECOND,
                  retry->jitter);
    json_member_string(out, first, "on_error", spent_word(policy));
}

/* Writes the fingerprint that each start compares, and the policy for a
 * change. */
static void write_change(struct buffer *out, bool *first,
                         const struct declaration *declaration)
{
    json_member_int64(out, first, "revision", declaration->revision);
    json_member_string(out, first, "on_change",
                       declaration->rebuild_on_change ? "rebuild"
                       : declaration->side_by_side    ? "side-by-side"
                                                      : "halt");
    json_write_key(out, first, "fingerprint");
    write_fingerprint(out, &declaration->fingerprint);
}

static void write_start(struct buffer *out, bool *first,
                        const struct declaration *declaration)
{
    json_member_string(out, first, "start",
                       declaration->starts_now ? "now" : "beginning");
}

static const char *delivery_word(const struct declaration *listener)
{
    return listener->delivery.mode == DELIVERY_SYNC ? "sync" : "deferred";
}

static void write_declaration(struct buffer *out,
                              const struct declaration *declaration)
{
    bool first = true;

    buffer_append_char(out, '{');
    json_member_string(out, &first, "kind",
                       declaration_kind_word(declaration->kind));
    check_list_place(out, &first, declaration->name, declaration->file,
                     declaration->line);
    json_member_string(out, &first, "source", declaration->source);
    declaration_write_sources(declaration, out);
    write_policy(out, &first, &declaration->policy);
    if (declaration_is_projection(declaration))
        write_change(out, &first, declaration);
    else if (declaration->delivery.mode != DELIVERY_LOG)
        json_member_string(out, &first, "delivery", delivery_word(declaration));
    else
        write_start(out, &first, declaration);
    json_write_key(out, &first, "types");
    check_list_write(out, declaration->types, declaration->ntypes);
    json_write_key(out, &first, "aggregates");
    check_list_write(out, declaration->aggregates, declaration->naggregates);
    if (declaration->kind == DECLARATION_PROJECTION) {
        json_member_string(out, &first, "table", declaration->table);
        json_write_key(out, &first, "fields");
        buffer_append_char(out, '[');
        for (size_t i = 0; i < declaration->nfields; i++) {
            if (i > 0)
                buffer_append_char(out, ',');
            write_field(out, &declaration->fields[i]);
        }
        buffer_append_char(out, ']');
    } else if (declaration->kind == DECLARATION_SQL_PROJECTION) {
        json_member_bool(out, &first, "resettable", declaration->resettable);
    } else if (declaration->kind == DECLARATION_SAGA) {
        check_saga_write(out, &first, declaration);
    } else if (declaration->kind == DECLARATION_ROUTE) {
        json_member_string(out, &first, "to", declaration->publisher->name);
    }
    if (declaration->tables_file != NULL) {
        json_member_string(out, &first, "tables", declaration->tables_file);
    }
    buffer_append_char(out, '}');
}

/* Fills `names` with the type's own tags, and returns their number. */
static size_t tag_names(const struct event_type *type, struct text *names)
{
    size_t count = 0;

    for (size_t i = 0; i < type->ntags; i++)
        if (type->tags[i].nmembers > 0)
            names[count++] = type->tags[i].name;
    return count;
}

static void write_event_type(struct buffer *out, const struct event_type *type)
{
    struct text tags[EVENT_TAGS_MAX];
    bool first = true;

    buffer_append_char(out, '{');
    check_list_place(out, &first, type->name, type->file, type->line);
    json_member_int64(out, &first, "revision", type->revision);
    json_member_int64(out, &first, "oldest", type->oldest);
    json_write_key(out, &first, "into");
    check_list_write(out, type->into, type->ninto);
    json_write_key(out, &first, "tags");
    check_list_write(out, tags, tag_names(type, tags));
    json_member_bool(out, &first, "checked", type->has_fields);
    if (type->layout != NULL) {
        json_member_string(out, &first, "table", type->layout->tables->name);
        json_member_bool(out, &first, "recorded", type->recorded);
    }
    buffer_append_char(out, '}');
}

static void write_outboxes(struct buffer *out,
                           const struct publishers *publishers)
{
    for (size_t i = 0; i < publishers->noutboxes; i++) {
        const struct foreign_outbox *outbox = &publishers->outboxes[i];
        bool first = true;

        buffer_append_string(out, i > 0 ? ",{" : "{");
        check_list_place(out, &first, outbox->name, outbox->file, outbox->line);
        json_member_string(out, &first, "route", outbox->route);
        json_member_string(out, &first, "to", outbox->publisher->name);
        buffer_append_char(out, '}');
    }
}

static void write_publisher(struct buffer *out,
                            const struct publisher *publisher)
{
    bool first = true;

    buffer_append_char(out, '{');
    check_list_place(out, &first, publisher->name, publisher->file,
                     publisher->line);
    /* `to` is null if the publisher is a function. */
    json_member_string(out, &first, "to", publisher->to);
    buffer_append_char(out, '}');
}

static void write_inboxes(struct buffer *out,
                          const struct inbox_declarations *inboxes)
{
    for (size_t i = 0; i < inboxes->count; i++) {
        const struct inbox_declaration *inbox = &inboxes->items[i];
        bool first = true;

        buffer_append_string(out, i > 0 ? ",{" : "{");
        check_list_place(out, &first, inbox->name, inbox->file, inbox->line);
        json_member_string(out, &first, "from", inbox->from);
        json_member_string(out, &first, "aggregate", inbox->aggregate);
        buffer_append_char(out, '}');
    }
}

static void write_json(const struct settings *settings,
                       const struct script *script, const char *const *warnings,
                       struct buffer *out)
{
    size_t count = 0;
    const struct declaration *declarations = script_declarations(script,
                                                                 &count);
    const struct event_types *types = script_event_types(script);
    const struct publishers *publishers = script_publishers(script);

    buffer_append_string(out, "{\"configuration\":");
    settings_print(settings, true, out);
    buffer_append_string(out, ",\"declarations\":[");
    for (size_t i = 0; i < count; i++) {
        if (i > 0)
            buffer_append_char(out, ',');
        write_declaration(out, &declarations[i]);
    }
    for (size_t i = 0; i < types->nlisteners; i++) {
        buffer_append_string(out, count + i > 0 ? "," : "");
        write_declaration(out, &types->listeners[i]);
    }
    buffer_append_string(out, "],\"aggregates\":[");
    check_aggregate_write(out, script, false);
    buffer_append_string(out, "],\"decisions\":[");
    check_aggregate_write(out, script, true);
    buffer_append_string(out, "],\"event_types\":[");
    for (size_t i = 0; i < types->count; i++) {
        if (i > 0)
            buffer_append_char(out, ',');
        write_event_type(out, &types->items[i]);
    }
    buffer_append_string(out, "],\"outboxes\":[");
    write_outboxes(out, publishers);
    buffer_append_string(out, "],\"publishers\":[");
    for (size_t i = 0; i < publishers->count; i++) {
        if (i > 0)
            buffer_append_char(out, ',');
        write_publisher(out, &publishers->items[i]);
    }
    buffer_append_string(out, "],\"inboxes\":[");
    write_inboxes(out, script_inboxes(script));
    buffer_append_string(out, "],\"schedules\":[");
    schedules_describe(script, true, out);
    buffer_append_string(out, "],\"sources\":[");
    check_source_json(out, script_sources(script));
    buffer_append_string(out, "],\"warnings\":[");
    for (size_t i = 0; warnings[i] != NULL; i++) {
        if (i > 0)
            buffer_append_char(out, ',');
        json_write_string(out, text_of(warnings[i]));
    }
    buffer_append_string(out, "]}\n");
}

/* --- text ---------------------------------------------------------------- */

static void print_fields(struct buffer *out,
                         const struct declaration *declaration)
{
    buffer_printf(out, "    table %s", declaration->table);
    for (size_t i = 0; i < declaration->nfields; i++) {
        const struct declaration_field *field = &declaration->fields[i];

        buffer_printf(out, "%s%s ", i > 0 ? ", " : ": ", field->name);
        write_field_type(field, out);
        for (size_t j = 0; field->values != NULL && field->values[j] != NULL;
             j++) {
            buffer_append_string(out, j > 0 ? ", " : "(");
            output_safe(out, text_of(field->values[j]));
        }
        buffer_append_string(out, field->values != NULL ? ")" : "");
        buffer_append_string(out, field->unique ? " unique" : "");
        buffer_append_string(out, field->optional ? " optional" : "");
    }
    buffer_append_char(out, '\n');
}

/* Prints only the values that differ from the configured policy. */
static void print_policy(struct buffer *out, const struct failure_policy *own,
                         const struct failure_policy *common)
{
    const struct retry_policy *a = &own->retry, *b = &common->retry;
    bool retry = a->attempts != b->attempts || a->delay_us != b->delay_us ||
                 a->factor != b->factor || a->max_delay_us != b->max_delay_us ||
                 a->jitter != b->jitter;

    if (retry)
        buffer_printf(out,
                      "    attempts %d, first delay %g s, factor %g, maximum "
                      "delay %g s\n",
                      a->attempts, (double)a->delay_us / (double)CLOCK_SECOND,
                      a->factor,
                      (double)a->max_delay_us / (double)CLOCK_SECOND);
    if (own->decides || own->on_error != common->on_error)
        buffer_printf(out, "    on error %s\n", spent_word(own));
}

static void print_declaration(struct buffer *out,
                              const struct declaration *declaration,
                              const struct settings *settings)
{
    buffer_printf(out, "  %s %s (%s:%d)\n",
                  declaration_kind_word(declaration->kind), declaration->name,
                  declaration->file, declaration->line);
    buffer_printf(out, "    source %s", declaration->source);
    for (size_t i = 1; i < declaration->nsources; i++)
        buffer_printf(out, ", %s", declaration->sources[i]);
    buffer_append_char(out, '\n');
    check_list_print(out, "aggregates", declaration->aggregates,
                     declaration->naggregates);
    check_list_print(out, "types", declaration->types, declaration->ntypes);
    print_policy(out, &declaration->policy, &settings->policy);
    if (declaration->side_by_side)
        buffer_append_string(out, "    rebuilt side by side when it changes\n");
    if (declaration->rebuild_on_change)
        buffer_append_string(out, "    rebuilt when it changes\n");
    if (declaration->kind == DECLARATION_SAGA)
        check_saga_print(out, declaration);
    if (declaration->kind == DECLARATION_ROUTE)
        buffer_printf(out, "    to publisher %s\n",
                      declaration->publisher->name);
    if (declaration->delivery.mode != DELIVERY_LOG)
        buffer_printf(out, "    delivery %s%s\n", delivery_word(declaration),
                      declaration->delivery.ordered ? ", ordered" : "");
    else if (declaration->kind == DECLARATION_LISTENER ||
             declaration->kind == DECLARATION_ROUTE ||
             declaration->kind == DECLARATION_SAGA)
        buffer_printf(out, "    starts %s\n",
                      declaration->starts_now ? "now" : "at the beginning");
    if (declaration->kind == DECLARATION_SQL_PROJECTION &&
        !declaration->resettable)
        buffer_append_string(out, "    no reset: it cannot be rebuilt\n");
    if (declaration->kind == DECLARATION_PROJECTION)
        print_fields(out, declaration);
    else if (declaration->tables_file != NULL)
        buffer_printf(out, "    tables from %s\n", declaration->tables_file);
}

static void print_event_type(struct buffer *out, const struct event_type *type)
{
    struct text tags[EVENT_TAGS_MAX];

    buffer_append_string(out, "  event_type ");
    output_safe(out, text_of(type->name));
    if (type->layout != NULL) {
        buffer_printf(out, " (%s:%d)\n    typed%s, table %s\n", type->file,
                      type->line, type->recorded ? " and recorded" : "",
                      type->layout->tables->name);
        return;
    }
    buffer_printf(out, " (%s:%d)\n    revision %d", type->file, type->line,
                  type->revision);
    if (type->oldest < type->revision)
        buffer_printf(out, ", reads from %d", type->oldest);
    buffer_append_string(out,
                         type->has_fields ? ", payloads are checked\n" : "\n");
    check_list_print(out, "into", type->into, type->ninto);
    check_list_print(out, "tags", tags, tag_names(type, tags));
}

static void print_outbox(struct buffer *out,
                         const struct foreign_outbox *outbox)
{
    buffer_append_string(out, "  outbox ");
    output_safe(out, text_of(outbox->lease));
    buffer_printf(out, " (%s:%d)\n    to publisher %s\n", outbox->file,
                  outbox->line, outbox->publisher->name);
}

static void print_publisher(struct buffer *out,
                            const struct publisher *publisher)
{
    buffer_append_string(out, "  publisher ");
    output_safe(out, text_of(publisher->name));
    buffer_printf(out, " (%s:%d)\n    to ", publisher->file, publisher->line);
    output_safe(out,
                text_of(publisher->to != NULL ? publisher->to : "a function"));
    buffer_append_char(out, '\n');
}

static void print_inbox(struct buffer *out,
                        const struct inbox_declaration *inbox)
{
    buffer_append_string(out, "  inbox ");
    output_safe(out, text_of(inbox->name));
    buffer_printf(out, " (%s:%d)\n    from ", inbox->file, inbox->line);
    output_safe(out, text_of(inbox->from));
    buffer_append_string(out, inbox->aggregate != NULL ? " to aggregate "
                                                       : " to event-capture");
    output_safe(out, text_of(inbox->aggregate));
    buffer_append_char(out, '\n');
}

static void print_settings(const struct settings *settings, struct buffer *out)
{
    struct buffer lines = BUFFER_EMPTY;

    buffer_printf(out, "Configuration (%s)\n",
                  settings->config_path != NULL ? settings->config_path
                                                : "no file");
    settings_print(settings, false, &lines);
    for (size_t at = 0; at < lines.len;) {
        size_t len = strcspn(lines.data + at, "\n");

        buffer_append_string(out, "  ");
        buffer_append(out, lines.data + at, len);
        buffer_append_char(out, '\n');
        at += len + 1;
    }
    buffer_free(&lines);
}

static void print_warnings(const char *const *warnings, const char *before,
                           struct buffer *out)
{
    for (size_t i = 0; warnings[i] != NULL; i++) {
        buffer_append_string(out, before);
        output_safe(out, text_of(warnings[i]));
        buffer_append_char(out, '\n');
    }
}

static void print_text(const struct settings *settings,
                       const struct script *script, const char *const *warnings,
                       struct buffer *out)
{
    size_t count = 0;
    const struct declaration *declarations = script_declarations(script,
                                                                 &count);
    const struct event_types *types = script_event_types(script);
    const struct publishers *publishers = script_publishers(script);
    size_t naggregates;
    const struct declaration *aggregates = script_aggregates(script,
                                                             &naggregates);

    print_settings(settings, out);
    buffer_printf(out, "\nDeclarations (%s/)\n", settings->scripts);
    for (size_t i = 0; i < count; i++)
        print_declaration(out, &declarations[i], settings);
    for (size_t i = 0; i < types->nlisteners; i++)
        print_declaration(out, &types->listeners[i], settings);
    for (size_t i = 0; i < naggregates; i++)
        check_aggregate_print(out, &aggregates[i]);
    for (size_t i = 0; i < types->count; i++)
        print_event_type(out, &types->items[i]);
    for (size_t i = 0; i < publishers->count; i++)
        print_publisher(out, &publishers->items[i]);
    for (size_t i = 0; i < publishers->noutboxes; i++)
        print_outbox(out, &publishers->outboxes[i]);
    if (publishers->count > 0 && !settings->outbox_relay)
        buffer_append_string(out, "  " PUBLISHING_OFF "\n");
    for (size_t i = 0; i < script_inboxes(script)->count; i++)
        print_inbox(out, &script_inboxes(script)->items[i]);
    check_source_print(out, script_sources(script));
    schedules_describe(script, false, out);
    if (script_inboxes(script)->count == 0 &&
        script_schedules(script)->count == 0 &&
        script_sources(script)->count == 0 &&
        count + naggregates + types->count + publishers->count == 0)
        buffer_append_string(out, "  none\n");
    if (warnings[0] != NULL)
        buffer_append_string(out, "\nWarnings\n");
    print_warnings(warnings, "  ", out);
    buffer_append_string(out, "\n"
                              "Configuration and scripts are valid.\n");
}

enum status cli_check(struct cli *cli, struct diag *diag)
{
    struct application app;
    struct arena arena = ARENA_EMPTY;
    struct buffer out = BUFFER_EMPTY;
    const char *const *warnings;
    enum status status = cli_open(cli, APPLICATION_SCRIPTS, &app, diag);

    if (status != STATUS_OK)
        return status;
    status = publishing_check(&app, app.script, diag);
    if (status == STATUS_OK)
        status = inboxes_check(&app, app.script, diag);
    if (status == STATUS_OK)
        status = table_sources_check(&app, diag);
    if (status == STATUS_OK)
        status = typed_events_check_names(&app, app.script, diag);
    if (status == STATUS_OK)
        status = schedules_check(&app, app.script, diag);
    if (status != STATUS_OK) {
        application_close(&app);
        return status;
    }
    warnings = admin_scope_warnings(&app, script_warnings(app.script), &arena);
    if (cli->json)
        write_json(app.settings, app.script, warnings, &out);
    else if (cli->quiet)
        print_warnings(warnings, "", &out);
    else
        print_text(app.settings, app.script, warnings, &out);
    fwrite(buffer_text(&out).data, 1, out.len, cli->out);
    buffer_free(&out);
    arena_free(&arena);
    application_close(&app);
    return STATUS_OK;
}

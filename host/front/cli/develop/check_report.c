#include "front/cli/develop/check_report.h"

#include "base/memory.h"
#include "base/result.h"
#include "driver/db/client_library.h"
#include "model/saga/saga_steps.h"

#include <stdlib.h>

static void place_members(struct result *r, const char *name, const char *file,
                          int line)
{
    result_string(r, "name", name);
    result_string(r, "file", file);
    result_integer(r, "line", line);
}

/* --- consumers ------------------------------------------------------------ */

static void field_members(struct result *r, const void *value)
{
    const struct declaration_field *field = value;
    struct buffer type = BUFFER_EMPTY;

    buffer_append_string(&type, declaration_field_word(field->type));
    if (field->type == FIELD_DECIMAL)
        buffer_printf(&type, "(%d, %d)", field->precision, field->scale);
    result_string(r, "name", field->name);
    result_text(r, "type", buffer_text(&type));
    result_strings(r, "values?", field->values);
    result_bool(r, "unique", field->unique);
    result_bool(r, "optional", field->optional);
    buffer_free(&type);
}

static void fingerprint_members(struct result *r, const void *value)
{
    const struct fingerprint *fingerprint = value;

    for (int p = 0; p < FINGERPRINT_PARTS; p++)
        result_string(r, fingerprint_part_word(p), fingerprint->part[p]);
}

static void policy_members(struct result *r, const void *value)
{
    const struct failure_policy *policy = value;
    const struct retry_policy *retry = &policy->retry;

    if (result_member(r, "retry", "object", false))
        buffer_printf(
            r->out,
            "{\"attempts\":%d,\"delay\":%.6g,\"factor\":%.6g,"
            "\"max_delay\":%.6g,\"jitter\":%.6g}",
            retry->attempts, (double)retry->delay_us / (double)CLOCK_SECOND,
            retry->factor, (double)retry->max_delay_us / (double)CLOCK_SECOND,
            retry->jitter);
    result_string(r, "on_error",
                  policy->decides ? "function"
                                  : error_policy_word(policy->on_error));
}

static void saga_members(struct result *r, const struct declaration *saga)
{
    struct text *names = mem_alloc((saga->ntypes + 2 * saga->nsteps + 1) *
                                   sizeof(*names));
    struct text pivot = TEXT_NONE;
    size_t count = 0;

    for (size_t i = 0; i < saga->ntypes; i++)
        if (saga->starts[i])
            names[count++] = saga->types[i];
    result_texts(r, "starts", names, count);
    if (saga->ncancels > 0)
        result_texts(r, "cancels", saga->cancels, saga->ncancels);
    result_string(r, "unknown", declaration_unknown_word(saga->unknown));
    result_texts(r, "deadlines", saga->deadlines, saga->ndeadlines);
    for (size_t i = 0; i < saga->nsteps; i++) {
        names[i] = saga->steps[i].name;
        if (saga->steps[i].pivot)
            pivot = names[i];
    }
    result_texts(r, "steps", names, saga->nsteps);
    result_text(r, "pivot?", pivot);
    count = 0;
    for (size_t i = 0; i < 2 * saga->nsteps; i++) {
        names[count] = i % 2 ? saga->steps[i / 2].back.listener
                             : saga->steps[i / 2].forward.listener;
        count += names[count].data != NULL;
    }
    if (count > 0)
        result_texts(r, "calls", names, count);
    mem_free(names);
}

static void consumer_members(struct result *r, const void *value)
{
    const struct declaration *d = value;

    result_string(r, "kind", declaration_kind_word(d->kind));
    place_members(r, d->name, d->file, d->line);
    result_string(r, "source", d->source);
    result_strings(r, "sources?", d->nsources > 1 ? d->sources : NULL);
    policy_members(r, &d->policy);
    if (declaration_is_projection(d)) {
        result_integer(r, "revision", d->revision);
        result_string(r, "on_change",
                      d->rebuild_on_change        ? "rebuild"
                      : d->side_by_side           ? "side-by-side"
                      : d->follows_code           ? "follow"
                      : d->fingerprint.binds_code ? "halt"
                                                  : "continue");
        result_object(r, "fingerprint",
                      RESULT_OF(struct fingerprint, fingerprint_members),
                      &d->fingerprint);
    } else if (d->delivery.mode != DELIVERY_LOG) {
        result_string(r, "delivery",
                      d->delivery.mode == DELIVERY_SYNC ? "sync" : "deferred");
        result_bool(r, "ordered", d->delivery.ordered);
    } else {
        result_string(r, "start", d->starts_now ? "now" : "beginning");
    }
    result_texts(r, "types", d->types, d->ntypes);
    result_texts(r, "aggregates", d->aggregates, d->naggregates);
    if (d->kind == DECLARATION_PROJECTION) {
        result_string(r, "table", d->table);
        result_list(r, "fields",
                    RESULT_OF(struct declaration_field, field_members),
                    d->fields, d->nfields);
    } else if (d->kind == DECLARATION_SQL_PROJECTION) {
        result_bool(r, "resettable", d->resettable);
    } else if (d->kind == DECLARATION_SAGA) {
        saga_members(r, d);
    } else if (d->kind == DECLARATION_ROUTE) {
        result_string(r, "to", d->publisher->name);
    }
    result_string(r, "tables?", d->tables_file);
}

/* --- other declarations --------------------------------------------------- */

static void snapshot_members(struct result *r, const void *value)
{
    const struct declaration *d = value;

    result_integer(r, "every", d->snapshot_every);
    result_integer(r, "version", abs(d->snapshot_version));
}

/* An aggregate or a decision. */
static void aggregate_members(struct result *r, const void *value)
{
    const struct declaration *d = value;

    place_members(r, d->name, d->file, d->line);
    if (!d->by_tags)
        result_texts(r, "commands", d->commands, d->ncommands);
    if (result_if(r, d->ninternal > 0))
        result_texts(r, "internal?", d->internal, d->ninternal);
    result_texts(r, "types", d->types, d->ntypes);
    if (!d->by_tags)
        result_object(
            r, "snapshot|null",
            RESULT_AS("SnapshotRule", struct declaration, snapshot_members),
            d->snapshot_every > 0 ? d : NULL);
}

static void event_type_members(struct result *r, const void *value)
{
    const struct event_type *type = value;
    struct text tags[EVENT_TAGS_MAX];
    size_t count = 0;

    for (size_t i = 0; i < type->ntags; i++)
        if (type->tags[i].nmembers > 0) /* one of the type's own tags */
            tags[count++] = type->tags[i].name;
    place_members(r, type->name, type->file, type->line);
    result_integer(r, "revision", type->revision);
    result_integer(r, "oldest", type->oldest);
    result_texts(r, "into", type->into, type->ninto);
    result_texts(r, "tags", tags, count);
    result_bool(r, "checked", type->has_fields);
    if (type->layout == NULL)
        return;
    result_string(r, "table", type->layout->tables->name);
    result_bool(r, "recorded", type->recorded);
}

static void outbox_members(struct result *r, const void *value)
{
    const struct foreign_outbox *outbox = value;

    place_members(r, outbox->name, outbox->file, outbox->line);
    result_string(r, "route|null", outbox->route);
    result_string(r, "to", outbox->publisher->name);
}

static void publisher_members(struct result *r, const void *value)
{
    const struct publisher *publisher = value;

    place_members(r, publisher->name, publisher->file, publisher->line);
    result_string(r, "to|null", publisher->to); /* null for a function */
}

static void inbox_members(struct result *r, const void *value)
{
    const struct inbox_declaration *inbox = value;

    place_members(r, inbox->name, inbox->file, inbox->line);
    result_string(r, "from", inbox->from);
    result_string(r, "aggregate|null", inbox->aggregate);
}

static void schedule_members(struct result *r, const void *value)
{
    const struct schedule_declaration *schedule = value;

    place_members(r, schedule->name, schedule->file, schedule->line);
    result_string(r, "timing", schedule->timing);
    result_string(r, "emit", schedule->type);
}

static void source_members(struct result *r, const void *value)
{
    const struct source_declaration *source = value;

    place_members(r, source->text[SOURCE_NAME], source->text[SOURCE_FILE],
                  source->line);
    result_string(r, "database|null", source->text[SOURCE_DATABASE]);
    result_string(r, "layout|null", source->text[SOURCE_LAYOUT]);
    result_string(r, "table", source->text[SOURCE_TABLES]);
}

/* --- the report ----------------------------------------------------------- */

static void declarations_members(struct result *r, const struct script *script)
{
    const struct event_types *types = script_event_types(script);
    size_t nconsumers, naggregates, count;
    const struct declaration *consumers = script_declarations(script,
                                                              &nconsumers);
    const struct declaration *aggregates = script_aggregates(script,
                                                             &naggregates);
    struct declaration *list = mem_alloc(
        (nconsumers + types->nlisteners + naggregates + 1) * sizeof(*list));

    for (count = 0; count < nconsumers; count++)
        list[count] = consumers[count];
    for (size_t i = 0; i < types->nlisteners; i++)
        if (types->listeners[i].delivery.saga ==
            NULL) /* a saga lists its calls */
            list[count++] = types->listeners[i];
    result_list(r, "declarations",
                RESULT_OF(struct declaration, consumer_members), list, count);
    for (int decisions = 0; decisions < 2; decisions++) {
        count = 0;
        for (size_t i = 0; i < naggregates; i++)
            if (aggregates[i].by_tags == (decisions == 1))
                list[count++] = aggregates[i];
        result_list(r, decisions == 1 ? "decisions" : "aggregates",
                    RESULT_OF(struct declaration, aggregate_members), list,
                    count);
    }
    mem_free(list);
}

static void query_members(struct result *r, const void *value)
{
    const struct query_declaration *query = value;

    result_string(r, "name", query->name);
    result_string(r, "file", query->file);
    result_integer(r, "line", query->line);
    result_words(r, "reads", query->reads, query->nreads);
}

static void library_members(struct result *r, const void *value)
{
    const struct client_library *library = value;

    result_string(r, "databases", library->databases);
    result_string(r, "name", library->name);
    result_string(r, "version", library->version);
}

static void report_members(struct result *r, const void *value)
{
    const struct application *app = value;
    const struct event_types *types = script_event_types(app->script);
    const struct publishers *publishers = script_publishers(app->script);
    const struct inbox_declarations *inboxes = script_inboxes(app->script);
    const struct schedule_declarations *schedules = script_schedules(
        app->script);
    const struct source_declarations *sources = script_sources(app->script);
    const struct client_library library = client_library_chosen();
    const char *const *unset = (const char *const *)
                                   app->settings->unset_variables;
    size_t nexposed;
    const struct text *exposed = script_exposed(app->script, &nexposed);

    if (result_member(r, "configuration", "object", false))
        settings_print(app->settings, r->out);
    result_string(r, "configuration_file|null", app->settings->config_path);
    result_strings(r, "unset_variables",
                   unset != NULL ? unset : (const char *const[]){NULL});
    result_string(r, "scripts", app->settings->scripts);
    result_object(r, "policy", RESULT_OF(struct failure_policy, policy_members),
                  &app->settings->policy);
    declarations_members(r, app->script);
    result_list(r, "event_types",
                RESULT_OF(struct event_type, event_type_members), types->items,
                types->count);
    result_list(r, "outboxes", RESULT_OF(struct foreign_outbox, outbox_members),
                publishers->outboxes, publishers->noutboxes);
    result_list(r, "publishers", RESULT_OF(struct publisher, publisher_members),
                publishers->items, publishers->count);
    result_list(r, "inboxes",
                RESULT_OF(struct inbox_declaration, inbox_members),
                inboxes->items, inboxes->count);
    result_list(r, "schedules",
                RESULT_OF(struct schedule_declaration, schedule_members),
                schedules->items, schedules->count);
    result_list(r, "sources",
                RESULT_OF(struct source_declaration, source_members),
                sources->items, sources->count);
    result_list(
        r, "queries", RESULT_OF(struct query_declaration, query_members),
        script_queries(app->script)->items, script_queries(app->script)->count);
    result_strings(r, "warnings", r->context);
    result_texts(r, "exposed", exposed, nexposed);
    result_object(r, "client_library",
                  RESULT_OF(struct client_library, library_members), &library);
}

void check_report_write(const struct application *app,
                        const char *const *warnings, struct buffer *out)
{
    result_write(&(struct result){.out = out, .context = warnings},
                 RESULT_OF(struct application, report_members), app);
}

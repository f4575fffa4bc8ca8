#include "app/deploy/plan/plan.h"

#include "app/deploy/plan/closing.h"
#include "app/deploy/plan/contracts.h"
#include "app/deploy/plan/handover_finding.h"
#include "app/deploy/plan/listener_tables.h"
#include "app/deploy/plan/plan_aggregates.h"
#include "app/deploy/plan/plan_consumer.h"
#include "app/deploy/plan/plan_corrections.h"
#include "app/deploy/plan/plan_database.h"
#include "app/deploy/plan/plan_decimals.h"
#include "app/deploy/plan/plan_first_names.h"
#include "app/deploy/plan/plan_former.h"
#include "app/deploy/plan/plan_late.h"
#include "app/deploy/plan/plan_one_way.h"
#include "app/deploy/plan/plan_prefixes.h"
#include "app/deploy/plan/plan_projection.h"
#include "app/deploy/plan/plan_readers.h"
#include "app/deploy/plan/plan_rights.h"
#include "app/deploy/plan/plan_sagas.h"
#include "app/deploy/plan/plan_sources.h"
#include "app/deploy/plan/plan_values.h"
#include "app/deploy/plan/stored_moves.h"
#include "app/deploy/plan/undeclared.h"
#include "app/feature.h"
#include "base/json.h"

#include <stdio.h>

#define SHOWN_MAX (DIAG_MESSAGE_SIZE - 256)

static const struct {
    const char *word, *code;
    enum verdict verdict;
} CHANGES[] = {
#define CHANGE_ROW(name, word, verdict) {word, "plan/" word, VERDICT_##verdict},
    CHANGE_MAP(CHANGE_ROW)
#undef CHANGE_ROW
};

enum verdict plan_verdict(enum change change)
{
    return CHANGES[change].verdict;
}

static enum verdict excused(const struct finding *f)
{
    switch (f->change) {
    case CHANGE_DECLARATION:
    case CHANGE_TOTALS:
    case CHANGE_NO_REBUILD:
    case CHANGE_STEP:
    case CHANGE_ASSOCIATION:
    case CHANGE_ARCHIVED:
        return VERDICT_HALT;
    default:
        return f->verdict == VERDICT_ACCEPT ? VERDICT_WARN : f->verdict;
    }
}

void plan_excuse(struct plan *plan, size_t first)
{
    for (size_t i = first; i < plan->count; i++)
        plan->findings[i].verdict = excused(&plan->findings[i]);
}

const char *plan_code(enum change change)
{
    return CHANGES[change].code;
}

void plan_append_code(struct buffer *text, const char *code)
{
    const bool is_sql = text->len > 0 && text->data[text->len - 1] == ';';

    buffer_printf(text, "%s [%s]", is_sql ? " --" : "", code);
}

enum verdict plan_verdict_of(const struct plan *plan, const char *name)
{
    enum verdict gravest = VERDICT_ALLOW;

    for (size_t i = 0; i < plan->count; i++) {
        const struct finding *f = &plan->findings[i];

        if (f->name != NULL && strcmp(f->name, name) == 0 &&
            f->verdict > gravest)
            gravest = f->verdict;
    }
    return gravest;
}

bool plan_is_deployable(const struct plan *plan)
{
    for (size_t i = 0; i < plan->count; i++)
        if (plan->findings[i].verdict >= VERDICT_HALT)
            return false;
    return true;
}

static void finding_members(struct result *r, const void *value)
{
    const struct finding *f = value;
    static const char *const words[] = {"allow", "warn",   "rebuild",
                                        "halt",  "accept", "refuse"};

    result_string(r, "change", CHANGES[f->change].word);
    result_string(r, "name|null", f->name);
    result_string(r, "start", words[f->verdict]);
    result_string(r, "reload", words[f->verdict]);
    result_string(r, "message", f->message);
}

const struct result_type plan_finding_type = RESULT(NULL, struct finding,
                                                    finding_members);

void plan_write(const struct plan *plan, size_t limit, struct buffer *json)
{
    struct buffer items = BUFFER_EMPTY;
    char rest[64];

    for (size_t i = 0; i < plan->count; i++) {
        const size_t len = items.len;

        result_add(&items, &plan_finding_type, &plan->findings[i]);
        if (items.len < limit)
            continue;
        items.len = len;
        snprintf(rest, sizeof(rest), "%zu more; see `moontide plan`",
                 plan->count - i);
        result_add(&items, &plan_finding_type,
                   &(struct finding){.change = CHANGE_NOT_CHECKED,
                                     .verdict = VERDICT_WARN,
                                     .message = rest});
        break;
    }
    buffer_printf(json, "[%s]", buffer_text(&items).data);
    buffer_free(&items);
}

static void write_member(struct json_value item, const char *name,
                         struct buffer *out)
{
    struct json_members members = json_members_of(item);
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value value;
    struct text key;

    while (json_members_next(&members, &scratch, &key, &value))
        if (value.kind == JSON_STRING && text_equal(key, text_of(name)))
            json_decode_string(value, out);
    buffer_free(&scratch);
}

/* NULL for a change that only a later release knows. */
static const char *code_of(struct json_value item)
{
    struct buffer word = BUFFER_EMPTY;
    const char *code = NULL;

    write_member(item, "change", &word);
    for (size_t i = 0; i < sizeof(CHANGES) / sizeof(*CHANGES); i++)
        if (text_equal(buffer_text(&word), text_of(CHANGES[i].word)))
            code = CHANGES[i].code;
    buffer_free(&word);
    return code;
}

const char *plan_code_of_refusal(struct text json, const char *refusal)
{
    struct json_members items = json_members_of(json_first(json));
    struct buffer message = BUFFER_EMPTY;
    struct json_value item;
    const char *code = NULL;

    while (code == NULL && json_items_next(&items, &item) &&
           item.kind == JSON_OBJECT) {
        buffer_clear(&message);
        write_member(item, "message", &message);
        if (message.len > 0 && strstr(refusal, message.data) != NULL)
            code = code_of(item);
    }
    buffer_free(&message);
    return code;
}

const char *plan_write_lines(struct text json, struct buffer *lines)
{
    struct json_members items = json_members_of(json_first(json));
    struct buffer verdict = BUFFER_EMPTY;
    struct json_value item;
    const char *notable = NULL;

    while (json_items_next(&items, &item) && item.kind == JSON_OBJECT) {
        const char *code = code_of(item);

        buffer_clear(&verdict);
        write_member(item, "start", &verdict);
        write_member(item, "change", lines);
        buffer_printf(lines, " (%s): ", buffer_text(&verdict).data);
        write_member(item, "message", lines);
        if (code != NULL)
            plan_append_code(lines, code);
        buffer_append_char(lines, '\n');
        if (notable == NULL &&
            !text_equal(buffer_text(&verdict), TEXT_LITERAL("allow")))
            notable = code;
    }
    buffer_free(&verdict);
    return notable;
}

void plan_add(struct plan *plan, enum change change, const char *name,
              const char *format, ...)
{
    struct buffer message = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&message, format, args);
    va_end(args);
    plan->findings = arena_grow(&plan->arena, plan->findings, plan->count,
                                sizeof(*plan->findings));
    plan->findings[plan->count++] = (struct finding){
        change,
        plan_verdict(change),
        name != NULL ? arena_string(&plan->arena, text_of(name)) : NULL,
        arena_string(&plan->arena, buffer_text(&message)),
        STATUS_REFUSED,
        false};
    buffer_free(&message);
}

static bool is_refused(const struct plan *plan)
{
    struct diag ignored;

    return plan_refusal(plan, &ignored) != STATUS_OK;
}

enum status plan_take(struct plan *plan, enum change change, const char *name,
                      enum status status, struct diag *diag)
{
    if (status == STATUS_PERMANENT &&
        (diag->denied ? plan->occasion == PLAN_PREVIEW || is_refused(plan)
                      : plan->before_migration)) {
        plan_add(plan, CHANGE_NOT_CHECKED, name, "not checked: %s",
                 diag->message);
        return STATUS_OK;
    }
    if (status != STATUS_REFUSED && status != STATUS_CONFIG)
        return status;
    plan_add(plan, change, name, "%s", diag->message);
    plan->findings[plan->count - 1].status = status;
    return STATUS_OK;
}

bool plan_has(const struct plan *plan, enum change change, const char *name)
{
    for (size_t i = 0; i < plan->count; i++)
        if (plan->findings[i].change == change &&
            (name == NULL || (plan->findings[i].name != NULL &&
                              strcmp(plan->findings[i].name, name) == 0)))
            return true;
    return false;
}

/* A spec cannot give --accept to testing.host, and may want to see what a
 * change does to stored sagas and tables. */
static bool is_accepted(const struct plan *plan, const struct finding *f)
{
    return plan->accepts == RELEASE_ACCEPTS_ALL ||
           (plan->occasion == PLAN_START &&
            plan->app->settings->inputs.in_spec &&
            f->change != CHANGE_NO_MOVE && f->change != CHANGE_RETRACTIONS);
}

/* Orders the refusals, and is 0 for other findings. One that --accept cannot
 * override is reported first. A changed declaration explains an unfit table. */
static int rank(const struct plan *plan, const struct finding *f)
{
    if (plan->accepts == RELEASE_ACCEPTS_HALTS &&
        (f->change == CHANGE_DECLARATION || f->change == CHANGE_TOTALS))
        return 0;
    if (f->verdict == VERDICT_REFUSE)
        return f->change == CHANGE_TABLE ? 1 : 3;
    return f->verdict == VERDICT_ACCEPT && !is_accepted(plan, f) ? 2 : 0;
}

void plan_name_refusal(struct diag *diag, const char *code)
{
    if (diag != NULL && code != NULL)
        snprintf(diag->constraint, sizeof(diag->constraint), "%s", code);
}

static bool is_code(const char *text)
{
    for (size_t i = 0; i < sizeof(CHANGES) / sizeof(*CHANGES); i++)
        if (strcmp(text, CHANGES[i].code) == 0)
            return true;
    return false;
}

void plan_pack_refusal(const struct diag *diag, struct buffer *text)
{
    buffer_append_string(text, diag->message);
    if (is_code(diag->constraint) &&
        strlen(diag->message) + 1 + strlen(diag->constraint) <
            DIAG_MESSAGE_SIZE)
        buffer_printf(text, "\n%s", diag->constraint);
}

void plan_unpack_refusal(struct diag *diag)
{
    char *last = strrchr(diag->message, '\n');

    if (last == NULL || !is_code(last + 1))
        return;
    plan_name_refusal(diag, last + 1);
    *last = '\0';
}

enum status plan_refusal(const struct plan *plan, struct diag *diag)
{
    const struct finding *first = NULL;
    size_t count = 0, length;

    for (int wanted = 3; wanted > 0; wanted--)
        for (size_t i = 0; i < plan->count; i++)
            if (rank(plan, &plan->findings[i]) == wanted && count++ == 0)
                first = &plan->findings[i];
    if (first == NULL)
        return STATUS_OK;
    /* A list of statements is cut between two of them. */
    length = strlen(first->message);
    if (length > SHOWN_MAX)
        for (length = SHOWN_MAX;
             length > 1 && first->message[length - 1] != ';';)
            length--;
    diag_set(diag, first->status, "%.*s%s",
             length > 1 ? (int)length : SHOWN_MAX, first->message,
             first->message[length] != '\0'
                 ? " -- `moontide plan` prints the rest"
                 : "");
    if (count > 1)
        diag_append(diag, " (and %zu more; see `moontide plan`)", count - 1);
    plan_name_refusal(diag, plan_code(first->change));
    return first->status;
}

static enum status inspect_settings(struct plan *plan, struct diag *diag)
{
    enum status status = plan->for_status
                             ? STATUS_OK
                             : feature_run(FEATURE_CHECK_SETTINGS, plan->app,
                                           plan->script, diag);

    return status == STATUS_OK ? feature_run(FEATURE_CHECK_SCRIPTS, plan->app,
                                             plan->script, diag)
                               : status;
}

static enum status read_previous(struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    enum status status;

    plan->state = state_table_of(app->db, &app->settings->names);
    status = manifest_read(&plan->state, &plan->arena, &plan->previous, diag);
    if (status == STATUS_OK && plan->before_migration)
        plan->lineage = lineage_inherit(app, &plan->previous, plan->script,
                                        &plan->arena);
    else if (status == STATUS_OK)
        status = lineage_read(app, &plan->previous, plan->script, plan->is_edit,
                              &plan->arena, &plan->lineage, diag);
    return status;
}

static enum status find_moves(struct plan *plan, struct diag *diag)
{
    enum status status = db_begin_read(plan->app->db, diag);

    plan->moves = (struct moves){.arena = &plan->arena};
    if (status == STATUS_OK)
        status = stored_moves_find(plan->app, plan->script, &plan->state,
                                   &plan->previous, &plan->lineage,
                                   &plan->moves, diag);
    db_rollback(plan->app->db);
    return status;
}

/* A deployment runs these, but a preview must not write. */
static enum status list_untried(struct plan *plan, struct diag *diag)
{
    struct manifest next;

    (void)diag;
    if (plan->occasion != PLAN_PREVIEW)
        return STATUS_OK;
    next = manifest_describe(plan->script, &plan->arena);
    for (size_t i = 0; i < next.count; i++) {
        const struct state_row *e = &next.entries[i];
        const char *was = manifest_get(&plan->previous, e->name, e->key);

        if (strcmp(e->key, MANIFEST_FILE) == 0 &&
            plan->app->settings->schema_create &&
            (was == NULL || strcmp(was, e->value) != 0))
            plan_add(plan, CHANGE_NOT_CHECKED, e->name,
                     "not checked: the tables file of '%s', which only a "
                     "deployment runs",
                     e->name);
    }
    for (size_t i = 0, count = plan->count; i < count; i++) {
        const struct finding f = plan->findings[i];

        if (f.change == CHANGE_REBUILD || f.change == CHANGE_SIDE_BY_SIDE)
            plan_add(plan, CHANGE_NOT_CHECKED, f.name,
                     "not checked: the trial of rebuilding '%s', which only a "
                     "deployment runs",
                     f.name);
    }
    return STATUS_OK;
}

/* Each runs outside a transaction, and only reads. It adds its findings, or
 * returns REFUSED or CONFIG for a CHANGE_ENVIRONMENT. */
static const struct {
    enum status (*run)(struct plan *, struct diag *);
    enum feature_finding features; /* whose inspections replace a NULL `run` */
} INSPECTIONS[] = {
    {.run = inspect_settings},
    {.run = plan_rights},
    {.run = read_previous},
    {.run = plan_former},
    {.run = plan_database_tables},
    {.run = plan_decimals},
    {.run = plan_database_routines},
    {.run = plan_database_tags},
    {.features = FEATURE_BEFORE_CONSUMERS},
    {.run = find_moves},
    {.run = plan_projection_begin},
    {.run = plan_consumers},
    {.run = listener_tables_inspect},
    {.run = plan_prefixes},
    {.run = undeclared_inspect},
    {.run = handover_inspect},
    {.run = plan_first_names},
    {.run = plan_aggregates},
    {.run = plan_sources},
    {.features = FEATURE_BEFORE_ARCHIVES},
    {.run = closing_inspect_archives},
    {.features = FEATURE_BEFORE_CONTRACTS},
    {.run = contracts_inspect},
    {.run = plan_corrections},
    {.run = plan_values},
    {.run = plan_sagas},
    {.run = plan_late},
    {.run = plan_readers},
    {.run = plan_one_way},
    {.run = list_untried},
};

static enum status inspect(struct plan *plan,
                           enum status (*run)(struct plan *, struct diag *),
                           struct diag *diag)
{
    return run != NULL ? plan_take(plan, CHANGE_ENVIRONMENT, NULL,
                                   run(plan, diag), diag)
                       : STATUS_OK;
}

enum status plan_make(struct plan *plan, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0;
         status == STATUS_OK && i < sizeof(INSPECTIONS) / sizeof(*INSPECTIONS);
         i++) {
        status = inspect(plan, INSPECTIONS[i].run, diag);
        FEATURE_EACH (f, plan->app->settings,
                      status == STATUS_OK && INSPECTIONS[i].run == NULL)
            status = inspect(plan, f->deploy.plan[INSPECTIONS[i].features],
                             diag);
    }
    if (plan->lineage.is_current)
        plan_excuse(plan, 0);
    return status;
}

enum status plan_make_projections(struct plan *plan, struct diag *diag)
{
    enum status status = inspect(plan, read_previous, diag);

    if (status == STATUS_OK)
        status = inspect(plan, plan_projection_begin, diag);
    return status == STATUS_OK ? plan_projection_judge_all(plan, diag) : status;
}

enum status plan_make_first(struct plan *plan, struct diag *diag)
{
    plan_add(plan, CHANGE_NOT_CHECKED, NULL,
             "this user sees no Moontide tables in the database, so only the "
             "scripts were checked; the first start creates the tables");
    return inspect(plan, inspect_settings, diag);
}

void plan_free(struct plan *plan)
{
    script_close(plan->loaded);
    arena_free(&plan->own_scan.arena);
    arena_free(&plan->arena);
}

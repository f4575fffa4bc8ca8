#include "app/deploy/plan/plan_projection.h"

#include "app/archived_reads.h"
#include "app/deploy/facts/added_sources.h"
#include "app/deploy/facts/table_change.h"
#include "app/deploy/facts/totals.h"
#include "app/deploy/facts/type_change.h"
#include "app/rebuild/old_rows.h"
#include "app/rebuild/projection_rename.h"
#include "app/rebuild/rebuild_readers.h"
#include "app/rebuild/side_by_side.h"
#include "app/rebuild/side_by_side_check.h"
#include "engine/core/declared.h"

/* `status` is polled, so its cost must not grow with the event store. */
#define STATUS_POSITIONS 1000

/* `obstacle` says why it is not rebuilt side by side, or is NULL. */
static void add_halt(struct plan_projection *s,
                     const struct fingerprint_change *change, const char *what,
                     const char *obstacle)
{
    const struct declaration *d = s->d;
    struct buffer text = BUFFER_EMPTY, hint = BUFFER_EMPTY;

    fingerprint_describe_tables(change, d->tables_file, d->name, &hint);
    if (obstacle != NULL)
        buffer_printf(&hint, "; %s", obstacle);
    buffer_printf(&text,
                  "%s cannot continue: %s changed since its read models were "
                  "derived; %s `moontide rebuild %s%s these scripts",
                  s->title, what,
                  fingerprint_is_code_only(change)
                      ? "set on_change = \"continue\" to apply new code only "
                        "to later events, or run"
                      : "set on_change = \"rebuild\", or run",
                  d->name,
                  s->plan->lineage.was_deployed ? " --deploy` in a folder with"
                                                : "`, which also deploys");
    s->halt = s->plan->count;
    plan_add(s->plan, CHANGE_DECLARATION, d->name, "%s, or keep them with %s%s",
             text.data,
             s->plan->lineage.was_deployed ? "--accept"
                                           : "`moontide deploy --accept`",
             buffer_text(&hint).data);
    buffer_append_text(&text, buffer_text(&hint));
    s->rebuild_only = arena_string(&s->plan->arena, buffer_text(&text));
    buffer_free(&text);
    buffer_free(&hint);
}

/* --accept cannot override a refusal among the projection's later findings. */
static void withdraw_accept(const struct plan_projection *s)
{
    struct finding *findings = s->plan->findings;

    for (size_t i = s->halt; s->rebuild_only != NULL && i < s->plan->count; i++)
        if (findings[i].verdict == VERDICT_REFUSE)
            findings[s->halt].message = s->rebuild_only;
}

/* A consumer that is paused or lacks history waits for an operator. */
static bool waits(const struct consumer_row *row)
{
    return row->state == CONSUMER_PAUSED ||
           row->halt_reason == HALT_MISSING_HISTORY;
}

/* The checks of the choice need transactions of their own. */
static enum status choose_way(const struct plan_projection *s,
                              const struct shadow *shadow,
                              enum side_by_side_way *way, const char **obstacle,
                              struct diag *diag)
{
    struct plan *plan = s->plan;
    enum status status;

    *way = side_by_side_defers(shadow, &s->stored) ? SIDE_BY_SIDE_REPLAYS
                                                   : SIDE_BY_SIDE_NONE;
    if (!side_by_side_may_start(shadow, &s->stored))
        return STATUS_OK;
    db_rollback(plan->app->db);
    status = side_by_side_choose(plan->app, shadow, &s->stored, way, diag);
    if (status == STATUS_REFUSED)
        *obstacle = arena_string(&plan->arena, text_of(diag->message));
    else if (status != STATUS_OK)
        return status;
    return db_begin_read(plan->app->db, diag);
}

static enum status judge_halt(struct plan_projection *s,
                              const struct consumer_row *row,
                              const struct fingerprint_change *change,
                              const char *what, const char *obstacle,
                              struct diag *diag)
{
    struct plan *plan = s->plan;
    const char *name = s->d->name;
    enum status status;

    if (row->state == CONSUMER_REBUILDING)
        return STATUS_OK;
    if (fingerprint_is_code_only(change)) {
        add_halt(s, change, what, obstacle);
        return STATUS_OK;
    }
    if (row->state != CONSUMER_RUNNING) {
        plan_add(
            plan, CHANGE_STOPPED, name,
            "%s is %s, and %s changed since its read models were derived; it "
            "needs `moontide rebuild %s` or `moontide resume %s --accept`",
            s->title, consumer_state_word(row->state), what, name, name);
        return STATUS_OK;
    }
    status = totals_check(plan->app, &s->stored, row, change, diag);
    if (status == STATUS_OK)
        add_halt(s, change, what, obstacle);
    return plan_take(plan, CHANGE_TOTALS, name, status, diag);
}

static enum status judge_projection(struct plan_projection *s,
                                    const struct shadow *shadow,
                                    struct diag *diag)
{
    struct plan *plan = s->plan;
    const struct declaration *d = s->d;
    const struct consumer_row *row = &shadow->live;
    const struct fingerprint_change change = fingerprint_compare(
        &row->fingerprint, &s->stored.fingerprint);
    const enum declared_action action = declared_decide((struct declared_case){
        .change = &change,
        .rebuild_on_change = d->rebuild_on_change && !waits(row)});
    struct buffer what = BUFFER_EMPTY;
    const char *obstacle = NULL;
    enum side_by_side_way way;
    enum status status = choose_way(s, shadow, &way, &obstacle, diag);

    if (status != STATUS_OK)
        return status;
    fingerprint_describe(&change, &what);
    s->keeps_code = change.verdict == FINGERPRINT_EQUAL;
    s->defers |= way != SIDE_BY_SIDE_NONE;
    if (way == SIDE_BY_SIDE_RETURNS) {
        plan_add(plan, CHANGE_KEPT_TABLE, d->name,
                 "%s returns to the table that its last rebuild has kept",
                 s->title);
    } else if (way == SIDE_BY_SIDE_REPLAYS) {
        s->starts_rebuild = side_by_side_may_start(shadow, &s->stored);
        plan_add(plan, CHANGE_SIDE_BY_SIDE, d->name,
                 "%s is rebuilt side by side: %s changed", s->title,
                 what.len > 0 ? what.data : "its code");
    } else if (action == DECLARED_REBUILDING) {
        s->starts_rebuild = true;
        plan_add(plan, CHANGE_REBUILD, d->name,
                 "%s is rebuilt because of on_change: %s changed", s->title,
                 what.data);
    } else if (action == DECLARED_HALTED) {
        status = judge_halt(s, row, &change, what.data, obstacle, diag);
    }
    /* A restarting host may have other values than the host that builds. */
    if (way == SIDE_BY_SIDE_NONE && shadow->phase == SHADOW_BUILDING &&
        !shadow_matches(shadow, &d->fingerprint) && !plan->lineage.is_current)
        plan_add(plan, CHANGE_ABANDONED, d->name,
                 "%s is no longer rebuilt side by side, because that rebuild "
                 "belongs to other scripts",
                 s->title);
    buffer_free(&what);
    return status;
}

static enum status allow_sources(struct plan_projection *s,
                                 const struct consumer_row *row,
                                 const struct fingerprint *before,
                                 struct diag *diag)
{
    enum status status = totals_check(
        s->plan->app, s->d, row,
        &(struct fingerprint_change){.needs_rebuild = NULL}, diag);

    /* judge_projection reports the refusal. */
    if (status != STATUS_OK)
        return status == STATUS_REFUSED ? STATUS_OK : status;
    s->stored.fingerprint = *before;
    plan_add(s->plan, CHANGE_SOURCES, s->d->name,
             "%s continues, and reads each added source from its beginning",
             s->title);
    return STATUS_OK;
}

/* With on_change, new types still start a rebuild, which also replays the other
 * changed code. If an archive forbids that, the projection may continue. */
static enum status inspect_types(struct plan_projection *s,
                                 const struct shadow *shadow, struct diag *diag)
{
    const struct type_change change = {s->plan->app, s->d, s->former,
                                       &s->plan->arena};
    const bool defers = side_by_side_defers(shadow, &s->stored);
    struct fingerprint before;
    enum type_scan_answer conflict;
    enum status status = STATUS_OK;

    if (shadow->phase == SHADOW_SWITCHING ||
        (defers && shadow->phase == SHADOW_BUILDING))
        return STATUS_OK;
    if (s->d->rebuild_on_change || defers) {
        if (registry_verdict(&shadow->live, &s->stored.fingerprint) ==
            FINGERPRINT_CHANGED)
            status = archived_reads_judge(
                s->plan->app, &s->stored, false,
                &(struct archived_rebuild){.force = s->d->passes_gaps &&
                                                    !defers},
                diag);
        if (status != STATUS_REFUSED)
            return status;
    } else if (added_sources_explain(&change, &shadow->live, &before) &&
               !added_sources_repeat(&change, s->plan->script)) {
        return allow_sources(s, &shadow->live, &before, diag);
    }
    status = type_change_find_conflict(&change, &shadow->live, s->plan->scan,
                                       &before, &conflict, diag);
    s->undecided = status == STATUS_OK && conflict == TYPE_SCAN_UNKNOWN;
    if (s->undecided)
        plan_add(
            s->plan, CHANGE_NOT_CHECKED, s->d->name,
            "not checked: whether '%s' has passed an event of a changed type",
            s->d->name);
    if (status != STATUS_OK || conflict != TYPE_SCAN_ABSENT)
        return status;
    s->stored.fingerprint = before;
    plan_add(s->plan, CHANGE_TYPES, s->d->name,
             "%s reads other event types, but has passed no such event, so it "
             "continues",
             s->title);
    return STATUS_OK;
}

enum status plan_projection_judge(struct plan_projection *s, struct diag *diag)
{
    struct plan *plan = s->plan;
    struct shadow shadow;
    enum status status = projection_rename_stored(
        plan->app, plan->script, s->d, &plan->arena, &s->stored, diag);

    if (status != STATUS_OK)
        return plan_take(plan, CHANGE_NO_RENAME, s->d->name, status, diag);
    if (strcmp(s->stored.name, s->d->name) != 0)
        plan_add(plan, CHANGE_RENAMED, s->d->name,
                 "%s continues the work of '%s'", s->title, s->stored.name);
    shadow = shadow_step_of(plan->app, s->stored.name);
    status = shadow_read(&shadow, diag);
    if (status == STATUS_OK)
        status = inspect_types(s, &shadow, diag);
    s->defers = shadow.phase == SHADOW_SWITCHING ||
                side_by_side_defers(&shadow, &s->stored);
    if (status == STATUS_OK && !s->undecided)
        status = judge_projection(s, &shadow, diag);
    shadow_free(&shadow);
    return status;
}

/* The refusals that need no trial; see app/deploy/apply/plan_apply.c. */
static enum status check_rebuild(const struct plan_projection *s,
                                 struct diag *diag)
{
    struct application *app = s->plan->app;
    const struct declaration *d = &s->stored;
    enum status status = STATUS_OK;

    if (!s->defers)
        status = rebuild_run_check(app, d, false, diag);
    else if (!d->follows_code) /* choose_way has checked the default */
        status = side_by_side_check_plan(app, d, false, diag);
    if (status == STATUS_OK)
        status = rebuild_readers_check(app, s->plan->script, s->d, diag);
    if (status == STATUS_REFUSED)
        diag_wrap(diag, "%s:%d%s", d->file, d->line,
                  d->follows_code ? "" : ": on_change");
    return status;
}

enum status plan_projection_tables(const struct plan_projection *s,
                                   struct diag *diag)
{
    struct plan *plan = s->plan;
    const struct declaration *d = s->d;
    enum change change = CHANGE_OLD_ROWS;
    struct old_rows found;
    bool creates;
    enum status status = old_rows_check(plan->app, plan->script, d, &found,
                                        diag);

    if (status == STATUS_OK && found.rebuilds)
        plan_add(plan, CHANGE_UNSUBSCRIBED, d->name,
                 "%s was unsubscribed, and is rebuilt", s->title);
    if (status == STATUS_OK && d->kind == DECLARATION_PROJECTION &&
        !found.renamed && !s->defers) {
        change = CHANGE_TABLE;
        status = table_change_inspect(
            plan->app, plan->lineage.is_current ? NULL : plan->former, d,
            &creates, diag);
    }
    if (status == STATUS_CONFIG)
        diag_wrap(diag, "%s:%d", d->file, d->line);
    if (status == STATUS_OK && s->starts_rebuild) {
        change = CHANGE_NO_REBUILD;
        status = check_rebuild(s, diag);
    }
    status = plan_take(plan, change, d->name, status, diag);
    withdraw_accept(s);
    return status;
}

static enum status judge_alone(struct plan *plan, const struct declaration *d,
                               struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    struct predecessor former;
    struct plan_projection s = {
        .plan = plan, .d = d, .title = d->name, .former = &former};
    enum status status = db_begin_read(plan->app->db, diag);

    if (status == STATUS_OK)
        status = predecessor_read(&plan->state, &plan->previous, &name,
                                  &plan->arena, &former, diag);
    if (status == STATUS_OK)
        status = plan_projection_judge(&s, diag);
    db_rollback(plan->app->db);
    return plan_take(plan, CHANGE_ENVIRONMENT, d->name, status, diag);
}

enum status plan_projection_judge_all(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (declaration_is_projection(&list[i]))
            status = judge_alone(plan, &list[i], diag);
    return status;
}

static bool may_have_other_types(const struct plan *plan,
                                 const struct declaration *d)
{
    const char *was = manifest_get(&plan->previous, d->name, MANIFEST_VERSION);

    return declaration_is_projection(d) && was != NULL &&
           strncmp(was, d->version, FINGERPRINT_VERSION_PREFIX) != 0;
}

enum status plan_projection_begin(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    const size_t findings = plan->count;
    enum status status = STATUS_OK;

    if (plan->scan == NULL)
        plan->scan = &plan->own_scan;
    plan->scan->app = plan->app;
    /* This pass only collects the questions, so its findings are dropped. */
    plan->scan->limit = 0;
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (may_have_other_types(plan, &list[i]))
            status = judge_alone(plan, &list[i], diag);
    plan->count = findings;
    plan->scan->limit = plan->for_status ? STATUS_POSITIONS : INT64_MAX;
    return status;
}

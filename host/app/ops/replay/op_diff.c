#include "app/ops/replay/op_diff.h"

#include <assert.h>
#include <inttypes.h>

static const struct op_param params[] = {
    OP_PARAM_REQUIRED("projection", "the name of a projection"),
    {.name = "limit",
     .type = OP_INTEGER,
     .argument = "N",
     .max = INT32_MAX,
     .fallback = 20,
     .doc = "list at most N rows per table (default 20); all are counted"},
    {.name = "key", .argument = "K", .doc = "compare only this read model"},
    {.name = "keys",
     .type = OP_FLAG,
     .doc = "print all keys that differ, for rebuild --keys-from"},
    {.name = "ignore",
     .argument = "FIELD",
     .repeated = true,
     .doc = "do not compare this field or column; repeatable"},
    {.name = "held",
     .type = OP_FLAG,
     .doc = "also replay dead letters and other undelivered messages"},
    {.name = "partial",
     .type = OP_FLAG,
     .doc = "compare although part of the history was deleted"},
    {.name = NULL},
};

static enum status find_projection(struct diff_report *d, struct diag *diag)
{
    struct replay *r = &d->replay;
    const char *name = op_text(r->call, "projection");
    const struct declaration *found = op_declaration(r->call, name);

    if (found == NULL || !declaration_is_projection(found))
        return diag_set(diag, STATUS_USAGE,
                        "no script declares a projection '%.200s'; `moontide "
                        "check` lists the declarations",
                        name);
    r->declaration = found;
    if (found->kind == DECLARATION_PROJECTION)
        return STATUS_OK;
    if (r->key.data != NULL || op_flag(r->call, "keys"))
        return diag_set(diag, STATUS_USAGE,
                        "'%s' keeps no state per key; omit --key%s", name,
                        r->key.data != NULL ? "" : "s");
    if (found->ntables > 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED,
                    "the tables of '%s' are unknown; declare a `tables` file "
                    "that creates them with unqualified names",
                    name);
}

static enum status check_history(struct diff_report *d, bool *trimmed,
                                 struct diag *diag)
{
    const struct replay *r = &d->replay;

    if (r->rebuilding)
        return diag_set(
            diag, STATUS_REFUSED,
            "'%s' is being rebuilt; compare it when the rebuild has finished",
            r->declaration->name);
    for (size_t i = 0; i < r->nsources; i++) {
        const struct replay_source *s = &r->sources[i];

        if (s->lacks_archived && !op_flag(r->call, "partial"))
            return replay_refuse_archived(r, s, "be compared", diag);
        if (s->deleted_through > 0 && !op_flag(r->call, "partial"))
            return diag_set(
                diag, STATUS_REFUSED,
                "topic '%s' has deleted messages up to position %" PRId64
                ", so unchanged scripts could differ too; %suse --partial to "
                "replay the remaining messages",
                s->topic, s->deleted_through,
                s->compacts ? "let the projection catch up, or " : "");
        *trimmed |= s->deleted_through > 0 && !s->compacts;
        if (s->deleted_through > 0)
            op_note(&d->notes,
                    "topic '%s' has deleted messages up to position %" PRId64
                    ", which may cause differences",
                    s->topic, s->deleted_through);
        else if (s->compacts)
            op_note(&d->notes,
                    "topic '%s' is compacted, so results that depend on "
                    "superseded states may differ",
                    s->topic);
        if (s->is_new)
            op_note(&d->notes,
                    "the projection has never read '%s', so the whole topic "
                    "was replayed",
                    s->topic);
        else if (s->lowest < s->end)
            op_note(&d->notes,
                    "compared at the checkpoints: the lowest is at position "
                    "%" PRId64 " of %" PRId64 " in '%s'",
                    s->lowest, s->end, s->topic);
    }
    return STATUS_OK;
}

static void take_failure(void *arg, const char *topic, const struct unit *unit,
                         const char *reason)
{
    struct diff_report *d = arg;
    struct arena *arena = &d->replay.call->arena;
    char cause[FAILURE_CAUSE_SIZE];
    struct failure failure;
    size_t i = 0;

    d->failed++;
    failure_recorded(&failure, text_of(reason));
    failure_cause(&failure, cause);
    while (i < d->nfailures && strcmp(d->failures[i].cause, cause) != 0)
        i++;
    if (i == DIFF_GROUPS_MAX)
        return;
    if (i == d->nfailures)
        d->failures[d->nfailures++] = (struct diff_failure){
            .cause = arena_string(arena, text_of(cause)),
            .topic = topic,
            .reason = arena_string(arena, text_of(reason)),
            .key = arena_copy(arena, unit->key),
            .position = unit->message->position,
        };
    d->failures[i].count++;
}

static enum status add_table(struct diff_report *d, struct diff_table table,
                             struct text name, struct db *scratch,
                             struct diag *diag)
{
    struct arena *arena = &table.call->arena;
    bool exists = false;
    enum status status = db_describe_table(scratch, arena_string(arena, name),
                                           arena, &table.shape, &exists, diag);

    if (status != STATUS_OK)
        return status;
    if (!exists)
        return diag_set(
            diag, STATUS_REFUSED,
            "cannot read table %.*s; create it with an unquoted name",
            TEXT_ARGS(name));
    table.number = d->ntables++;
    d->tables = arena_grow(arena, d->tables, table.number, sizeof(table));
    d->tables[table.number] = table;
    return diff_table_read(&d->tables[table.number], table.call->env.db,
                           ROW_STORED, diag);
}

static enum status compare(struct diff_report *d,
                           struct scratch_projection *scratch, struct db *pairs,
                           struct diag *diag)
{
    struct replay *r = &d->replay;
    struct db *db = scratch_projection_db(scratch);
    struct diff_table table = {
        .call = r->call,
        .pairs = pairs,
        .keyed = r->declaration->kind == DECLARATION_PROJECTION ? r->declaration
                                                                : NULL};
    bool trimmed = false;
    enum status status = replay_begin(r, diag);

    if (status == STATUS_OK)
        status = check_history(d, &trimmed, diag);
    table.keeps_rows = table.keyed && trimmed;
    if (status == STATUS_OK && table.keyed)
        status = add_table(d, table, text_of(r->declaration->table), db, diag);
    for (size_t i = 0; status == STATUS_OK && i < r->declaration->ntables; i++)
        status = add_table(d, table, text_of(r->declaration->tables[i]), db,
                           diag);
    if (status == STATUS_OK)
        status = replay_run(r, scratch, diag);
    db_rollback(r->call->env.db);
    for (size_t i = 0; status == STATUS_OK && i < d->ntables; i++) {
        status = diff_table_read(&d->tables[i], db, ROW_COMPUTED, diag);
        if (status == STATUS_OK)
            status = diff_table_compare(&d->tables[i], diag);
    }
    return status;
}

static void conclude(struct diff_report *d, const char *copied)
{
    const struct replay *r = &d->replay;
    const struct failure_policy *policy = &r->declaration->policy;

    r->call->differs = d->failed > 0 &&
                       (policy->decides || policy->on_error != ON_ERROR_SKIP);
    for (size_t i = 0; i < d->ntables; i++) {
        const struct diff_table *t = &d->tables[i];

        r->call->differs |= t->changed + t->added + t->removed > 0;
        if (t->missing)
            op_note(&d->notes, "table %s does not exist yet", t->shape.name);
        if (r->key.data != NULL &&
            t->changed + t->added + t->removed + t->unchanged == 0)
            op_note(&d->notes, "no stored or replayed read model has this key; "
                               "check --key");
        if (t->more_fields)
            op_note(&d->notes,
                    "only the first %d changed fields of %s are counted",
                    DIFF_GROUPS_MAX, t->shape.name);
    }
    if (d->nfailures == DIFF_GROUPS_MAX)
        op_note(&d->notes, "only the first %d causes of failure are listed",
                DIFF_GROUPS_MAX);
    if (r->held > 0 && !r->with_held)
        op_note(&d->notes,
                "undelivered messages (%" PRId64
                ") were left out, as they are in the stored rows; --held "
                "replays them",
                r->held);
    if (copied != NULL)
        op_note(&d->notes,
                "handlers used a current copy of these tables, which were not "
                "compared: %s",
                copied);
    if (r->row.exists &&
        registry_verdict(&r->row, &r->declaration->fingerprint) ==
            FINGERPRINT_CHANGED)
        op_note(&d->notes,
                "the projection has changed, so these scripts need a rebuild");
}

static void field_members(struct result *r, const void *value)
{
    const struct diff_field *field = value;

    result_text(r, "path", field->path);
    result_integer(r, "count", field->count);
}

static void line_members(struct result *r, const void *value)
{
    const struct diff_line *line = value;
    const struct diff_table *table = r->context;

    (table->keyed ? result_text : result_json)(r, "key", line->key);
    result_string(r, "change", line->change);
    result_text(r, "path", line->path);
    result_json(r, "stored?", line->stored);
    result_json(r, "computed?", line->computed);
}

static void table_members(struct result *r, const void *value)
{
    const struct diff_table *t = value;

    r->context = t;
    result_string(r, "table", t->shape.name);
    result_integer(r, "changed", t->changed);
    result_integer(r, "added", t->added);
    result_integer(r, "removed", t->removed);
    result_integer(r, "unchanged", t->unchanged);
    result_integer(r, "listed", t->listed);
    result_list(r, "fields", RESULT_OF(*t->fields, field_members), t->fields,
                t->nfields);
    result_list(r, "differences", RESULT_OF(*t->lines, line_members), t->lines,
                t->nlines);
}

static void source_members(struct result *r, const void *value)
{
    const struct replay_source *source = value;

    result_string(r, "topic", source->topic);
    result_integer(r, "position", source->lowest);
    result_integer(r, "end", source->end);
    result_integer(r, "deleted_through", source->deleted_through);
}

static void failure_members(struct result *r, const void *value)
{
    const struct diff_failure *failure = value;

    result_integer(r, "count", failure->count);
    result_string(r, "topic", failure->topic);
    result_integer(r, "position", failure->position);
    result_text(r, "key", failure->key);
    result_string(r, "reason", failure->reason);
}

static void write_report(struct buffer *out, const struct diff_report *d)
{
    const struct replay *replay = &d->replay;
    struct result r = result_begin(out);

    result_string(&r, "projection", replay->declaration->name);
    result_bool(&r, "differs", replay->call->differs);
    result_integer(&r, "messages", replay->replayed);
    result_integer(&r, "failed", d->failed);
    result_integer(&r, "held", replay->held);
    result_list(&r, "sources", RESULT_OF(*replay->sources, source_members),
                replay->sources, replay->nsources);
    result_list(&r, "tables", RESULT_OF(*d->tables, table_members), d->tables,
                d->ntables);
    if (op_flag(replay->call, "keys"))
        result_texts(&r, "keys", d->tables->keys, d->tables->nkeys);
    result_list(&r, "failures", RESULT_OF(*d->failures, failure_members),
                d->failures, d->nfailures);
    result_texts(&r, "notes", d->notes.items, d->notes.count);
    result_end(&r);
}

static enum status run_diff(struct op_call *call, struct diag *diag)
{
    struct diff_report *d = op_data(call, sizeof(*d));
    struct scratch_projection *scratch = NULL;
    struct db *pairs = NULL;
    enum status status;

    d->notes.arena = &call->arena;
    d->replay = (struct replay){.call = call,
                                .key = text_of(op_text(call, "key")),
                                .with_held = op_flag(call, "held"),
                                .failed = take_failure,
                                .arg = d};
    status = find_projection(d, diag);
    if (status != STATUS_OK)
        return status;
    assert(d->replay.declaration != NULL);
    status = row_pairs_open(&pairs, diag);
    if (status == STATUS_OK)
        status = scratch_projection_open(call->context.app,
                                         d->replay.declaration, &scratch, diag);
    if (status == STATUS_OK)
        status = compare(d, scratch, pairs, diag);
    if (status == STATUS_OK) {
        conclude(d, scratch_projection_copied(scratch));
        write_report(&call->json, d);
    }
    scratch_projection_close(scratch);
    db_close(pairs);
    return status;
}

const struct op op_diff[] = {
    {.name = "projections.diff",
     .doc = "Compare a projection with a replay by the current scripts",
     .params = params,
     .needs = OP_SCRIPTS | OP_NEXT_SCRIPTS | OP_STOPPABLE | OP_LOCAL,
     .run = run_diff},
    {.name = NULL},
};

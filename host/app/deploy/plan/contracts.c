#include "app/deploy/plan/contracts.h"

#include "model/event_contract.h"

enum { NAME, REVISION, FIELDS, NCOLUMNS };

static const struct db_column COLUMNS[NCOLUMNS] = {
    [NAME] = {"event_type", DB_TEXT, DB_KEY},
    [REVISION] = {"revision", DB_INT64, DB_SET},
    [FIELDS] = {"fields", DB_TEXT, DB_SET},
};

struct contract {
    const struct event_type *type;
    /* revision of `earlier`; -1 if no contract is stored */
    int64_t revision;
    struct text earlier; /* the earlier contract, as JSON */
};

struct review {
    struct plan *plan; /* gets the findings, or is NULL */
    struct arena *arena;
    struct contract *items;
    struct text *names;
    size_t count;
};

static struct text written(struct review *review, const struct event_type *type)
{
    struct buffer json = BUFFER_EMPTY;
    struct text copy;

    event_contract_write(type, &json);
    copy = arena_copy(review->arena, buffer_text(&json));
    buffer_free(&json);
    return copy;
}

/* Typed events have no revisions; their tables and jobs are checked instead. */
static bool has_contract(const struct event_type *type)
{
    return type != NULL && type->has_fields && type->layout == NULL;
}

static void collect(struct review *review, const struct event_types *types)
{
    review->items = arena_alloc(review->arena,
                                types->count * sizeof(*review->items) + 1);
    review->names = arena_alloc(review->arena,
                                types->count * sizeof(*review->names) + 1);
    for (size_t i = 0; i < types->count; i++) {
        if (!has_contract(&types->items[i]))
            continue;
        review->names[review->count] = text_of(types->items[i].name);
        review->items[review->count++] = (struct contract){
            .type = &types->items[i], .revision = -1};
    }
}

static enum status take_stored(void *arg, size_t index, struct db_rows *row,
                               struct diag *diag)
{
    struct review *review = arg;

    (void)diag;
    review->items[index].revision = db_get_int64(row, 0);
    review->items[index].earlier = arena_copy(review->arena,
                                              db_get_text(row, 1));
    return STATUS_OK;
}

static bool is_compatible(const struct review *review,
                          const struct contract *contract)
{
    const struct event_type *type = contract->type;
    struct buffer changes = BUFFER_EMPTY;

    if (contract->revision == type->revision)
        event_contract_compare(contract->earlier, type, &changes);
    if (changes.len == 0)
        return true;
    if (review->plan != NULL)
        plan_add(review->plan, CHANGE_FIELDS, type->name,
                 "%s:%d: the fields of event type \"%s\" changed incompatibly "
                 "without a new revision, so stored events may not match them: "
                 "%s. Set revision = %lld and add upcast[%d], or restore the "
                 "fields",
                 type->file, type->line, type->name, changes.data,
                 (long long)type->revision + 1, type->revision);
    buffer_free(&changes);
    return false;
}

/* Fills `rows` with the contracts to store, and returns their number. Skips
 * older revisions. Also skips incompatible contracts, so that their warnings
 * repeat until they are resolved. */
static size_t judge(struct review *review, struct db_value *rows)
{
    size_t nrows = 0;

    for (size_t i = 0; i < review->count; i++) {
        const struct contract *contract = &review->items[i];
        const struct event_type *type = contract->type;
        const struct text json = written(review, type);

        if (contract->revision > type->revision ||
            (contract->revision == type->revision &&
             text_equal(contract->earlier, json)) ||
            !is_compatible(review, contract))
            continue;
        rows[nrows * NCOLUMNS + NAME] = db_string(type->name);
        rows[nrows * NCOLUMNS + REVISION] = db_integer(type->revision);
        rows[nrows++ * NCOLUMNS + FIELDS] = db_text_value(json);
    }
    return nrows;
}

static enum status review_all(struct review *review, struct application *app,
                              const struct script *script,
                              struct contracts *changed, struct diag *diag)
{
    enum status status;

    *changed = (struct contracts){
        .table = {app->settings->names.table[TABLE_EVENT_CONTRACTS], COLUMNS,
                  NCOLUMNS, DB_HOST}};
    collect(review, script_event_types(script));
    if (review->count == 0)
        return STATUS_OK;
    status = db_lookup(app->db, &changed->table, review->names, review->count,
                       take_stored, review, diag);
    if (status != STATUS_OK)
        return status;
    changed->rows = arena_alloc(review->arena, review->count * NCOLUMNS *
                                                   sizeof(*changed->rows));
    changed->count = judge(review, changed->rows);
    return status;
}

enum status contracts_inspect(struct plan *plan, struct diag *diag)
{
    struct review review = {.plan = plan, .arena = &plan->arena};
    struct contracts changed;

    return review_all(&review, plan->app, plan->script, &changed, diag);
}

enum status contracts_find_changed(struct application *app,
                                   const struct script *script,
                                   struct arena *arena,
                                   struct contracts *changed, struct diag *diag)
{
    return review_all(&(struct review){.arena = arena}, app, script, changed,
                      diag);
}

#include "engine/operate/operation_walk.h"

#include "base/sizes.h"
#include "base/uuid.h"
#include "engine/operate/operation.h"

#include <assert.h>

/* Sorts before all ids. */
#define ID_NONE "00000000-0000-0000-0000-000000000000"

/* The state of one transaction, which may be run more than once. */
struct page {
    const struct operation_walk *walk;
    char after[UUID_TEXT_LEN + 1];
    char last[UUID_TEXT_LEN + 1];    /* last id of the walk */
    char through[UUID_TEXT_LEN + 1]; /* last id of this page */
    struct operation *op;
    int64_t rows;     /* rows read */
    struct text *ids; /* the selected ones */
    size_t nids;
    int64_t changed;
};

static enum status take_id(void *arg, struct db_rows *row, struct diag *diag)
{
    struct text id = db_get_text(row, 0);
    char *out = arg;

    if (id.len != UUID_TEXT_LEN)
        return diag_set(diag, STATUS_PERMANENT,
                        "the id '" TEXT_FORMAT "' is not a UUID",
                        TEXT_ARGS(id));
    memcpy(out, id.data, id.len);
    out[id.len] = '\0';
    return STATUS_OK;
}

static enum status find_last(struct operation *op, void *arg, struct diag *diag)
{
    struct page *page = arg;
    const struct operation_walk *walk = page->walk;

    memcpy(page->last, ID_NONE, sizeof(page->last));
    return db_rows_each(op->env->db,
                        DB_BIND_N(walk->last, walk->find, walk->nfind), take_id,
                        page->last, diag);
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct page *page = arg;
    const struct row_selection *selection = &page->op->env->selection;
    struct arena *arena = &page->op->arena;
    void *item = NULL;
    enum status status = take_id(page->through, row, diag);

    page->rows++;
    if (status == STATUS_OK && selection->dry_run)
        status = page->walk->read(row, arena, &item, diag);
    if (status == STATUS_OK &&
        selection_takes(selection, text_of(page->through), item)) {
        page->ids = arena_grow(arena, page->ids, page->nids,
                               sizeof(*page->ids));
        page->ids[page->nids++] = arena_copy(arena, text_of(page->through));
    }
    return status;
}

static enum status read_page(struct operation *op, struct page *page,
                             struct diag *diag)
{
    const struct operation_walk *walk = page->walk;
    struct db_value params[OPERATION_WALK_PARAMS + 3];
    enum status status;

    memcpy(params, walk->find, walk->nfind * sizeof(*params));
    params[walk->nfind] = db_string(page->after);
    params[walk->nfind + 1] = db_string(page->last);
    params[walk->nfind + 2] = db_integer(SIZE(OPERATION_ROWS));
    page->op = op;
    page->rows = 0;
    page->ids = NULL;
    page->nids = 0;
    status = db_rows_each(op->env->db,
                          DB_BIND_N(walk->page, params, walk->nfind + 3),
                          take_row, page, diag);
    if (page->rows < SIZE(OPERATION_ROWS))
        memcpy(page->through, page->last, sizeof(page->through));
    return status;
}

static enum status change_page(struct operation *op, void *arg,
                               struct diag *diag)
{
    struct page *page = arg;
    const struct operation_walk *walk = page->walk;
    const bool all = op->env->selection.ids == NULL;
    struct db_value params[OPERATION_WALK_PARAMS + 4];
    enum status status = read_page(op, page, diag);

    page->changed = (int64_t)page->nids;
    if (status != STATUS_OK || page->nids == 0 || op->env->selection.dry_run)
        return status;
    memcpy(params, walk->values, walk->nvalues * sizeof(*params));
    params[walk->nvalues] = db_string(page->after);
    params[walk->nvalues + 1] = db_string(page->through);
    params[walk->nvalues + 2] = db_boolean(all);
    params[walk->nvalues + 3] = db_texts(page->ids, all ? 0 : page->nids);
    return db_execute(op->env->db,
                      DB_BIND_N(walk->change, params, walk->nvalues + 4),
                      &page->changed, diag);
}

enum status operation_walk_run(const struct operate_env *env,
                               const struct operation_walk *walk,
                               int64_t *changed, struct diag *diag)
{
    struct page page = {.walk = walk, .after = ID_NONE};
    enum status status;

    assert(walk->nfind <= OPERATION_WALK_PARAMS &&
           walk->nvalues <= OPERATION_WALK_PARAMS);
    *changed = 0;
    status = operation_check(env, find_last, &page, diag);
    while (status == STATUS_OK && strcmp(page.after, page.last) < 0 &&
           !selection_is_done(&env->selection, *changed)) {
        status = operation_page(env, change_page, &page, diag);
        if (status != STATUS_OK)
            return operation_report_done(env->selection.dry_run ? 0 : *changed,
                                         walk->done, diag);
        *changed += page.changed;
        memcpy(page.after, page.through, sizeof(page.after));
    }
    return status;
}

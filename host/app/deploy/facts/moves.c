#include "app/deploy/facts/moves.h"

#include "app/deploy/facts/progress.h"
#include "app/deploy/facts/runners.h"
#include "app/deploy/facts/type_change.h"
#include "sql_statements.h"

#include <stdlib.h>

/* A row has the consumer's id and the type. Its value lists the consumer that
 * took the type, or "", and then pairs of a source and a position. */
#define KIND "left-type"

static const struct state_row *row_of(const struct moves *m,
                                      const struct party *p, struct text type)
{
    for (size_t i = 0; i < m->nleft; i++)
        if (strcmp(m->left[i].name, p->row.id) == 0 &&
            text_equal(text_of(m->left[i].key), type))
            return &m->left[i];
    return NULL;
}

static const char *taker_of(const struct moves *m, const struct state_row *row)
{
    size_t count;
    const struct text *list = manifest_list_read(
        row != NULL ? row->value : NULL, m->arena, &count);

    return count > 0 ? list[0].data : "";
}

int64_t moves_left_at(const struct moves *m, const struct move *move,
                      const char *source, int64_t otherwise)
{
    size_t count;
    const struct text *list = manifest_list_read(
        move->earlier != NULL ? move->earlier->value : NULL, m->arena, &count);

    for (size_t i = 1; i + 1 < count; i += 2)
        if (strcmp(list[i].data, source) == 0)
            return strtoll(list[i + 1].data, NULL, 10);
    return otherwise;
}

static struct party *add_party(struct moves *m, const char *type,
                               const char *name)
{
    m->parties = arena_grow(m->arena, m->parties, m->nparties,
                            sizeof(*m->parties));
    m->parties[m->nparties] = (struct party){.name = {type, name}};
    return &m->parties[m->nparties++];
}

static enum status take_party(void *arg, struct db_rows *row, struct diag *diag)
{
    struct moves *m = arg;
    const char *type = arena_string(m->arena, db_get_text(row, 1));

    (void)diag;
    if (strcmp(type, CONSUMER_TYPE_PROJECTION) != 0)
        add_party(m, type, arena_string(m->arena, db_get_text(row, 2)));
    return STATUS_OK;
}

static bool is_named(const struct party *p, const struct declaration *d,
                     const char *name)
{
    return strcmp(p->name.name, name) == 0 &&
           strcmp(p->name.type, declaration_consumer_type(d)) == 0;
}

bool moves_is_held(const struct consumer_row *row)
{
    return row->state == CONSUMER_HALTED &&
           row->halt_reason == HALT_DECLARATION_CHANGED;
}

static bool is_held(const struct party *p)
{
    return moves_is_held(&p->row);
}

static void declare(struct moves *m, const struct declaration *d)
{
    const char *start = manifest_get(m->manifest, d->name, MANIFEST_START);
    const bool was_now = start != NULL && strcmp(start, "now") == 0;
    struct party *p = NULL;

    /* A plan precedes its renames. */
    for (size_t n = 0; n <= d->nrenamed_from && (p == NULL || is_held(p)); n++)
        for (size_t i = 0; i < m->nparties; i++)
            if (is_named(&m->parties[i], d,
                         n == 0 ? d->name : d->renamed_from[n - 1].data))
                p = &m->parties[i];
    if (p == NULL)
        p = add_party(m, declaration_consumer_type(d), d->name);
    p->d = d;
    /* A change to start = "now" is a remedy for the halt. */
    p->is_new = !p->row.exists || (is_held(p) && (!p->former.known ||
                                                  (d->starts_now && !was_now)));
}

static bool is_ours(const struct moves *m, const struct party *p)
{
    size_t count;
    const struct declaration *running = script_declarations(m->app->script,
                                                            &count);
    const int64_t release = release_of_name(m->manifest, p->name.name);
    bool ours = p->d != NULL || (release > 0 && release == m->release.newest);

    for (size_t i = 0; i < count; i++)
        ours |= is_named(p, &running[i], running[i].name);
    for (size_t i = 0; !ours && i < m->nparties; i++)
        for (size_t r = 0; m->parties[i].d != NULL && r < m->nleft; r++)
            ours |= strcmp(m->left[r].name, m->parties[i].row.id) == 0 &&
                    strcmp(taker_of(m, &m->left[r]), p->name.name) == 0;
    return ours;
}

static bool handles(const struct party *p, struct text type)
{
    return p->d != NULL && type_change_handles(p->d, type);
}

bool moves_keeps(const struct moves *m, const struct party *p, struct text type)
{
    return handles(p, type) && !p->is_new &&
           (!p->former.known || predecessor_takes(&p->former, type)) &&
           *taker_of(m, row_of(m, p, type)) == '\0';
}

/* Whether one of the predecessor's types leaves with this deployment. */
static bool leaves(const struct moves *m, const struct party *p,
                   struct text type)
{
    const struct state_row *row = row_of(m, p, type);

    return !handles(p, type) && !is_held(p) &&
           (row == NULL || (p->d != NULL && *taker_of(m, row) == '\0'));
}

/* Adds the move if `to` gains its type. Only shared sources count. */
static enum status add_move(struct moves *m, struct move move,
                            struct diag *diag)
{
    const struct party *to = move.to;
    bool shared = false;
    enum status status = STATUS_OK;

    if (!handles(to, move.type) || moves_keeps(m, to, move.type) ||
        handles(move.from, move.type))
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < to->d->nsources; i++) {
        struct progress from = {.app = m->app,
                                .d = declaration_source(to->d, i)};

        status = progress_read(&from, move.from->row.id, m->arena, diag);
        shared |= from.subscribed;
    }
    if (!shared)
        return status;
    m->list = arena_grow(m->arena, m->list, m->count, sizeof(*m->list));
    m->list[m->count++] = move;
    return status;
}

static enum status offer(struct moves *m, struct move move, struct text type,
                         struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; i < m->nparties; i++) {
        const struct party *to = move.to = &m->parties[i];
        const bool each = text_equal(type, DECLARATION_ANY_TYPE) &&
                          !handles(to, type);

        /* A saga that undoes states needs a new name for some changes. */
        if (to->d == NULL || to->d->applies_all ||
            (!to->is_new && (move.doubtful || is_held(to))))
            continue;
        for (size_t t = 0;
             status == STATUS_OK && t < (each ? to->d->nstored : 1); t++) {
            move.type = each ? to->d->stored[t] : type;
            status = add_move(m, move, diag);
        }
    }
    return status;
}

/* A taker that is halted before its start has taken nothing yet. */
static bool is_free(const struct moves *m, const char *taker)
{
    for (size_t i = 0; i < m->nparties; i++)
        if (strcmp(m->parties[i].name.name, taker) == 0 &&
            is_held(&m->parties[i]))
            return true;
    return *taker == '\0';
}

static enum status find_from(struct moves *m, struct party *p,
                             struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(m->script, &count);
    const char *file = manifest_get(m->manifest, p->name.name, MANIFEST_SCRIPT);
    struct runners runners = {.any = false};
    struct move move = {.from = p};
    enum status status = STATUS_OK;

    if (p->d == NULL)
        status = runners_add(m->app, &p->name, &runners, diag);
    p->runs = runners.any;
    p->is_ours = is_ours(m, p);
    for (size_t i = 0; file != NULL && i < count; i++)
        p->alike |= strcmp(list[i].file, file) == 0;
    /* Scripts without any deployed name may be a release, or unrelated. */
    move.doubtful = !p->is_ours;
    if (p->is_ours || (m->release.newest == 0 && (p->alike || !p->runs)))
        for (size_t i = 0; status == STATUS_OK && i < p->former.ntypes; i++)
            if (leaves(m, p, p->former.types[i]))
                status = offer(m, move, p->former.types[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < m->nleft; i++) {
        const struct state_row *row = move.earlier = &m->left[i];

        if (strcmp(row->name, p->row.id) != 0 || !is_free(m, taker_of(m, row)))
            continue;
        move.doubtful = p->runs && !p->alike && *taker_of(m, row) == '\0';
        status = offer(m, move, text_of(row->key), diag);
    }
    return status;
}

enum status moves_find(struct moves *m, struct diag *diag)
{
    struct application *app = m->app;
    size_t count;
    const struct declaration *list = script_declarations(m->script, &count);
    enum status status = db_rows_each(
        app->db, catalog_sql(app->catalog, SQL_STATUS_CONSUMERS), NULL, 0,
        take_party, m, diag);

    if (status == STATUS_OK && m->nparties > 0)
        status = state_table_list(m->state, KIND, NULL, m->arena, &m->left,
                                  &m->nleft, diag);
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++) {
        struct party *p = &m->parties[i];

        status = predecessor_read(m->state, m->manifest, &p->name, m->arena,
                                  &p->former, diag);
        if (status == STATUS_OK)
            status = registry_read(app->db, app->catalog, &p->name, &p->row,
                                   diag);
    }
    for (size_t i = 0; i < count; i++)
        if (!declaration_is_projection(&list[i]))
            declare(m, &list[i]);
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++)
        status = find_from(m, &m->parties[i], diag);
    return status;
}

bool moves_involve(const struct moves *m, const char *name, struct text type)
{
    for (size_t i = 0; i < m->count; i++) {
        const struct move *move = &m->list[i];

        if ((type.data == NULL || text_equal(move->type, type)) &&
            (strcmp(move->to->d->name, name) == 0 ||
             (move->earlier == NULL && move->from->d != NULL &&
              strcmp(move->from->d->name, name) == 0)))
            return true;
    }
    return false;
}

static enum status put(const struct moves *m, const struct move *move,
                       struct diag *diag)
{
    const struct party *p = move->from;
    const size_t nsources = p->d != NULL ? p->d->nsources : 0;
    struct text *list = arena_alloc(m->arena,
                                    (1 + 2 * nsources) * sizeof(*list));
    struct buffer text = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    list[0] = text_of(move->to != NULL ? move->to->d->name : "");
    for (size_t i = 0; status == STATUS_OK && i < nsources; i++) {
        struct progress s = {.app = m->app, .d = declaration_source(p->d, i)};

        status = progress_read(&s, p->row.id, m->arena, diag);
        buffer_printf(
            &text, "%lld",
            (long long)moves_left_at(m, move, s.d->source,
                                     checkpoints_highest(&s.checkpoints)));
        list[1 + 2 * i] = text_of(s.d->source);
        list[2 + 2 * i] = arena_copy(m->arena, buffer_text(&text));
        buffer_clear(&text);
    }
    if (status == STATUS_OK) {
        manifest_list_write(list, 1 + 2 * nsources, &text);
        status = state_table_put(m->state, KIND, p->row.id,
                                 arena_string(m->arena, move->type), text.data,
                                 diag);
    }
    buffer_free(&text);
    return status;
}

enum status moves_record(const struct moves *m, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (!m->state->writable)
        return STATUS_OK;
    for (size_t i = 0; i < m->nparties; i++) {
        const struct party *p = &m->parties[i];

        for (size_t r = 0; status == STATUS_OK && r < m->nleft; r++)
            if (strcmp(m->left[r].name, p->row.id) == 0 &&
                handles(p, text_of(m->left[r].key)))
                status = state_table_delete(m->state, KIND, p->row.id,
                                            m->left[r].key, diag);
        for (size_t t = 0; status == STATUS_OK && t < p->former.ntypes; t++)
            if (p->is_ours && leaves(m, p, p->former.types[t]))
                status = put(
                    m, &(struct move){.from = p, .type = p->former.types[t]},
                    diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++)
        if (!m->list[i].doubtful)
            status = put(m, &m->list[i], diag);
    return status;
}

#include "app/deploy/plan/stored_moves.h"

#include "base/hash.h"
#include "sql_statements.h"
#include "store/topic/topic_mark.h"

struct finding_moves {
    struct application *app;
    const struct state_table *state;
    struct moves *moves;
    struct party *parties;
    size_t nparties;
};

/* Ranges store the result, so it must never change. */
static int64_t key_of(const char *version, const char *logic, const char *reach)
{
    const struct text text = {version, FINGERPRINT_VERSION_KEY};
    const uint64_t hash = *logic != '\0' ? hash_fnv1a64(text_of(logic))
                                         : hash_fnv1a64(text) ^
                                               hash_fnv1a64(text_of(
                                                   reach != NULL ? reach : ""));

    return (int64_t)(hash >> 1) | 1; /* never MISSED_STREAM_KEY */
}

int64_t stored_moves_key(const struct declaration *d)
{
    return d->own_key ? key_of(d->version, d->key_logic, d->key_reach)
                      : MISSED_STREAM_KEY;
}

static int64_t former_key(const struct predecessor *p)
{
    if (!p->known)
        return MISSED_UNKNOWN_KEY;
    return p->own_key ? key_of(p->version, p->key_logic, p->key_reach)
                      : MISSED_STREAM_KEY;
}

/* "*" leaves out the types that the handlers of `d` must name. */
static struct aggregate_set types_of(const struct text *types, size_t count,
                                     const struct declaration *d,
                                     struct arena *arena)
{
    const struct text special[] = {TEXT_LITERAL(MESSAGE_FORGOTTEN),
                                   TEXT_LITERAL(MESSAGE_CLOSED)};
    const struct aggregate_set named = aggregate_set_of(types, count);
    struct aggregate_set all = {.except = true};

    if (!aggregate_set_has(named, DECLARATION_ANY_TYPE))
        return named;
    for (size_t i = 0; d != NULL && d->nstored > 0 && i < 2; i++)
        if (declaration_must_name(d, special[i]) &&
            !aggregate_set_has(named, special[i]))
            all = aggregate_set_minus(all, aggregate_set_of(&special[i], 1),
                                      arena);
    return all;
}

const struct declaration *stored_moves_source(const struct reader *r)
{
    const struct declaration *d = r->party->d;

    for (size_t i = 0; d != NULL && i < d->nsources; i++)
        if (strcmp(d->sources[i], r->ranges.source) == 0)
            return declaration_source(d, i);
    return NULL;
}

/* An unknown part of the former declaration counts as unchanged. */
static void describe(struct reader *r, struct arena *arena)
{
    const struct predecessor *former = &r->party->former;
    const struct declaration *d = stored_moves_source(r);
    const char *source = r->ranges.source;

    if (d != NULL) {
        r->after = (struct event_set){types_of(d->stored, d->nstored, d, arena),
                                      scope_declared(d, source)};
        r->key = stored_moves_key(d);
        r->replays = r->is_new && !d->starts_now;
    }
    r->denies = former->scope.denies_moves ||
                (r->party->d != NULL && r->party->d->denies_moves);
    r->at.key = former_key(former);
    if (r->is_new || !scope_has_source(&former->scope, source))
        return;
    r->before = r->after;
    if (former->known)
        r->before.types = types_of(former->types, former->ntypes, d, arena);
    if (former->scope.known || d == NULL)
        r->before.aggregates = scope_aggregates(&former->scope, source);
}

static enum status add_reader(const struct finding_moves *f,
                              const struct party *p, const char *source,
                              struct diag *diag)
{
    struct moves *m = f->moves;
    const int partitions = f->app->settings->partitions;
    struct reader r = {
        .party = p,
        .at.at = {partitions, arena_alloc_zero(m->arena, (size_t)partitions *
                                                             sizeof(int64_t))},
        .ranges = {f->state, p->row.id, source, .arena = m->arena}};
    struct checkpoint_lock lock;
    enum status status = STATUS_REFUSED;

    for (size_t i = 0; i < m->nreaders; i++)
        if (m->readers[i].party == p &&
            strcmp(m->readers[i].ranges.source, source) == 0)
            return STATUS_OK;
    if (p->row.exists)
        status = checkpoint_read(f->app->db, p->row.id, source, &r.at.at, &lock,
                                 diag);
    r.is_new = status == STATUS_REFUSED;
    if (status == STATUS_OK)
        status = missed_ranges_read(&r.ranges, diag);
    describe(&r, m->arena);
    m->readers = arena_grow(m->arena, m->readers, m->nreaders, sizeof(r));
    m->readers[m->nreaders++] = r;
    return r.is_new ? STATUS_OK : status;
}

static enum status add_readers(const struct finding_moves *f,
                               const struct party *p, struct diag *diag)
{
    const struct scope *was = &p->former.scope;
    enum status status = STATUS_OK;

    for (size_t i = 0;
         status == STATUS_OK && p->d != NULL && i < p->d->nsources; i++)
        status = add_reader(f, p, p->d->sources[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < was->nsources; i++)
        status = add_reader(f, p, was->sources[i].data, diag);
    return status == STATUS_OK && !was->known && p->d == NULL
               ? add_reader(f, p, TOPIC_EVENT_STORE, diag)
               : status;
}

static struct party *add_party(struct finding_moves *f, const char *type,
                               const char *name)
{
    f->parties = arena_grow(f->moves->arena, f->parties, f->nparties,
                            sizeof(*f->parties));
    f->parties[f->nparties].name = (struct consumer_name){type, name};
    return &f->parties[f->nparties++];
}

static enum status take_party(void *arg, struct db_rows *row, struct diag *diag)
{
    struct finding_moves *f = arg;
    struct arena *arena = f->moves->arena;
    const char *type = arena_string(arena, db_get_text(row, 1));

    (void)diag;
    if (strcmp(type, CONSUMER_TYPE_PROJECTION) != 0)
        add_party(f, type, arena_string(arena, db_get_text(row, 2)));
    return STATUS_OK;
}

/* A plan precedes its renames. */
static struct party *party_of(struct finding_moves *f,
                              const struct declaration *d)
{
    const char *type = declaration_consumer_type(d);

    for (size_t n = 0; n <= d->nrenamed_from; n++)
        for (struct party *p = f->parties;
             p != NULL && p < f->parties + f->nparties; p++)
            if (strcmp(p->name.type, type) == 0 &&
                strcmp(p->name.name,
                       n == 0 ? d->name : d->renamed_from[n - 1].data) == 0)
                return p;
    return add_party(f, type, d->name);
}

enum status stored_moves_find(struct application *app,
                              const struct script *script,
                              const struct state_table *state,
                              const struct manifest *manifest,
                              const struct lineage *lineage, struct moves *m,
                              struct diag *diag)
{
    struct finding_moves f = {app, state, .moves = m};
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    enum status status = db_rows_each(app->db, SQL(STATUS_CONSUMERS),
                                      take_party, &f, diag);

    m->now = clock_now(&app->clock);
    m->keep_missed = app->settings->deploy_keep_missed_us;
    for (size_t i = 0; i < count; i++)
        if (!declaration_is_projection(&list[i]))
            party_of(&f, &list[i])->d = &list[i];
    for (size_t i = 0; status == STATUS_OK && i < f.nparties; i++) {
        struct party *p = &f.parties[i];

        if (p->d == NULL && lineage_is_foreign(lineage, manifest, p->name.name))
            continue;
        status = predecessor_read(state, manifest, &p->name, m->arena,
                                  &p->former, diag);
        if (status == STATUS_OK)
            status = registry_read(app->db, &p->name, &p->row, diag);
        if (status == STATUS_OK)
            status = add_readers(&f, p, diag);
    }
    if (status == STATUS_OK)
        moves_find(m);
    return status;
}

enum status stored_moves_progress(struct application *app,
                                  const struct reader *r, struct progress *s,
                                  struct diag *diag)
{
    const struct declaration *d = stored_moves_source(r);
    enum status status;

    *s = (struct progress){.app = app, .d = d, .own_key = d->own_key};
    status = progress_read(s, r->ranges.consumer_id, r->ranges.arena, diag);
    if (status != STATUS_OK || s->subscribed || !progress_can_search(d->source))
        return status;
    status = topic_mark_read(&app->topics, app->db, d->source, &s->mark, diag);
    s->mark.mark = high_water_mark_readable(app->db, &s->mark);
    return status;
}

#include "run/host/host_shadow.h"

#include "app/rebuild/side_by_side.h"
#include "base/memory.h"
#include "base/system.h"
#include "driver/db/traits.h"
#include "engine/step/checkpoint_cache.h"
#include "run/host/host_indexes.h"
#include "run/host/host_parts.h"
#include "store/schema/table_swap.h"
#include "store/topic/read_model_topic.h"

#define POLL_US     (CLOCK_SECOND / 4)
#define POLL_END_US (CLOCK_SECOND / 50)
#define RETRY_US    (2 * CLOCK_SECOND)

/* The live version waits for a shadow that is at most this many positions
 * behind. Otherwise, constant writes could always keep a partition of the live
 * version ahead. */
#define CLOSE_DISTANCE 20000

/* The side-by-side rebuild state of one projection. */
struct shadow_watch {
    const struct declaration *declared;
    struct shadow stored;
    bool known; /* the consumers agree with `stored` */
    /* the projection was switched after these scripts were loaded */
    bool overtaken;
    bool was_read;   /* `stored` is no longer empty */
    bool has_loaded; /* load_former has tried */
    bool waits;      /* the live version waits for the shadow */
    int64_t poll_at, retry_at;
    int64_t snapshot_wait_us;
    /* The script that runs the live version; NULL if no script can. */
    struct script *serving;
    struct script
        *served; /* the last choice of `serving`, also before a reload */
    char live_id[UUID_TEXT_LEN + 1];
    /* the shadow's declaration, in `arena`, or NULL */
    const struct declaration *building;
    char building_id[UUID_TEXT_LEN + 1];
    int64_t building_epoch;
    struct arena arena;
};

struct host_shadow {
    struct shadow_watch *watches;
    size_t count;
    struct script **replaced; /* scripts replaced by reloads, oldest first */
    size_t nreplaced;
    uint64_t consumers;
};

static void free_watches(struct host_shadow *all)
{
    for (size_t i = 0; i < all->count; i++) {
        shadow_free(&all->watches[i].stored);
        arena_free(&all->watches[i].arena);
    }
    mem_free(all->watches);
    all->count = 0;
}

static void close_unused_scripts(struct host_shadow *all)
{
    size_t kept = 0;

    for (size_t s = 0; s < all->nreplaced; s++) {
        bool used = false;

        for (size_t i = 0; i < all->count; i++)
            used |= !all->watches[i].known ||
                    all->watches[i].serving == all->replaced[s];
        if (used)
            all->replaced[kept++] = all->replaced[s];
        else
            script_close(all->replaced[s]);
    }
    all->nreplaced = kept;
}

static void keep_script(struct host_shadow *all, struct script *script)
{
    all->replaced = mem_grow(all->replaced, all->nreplaced + 1,
                             sizeof(struct script *));
    all->replaced[all->nreplaced++] = script;
}

static struct script *served_by(const struct host_shadow *all,
                                const struct declaration *d)
{
    for (size_t i = 0; i < all->count; i++)
        if (strcmp(all->watches[i].declared->name, d->name) == 0)
            return all->watches[i].served;
    return NULL;
}

void host_shadow_open(struct host *host, struct script *replaced)
{
    size_t count = 0;
    const struct declaration *list = host_stands_by(host)
                                         ? NULL
                                         : script_declarations(
                                               host->app->script, &count);
    struct host_shadow *all = host->shadow, prior;

    if (all == NULL)
        all = host->shadow = mem_alloc(sizeof(*all));
    prior = *all;
    all->count = 0;
    all->watches = mem_alloc(count * sizeof(*all->watches) + 1);
    for (size_t n = 0; n < count; n++) {
        const struct declaration *d = &list[n];

        if (!declaration_is_projection(d))
            continue;
        for (size_t i = 0; i < host->nconsumers; i++)
            if (host->consumers[i].declared.declaration->index == d->index)
                host->consumers[i].watch = &all->watches[all->count];
        all->watches[all->count++] = (struct shadow_watch){
            .declared = d,
            .stored = shadow_step_of(host->app, d->name),
            .serving = host->app->script,
            .served = served_by(&prior, d),
        };
    }
    free_watches(&prior);
    if (replaced != NULL)
        keep_script(all, replaced);
}

void host_shadow_free(struct host *host)
{
    free_watches(host->shadow);
    close_unused_scripts(host->shadow);
    mem_free(host->shadow->replaced);
    mem_free(host->shadow);
}

void host_shadow_notice(struct host *host, uint64_t consumers)
{
    struct host_shadow *all = host->shadow;

    for (size_t i = 0; consumers != all->consumers && i < all->count; i++)
        all->watches[i].poll_at = 0;
    all->consumers = consumers;
}

void host_shadow_forget(struct host *host)
{
    for (size_t i = 0; i < host->shadow->count; i++)
        host->shadow->watches[i].known = false;
}

static bool is_shadow(const struct host_consumer *hosted)
{
    const struct declaration *d = hosted->declared.declaration;

    return d->live_table != NULL || d->suffix != NULL;
}

static bool is_current(const struct host_consumer *hosted)
{
    const struct shadow *s = &hosted->watch->stored;
    const struct consumer_row *seen = is_shadow(hosted) ? &s->row : &s->live;
    const struct consumer_row *row = &hosted->declared.consumer.row;

    if (!hosted->started || !seen->exists)
        return true;
    return row->epoch == seen->epoch &&
           (!is_shadow(hosted) || strcmp(row->id, seen->id) == 0);
}

/* A switch raises the epoch, which fences every batch. The consumer continues
 * only after a poll has read the rebuild state that belongs to the new
 * epoch. */
bool host_shadow_allows(const struct host_consumer *hosted)
{
    struct shadow_watch *w = hosted->watch;

    if (w == NULL)
        return true;
    w->known &= is_current(hosted);
    return w->known && w->stored.phase != SHADOW_SWITCHING &&
           (is_shadow(hosted) || !w->waits);
}

bool host_shadow_is_idle(const struct host_consumer *hosted)
{
    const struct shadow_watch *w = hosted->watch;

    return w == NULL ||
           (host_shadow_allows(hosted) &&
            (w->stored.phase == SHADOW_NONE || w->stored.phase == SHADOW_KEPT));
}

bool host_shadow_may_explain(struct host_consumer *hosted)
{
    struct shadow_watch *w = hosted->watch;

    if (w == NULL || (w->stored.phase != SHADOW_BUILDING &&
                      w->stored.phase != SHADOW_SWITCHING))
        return false;
    if (!hosted->failed_in_rebuild)
        w->known = false;
    hosted->failed_in_rebuild = true;
    return !w->known;
}

/* --- choosing the consumers ----------------------------------------------- */

static const struct declaration *declared_in(const struct script *script,
                                             const struct shadow_watch *w)
{
    size_t count = 0;
    const struct declaration *list = script != NULL
                                         ? script_declarations(script, &count)
                                         : NULL;

    for (size_t i = 0; i < count; i++)
        if (list[i].kind == w->declared->kind &&
            strcmp(list[i].name, w->declared->name) == 0)
            return &list[i];
    return NULL;
}

static bool has_same(const struct declaration *list, size_t count,
                     const struct declaration *reader)
{
    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, reader->name) == 0)
            return text_equal(text_of(list[i].logic), text_of(reader->logic));
    return false;
}

bool host_shadow_is_awaited(const struct host *host,
                            const struct declaration *projection,
                            const struct declaration *reader)
{
    for (size_t i = 0; i < host->shadow->count; i++) {
        const struct shadow_watch *w = &host->shadow->watches[i];
        const struct event_types *types;
        const struct declaration *list;
        size_t count;

        if (w->serving == host->app->script ||
            strcmp(w->declared->name, projection->name) != 0)
            continue;
        if (w->serving == NULL)
            return true;
        list = script_declarations(w->serving, &count);
        types = script_event_types(w->serving);
        return !has_same(list, count, reader) &&
               !has_same(types->listeners, types->nlisteners, reader);
    }
    return false;
}

static bool can_serve(const struct shadow_watch *w, const struct declaration *d)
{
    if (d == NULL)
        return false;
    return w->overtaken ? registry_verdict(&w->stored.live, &d->fingerprint) ==
                              FINGERPRINT_EQUAL
                        : side_by_side_can_update(&w->stored.live, d);
}

bool host_shadow_may_switch(const struct host_consumer *hosted)
{
    const struct shadow_watch *w = hosted->watch;

    if (w == NULL || w->stored.phase != SHADOW_BUILDING)
        return false;
    return is_shadow(hosted) ||
           (w->stored.live.exists && w->stored.live.state != CONSUMER_HALTED &&
            can_serve(w, hosted->declared.declaration));
}

static struct script *former_serving(const struct host_shadow *all,
                                     const struct shadow_watch *w)
{
    /* Older scripts may be kept only for another projection. */
    if (can_serve(w, declared_in(w->served, w)))
        return w->served;
    for (size_t i = 0; i < all->nreplaced; i++)
        if (can_serve(w, declared_in(all->replaced[i], w)))
            return all->replaced[i];
    return NULL;
}

/* Another host's values, from its environment, may have started the rebuild. */
static bool needs_former(const struct host *host, const struct shadow_watch *w)
{
    return side_by_side_defers(&w->stored, w->declared) ||
           (!can_serve(w, w->declared) &&
            (w->serving != host->app->script || w->overtaken ||
             w->stored.phase == SHADOW_BUILDING));
}

static struct script *choose_serving(struct host *host,
                                     const struct shadow_watch *w)
{
    struct script *current = host->app->script;
    struct script *former = needs_former(host, w)
                                ? former_serving(host->shadow, w)
                                : current;

    return former == NULL && can_serve(w, w->declared) ? current : former;
}

/* After a restart, the live version comes from the database. */
static enum status load_former(struct host *host, struct shadow_watch *w,
                               struct diag *diag)
{
    struct script *script = NULL;
    enum status status;

    if (w->has_loaded || w->stored.phase != SHADOW_BUILDING ||
        !needs_former(host, w) || former_serving(host->shadow, w) != NULL)
        return STATUS_OK;
    status = host_release_load_live(host, w->declared->name, &script, diag);
    w->has_loaded = status == STATUS_OK;
    if (script != NULL)
        keep_script(host->shadow, script);
    return status;
}

static void remove_consumers(struct host *host, const struct shadow_watch *w,
                             bool shadows)
{
    size_t kept = 0;

    db_withdraw(host->app->db);
    page_cache_clear(&host->pages);
    traits_expire(host->app->db);
    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];

        if (hosted->watch == w && is_shadow(hosted) == shadows)
            host_free_consumer(host, hosted);
        else
            memmove(&host->consumers[kept++], hosted, sizeof(*hosted));
    }
    host->nconsumers = kept;
    host_fill_forget(host);
}

static void add_consumers(struct host *host, struct shadow_watch *w,
                          struct script *script, const struct declaration *d)
{
    struct script *current = host->app->script;

    host->consumers = mem_grow(host->consumers, host->nconsumers + d->nsources,
                               sizeof(*host->consumers));
    /* A new consumer takes its handlers from app->script. */
    host->app->script = script;
    for (size_t i = 0; i < d->nsources; i++) {
        struct host_consumer *hosted = &host->consumers[host->nconsumers++];

        *hosted = (struct host_consumer){
            .watch = w, .topic = host_topic_of(host, d->sources[i])};
        declared_consumer_init(&hosted->declared, host->app, &host->env,
                               declaration_source(d, i));
        consumer_keep_halt(&hosted->declared.consumer);
        consumer_join(&hosted->declared.consumer);
    }
    host->app->script = current;
}

static bool arrange_live(struct host *host, struct shadow_watch *w)
{
    const struct consumer_row *live = &w->stored.live;
    struct script *serving;
    bool switched;

    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct host_consumer *hosted = &host->consumers[i];

        if (hosted->watch == w && hosted->started && !is_shadow(hosted))
            memcpy(w->live_id, hosted->declared.consumer.row.id,
                   sizeof(w->live_id));
    }
    switched = live->epoch > 0 && w->live_id[0] != '\0' &&
               strcmp(w->live_id, live->id) != 0;

    memcpy(w->live_id, live->id, sizeof(w->live_id));
    /* A failover can lose the projection together with its switch. */
    w->overtaken = live->exists && (w->overtaken || switched);
    serving = w->served = choose_serving(host, w);
    if (serving == w->serving && !switched)
        return false;
    remove_consumers(host, w, false);
    w->serving = serving;
    if (serving != NULL)
        add_consumers(host, w, serving, declared_in(serving, w));
    else
        log_write(&host->app->log, LOG_WARN,
                  &(struct log_about){.consumer = w->declared->name},
                  "this host does not update %s%s, which belongs to "
                  "another version of the projection; %s",
                  w->declared->table != NULL ? "table " : "the live data",
                  w->declared->table != NULL ? w->declared->table : "",
                  w->stored.phase == SHADOW_BUILDING
                      ? "it takes over after the switch"
                      : "restart this host with the settings of the others, or "
                        "run `moontide rebuild`");
    return true;
}

static const struct declaration *shadow_declaration(struct shadow_watch *w)
{
    struct declaration *d = arena_alloc(&w->arena,
                                        w->declared->nsources * sizeof(*d));
    const char *second = arena_string(&w->arena, text_of(w->stored.table));

    *d = *w->declared;
    d->name = arena_string(&w->arena, text_of(w->stored.name));
    if (d->kind == DECLARATION_PROJECTION) {
        d->live_table = d->table;
        d->table = second;
    } else {
        d->suffix = table_swap_suffix(second);
    }
    d->topic = d->rebuild_on_change = false;
    d->per_source = d;
    for (size_t i = 1; i < d->nsources; i++) {
        d[i] = *d;
        d[i].source = d->sources[i];
    }
    return d;
}

/* A shadow replays the topic of a projection only after that one's own rebuild.
 */
static bool awaits_source(const struct host_shadow *all,
                          const struct shadow_watch *w)
{
    for (size_t i = 0; i < w->declared->nsources; i++) {
        const char *read = read_model_topic_projection(w->declared->sources[i]);

        for (size_t n = 0; read != NULL && n < all->count; n++) {
            const struct shadow_watch *source = &all->watches[n];

            if (strcmp(source->declared->name, read) == 0 &&
                (!source->was_read ||
                 (source->stored.phase >= SHADOW_BUILDING &&
                  source->stored.phase <= SHADOW_SYNCING)))
                return true;
        }
    }
    return false;
}

static bool arrange_shadow(struct host *host, struct shadow_watch *w)
{
    const struct shadow *s = &w->stored;
    bool wanted = s->phase == SHADOW_BUILDING &&
                  shadow_matches(s, &w->declared->fingerprint) &&
                  !awaits_source(host->shadow, w);
    bool same = w->building_epoch == s->row.epoch &&
                strcmp(w->building_id, s->row.id) == 0;

    if (w->building != NULL ? wanted && same : !wanted)
        return false;
    remove_consumers(host, w, true);
    arena_reset(&w->arena);
    w->building = wanted ? shadow_declaration(w) : NULL;
    w->building_epoch = s->row.epoch;
    memcpy(w->building_id, s->row.id, sizeof(w->building_id));
    if (wanted)
        add_consumers(host, w, host->app->script, w->building);
    return true;
}

/* --- polling -------------------------------------------------------------- */

static enum status refresh(struct host *host, struct shadow_watch *w,
                           bool *worked, struct diag *diag)
{
    enum status status = shadow_step_read(&w->stored, diag);
    bool changed;

    if (status == STATUS_OK)
        status = load_former(host, w, diag);
    w->known = status == STATUS_OK;
    if (status != STATUS_OK)
        return status;
    w->was_read = true;
    changed = arrange_live(host, w);
    changed |= arrange_shadow(host, w);
    if (changed)
        host_lease_consumers(host);
    for (size_t i = 0; i < host->nconsumers; i++)
        if (host->consumers[i].watch == w && !is_current(&host->consumers[i]))
            host->consumers[i].reload = true;
    *worked |= changed;
    return STATUS_OK;
}

enum status host_shadow_arrange(struct host *host, struct diag *diag)
{
    enum status status = STATUS_OK;
    bool changed = false;

    for (size_t i = 0; status == STATUS_OK && i < host->shadow->count; i++)
        status = refresh(host, &host->shadow->watches[i], &changed, diag);
    close_unused_scripts(host->shadow);
    return status;
}

/* Saves the shadow's cached checkpoints, because the switch compares stored
 * checkpoints. A new phase moves all consumers in memory, so none may own a
 * pending commit. */
static enum status save_shadow(struct host *host, const struct shadow_watch *w,
                               struct diag *diag)
{
    bool undone;
    enum status status = pending_commit_wait(&host->pending_commit, &undone,
                                             diag);

    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];

        if (hosted->watch == w && is_shadow(hosted) && hosted->started)
            status = host_handle_error(
                host, hosted,
                checkpoint_cache_save(&hosted->declared.consumer,
                                      &hosted->error),
                diag);
    }
    return status;
}

/* A switch waits for owed indexes, because a rollback would use that table. */
static bool may_step(const struct host *host, const struct shadow_watch *w)
{
    if (w->stored.phase == SHADOW_BUILDING &&
        host_indexes_are_owed(host, w->declared->table))
        return false;
    return consumer_time(&host->env) >= w->retry_at &&
           host->app->settings->schema_create;
}

/* Waits briefly for old snapshots, most of which end soon. Waiting here keeps a
 * run until idle from ending just before the switch. */
static void await_snapshots(const struct host *host, struct shadow_watch *w)
{
    if (w->snapshot_wait_us >= POLL_US) {
        w->retry_at = consumer_time(&host->env) + RETRY_US;
        return;
    }
    w->snapshot_wait_us = 2 * w->snapshot_wait_us + POLL_END_US;
    system_sleep(w->snapshot_wait_us);
}

static enum status take_step(struct host *host, struct shadow_watch *w,
                             bool *worked, struct diag *diag)
{
    enum status status = shadow_step(host->app, &w->stored, diag);

    w->known = false;
    if (status == STATUS_LOST || status == STATUS_UNAVAILABLE)
        return status;
    if (status != STATUS_OK) {
        w->retry_at = consumer_time(&host->env) + RETRY_US;
        log_write(&host->app->log, LOG_WARN,
                  &(struct log_about){.consumer = w->declared->name},
                  "its side-by-side rebuild will retry a step: %s",
                  diag->message);
    }
    if (status == STATUS_OK && shadow_awaits_snapshots(&w->stored))
        await_snapshots(host, w);
    else
        w->snapshot_wait_us = 0;
    *worked |= status == STATUS_OK;
    return refresh(host, w, worked, diag);
}

static enum status poll_watch(struct host *host, struct shadow_watch *w,
                              bool *worked, struct diag *diag)
{
    const struct shadow *s = &w->stored;
    bool waited = w->waits;
    enum status status = save_shadow(host, w, diag);

    *worked |= !w->known;
    if (status == STATUS_OK)
        status = refresh(host, w, worked, diag);
    if (status == STATUS_OK && may_step(host, w) &&
        shadow_step_is_due(host->app, s))
        status = take_step(host, w, worked, diag);
    if (status != STATUS_OK)
        return status;
    w->waits = shadow_is_replayed(s) && s->behind <= CLOSE_DISTANCE &&
               may_step(host, w);
    *worked |= waited && !w->waits;
    if (s->phase == SHADOW_NONE || s->phase == SHADOW_KEPT)
        w->poll_at = INT64_MAX;
    else
        w->poll_at = clock_monotonic() + (w->waits || s->phase == SHADOW_SYNCING
                                              ? POLL_END_US
                                              : POLL_US);
    return STATUS_OK;
}

enum status host_shadow_step(struct host *host, bool *worked, struct diag *diag)
{
    struct host_shadow *all = host->shadow;
    bool idle = !*worked;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < all->count; i++) {
        struct shadow_watch *w = &all->watches[i];
        bool due = w->poll_at == INT64_MAX
                       ? shadow_step_is_due(host->app, &w->stored) &&
                             may_step(host, w)
                       : idle || clock_monotonic() >= w->poll_at;

        if (due || !w->known)
            status = poll_watch(host, w, worked, diag);
    }
    close_unused_scripts(all);
    return status;
}

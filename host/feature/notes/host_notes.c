/* The task that measures suspect chains of events, and stores the notes. */
#include "app/note_store.h"
#include "base/telemetry/notes.h"
#include "feature/notes/chain_walk.h"
#include "model/effect/chain_watch.h"
#include "run/host/host_parts.h"

#define SAVE_US (5 * CLOCK_SECOND)
/* A walk takes at most this much of a round. */
#define WALK_US (CLOCK_SECOND / 50)
/* Walks average one lookup per LOOKUP_US, after a burst of LOOKUPS_BURST. */
#define LOOKUP_US     (CLOCK_SECOND / 20)
#define LOOKUPS_BURST 5000

/* The times are consumer_time. */
struct host_notes {
    struct host *host;
    int64_t save_at;
    struct chain_walk walk; /* `hops` is 0 between walks */
    int64_t paid_at;        /* when the lookups so far are paid for */
};

static void note_chain(struct notes *notes, const struct chain_suspect *suspect)
{
    struct buffer sentence = BUFFER_EMPTY;
    char id[UUID_TEXT_LEN + 1];

    uuid_format(&suspect->id, id);
    buffer_printf(&sentence,
                  "a chain of events has reached %d hops without a delay, at "
                  "the '%s' event %s; "
                  "if the handlers form a loop, pause one of them",
                  CHAIN_HOPS, suspect->type.data, id);
    notes_add(notes, NOTE_LONG_CHAIN, suspect->consumer.data,
              suspect->type.data, sentence.data);
    buffer_free(&sentence);
}

/* A failed lookup only ends the walk, because a note must stop nothing. */
static void measure(struct host_notes *own, const struct chain_suspect *suspect,
                    int64_t now)
{
    struct application *app = own->host->app;
    struct chain_walk *walk = &own->walk;
    const int64_t until = clock_monotonic() + WALK_US;
    struct diag ignored;

    if (own->paid_at < now)
        own->paid_at = now;
    if (walk->hops == 0 && own->paid_at > now + LOOKUPS_BURST * LOOKUP_US)
        return;
    if (walk->hops ==
        0) /* the first hop leads from the suspect to its effect */
        *walk = (struct chain_walk){.id = suspect->id, .hops = 1};
    while (chain_walk_step(walk, app, &ignored) == STATUS_OK && !walk->ended &&
           walk->hops < CHAIN_HOPS) {
        own->paid_at += LOOKUP_US;
        if (clock_monotonic() >= until)
            return;
    }
    if (walk->hops == CHAIN_HOPS)
        note_chain(app->notes, suspect);
    chain_watch_measured(app->chains, walk->hops);
    walk->hops = 0;
}

static enum status step(void *self, enum status status, bool *worked,
                        struct diag *diag)
{
    struct host_notes *own = self;
    struct application *app = own->host->app;
    const struct chain_suspect *suspect = chain_watch_round(app->chains);
    const int64_t now = consumer_time(&own->host->env);

    (void)diag;
    if (host_round_ends(status))
        return status;
    if (suspect != NULL)
        measure(own, suspect, now);
    *worked |= own->walk.hops > 0;
    if (app->notes->count > 0 &&
        (now >= own->save_at || (!*worked && !own->host->env.live))) {
        own->save_at = now + SAVE_US;
        note_store_save(app);
    }
    return status;
}

static int64_t due(const void *self, int64_t us)
{
    const struct host_notes *own = self;
    const int64_t left = own->save_at - consumer_time(&own->host->env);

    return own->host->app->notes->count > 0 && left > 0 && left < us ? left
                                                                     : us;
}

static void close_task(void *self, int64_t timeout_us)
{
    const struct host_notes *own = self;

    if (timeout_us != HOST_DISCARDS)
        note_store_save(own->host->app);
}

static enum status open_task(void *self, struct diag *diag)
{
    (void)self, (void)diag;
    return STATUS_OK;
}

static bool is_idle(const void *self)
{
    const struct host_notes *own = self;

    return own->walk.hops == 0;
}

static enum status report(const void *self, struct diag *diag)
{
    (void)self, (void)diag;
    return STATUS_OK;
}

const struct host_task host_notes_task = {
    .size = sizeof(struct host_notes),
    .stage = HOST_EMITS,
    .open = open_task,
    .step = step,
    .due = due,
    .is_idle = is_idle,
    .report = report,
    .close = close_task,
};

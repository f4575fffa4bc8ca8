/*
 * A message's key selects its partition, and each partition has its own
 * checkpoint. Only the messages in the gap between the lowest and the highest
 * checkpoint are at risk, so both key functions are run on those. If the former
 * function is unavailable, any message there refuses the change.
 *
 * Invariant: under the new keys, each applied message is still at or below its
 * partition's checkpoint, and each unapplied message is still above it.
 *
 * Example: partition 0 is at 40, and partition 1 at 60. The new key moves
 * message 50 from partition 0 to 1. It would never be applied, so the change is
 * refused. If it moves from 1 to 0, it would be applied twice. That change is
 * allowed if partition 0 has nothing to apply up to 60 under the former keys,
 * because `on_gap` can then advance it to 60.
 */
#include "app/deploy/facts/key_change.h"

#include "app/declared_consumer.h"
#include "app/rebuild/side_by_side.h"
#include "base/hash.h"
#include "model/handler_unit.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/models/compaction.h"
#include "store/topic/read_model_topic.h"
#include "store/topic/topic_mark.h"

/* Number of positions on which two versions of a key function are compared. */
#define SAMPLE 500

/* The messages of one source between its lowest and highest checkpoint. */
struct gap {
    const struct key_change *change;
    const char *source;
    const struct declaration *prior; /* has the former key function, or NULL */
    struct checkpoints checkpoints;
    int64_t lowest, highest;
    bool paused;
    bool pending; /* a message may still await its prior partition */
    bool moves;   /* a message may move from applied to unapplied, or back */
};

/* The keys of one message under one key function. */
struct keys {
    const struct checkpoints *checkpoints;
    int64_t position;
    struct buffer joined;
    /* Whether the partition of any key has passed the message, and whether the
     * partition of any key has yet to read it. */
    bool passed, unread;
};

static void add_partition(struct keys *keys, int partition)
{
    if (keys->checkpoints->position[partition] >= keys->position)
        keys->passed = true;
    else
        keys->unread = true;
}

static void add_key(void *arg, struct text key)
{
    struct keys *keys = arg;

    buffer_append_text(&keys->joined, key);
    buffer_append_char(&keys->joined, '\0');
    add_partition(keys, hash_partition(key, keys->checkpoints->partitions));
}

/* Returns false if the key function fails. */
static bool find_keys(const struct gap *gap, struct script *script,
                      const struct declaration *d, const struct message *m,
                      struct keys *keys)
{
    struct failure failure;

    *keys = (struct keys){.checkpoints = &gap->checkpoints,
                          .position = m->position};
    if (d->own_key) {
        const struct handler handler = script_handler(script);

        return handler_unit_keys(&handler, d, m, 1, add_key, keys, &failure) ==
               STATUS_OK;
    }
    if (m->key.data != NULL)
        add_key(keys, m->key);
    else
        add_partition(keys, m->partition);
    return true;
}

/* A message for which the prior key function fails is safe: each partition
 * that read the message has recorded the failure, and will retry with the new
 * function. */
static void inspect(struct gap *gap, const struct message *m)
{
    const struct key_change *change = gap->change;
    struct keys was, now = {.joined = BUFFER_EMPTY};

    if (gap->prior == NULL) {
        gap->pending = gap->moves = true;
        return;
    }
    if (!find_keys(gap, change->previous, gap->prior, m, &was))
        gap->pending = true;
    else if (!find_keys(gap, change->script, change->declaration, m, &now))
        gap->moves = true;
    else if (!text_equal(buffer_text(&was.joined), buffer_text(&now.joined)))
        gap->moves |= (was.passed || now.passed) && (was.unread || now.unread);
    gap->pending |= was.unread;
    buffer_free(&was.joined);
    buffer_free(&now.joined);
}

/* Reads the messages of `d`, with everything that either key function needs. */
static struct event_filter filter_of(const struct gap *gap,
                                     const struct declaration *d)
{
    struct event_filter filter = declaration_filter(d);

    filter.firsts = (filter.firsts ||
                     gap->change->declaration->first_field != NULL) &&
                    strcmp(gap->source, TOPIC_EVENT_STORE) == 0;
    filter.previous = d->retracts && gap->change->declaration->retracts &&
                      read_model_topic_projection(gap->source) != NULL;
    return filter;
}

static enum status scan(struct gap *gap, struct diag *diag)
{
    struct application *app = gap->change->app;
    const struct consumer_env env = declared_consumer_env(app);
    const struct declaration *d = gap->prior != NULL ? gap->prior
                                                     : gap->change->declaration;
    const struct event_filter filter = filter_of(gap, d);
    struct event_range range = {.after = gap->lowest,
                                .upto = gap->highest,
                                .limit = env.batch,
                                .byte_limit = env.batch_bytes};
    struct event_page page = {.count = 0};
    struct high_water_mark mark;
    enum status status = topic_mark_read(&app->topics, app->db, gap->source,
                                         &mark, diag);

    /* A partition that has missed deleted messages must still detect the
     * loss. */
    gap->pending = status == STATUS_OK && mark.start > gap->lowest;
    while (status == STATUS_OK && range.after < range.upto &&
           !(gap->pending && gap->moves)) {
        status = event_page_read(topics_find(&app->topics, gap->source),
                                 app->db, &filter, &range, &page, diag);
        for (size_t i = 0; status == STATUS_OK && i < page.count; i++)
            inspect(gap, &page.messages[i]);
        range.after = page.through;
    }
    event_page_free(&page);
    return status;
}

static enum status refuse(const struct gap *gap, struct diag *diag)
{
    const struct declaration *d = gap->change->declaration;
    const bool indirect = predecessor_keeps_key_text(gap->change->former, d);

    diag_set(diag, STATUS_REFUSED,
             "%s:%d: %s '%s' has a new %s function%s, but its partitions are "
             "between positions %lld and %lld of '%s', so messages could be "
             "skipped or applied twice; ",
             d->file, d->line, declaration_kind_word(d->kind), d->name,
             d->kind == DECLARATION_SAGA ? "id" : "key",
             indirect ? " (code or values that it depends on have changed)"
                      : "",
             (long long)gap->lowest, (long long)gap->highest, gap->source);
    if (declaration_is_projection(d))
        return diag_append(diag, "run `moontide rebuild %s`", d->name);
    if (gap->paused)
        diag_append(diag, "run `moontide resume %s`, and then ", d->name);
    return diag_append(
        diag,
        "deploy again when the %s has no lag; if no host runs, `moontide run "
        "--until-idle` catches up with the current release, and then deploys",
        declaration_kind_word(d->kind));
}

static enum status read_gap(struct gap *gap, bool locks, struct diag *diag)
{
    struct application *app = gap->change->app;
    struct checkpoint_lock lock;
    enum status status = (locks ? checkpoint_lock : checkpoint_read)(
        app->db, gap->change->former->consumer_id, gap->source,
        &gap->checkpoints, &lock, diag);

    /* A new source has no checkpoints yet. */
    if (status != STATUS_OK)
        return status == STATUS_REFUSED ? STATUS_OK : status;
    gap->paused = lock.state == CONSUMER_PAUSED;
    gap->lowest = checkpoints_lowest(&gap->checkpoints);
    gap->highest = checkpoints_highest(&gap->checkpoints);
    return STATUS_OK;
}

static bool continues(const struct declaration *d, const char *name)
{
    for (size_t i = 0; i < d->nrenamed_from; i++)
        if (strcmp(d->renamed_from[i].data, name) == 0)
            return true;
    return strcmp(d->name, name) == 0;
}

/* A release that was loaded without its libraries has other digests, and the
 * rows of a halted projection can have older keys. */
static bool gave_the_keys(const struct predecessor *p,
                          const struct declaration *d)
{
    return predecessor_keeps_key_text(p, d) &&
           !predecessor_has_other_key(p, d) &&
           (p->stored_key[0] == '\0' ||
            strcmp(p->stored_key, d->fingerprint.part[FINGERPRINT_KEY]) == 0);
}

const struct declaration *key_change_prior(const struct key_change *change)
{
    size_t count = 0;
    const struct declaration *list = change->previous != NULL
                                         ? script_declarations(change->previous,
                                                               &count)
                                         : NULL;

    for (size_t i = 0; i < count; i++)
        if (list[i].kind == change->declaration->kind &&
            continues(change->declaration, list[i].name) &&
            gave_the_keys(change->former, &list[i]))
            return &list[i];
    return NULL;
}

/* A predecessor without a key function used the messages' own keys, so the
 * manifest describes it well enough. Otherwise this returns NULL. */
static const struct declaration *
describe_keyless(const struct key_change *change, struct declaration *was)
{
    const struct predecessor *former = change->former;

    if (!former->known || former->own_key)
        return NULL;
    *was = *change->declaration;
    was->own_key = false;
    was->stored = former->types;
    was->nstored = former->ntypes;
    if (!predecessor_reads_same(former, change->declaration))
        was->naggregates = 0;
    return was;
}

static enum status run(const struct key_change *change,
                       const struct declaration *prior,
                       key_change_gap_fn on_gap, struct diag *diag)
{
    const struct declaration *d = change->declaration;
    struct declaration keyless;
    enum status status = STATUS_OK;

    if (prior == NULL)
        prior = describe_keyless(change, &keyless);
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++) {
        struct gap gap = {
            .change = change, .source = d->sources[i], .prior = prior};

        checkpoints_init(&gap.checkpoints, change->app->settings->partitions);
        status = read_gap(&gap, on_gap != NULL, diag);
        if (status == STATUS_OK && gap.lowest < gap.highest)
            status = scan(&gap, diag);
        if (status == STATUS_OK && gap.moves && gap.pending)
            status = refuse(&gap, diag);
        else if (status == STATUS_OK && gap.moves && on_gap != NULL)
            status = on_gap(change, gap.source, &gap.checkpoints, diag);
        checkpoints_free(&gap.checkpoints);
    }
    return status;
}

/* Sets *differs if the two versions give different keys to a message of the
 * page that follows `after`. */
static enum status compare(const struct gap *gap, int64_t after, bool *differs,
                           struct diag *diag)
{
    const struct key_change *change = gap->change;
    struct application *app = change->app;
    const struct event_filter filter = filter_of(gap, gap->prior);
    const struct event_range range = {
        .after = after,
        .upto = gap->highest,
        .limit = SAMPLE,
        .byte_limit = declared_consumer_env(app).batch_bytes};
    struct event_page page = {.count = 0};
    enum status status = event_page_read(topics_find(&app->topics, gap->source),
                                         app->db, &filter, &range, &page, diag);

    for (size_t i = 0; status == STATUS_OK && !*differs && i < page.count;
         i++) {
        struct keys was, now = {.joined = BUFFER_EMPTY};

        *differs = find_keys(gap, change->previous, gap->prior,
                             &page.messages[i], &was) &&
                   find_keys(gap, change->script, change->declaration,
                             &page.messages[i], &now) &&
                   !text_equal(buffer_text(&was.joined),
                               buffer_text(&now.joined));
        buffer_free(&was.joined);
        buffer_free(&now.joined);
    }
    event_page_free(&page);
    return status;
}

enum status key_change_sample(const struct key_change *change,
                              const struct declaration *prior, bool *differs,
                              struct diag *diag)
{
    const struct declaration *d = change->declaration;
    enum status status = STATUS_OK;

    *differs = false;

    for (size_t i = 0; status == STATUS_OK && !*differs && i < d->nsources;
         i++) {
        struct gap gap = {
            .change = change, .source = d->sources[i], .prior = prior};
        int64_t latest;

        checkpoints_init(&gap.checkpoints, change->app->settings->partitions);
        status = read_gap(&gap, false, diag);
        latest = gap.highest > SAMPLE ? gap.highest - SAMPLE : 0;
        if (status == STATUS_OK && gap.highest > 0)
            status = compare(&gap, latest, differs, diag);
        if (status == STATUS_OK && gap.lowest < latest)
            status = compare(&gap, gap.lowest, differs, diag);
        checkpoints_free(&gap.checkpoints);
    }
    /* Another program's database may be down, which must not prevent a
     * deployment. */
    return status == STATUS_BUSY || status == STATUS_UNAVAILABLE ? STATUS_OK
                                                                 : status;
}

/* Whether a projection keeps its read models, and so continues at its
 * checkpoints. Also sets *rekeys if it does so with another key than its
 * fingerprint's. */
static enum status keeps_rows(const struct key_change *change, bool *keeps,
                              bool *rekeys, struct diag *diag)
{
    const struct declaration *d = change->declaration;
    struct shadow shadow = shadow_step_of(change->app, d->name);
    enum status status = shadow_read(&shadow, diag);
    const struct fingerprint_change stored = fingerprint_compare(
        &shadow.live.fingerprint, &d->fingerprint);
    const bool changed = stored.verdict == FINGERPRINT_CHANGED;

    *keeps = status == STATUS_OK && !side_by_side_defers(&shadow, d) &&
             shadow.live.state != CONSUMER_REBUILDING &&
             !(d->rebuild_on_change &&
               (changed || stored.verdict == FINGERPRINT_REBUILD_DUE));
    *rekeys = *keeps && change->accept &&
              shadow.live.state == CONSUMER_RUNNING &&
              stored.part[FINGERPRINT_KEY];
    shadow_free(&shadow);
    return status;
}

enum status key_change_detect(const struct key_change *change, bool *applies,
                              struct diag *diag)
{
    const struct declaration *d = change->declaration;
    const struct predecessor *former = change->former;
    const struct declaration *prior = key_change_prior(change);
    const bool other = predecessor_has_other_key(former, d);
    bool keeps = true;
    enum status status = STATUS_OK;

    *applies = false;
    if (declaration_is_projection(d) && (change->accept || other))
        status = keeps_rows(change, &keeps, applies, diag);
    if (status != STATUS_OK || *applies || former->version[0] == '\0' ||
        predecessor_is(former, d))
        return status;
    if (!predecessor_keeps_key_text(former, d))
        *applies = !declaration_is_projection(d) &&
                   !predecessor_has_same_key(former, d,
                                             script_is_strict(change->script));
    else if (other)
        *applies = keeps;
    else if (d->own_key &&
             prior != NULL) /* no digest covers an external file */
        status = key_change_sample(change, prior, applies, diag);
    return status;
}

enum status key_change_check(const struct key_change *change, struct diag *diag)
{
    return run(change, key_change_prior(change), NULL, diag);
}

enum status key_change_each_gap(const struct key_change *change,
                                key_change_gap_fn on_gap, struct diag *diag)
{
    return run(change, key_change_prior(change), on_gap, diag);
}

enum status key_change_check_undoing(const struct key_change *change,
                                     bool rekeys, struct diag *diag)
{
    const struct declaration *d = change->declaration;
    const struct declaration *prior = key_change_prior(change);
    struct application *app = change->app;
    bool retracted = false, applied = false;
    enum status status;

    if (d->kind != DECLARATION_SAGA || !d->applies_all ||
        change->former->consumer_id[0] == '\0')
        return STATUS_OK;
    status = compaction_hold_exists(app->db, change->former->consumer_id,
                                    &retracted, diag);
    if (retracted && !rekeys && (prior == NULL || prior->applies_all))
        return status;
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++) {
        struct gap gap = {.change = change, .source = d->sources[i]};

        if (read_model_topic_projection(gap.source) == NULL)
            continue;
        checkpoints_init(&gap.checkpoints, app->settings->partitions);
        status = read_gap(&gap, false, diag);
        applied |= gap.highest > 0;
        checkpoints_free(&gap.checkpoints);
    }
    if (status != STATUS_OK || !applied)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "%s:%d: saga '%s' %s, so it could undo states that it "
                    "never added; declare it under a new name, or take the "
                    "risk with `moontide deploy --accept`",
                    d->file, d->line, d->name,
                    rekeys ? "handles " READ_MODEL_RETRACTED
                             " and has a new id function"
                           : "has gained a handler for " READ_MODEL_RETRACTED
                             " or " READ_MODEL_CHANGED);
}

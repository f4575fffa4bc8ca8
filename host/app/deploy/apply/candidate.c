/*
 * A host's absence counts only while this worker's own heartbeats arrive. After
 * an outage or a freeze, the others get one lease to return.
 */
#include "app/deploy/apply/candidate.h"

#include <string.h>

#include "app/deploy/facts/script_version.h"
#include "app/release_load.h"

/* A host that crashes again and again must not keep its release forever. */
#define STEADY_US    (60 * CLOCK_SECOND)
#define STEADY_SHARE 5 /* of a shorter deploy.abandon_after */

/* What the rows of the workers show. */
struct census {
    bool has_self, has_server, has_host, has_steady_host, has_runner, has_rival,
        outranked;
    int64_t rival_heartbeat;
};

void candidate_remember(struct candidate *c, const char *digests)
{
    if (digests != NULL && strstr(buffer_text(&c->had).data, digests) == NULL)
        buffer_printf(&c->had, "%s ", digests);
}

void candidate_set(struct candidate *c, const char *digest, struct text bundle)
{
    buffer_clear(&c->bundle);
    buffer_append_text(&c->bundle, bundle);
    text_clean(text_of(digest), c->digest, sizeof(c->digest));
    candidate_remember(c, digest);
    c->polled_at = 0;
}

void candidate_doubt(struct candidate *c, const struct application *app)
{
    c->trusts_at = clock_monotonic() + app->settings->lease_duration_us;
    c->absent_us = c->unrunnable_us = 0;
}

static bool has_files(const struct worker_row *w, const char *digest)
{
    return w->files != NULL && strcmp(w->files, digest) == 0;
}

static int64_t steady_us(const struct settings *settings)
{
    const int64_t share = settings->deploy_abandon_after_us / STEADY_SHARE;

    return share < STEADY_US ? share : STEADY_US;
}

/* Finds the release to which a host with these files would go back, and its
 * first number. `choice` is empty if that is the files. */
static enum status read_target(const struct releases *all, const char *files,
                               int64_t newest, char choice[DIGEST_LEN + 1],
                               int64_t *first, struct diag *diag)
{
    enum status status = release_read_choice(all, files, choice, diag);

    if (status == STATUS_OK && *choice != '\0')
        status = release_read_first(all, choice, first, diag);
    if (status != STATUS_OK || (*choice != '\0' && *first <= newest))
        return status;
    *choice = '\0';
    return release_read_first(all, files, first, diag);
}

/* `own` and `newest` are the first numbers of the target and of `current`. */
static enum status take_census(const struct candidate *c,
                               struct application *app,
                               const struct release_row *current, int64_t own,
                               int64_t newest, struct census *census,
                               struct diag *diag)
{
    const struct releases all = releases_of(app);
    struct arena arena = ARENA_EMPTY;
    struct worker_rows rows = {.count = 0};
    char choice[DIGEST_LEN + 1];
    int64_t now = 0, first = 0;
    enum status status = db_now(app->db, &now, diag);

    *census = (struct census){.has_self = false};
    if (status == STATUS_OK)
        status = worker_row_list(&all, &arena, &rows, diag);
    WORKER_EACH (w, &rows) {
        census->has_self |= strcmp(w->instance, c->instance) == 0;
        census->has_runner |= w->standby == NULL;
        if (status != STATUS_OK || strcmp(w->host, c->host) == 0 ||
            has_files(w, c->digest))
            continue;
        census->has_rival = true;
        census->has_server |= w->standby == NULL &&
                              (w->refusal == NULL ||
                               has_files(w, current->digest));
        if (w->heartbeat > census->rival_heartbeat)
            census->rival_heartbeat = w->heartbeat;
        if (has_files(w, current->digest)) {
            census->has_host = true;
            census->has_steady_host |= now - w->started_at >=
                                       steady_us(app->settings);
        } else if (w->files != NULL && w->refusal == NULL &&
                   w->heartbeat != 0) {
            status = read_target(&all, w->files, newest, choice, &first, diag);
            census->outranked |= first > own && first < newest;
        }
    }
    arena_free(&arena);
    return status;
}

/* Returns whether the absence of other hosts can be trusted. */
static bool count_time(struct candidate *c, const struct application *app,
                       const struct release_row *current,
                       const struct census *census)
{
    const int64_t now = clock_monotonic();
    const int64_t elapsed = c->polled_at != 0 ? now - c->polled_at : 0;

    c->absent_us = census->has_steady_host ? 0 : c->absent_us + elapsed;
    c->unrunnable_us = census->has_runner ? 0 : c->unrunnable_us + elapsed;
    if (c->about != current->number)
        c->absent_us = c->unrunnable_us = 0;
    /* Before its start is complete, this worker has no row. */
    if (c->polled_at != 0 && c->about == current->number && c->joined &&
        (!census->has_self || elapsed > app->settings->lease_duration_us))
        candidate_doubt(c, app);
    c->about = current->number;
    c->polled_at = now;
    return now >= c->trusts_at;
}

static enum status read_firsts(struct application *app, const char *digest,
                               const struct release_row *current, int64_t *own,
                               int64_t *newest, struct diag *diag)
{
    const struct releases all = releases_of(app);
    const enum status status = release_read_first(&all, digest, own, diag);

    return status == STATUS_OK
               ? release_read_first(&all, current->digest, newest, diag)
               : status;
}

enum status candidate_poll(struct candidate *c, struct application *app,
                           const struct release_row *current, bool stands_by,
                           struct diag *diag)
{
    const struct settings *settings = app->settings;
    const struct releases all = releases_of(app);
    struct census census;
    int64_t own = 0, newest = 0;
    bool trusts, arrived, is_new;
    enum status status;

    if (c->since == CANDIDATE_ARRIVES)
        c->since = current->number;
    c->verdict = SUCCESSION_FOLLOWS;
    c->has_server = false;
    c->restores[0] = '\0';
    c->rival_heartbeat = 0;
    if (strcmp(c->digest, current->digest) == 0)
        return STATUS_OK;
    arrived = c->digest[0] != '\0' &&
              (c->since == current->number || current->number == 0);
    status = read_firsts(app, c->digest, current, &own, &newest, diag);
    is_new = own == 0;
    if (status == STATUS_OK && !(is_new && arrived))
        status = read_target(&all, c->digest, newest, c->restores, &own, diag);
    if (status == STATUS_OK && c->digest[0] == '\0' && own == 0)
        return STATUS_OK;
    if (status == STATUS_OK)
        status = take_census(c, app, current, own, newest, &census, diag);
    if (status != STATUS_OK)
        return status;
    trusts = count_time(c, app, current, &census);
    c->has_server = census.has_server && arrived;
    c->rival_heartbeat = census.rival_heartbeat;
    c->verdict = succession_decide((struct succession_case){
        .is_new = is_new,
        .is_earlier = own > 0 && own < newest,
        .arrived = arrived,
        .until_idle = c->until_idle && current->number > 0,
        .chosen = release_is_chosen(current) ||
                  strcmp(c->restores, current->digest) == 0,
        .by_start = current->origin == RELEASE_BY_START &&
                    settings->deploy_abandon_after_us > 0,
        .has_host = (census.has_host && !c->rivals_are_dead) || !trusts,
        .has_rival = census.has_rival && !c->rivals_are_dead,
        .abandoned = trusts && !census.has_host &&
                     c->absent_us >= settings->deploy_abandon_after_us,
        .unrunnable = trusts && stands_by &&
                      c->unrunnable_us >= settings->lease_duration_us,
        .outranked = census.outranked,
    });
    return STATUS_OK;
}

enum status candidate_check_reload(const struct candidate *c,
                                   struct application *app, const char *digest,
                                   const struct release_row *current,
                                   struct diag *diag)
{
    struct candidate fresh = {.since = 0};
    struct census census;
    int64_t own, newest;
    enum status status = read_firsts(app, digest, current, &own, &newest, diag);

    if (status != STATUS_OK || own == 0 || strcmp(digest, current->digest) == 0)
        return status;
    memcpy(fresh.host, c->host, sizeof(fresh.host));
    status = take_census(&fresh, app, current, own, newest, &census, diag);
    if (status != STATUS_OK ||
        !(release_is_chosen(current) || (census.has_host && own < newest)))
        return status;
    return diag_set(
        diag, STATUS_REFUSED,
        "these files are the earlier release %.*s, and would replace release "
        "%.*s on all hosts, although %s; "
        "to go back, run `moontide reload --accept`",
        SCRIPT_VERSION_SHOWN, digest, SCRIPT_VERSION_SHOWN, current->digest,
        release_is_chosen(current) ? "`deploy` or `rollback` has chosen it"
                                   : "another host has its files");
}

void candidate_free(struct candidate *c)
{
    buffer_free(&c->bundle);
    buffer_free(&c->had);
}

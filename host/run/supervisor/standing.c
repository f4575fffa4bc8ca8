#include "run/supervisor/standing.h"

#include "app/deploy/apply/candidate.h"
#include "app/deploy/facts/script_version.h"
#include "base/telemetry/metrics.h"
#include "run/host/host_release.h"
#include "run/supervisor/supervisor_parts.h"

/* Returns NULL unless the worker lives and has reported. */
static const struct channel_report *report_of(const struct supervisor *s, int i)
{
    const struct worker_process *worker = &s->workers[i];

    return worker_process_alive(worker) && worker->reported ? &worker->report
                                                            : NULL;
}

static bool has_local_files(const struct supervisor *s,
                            const struct channel_report *report)
{
    return strcmp(report->files, s->files.checked.digest) == 0;
}

bool standing_is_settled(const struct supervisor *s)
{
    for (int i = 0; i < s->nworkers; i++) {
        const struct channel_report *report = report_of(s, i);

        if (report != NULL && (strcmp(report->id, s->standing.host.id) != 0 ||
                               !has_local_files(s, report)))
            return false;
    }
    return true;
}

/* One worker's problem is the host's. Returns false if no worker runs the
 * host's release. */
static bool combine(const struct supervisor *s, struct channel_report *host)
{
    bool any = false;

    host->ready = true;
    host->standby[0] = host->refusal[0] = '\0';
    for (int i = 0; i < s->nworkers; i++) {
        const struct channel_report *report = report_of(s, i);

        if (report == NULL || strcmp(report->id, host->id) != 0)
            continue;
        any = true;
        host->ready = host->ready && report->ready;
        if (host->standby[0] == '\0')
            memcpy(host->standby, report->standby, sizeof(host->standby));
        if (host->refusal[0] == '\0' && has_local_files(s, report)) {
            memcpy(host->refusal, report->refusal, sizeof(host->refusal));
            memcpy(host->code, report->code, sizeof(host->code));
        }
    }
    return any;
}

static void log_release(struct supervisor *s, const struct channel_report *now)
{
    struct standing *standing = &s->standing;
    const struct log_about about = {.every = true};

    if (now->standby[0] != '\0') {
        if (strcmp(now->standby, standing->host.standby) != 0)
            log_write(&s->log, LOG_ERROR, &about,
                      "this host stands by, because it cannot run release "
                      "%.*s: %s",
                      SCRIPT_VERSION_SHOWN, now->digest, now->standby);
        standing->logged[0] = '\0';
        return;
    }
    if (standing->defers || strcmp(now->digest, standing->logged) == 0)
        return;
    memcpy(standing->logged, now->digest, sizeof(standing->logged));
    if (!s->started)
        return;
    log_write(&s->log, LOG_INFO, &about, "switched to release %.*s",
              SCRIPT_VERSION_SHOWN, now->digest);
    metrics_add(s->metrics.at, METRIC_RELOADS, "applied", "", 1);
}

/* Each worker retries refused files, so only the first refusal is logged. */
static void log_refusal(struct supervisor *s, const struct channel_report *now)
{
    struct standing *standing = &s->standing;
    const char *files = now->refusal[0] != '\0' ? s->files.checked.digest : "";

    if (*files != '\0' && strcmp(files, standing->refused) != 0) {
        host_log_refusal(&s->log, now->digest, now->refusal, now->code);
        metrics_add(s->metrics.at, METRIC_RELOADS, "refused", "", 1);
    }
    text_clean(text_of(files), standing->refused, sizeof(standing->refused));
}

void standing_publish(const struct supervisor *s)
{
    const struct channel_report *host = &s->standing.host;
    const struct text had = buffer_text(&s->files.had);
    const size_t room = ADMIN_HAD_SIZE - 1 - (DIGEST_LEN + 1);
    struct admin_release release = {.ready = host->ready};

    memcpy(release.digest, host->digest, sizeof(release.digest));
    memcpy(release.standby, host->standby, sizeof(release.standby));
    /* The latest files may be offered, and the current ones may be older. */
    (void)snprintf(release.had, sizeof(release.had), "%s %s",
                   strstr(had.data, host->digest) != NULL ? host->digest : "",
                   had.data + (had.len > room ? had.len - room : 0));
    http_process_publish(s->http, &release);
}

void standing_update(struct supervisor *s)
{
    struct standing *standing = &s->standing;
    struct channel_report now = standing->host;

    if (s->stopping || !combine(s, &now))
        return;
    log_release(s, &now);
    log_refusal(s, &now);
    standing->host = now;
    standing_publish(s);
    if (s->maintenance != NULL && !s->maintenance_ended)
        maintenance_set_consumers(s->maintenance, standing->host.readers);
    if (!s->started || standing->announced)
        return;
    standing->announced = now.ready;
    notify_systemd_ready(&s->notify, now.ready, now.consumers);
}

void standing_take(struct supervisor *s, const struct worker_process *worker)
{
    const struct channel_report *report = &worker->report;
    struct channel_report *host = &s->standing.host, other = *host;
    /* A lower number is that of a late worker, unless a failover has lost the
     * host's release. */
    const bool moves = strcmp(report->id, host->id) != 0 &&
                       (report->number > host->number || !combine(s, &other));
    const bool offers = report->offer[0] != '\0' &&
                        strcmp(report->offer, host->offer) != 0;

    if (report->since > CANDIDATE_ARRIVES && has_local_files(s, report) &&
        s->files.since == CANDIDATE_ARRIVES)
        s->files.since = report->since;
    if (moves) {
        other = *report;
        /* log_release compares with the former reason. */
        memcpy(other.standby, host->standby, sizeof(other.standby));
        *host = other;
    }
    if (offers)
        memcpy(host->offer, report->offer, sizeof(host->offer));
    /* The others would notice only with their next periodic poll. */
    for (int i = 0; (moves || offers) && i < s->nworkers; i++)
        if (&s->workers[i] != worker)
            worker_process_send(&s->workers[i], CHANNEL_POLL);
    standing_update(s);
}

#include "app/status/status_release.h"

#include "app/deploy/facts/script_version.h"
#include "app/release_load.h"
#include "app/status/status_word.h"
#include "engine/rows/worker_row.h"
#include "sql_statements.h"

static struct status_host *host_of(struct status_report *report,
                                   const struct worker_row *w)
{
    for (size_t i = 0; i < report->nhosts; i++)
        if (strcmp(report->hosts[i].id, w->host) == 0)
            return &report->hosts[i];
    report->hosts = arena_grow(&report->arena, report->hosts, report->nhosts,
                               sizeof(*report->hosts));
    report->hosts[report->nhosts] = (struct status_host){
        .id = w->host,
        .machine = w->machine,
        .deployment = w->release,
        .since = w->started_at,
        .files = w->files,
        .beats = w->heartbeat != 0,
    };
    return &report->hosts[report->nhosts++];
}

/* The row of a dead worker may be outdated, so it counts only on its own. */
static void add_worker(struct status_report *report, const struct worker_row *w)
{
    struct status_host *host = host_of(report, w);

    if (host->beats && w->heartbeat == 0)
        return;
    if (w->release < host->deployment)
        host->deployment = w->release;
    host->edited |= w->edited;
    if (host->refusal == NULL)
        host->refusal = w->refusal;
    if (host->standby == NULL)
        host->standby = w->standby;
}

static void set_release(struct status_host *host, struct text digest,
                        int64_t deployed_at)
{
    text_clean(digest, host->release, sizeof(host->release));
    if (deployed_at > host->since)
        host->since = deployed_at;
}

static enum status take_deployment(void *host, struct db_rows *row,
                                   struct diag *diag)
{
    (void)diag;
    set_release(host, db_get_text(row, 0), db_get_timestamp(row, 1));
    return STATUS_OK;
}

enum status status_release_read(struct status_reading *reading,
                                struct diag *diag)
{
    struct status_report *report = reading->report;
    const struct release_row *current = &report->head.current;
    const struct releases all = releases_of(reading->app);
    struct worker_rows rows = {.count = 0};
    enum status status = release_read_head(&all, &report->head, diag);

    if (status == STATUS_OK)
        status = worker_row_list(&all, &report->arena, &rows, diag);
    for (int beats = 1; status == STATUS_OK && beats >= 0; beats--)
        for (size_t i = 0; i < rows.count; i++)
            if ((rows.items[i].heartbeat != 0) == beats)
                add_worker(report, &rows.items[i]);
    for (size_t i = 0; status == STATUS_OK && i < report->nhosts; i++) {
        struct status_host *host = &report->hosts[i];

        if (host->deployment == current->number)
            set_release(host, text_of(current->digest), current->at);
        else
            status = db_rows_each(all.db,
                                  SQL(STATUS_DEPLOYMENT,
                                      db_string(all.application),
                                      db_integer(host->deployment)),
                                  take_deployment, host, diag);
    }
    if (status != STATUS_OK) {
        report->head = (struct release_head){.current.number = 0};
        report->nhosts = 0;
    }
    return status;
}

bool status_release_is_interrupted(const struct status_report *report)
{
    return report->head.offer.state == RELEASE_BEGUN &&
           report->head.offer.expired;
}

bool status_release_differs(const struct status_report *report,
                            const struct status_host *host)
{
    return host->files != NULL &&
           strcmp(host->files, report->head.current.digest) != 0;
}

static void judge_host(struct status_report *report,
                       const struct status_host *host)
{
    if (host->standby != NULL) {
        status_word_say(
            report, true, CODE_STANDBY,
            "the host on %s stands by, because it cannot run release %.*s: %s",
            host->machine, SCRIPT_VERSION_SHOWN, host->release, host->standby);
        status_word_classify(report, host->machine, 0, host->standby);
    }
    if (host->refusal != NULL) {
        status_word_say(report, true, CODE_RELOAD_REFUSED,
                        "the files of the host on %s were refused, so release "
                        "%.*s stays current: %s",
                        host->machine, SCRIPT_VERSION_SHOWN,
                        report->head.current.digest, host->refusal);
        status_word_classify(report, host->machine, 0, host->refusal);
    } else if (host->edited) {
        status_word_say(report, false, CODE_RELOAD_PENDING,
                        "the files of the host on %s were edited, and wait for "
                        "`moontide reload`",
                        host->machine);
    }
}

void status_release_judge(const struct status_request *request,
                          struct status_report *report)
{
    const struct release_head *head = &report->head;

    if (status_release_is_interrupted(report)) {
        status_word_say(
            report, true, CODE_DEPLOYMENT_INTERRUPTED,
            "the deployment of release %.*s was interrupted after its first "
            "change; start a host or deploy again to complete it",
            SCRIPT_VERSION_SHOWN, head->offer.digest);
        status_word_classify(report, NULL, 0, NULL);
    }
    for (size_t i = 0; i < report->nhosts; i++)
        judge_host(report, &report->hosts[i]);
    if (request->files == NULL || head->current.number == 0)
        return;
    if (request->files[0] == '\0')
        status_word_say(report, false, CODE_FILES_DIFFER,
                        "these files do not load (see `moontide check`); the "
                        "report describes the current release");
    else if (strcmp(request->files, head->current.digest) != 0)
        status_word_say(
            report, false, CODE_FILES_DIFFER,
            "these files (%.*s) differ from the current release (%.*s); "
            "`moontide plan` shows what deploying them would do",
            SCRIPT_VERSION_SHOWN, request->files, SCRIPT_VERSION_SHOWN,
            head->current.digest);
}

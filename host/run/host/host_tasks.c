#include "run/host/host_tasks.h"

#include "feature/jobs/host_intake.h"
#include "run/host/host_parts.h"

enum status host_tasks_open(struct host *host, struct diag *diag)
{
    enum status status = host_outbox_open(host, diag);

    if (status == STATUS_OK)
        status = host_inbox_open(host, diag);
    if (status == STATUS_OK)
        status = host_jobs_open(host, diag);
    host_replies_open(host);
    host_intake_open(host);
    return status;
}

enum status host_tasks_step(struct host *host, bool *worked, struct diag *diag)
{
    enum status status = host_outbox_step(host, worked, diag);

    if (status == STATUS_OK)
        status = host_shadow_step(host, worked, diag);
    if (status == STATUS_OK)
        status = host_inbox_step(host, worked, diag);
    if (status == STATUS_OK)
        status = host_replies_step(host, worked, diag);
    if (status == STATUS_OK)
        status = host_jobs_step(host, worked, diag);
    if (status == STATUS_OK)
        status = host_tags_step(host, worked, diag);
    return host_intake_step(host, status, worked, diag);
}

int64_t host_tasks_due(const struct host *host, int64_t us)
{
    us = host_outbox_due(host, us);
    us = host_inbox_due(host, us);
    us = host_replies_due(host, us);
    us = host_intake_due(host, us);
    return host_jobs_due(host, us);
}

bool host_tasks_are_idle(const struct host *host)
{
    return host_outbox_is_idle(host) && host_inbox_is_idle(host) &&
           host_replies_is_idle(host) && host_intake_is_idle(host) &&
           host_jobs_is_idle(host) && host_tables_are_idle(host);
}

void host_tasks_wake(struct host *host)
{
    host_outbox_wake(host);
    host_intake_wake(host);
    host_jobs_wake(host);
}

enum status host_tasks_report(const struct host *host, struct diag *diag)
{
    enum status status = host_inbox_report(host, diag);

    if (status == STATUS_OK)
        status = host_intake_report(host, diag);
    if (status == STATUS_OK)
        status = host_jobs_report(host, diag);
    if (status == STATUS_OK)
        status = host_outbox_report(host, diag);
    return status;
}

void host_tasks_close(struct host *host, int64_t jobs_us, int64_t outbox_us)
{
    host_inbox_close(host);
    host_intake_close(host);
    host_jobs_close(host, jobs_us);
    host_outbox_close(host, outbox_us);
}

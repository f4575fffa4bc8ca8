#include "app/status/status_unattended.h"

#include "app/status/status_word.h"
#include "base/system.h"

/* All waits of a report end this long after its start. Hosts notice a resume
 * within half a second. */
#define PATIENCE_US    (2 * CLOCK_SECOND)
#define FIRST_PAUSE_US (CLOCK_SECOND / 20)

bool status_unattended_confirm(const struct status_reading *reading,
                               status_unattended_fn poll, void *arg)
{
    struct status_report *report = reading->report;
    const int64_t until = report->taken_us +
                          (report->nhosts > 0 && !report->locks.met
                               ? PATIENCE_US
                               : 0);
    bool unattended = true;
    struct diag diag;
    int64_t now;
    enum status status = application_clock(reading->app, &now, &diag);

    for (int polls = 0; status == STATUS_OK && unattended; polls++) {
        const int64_t left = until - clock_monotonic();
        const int64_t pause = polls * FIRST_PAUSE_US;

        if (left <= 0 && polls >= 2)
            return true;
        if (left > 0 && polls > 0)
            system_sleep(pause < left ? pause : left);
        status = poll(arg, now - STATUS_UNATTENDED_US, &unattended, &diag);
    }
    if (status != STATUS_OK)
        status_word_say(report, true, CODE_UNREADABLE,
                        "the due work cannot be read: %s", diag.message);
    return false;
}

void status_unattended_say(struct status_report *report, enum status_code code,
                           const char *owner, const char *name,
                           const char *work)
{
    status_word_say(
        report, true, code,
        "%s '%s' has due %s, but none was attempted in the last %d s; %s",
        owner, name, work, (int)(STATUS_UNATTENDED_US / CLOCK_SECOND),
        report->locks.met ? "a locked table may stop the hosts"
        : report->nhosts > 0
            ? "check the logs of the running hosts"
            : "start a host with `moontide run`, or wait for the hosts to "
              "reconnect after a database outage");
}

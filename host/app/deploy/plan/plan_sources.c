#include "app/deploy/plan/plan_sources.h"

#include "app/table_sources.h"
#include "store/source/source.h"

#define PREVIEW_WAIT_US (10 * CLOCK_SECOND) /* for each source */
#define RELOAD_WAIT_US  (2 * CLOCK_SECOND)  /* for all; no consumer runs */

static void inspect(struct plan *plan, const char *name, struct topic *topic,
                    int64_t wait_us)
{
    struct source_state state = {.restored_at = 0};
    struct diag error;
    enum status status = wait_us > 0
                             ? source_poll(source_of(topic), wait_us, &state,
                                           &error)
                             : diag_set(&error, STATUS_UNAVAILABLE,
                                        "source '%s'; run `moontide plan`",
                                        name);

    if (status == STATUS_CONFIG || status == STATUS_REFUSED)
        plan_add(plan, CHANGE_SOURCE, name, "%s", error.message);
    else if (status != STATUS_OK)
        plan_add(plan, CHANGE_NOT_CHECKED, name, "not checked: %s",
                 error.message);
    else if (state.restored_at != 0)
        plan_add(plan, CHANGE_SOURCE, name, "source '%s' " SOURCE_RESTORED,
                 name);
    for (int i = 0; status == STATUS_OK && i < SOURCE_FINDINGS; i++)
        if (state.findings.text[i][0] != '\0')
            plan_add(plan, CHANGE_SOURCE_WARNING, name, "source '%s': %s", name,
                     state.findings.text[i]);
}

enum status plan_sources(struct plan *plan, struct diag *diag)
{
    const struct source_declarations *sources = script_sources(plan->script);
    struct buffer topic = BUFFER_EMPTY;
    const int64_t until = clock_monotonic() + RELOAD_WAIT_US;
    /* A shallow copy with its own sources, because those of a running host
     * answer with an earlier inspection. */
    struct application app = *plan->app;

    (void)diag;
    if (plan->skips_sources || sources->count == 0)
        return STATUS_OK;
    app.script = plan->script;
    table_sources_open(&app);
    for (size_t i = 0; i < sources->count; i++) {
        const char *name = sources->items[i].text[SOURCE_NAME];

        buffer_clear(&topic);
        buffer_printf(&topic, TOPIC_TABLE "%s", name);
        inspect(plan, name, topics_find(&app.topics, topic.data),
                plan->occasion == PLAN_PREVIEW ? PREVIEW_WAIT_US
                                               : until - clock_monotonic());
    }
    table_sources_close(&app);
    buffer_free(&topic);
    return STATUS_OK;
}

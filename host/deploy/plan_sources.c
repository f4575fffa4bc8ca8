#include "deploy/plan_sources.h"

#include "source/source.h"

#define ANSWER_WAIT_US (10 * CLOCK_SECOND)

static void inspect(struct plan *plan, const char *name, const char *topic)
{
    struct source_state state;
    struct diag error;
    enum status status = source_poll(
        source_of(topics_find(&plan->app->topics, topic)), ANSWER_WAIT_US,
        &state, &error);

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

    (void)diag;
    /* A host and `status` report the sources themselves. */
    if (plan->occasion != PLAN_PREVIEW || plan->for_status)
        return STATUS_OK;
    for (size_t i = 0; i < sources->count; i++) {
        const char *name = sources->items[i].text[SOURCE_NAME];

        buffer_clear(&topic);
        buffer_printf(&topic, TOPIC_TABLE "%s", name);
        inspect(plan, name, topic.data);
    }
    buffer_free(&topic);
    return STATUS_OK;
}

#include "front/cli/dev/dev_advice.h"

/* Leaves `line` empty if production needs nothing. */
static void advise(struct dev_change *change, const struct plan *plan,
                   const struct finding *f, struct buffer *line)
{
    static const char *const verdicts[] = {
        [VERDICT_WARN] = "warn",
        [VERDICT_HALT] = "halt a consumer",
        [VERDICT_ACCEPT] = "need `moontide deploy --accept`",
        [VERDICT_REFUSE] = "refuse this",
    };
    const struct declaration *d = dev_change_find(change, f->name);
    const bool projects = d != NULL && declaration_is_projection(d);
    const char *verdict = verdicts[plan_verdict(f->change)];
    const enum change c = f->change;

    if (projects &&
        (c == CHANGE_CODE || c == CHANGE_INPUTS || c == CHANGE_KEY_CODE)) {
        if (!plan_has(plan, CHANGE_DECLARATION, d->name))
            buffer_printf(line, "keep the old rows until `moontide rebuild %s`",
                          d->name);
    } else if (projects &&
               (c == CHANGE_DECLARATION || c == CHANGE_TABLE ||
                c == CHANGE_TOTALS || c == CHANGE_STOPPED || c == CHANGE_KEY)) {
        const struct manifest next = manifest_describe(plan->script,
                                                       &change->arena);
        const char *was = manifest_get(&plan->previous, d->name, MANIFEST_FILE);
        const char *now = manifest_get(&next, d->name, MANIFEST_FILE);

        buffer_append_string(line, "need ");
        if (was != NULL && now != NULL && strcmp(was, now) != 0)
            buffer_printf(line, "a migration for %s, and ", d->tables_file);
        buffer_printf(line, "`moontide rebuild %s`", d->name);
    } else if (c == CHANGE_REMOVED && f->name != NULL &&
               manifest_get(&plan->previous, f->name, MANIFEST_VERSION) !=
                   NULL) {
        buffer_printf(line, "need `moontide unsubscribe %s`", f->name);
    } else if ((c == CHANGE_ADDED || c == CHANGE_PAST_EVENTS) && d != NULL &&
               !projects && !d->starts_now) {
        if (!plan_has(plan, CHANGE_LIKELY_RENAME, d->name))
            buffer_printf(
                line,
                "run %s on all past events, unless it has start = \"now\"",
                d->name);
    } else if (c == CHANGE_LIKELY_RENAME && d != NULL) {
        buffer_printf(
            line,
            "refuse %s, which looks like a rename, until it has renamed_from",
            d->name);
    } else if (c != CHANGE_NOT_CHECKED && verdict != NULL) {
        buffer_printf(line, "%s: %s", verdict, f->message);
        plan_append_code(line, plan_code(c));
    }
}

void dev_advice_print(struct dev_change *change, const struct plan *plan)
{
    struct buffer line = BUFFER_EMPTY;

    for (size_t i = 0; !change->first && i < plan->count; i++) {
        buffer_clear(&line);
        advise(change, plan, &plan->findings[i], &line);
        if (line.len > 0 &&
            dev_screen_is_new(change->screen, buffer_text(&line)))
            dev_screen_advise(change->screen, "production would %s", line.data);
    }
    buffer_free(&line);
}

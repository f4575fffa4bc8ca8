#include "feature/outbox/pause_warning.h"

#include "app/status/status_word.h"
#include "model/saga/saga_steps.h"

static void add_step(const char *saga, const struct saga_step_rule *step,
                     const char *publisher, struct buffer *out)
{
    if (step->forward.nsucceeds == 0 ||
        !text_equal(step->forward.to, text_of(publisher)))
        return;
    if (out->len == 0)
        buffer_printf(out,
                      "timeouts keep running while publisher '%s' is paused: ",
                      publisher);
    else
        buffer_append_string(out, ", ");
    buffer_printf(out, "step '" TEXT_FORMAT "' of saga '%s' %s after ",
                  TEXT_ARGS(step->name), saga,
                  step->pivot || step->retriable ? "becomes overdue"
                                                 : "cancels its instance");
    status_word_age(out, step->forward.timeout_us);
}

void pause_warning_write(const struct script *script, const char *publisher,
                         struct buffer *out)
{
    size_t count = 0;
    const struct declaration *list = script != NULL
                                         ? script_declarations(script, &count)
                                         : NULL;

    for (size_t i = 0; i < count; i++)
        for (size_t n = 0; n < list[i].nsteps; n++)
            add_step(list[i].name, &list[i].steps[n], publisher, out);
    if (out->len > 0)
        buffer_append_string(out,
                             "; `moontide pause SAGA` keeps them from firing");
}

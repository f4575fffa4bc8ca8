#include "model/aggregate/creations.h"

#include "model/aggregate/aggregate_parts.h"

/* Returns NULL for a command that is always loaded. A repeated run would
 * duplicate a trace's span. */
static int64_t *count_of(const struct aggregates *a,
                         const struct aggregate_command *command)
{
    if (command->by_tags || command->has_expected ||
        a->options.telemetry.tracer != NULL)
        return NULL;
    for (size_t i = 0; i < a->options.count; i++) {
        const struct declaration *d = &a->options.declarations[i];

        if (!text_equal(text_of(d->name), command->aggregate))
            continue;
        for (size_t k = 0; k < d->ncommands; k++)
            if (text_equal(d->commands[k], command->name))
                return &a->creations[i][k];
    }
    return NULL;
}

int64_t creations_in_a_row(const struct aggregates *aggregates,
                           const struct aggregate_command *command)
{
    const int64_t *count = count_of(aggregates, command);

    return count != NULL ? *count : 0;
}

void creations_note(struct aggregates *aggregates,
                    const struct aggregate_command *command, bool created)
{
    int64_t *count = count_of(aggregates, command);

    if (count != NULL)
        *count = created ? *count + 1 : 0;
}

/* An event with an id may count as a repeat instead. */
bool creations_is_one(const struct dispatch *d)
{
    return d->decision.count > 0 && d->decision.events->expect == APPEND_NONE &&
           !d->decision.events->has_id &&
           !aggregate_needs_tables(d->command, d->outcome);
}

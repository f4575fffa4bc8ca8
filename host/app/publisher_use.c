#include "app/publisher_use.h"

bool publisher_use_relays(const struct application *app,
                          const struct publisher *publisher)
{
    /* An isolated host prints every message in place of sending it. */
    if (app->settings->isolated)
        return true;
    return app->settings->outbox_relay && publisher->relay && !app->stages_only;
}

bool publisher_use_sends(const struct application *app,
                         const struct script *script,
                         const struct publisher *publisher)
{
    const struct publishers *publishers = script_publishers(script);
    size_t count;
    const struct declaration *list = script_declarations(script, &count);

    for (size_t i = 0; i < count; i++)
        if (list[i].publisher == publisher)
            return true;
    for (size_t i = 0; i < publishers->noutboxes; i++)
        if (publishers->outboxes[i].publisher == publisher)
            return true;
    return publisher_use_relays(app, publisher);
}

bool publisher_use_any(const struct application *app,
                       const struct script *script)
{
    const struct publishers *publishers = script_publishers(script);

    for (size_t i = 0; i < publishers->count; i++)
        if (publisher_use_sends(app, script, &publishers->items[i]))
            return true;
    return false;
}

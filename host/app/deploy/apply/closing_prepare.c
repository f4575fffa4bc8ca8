#include "app/deploy/apply/closing_prepare.h"

#include "app/tries.h"
#include "store/topic/events/archived_events.h"
#include "store/topic/events/closed_streams.h"

struct storing {
    struct application *app;
    const char *type;
};

static enum status store_once(void *arg, struct diag *diag)
{
    const struct storing *s = arg;
    struct application *app = s->app;
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    bool stored;
    enum status status = closed_streams_is_closable(app->db, text_of(s->type),
                                                    &stored, diag);

    if (status != STATUS_OK || stored)
        return status;
    status = db_begin(app->db, diag);
    if (status == STATUS_OK)
        status = closed_streams_allow(app->store, &state, s->type, diag);
    return db_end(app->db, status, diag);
}

enum status closing_prepare(struct application *app,
                            const struct script *script, struct diag *diag)
{
    size_t count = 0;
    const struct declaration *list = script != NULL
                                         ? script_aggregates(script, &count)
                                         : NULL;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        struct storing s = {app, list[i].name};

        if (!list[i].closes)
            continue;
        archived_events_expect(app->store);
        status = tries_run(app->db, store_once, &s, diag);
    }
    return status;
}

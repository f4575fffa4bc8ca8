#include "app/installation_name.h"

#include "app/running_hosts.h"
#include "engine/rows/registry.h"
#include "model/delivery_id.h"
#include "store/topic/topic_mark.h"

static bool is_stored(const struct application *app)
{
    const char *stored = installation_name(&app->installation,
                                           INSTALLATION_TIME, INT64_MAX);

    return app->settings->installation[0] == '\0' ||
           (stored != NULL && strcmp(stored, app->settings->installation) == 0);
}

static void note_consumer(void *any, const struct consumer_row *row)
{
    (void)row;
    *(bool *)any = true;
}

/* A host that was killed may have attempted any stored message. */
static enum status begin_in_topics(struct application *app,
                                   const struct state_table *state,
                                   struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);
    bool has_run = false;
    enum status status = registry_states(app->db, NULL, note_consumer, &has_run,
                                         diag);

    for (const struct declaration *d = list; has_run && d < list + count; d++)
        for (size_t i = 0; status == STATUS_OK && i < d->nsources &&
                           !declaration_is_projection(d);
             i++) {
            struct high_water_mark mark;

            status = topic_mark_read(&app->topics, app->db, d->sources[i],
                                     &mark, diag);
            if (status == STATUS_OK)
                status = installation_begin_name(&app->installation, state,
                                                 app->settings->installation,
                                                 d->sources[i], mark.end, diag);
        }
    return status;
}

static enum status store(struct application *app,
                         const struct state_table *state, struct diag *diag)
{
    int64_t now = 0;
    bool others = false;
    enum status status = running_hosts_any(app, &others, diag);

    if (others)
        return diag_set(diag, STATUS_BUSY,
                        "`installation` cannot change while other hosts run, "
                        "because they would give a retry another "
                        "idempotency key: stop them all, then start them with "
                        "the new setting");
    if (status == STATUS_OK)
        status = application_clock(app, &now, diag);
    if (status == STATUS_OK)
        status = begin_in_topics(app, state, diag);
    return status == STATUS_OK
               ? installation_begin_name(
                     &app->installation, state, app->settings->installation,
                     INSTALLATION_TIME, clock_now(&app->clock), diag)
               : status;
}

static bool lacks_causes(const struct application *app)
{
    return delivery_id_since(&app->installation) == INT64_MAX;
}

/* An event that was attempted already must keep its delivery id. */
static enum status begin_causes(struct application *app,
                                const struct state_table *state,
                                struct diag *diag)
{
    bool has_run = false;
    enum status status = registry_states(app->db, NULL, note_consumer, &has_run,
                                         diag);

    return status == STATUS_OK
               ? installation_begin_name(
                     &app->installation, state, "", DELIVERY_ID_SCOPE,
                     has_run ? clock_now(&app->clock) : 0, diag)
               : status;
}

enum status installation_name_apply(struct application *app, struct diag *diag)
{
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    enum status status;

    if (is_stored(app) && !lacks_causes(app))
        return STATUS_OK;
    /* Hosts that start together must agree on where the name begins. */
    status = db_begin_schema(app->db, diag);
    if (status == STATUS_OK)
        status = installation_read(&app->installation, &state, diag);
    if (status == STATUS_OK && !is_stored(app))
        status = store(app, &state, diag);
    if (status == STATUS_OK && lacks_causes(app))
        status = begin_causes(app, &state, diag);
    status = db_end(app->db, status, diag);
    return status == STATUS_OK
               ? installation_read(&app->installation, &state, diag)
               : status;
}

enum status installation_name_refresh(struct application *app,
                                      struct diag *diag)
{
    const int64_t now = clock_now(&app->clock);
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    enum status status;

    if (now - app->installation_read_at < app->settings->lease_duration_us)
        return STATUS_OK;
    status = installation_read(&app->installation, &state, diag);
    if (status == STATUS_OK)
        app->installation_read_at = now;
    return status;
}

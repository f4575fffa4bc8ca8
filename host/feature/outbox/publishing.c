#include "feature/outbox/publishing.h"

#include "app/publisher_use.h"
#include "feature/outbox/foreign_columns.h"
#include "feature/outbox/foreign_source.h"
#include "feature/outbox/foreign_table.h"
#include "feature/outbox/outbox_source.h"
#include "feature/outbox/publisher_state.h"

struct collection_target
publishing_collection(const struct foreign_outbox *declared)
{
    return (struct collection_target){
        .name = declared->collection,
        .content_type = declared->content_type,
        .broker = declared->broker,
        .route = declared->route,
        .checkpoint = declared->checkpoint,
    };
}

bool publishing_skips(const struct application *app,
                      const struct foreign_outbox *declared)
{
    if (app->settings->isolated)
        return true;
    return app->stand_in != NULL &&
           (declared->collection != NULL ||
            foreign_columns_table_missing(&app->outbox, declared));
}

static enum status open_collection(const struct application *app,
                                   const struct foreign_outbox *declared,
                                   struct relay_source *source,
                                   struct diag *diag)
{
    const struct collection_target target = publishing_collection(declared);
    enum status status = collection_open(&app->settings->connectors, &target,
                                         source, diag);

    if (status != STATUS_OK)
        diag_wrap(diag, "%s:%d: outbox '%s'", declared->file, declared->line,
                  declared->name);
    return status;
}

enum status publishing_check(struct application *app,
                             const struct script *script, struct diag *diag)
{
    const struct publishers *publishers = script_publishers(script);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < publishers->count; i++) {
        const struct publisher *publisher = &publishers->items[i];
        struct connector *connector = NULL;

        if (app->stand_in == NULL && publisher->to != NULL &&
            publisher_use_sends(app, script, publisher))
            status = sender_connect(&app->settings->connectors, publisher,
                                    &connector, diag);
        connector_close(connector);
    }
    for (size_t i = 0; status == STATUS_OK && i < publishers->noutboxes; i++) {
        struct relay_source source;

        if (app->stand_in != NULL || publishers->outboxes[i].collection == NULL)
            continue;
        status = open_collection(app, &publishers->outboxes[i], &source, diag);
        if (status == STATUS_OK)
            source.ops->close(source.self);
    }
    return status;
}

enum status publishing_inspect(struct application *app,
                               const struct script *script, struct diag *diag)
{
    const struct publishers *publishers = script_publishers(script);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < publishers->noutboxes; i++) {
        struct foreign_table table;

        if (app->stages_only || publishers->outboxes[i].table == NULL ||
            publishing_skips(app, &publishers->outboxes[i]))
            continue;
        status = foreign_table_open(&app->outbox, &publishers->outboxes[i],
                                    &table, diag);
        foreign_table_close(&table);
    }
    return status;
}

struct opening {
    struct application *app;
    struct publishing *publishing;
    struct sender_options sender;
};

static struct connector_result call_script(void *self, const char *publisher,
                                           const struct cloudevent *event,
                                           struct arena *arena)
{
    return script_publish(self, publisher, event, arena);
}

static void close_script(void *self)
{
    script_close(self);
}

/* A publisher's function may block, so its thread gets a separate Lua state. */
static enum status open_function(struct application *app,
                                 struct sender_function *function,
                                 struct diag *diag)
{
    struct buffer bundle = BUFFER_EMPTY;
    struct script *script = NULL;
    enum status status;

    script_bundle(app->script, &bundle);
    status = application_script(app, buffer_text(&bundle), &script, diag);
    buffer_free(&bundle);
    *function = (struct sender_function){call_script, close_script, script,
                                         false};
    return status;
}

static enum status add_lane(const struct opening *opening,
                            const struct publisher *publisher,
                            struct publishing_lane lane, struct diag *diag)
{
    struct publishing *publishing = opening->publishing;
    struct sender_options options = opening->sender;
    enum status status = STATUS_OK;

    options.publisher = publisher;
    if (opening->app->stand_in != NULL)
        options.function = *opening->app->stand_in;
    else if (publisher->to == NULL)
        status = open_function(opening->app, &options.function, diag);
    if (status == STATUS_OK)
        status = sender_open(&options, &lane.sender, diag);
    if (status != STATUS_OK)
        return status;
    publishing->lanes = arena_grow(&publishing->arena, publishing->lanes,
                                   publishing->count, sizeof(lane));
    publishing->lanes[publishing->count++] = lane;
    return STATUS_OK;
}

/* Creates the relay of the lane that was added last. */
static void add_relay(const struct opening *opening, struct relay_source source,
                      struct text own_source, const char *prefix,
                      const char *name)
{
    struct application *app = opening->app;
    const struct settings *settings = app->settings;
    struct publishing *publishing = opening->publishing;
    struct publishing_lane *lane = &publishing->lanes[publishing->count - 1];

    if (own_source.data == NULL)
        own_source = sender_publisher(lane->sender)->envelope.source;
    lane->relay = relay_new(&(struct relay_options){
        .name = lane->name,
        .event_source = own_source.data != NULL
                            ? own_source
                            : sender_source(&publishing->arena, prefix, name),
        .source = source,
        .sender = lane->sender,
        .db = app->db,
        .clock = &app->clock,
        .log = &app->log,
        .partitions = settings->partitions,
        .batch = (size_t)settings->outbox_batch,
        .claim_us = SENDER_BATCH_US + settings->lease_duration_us +
                    sender_publisher(lane->sender)->timeout_us,
        .poll_min_us = settings->poll_min_us,
        .poll_max_us = settings->poll_max_us,
    });
}

static enum status add_publisher(const struct opening *opening,
                                 const struct publisher *publisher,
                                 struct diag *diag)
{
    struct application *app = opening->app;
    const struct publishing_lane lane = {.type = "publisher",
                                         .name = publisher->name};
    enum status status = add_lane(opening, publisher, lane, diag);

    if (status == STATUS_OK)
        add_relay(opening,
                  outbox_source(&app->outbox, publisher,
                                app->settings->outbox_keep_us),
                  TEXT_NONE, "/moontide/publishers/", publisher->name);
    return status;
}

static enum status add_foreign(const struct opening *opening,
                               const struct foreign_outbox *declared,
                               struct diag *diag)
{
    const struct publishing_lane lane = {.type = "outbox",
                                         .name = declared->lease};
    struct relay_source source;
    enum status status;

    if (publishing_skips(opening->app, declared))
        return STATUS_OK;
    status = add_lane(opening, declared->publisher, lane, diag);
    if (status == STATUS_OK && declared->collection != NULL)
        status = open_collection(opening->app, declared, &source, diag);
    else if (status == STATUS_OK)
        status = foreign_source_open(&opening->app->outbox, declared,
                                     &opening->app->log, &source, diag);
    if (status == STATUS_OK)
        add_relay(opening, source, declared->source, "/moontide/outboxes/",
                  declared->stored_as);
    return status;
}

enum status publishing_open(struct application *app, void (*wake)(void *),
                            void *wake_data, struct publishing *out,
                            struct diag *diag)
{
    const struct opening opening = {
        .app = app,
        .publishing = out,
        .sender.connectors = &app->settings->connectors,
        .sender.outbox = &app->outbox,
        .sender.clock = &app->clock,
        .sender.log = &app->log,
        .sender.telemetry = app->telemetry,
        .sender.wake = wake,
        .sender.wake_data = wake_data,
    };
    const struct publishers *publishers = script_publishers(app->script);
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);
    enum status status = STATUS_OK;

    *out = (struct publishing){.count = 0};
    for (size_t i = 0; status == STATUS_OK && i < publishers->count; i++)
        if (publisher_use_relays(app, &publishers->items[i]))
            status = add_publisher(&opening, &publishers->items[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < publishers->noutboxes; i++)
        if (!app->stages_only)
            status = add_foreign(&opening, &publishers->outboxes[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].kind == DECLARATION_ROUTE)
            status = add_lane(&opening, list[i].publisher,
                              (struct publishing_lane){.route = &list[i]},
                              diag);
    if (status == STATUS_OK)
        status = publishing_refresh(out, app, diag);
    if (status != STATUS_OK)
        publishing_close(out);
    return status;
}

void publishing_close(struct publishing *publishing)
{
    for (size_t i = 0; i < publishing->count; i++) {
        sender_close(publishing->lanes[i].sender);
        relay_free(publishing->lanes[i].relay);
    }
    arena_free(&publishing->arena);
    *publishing = (struct publishing){.count = 0};
}

enum status publishing_refresh(struct publishing *publishing,
                               struct application *app, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct publisher_states states;
    enum status status;

    if (publishing->count == 0)
        return STATUS_OK;
    status = publisher_states_read(&app->outbox, &arena, &states, diag);
    for (size_t i = 0; status == STATUS_OK && i < publishing->count; i++) {
        struct sender *sender = publishing->lanes[i].sender;
        const struct publisher_state state = publisher_states_find(
            &states, sender_publisher(sender)->name);

        status = sender_follow(sender, &state, diag);
    }
    arena_free(&arena);
    return status;
}

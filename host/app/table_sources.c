#include "app/table_sources.h"

#include "app/config/config_change.h"
#include "driver/db/url.h"
#include "store/source/source.h"
#include "store/source/source_linked.h"

static const struct source_declaration *find(void *arg, const char *name)
{
    const struct application *app = arg;
    const struct source_declaration *stand_in = source_declaration_find(
        &app->source_stand_ins, name);

    if (stand_in != NULL || app->script == NULL)
        return stand_in;
    return source_declaration_find(script_sources(app->script), name);
}

static enum status locate(void *arg, const struct source_declaration *declared,
                          struct arena *arena, struct source_place *place,
                          struct diag *diag)
{
    const struct application *app = arg;
    const struct settings *settings = app->settings;
    const char *name = declared->text[SOURCE_DATABASE];

    *place = (struct source_place){
        .url = name != NULL ? config_change_database(settings, name, arena)
                            : settings->database,
        .no_prepare = !settings->prepare,
        .renewal = config_change_renewal(settings),
    };
    if (name != NULL && settings->isolated)
        return diag_set(diag, STATUS_CONFIG,
                        "databases.%s is off; use `moontide dev --connect` to "
                        "read it",
                        name);
    if (place->url == NULL)
        return diag_set(diag, STATUS_CONFIG,
                        "databases.%s is not set; add databases = { %s = env "
                        "\"VARIABLE\" } to moontide.conf.lua and set the "
                        "variable to the database's URL",
                        name, name);
    /* No second connection can reach a database in memory. */
    if (name == NULL && db_url_is_memory(place->url))
        place->db = app->db;
    return STATUS_OK;
}

static enum status map(void *arg, const char *name, struct source_row *row,
                       struct arena *arena, bool *keep, struct diag *diag)
{
    const struct application *app = arg;

    return script_source_map(app->script, name, row, arena, keep, diag);
}

void table_sources_open(struct application *app)
{
    const struct settings *settings = app->settings;

    app->topics.tables = source_list_finder(
        source_list_new(&(struct source_env){
            .db = app->db,
            .names = &settings->names,
            .partitions = settings->partitions,
            .poll_min_us = settings->poll_min_us,
            .poll_max_us = settings->poll_max_us,
            .arg = app,
            .find = find,
            .locate = locate,
            .map = map,
        }));
}

void table_sources_wait_briefly(struct application *app)
{
    source_list_wait_briefly(app->topics.tables.arg);
}

void table_sources_rest(struct application *app)
{
    source_list_rest(app->topics.tables.arg);
}

/* Both are shallow copies of the application. Each has its own sources. */
struct preview {
    struct application running, next;
};

/* An unchanged source keeps its connection and its mark. */
static struct topic *find_previewed(void *arg, const char *topic)
{
    struct preview *p = arg;
    const char *name = topic_table_source(topic);
    const struct source_declaration *running = find(&p->running, name);
    const struct source_declaration *next = find(&p->next, name);
    const bool same = next == NULL ||
                      (running != NULL &&
                       strcmp(running->text[SOURCE_SIGNATURE],
                              next->text[SOURCE_SIGNATURE]) == 0);

    return topics_find(same ? &p->running.topics : &p->next.topics, topic);
}

enum status table_sources_preview(struct application *app,
                                  struct script *script, table_sources_fn fn,
                                  void *arg, struct diag *diag)
{
    struct preview p = {*app, *app};
    enum status status;

    p.next.script = script;
    table_sources_open(&p.next);
    table_sources_wait_briefly(&p.next);
    app->topics.tables = (struct topic_finder){find_previewed, &p};
    status = fn(arg, diag);
    app->topics.tables = p.running.topics.tables;
    table_sources_close(&p.next);
    return status;
}

void table_sources_close(struct application *app)
{
    source_list_free(app->topics.tables.arg);
}

enum status table_sources_check(const struct application *app,
                                struct diag *diag)
{
    const struct settings *settings = app->settings;

    for (size_t i = 0; i < settings->ndatabases; i++)
        if (source_linked_check(settings->databases[i].value, diag) !=
            STATUS_OK)
            return diag_wrap(diag, "databases.%s", settings->databases[i].name);
    return STATUS_OK;
}

enum status table_sources_check_named(struct application *app,
                                      const struct script *script,
                                      struct diag *diag)
{
    const struct source_declarations *sources = script_sources(script);
    struct arena arena = ARENA_EMPTY;
    struct source_place place;
    enum status status = STATUS_OK;

    /* `dev` and the testing kit do without other databases. */
    if (app->settings->isolated || app->stand_in != NULL)
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < sources->count; i++)
        status = locate(app, &sources->items[i], &arena, &place, diag);
    arena_free(&arena);
    return status;
}

enum status table_sources_require(struct application *app, const char *topic,
                                  struct diag *diag)
{
    if (find(app, topic_table_source(topic)) != NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_USAGE,
                    "no script declares a source '%.200s'; `moontide check` "
                    "lists the declarations",
                    topic_table_source(topic));
}

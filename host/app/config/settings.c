#include "app/config/settings.h"

#include "app/config/settings_connector.h"
#include "app/config/settings_files.h"
#include "app/config/settings_key.h"
#include "app/config/settings_origins.h"
#include "app/config/settings_unknown.h"
#include "app/config/settings_value.h"

#include "app/config/config_change.h"
#include "app/config/settings_databases.h"
#include "base/cpu_limit.h"
#include "base/memory.h"
#include "driver/db/url.h"
#include "driver/net/http_client.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#define CONFIG_FILE      "moontide.conf.lua"
#define ENVIRONMENT      "MOONTIDE_"
#define ENVIRONMENT_SIZE 64
#define WORKERS_MAX      1024
#define WHERE_DEFAULT    "default"
#define TABLES_KEY       "schema.tables."
#define AGGREGATES_KEY   "schema.aggregates."
#define SAGAS_KEY        "schema.sagas."

/* A configured table name. All table names are applied together, after the
 * prefix. */
struct table_name {
    char *key; /* CONSUMERS, or the aggregate type */
    char *value;
    char *snapshots; /* aggregates only, or NULL */
};

struct table_names {
    struct table_name *items;
    size_t count;
};

struct load {
    struct settings *settings;
    const char *where; /* file, variable or option of the current value */
    /* base of relative paths; if NULL, they are not resolved */
    const char *folder;
    bool loose;
    const char *const *ignored; /* see struct settings_source */
    char *prefix;
    char *names_where; /* source of the table names, for messages */
    struct table_names tables;
    struct table_names aggregates;
    struct table_names sagas;
};

/* --- names --------------------------------------------------------------- */

static struct table_name *table_name_get(struct table_names *names,
                                         const char *key, size_t len)
{
    struct table_name *name;

    for (size_t i = 0; i < names->count; i++) {
        name = &names->items[i];
        if (strncmp(name->key, key, len) == 0 && name->key[len] == '\0')
            return name;
    }
    names->items = mem_grow(names->items, names->count + 1,
                            sizeof(*names->items));
    name = &names->items[names->count++];
    *name = (struct table_name){.key = mem_copy_text(key, len)};
    return name;
}

static void table_names_free(struct table_names *names)
{
    for (size_t i = 0; i < names->count; i++) {
        mem_free(names->items[i].key);
        mem_free(names->items[i].value);
        mem_free(names->items[i].snapshots);
    }
    mem_free(names->items);
}

static bool ends_with(const char *text, const char *end)
{
    size_t len = strlen(text);
    size_t end_len = strlen(end);

    return len > end_len && strcmp(text + len - end_len, end) == 0;
}

static enum status take_name(struct load *load, const struct table_entry *entry,
                             struct diag *diag)
{
    const char *name;
    char **target;

    if (entry->kind != TABLE_STRING)
        return diag_set(diag, STATUS_CONFIG,
                        "%s: %s must be the name of a table as a string",
                        load->where, entry->key);
    if (strncmp(entry->key, TABLES_KEY, strlen(TABLES_KEY)) == 0) {
        name = entry->key + strlen(TABLES_KEY);
        target = &table_name_get(&load->tables, name, strlen(name))->value;
    } else if (strncmp(entry->key, SAGAS_KEY, strlen(SAGAS_KEY)) == 0) {
        name = entry->key + strlen(SAGAS_KEY);
        target = &table_name_get(&load->sagas, name, strlen(name))->value;
    } else {
        name = entry->key + strlen(AGGREGATES_KEY);
        if (ends_with(name, ".events"))
            target = &table_name_get(&load->aggregates, name,
                                     strlen(name) - strlen(".events"))
                          ->value;
        else if (ends_with(name, ".snapshots"))
            target = &table_name_get(&load->aggregates, name,
                                     strlen(name) - strlen(".snapshots"))
                          ->snapshots;
        else
            return diag_set(diag, STATUS_CONFIG,
                            "%s: unknown key '%s'; an aggregate type takes "
                            "'events' and 'snapshots'",
                            load->where, entry->key);
    }
    mem_free(*target);
    *target = mem_copy_text(entry->string.data, entry->string.len);
    settings_origins_set(load->settings->origins, entry->key, entry,
                         load->where);
    return STATUS_OK;
}

static enum status apply_names(struct load *load, struct diag *diag)
{
    struct names *names = &load->settings->names;
    enum status status = STATUS_OK;

    if (load->prefix != NULL && load->prefix[0] != '\0')
        status = names_prefix(names, load->prefix, diag);
    for (size_t i = 0; status == STATUS_OK && i < load->tables.count; i++)
        status = names_set(names, load->tables.items[i].key,
                           load->tables.items[i].value, diag);
    for (size_t i = 0; status == STATUS_OK && i < load->aggregates.count; i++) {
        struct table_name *own = &load->aggregates.items[i];

        if (own->value == NULL)
            status = diag_set(diag, STATUS_CONFIG,
                              "schema.aggregates[\"%s\"] names no events "
                              "table; give it one, or remove it",
                              own->key);
        else
            status = names_aggregate(names, own->key, own->value,
                                     own->snapshots, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < load->sagas.count; i++)
        status = names_saga(names, load->sagas.items[i].key,
                            load->sagas.items[i].value, diag);
    if (status == STATUS_OK)
        status = names_check(names, diag);
    if (status != STATUS_OK && load->names_where != NULL)
        return diag_wrap(diag, "%s", load->names_where);
    return status;
}

/* --- one value ----------------------------------------------------------- */

/* Table names are applied after all configuration sources are read, so an error
 * names the last source that set a table name. */
static void names_come_from(struct load *load)
{
    if (strcmp(load->where, WHERE_DEFAULT) == 0)
        return;
    mem_free(load->names_where);
    load->names_where = mem_copy_text(load->where, strlen(load->where));
}

static void resolve_database(struct load *load)
{
    const char *file = db_url_file(load->settings->database);
    struct buffer url = BUFFER_EMPTY;

    load->settings->database_is_relative = file != NULL && file[0] != '/';
    if (load->folder == NULL)
        return;
    db_url_resolve(load->settings->database, load->folder, &url);
    mem_free(load->settings->database);
    load->settings->database = mem_copy_text(url.data, url.len);
    buffer_free(&url);
}

static enum status take_value(struct load *load, const struct settings_key *key,
                              const struct table_entry *entry,
                              struct diag *diag)
{
    enum status status;

    for (size_t i = 0; load->ignored != NULL && load->ignored[i] != NULL; i++)
        if (strcmp(load->ignored[i], key->name) == 0)
            return STATUS_OK;
    status = settings_value_set(key, entry, load->loose, load->where,
                                load->settings, diag);
    if (status != STATUS_OK)
        return status;
    if (key->kind == SETTINGS_PREFIX) {
        mem_free(load->prefix);
        load->prefix = mem_copy_text(entry->string.data, entry->string.len);
        names_come_from(load);
    } else if (key->kind == SETTINGS_DATABASE) {
        resolve_database(load);
    }
    settings_origins_set(load->settings->origins, key->name, entry,
                         load->where);
    return STATUS_OK;
}

static enum status take_app(struct load *load, const struct table_entry *entry)
{
    const struct table_entry shown = {.kind = TABLE_STRING,
                                      .string = TEXT_LITERAL("***")};
    struct script_inputs *inputs = &load->settings->inputs;

    inputs->config = mem_copy_text(entry->string.data, entry->string.len);
    for (size_t i = 0; i < entry->nitems; i++)
        secrets_add(&inputs->secrets, entry->items[i], SECRETS_MIN_GUESSED);
    settings_origins_set(load->settings->origins, "app", &shown, load->where);
    return STATUS_OK;
}

static enum status take_entry(void *arg, const struct table_entry *entry,
                              struct diag *diag)
{
    struct load *load = arg;
    const struct settings_key *key = settings_key_find(entry->key);

    if (key != NULL)
        return take_value(load, key, entry, diag);
    if (strcmp(entry->key, "app") == 0 && load->settings->inputs.config == NULL)
        return take_app(load, entry);
    if (strncmp(entry->key, TABLES_KEY, strlen(TABLES_KEY)) == 0 ||
        strncmp(entry->key, SAGAS_KEY, strlen(SAGAS_KEY)) == 0 ||
        strncmp(entry->key, AGGREGATES_KEY, strlen(AGGREGATES_KEY)) == 0) {
        names_come_from(load);
        if (entry->kind == TABLE_LIST && entry->nitems == 0)
            return STATUS_OK;
        return take_name(load, entry, diag);
    }
    if (strncmp(entry->key, SETTINGS_ADMIN_TOKENS,
                strlen(SETTINGS_ADMIN_TOKENS)) == 0)
        return settings_admin_take(load->settings, entry, load->where, diag);
    if (settings_databases_has_key(entry->key))
        return settings_databases_take(load->settings, entry, load->where,
                                       diag);
    if (settings_connector_has_key(entry->key))
        return settings_connector_take(load->settings, entry, load->where,
                                       diag);
    return settings_unknown_check(load->where, entry, diag);
}

static enum status take_text(struct load *load, const struct settings_key *key,
                             const char *text, const char *where,
                             const char *folder, struct diag *diag)
{
    struct table_entry entry = {
        .key = key->name,
        .kind = key->kind == SETTINGS_LIST ? TABLE_LIST : TABLE_STRING,
        .string = text_of(text),
    };

    enum status status;

    load->where = where;
    load->folder = folder;
    load->loose = true;
    status = take_value(load, key, &entry, diag);
    load->where = NULL; /* `where` pointed into the caller's memory */
    return status;
}

/* --- the sources, in rising precedence ------------------------------------ */

static enum status take_defaults(struct load *load, struct diag *diag)
{
    struct settings *settings = load->settings;

    for (const struct settings_key *key = settings_keys; key->name != NULL;
         key++) {
        bool terminal;
        enum status status;

        if (key->fallback != NULL) {
            status = take_text(load, key, key->fallback, WHERE_DEFAULT,
                               settings->app_dir, diag);
        } else {
            terminal = isatty(STDERR_FILENO) == 1;
            status = take_text(load, key, terminal ? "text" : "logfmt",
                               terminal ? "default on a terminal"
                                        : "default without a terminal",
                               NULL, diag);
        }
        if (status != STATUS_OK)
            return status;
    }
    return STATUS_OK;
}

static enum status take_file(struct load *load, struct diag *diag)
{
    const char *path = load->settings->config_path;
    const struct table_file_reader reader = {
        .read = settings_files_read,
        .arg = &load->settings->files,
        .unset = &load->settings->unset_variables,
        .spelled = &load->settings->inputs.spelled,
    };
    struct buffer source = BUFFER_EMPTY;
    enum status status = settings_files_read(reader.arg, path, &source, diag);

    load->where = path;
    load->folder = load->settings->app_dir;
    load->loose = false;
    if (status == STATUS_OK)
        status = table_file_run(path, buffer_text(&source), &reader, take_entry,
                                load, diag);
    buffer_free(&source);
    return status;
}

/* Builds a key's environment variable name, such as MOONTIDE_POLL_MIN_INTERVAL
 * for poll.min_interval. */
static void environment_name(const char *key, char out[ENVIRONMENT_SIZE])
{
    size_t len = strlen(ENVIRONMENT);

    memcpy(out, ENVIRONMENT, len);
    for (; *key != '\0' && len + 1 < ENVIRONMENT_SIZE; key++) {
        if (*key == '.')
            out[len++] = '_';
        else if (*key >= 'a' && *key <= 'z')
            out[len++] = (char)(*key - 'a' + 'A');
        else
            out[len++] = *key;
    }
    out[len] = '\0';
}

static const char *environment_value(const char *name)
{
    const char *value = getenv(name);

    return value != NULL && value[0] != '\0' ? value : NULL;
}

static enum status take_environment(struct load *load, struct diag *diag)
{
    for (const struct settings_key *key = settings_keys; key->name != NULL;
         key++) {
        char name[ENVIRONMENT_SIZE];
        const char *where = name;
        const char *value;
        enum status status;

        if (key->kind == SETTINGS_LIST)
            continue;
        environment_name(key->name, name);
        value = environment_value(name);
        if (value == NULL && key->kind == SETTINGS_DATABASE) {
            where = "DATABASE_URL";
            value = environment_value(where);
        }
        if (value == NULL)
            continue;
        status = take_text(load, key, value, where, NULL, diag);
        if (status != STATUS_OK)
            return status;
    }
    return STATUS_OK;
}

static const char *where_of(const struct settings *settings, const char *key)
{
    const char *where = settings_origins_where(settings->origins, key);

    return where != NULL ? where : WHERE_DEFAULT;
}

const char *settings_refuse_workers(const struct settings *settings,
                                    int workers)
{
    if (workers > 1 && db_url_single_process(settings->database))
        return "this database allows one writer at a time, so more workers "
               "would only wait for each other; set workers to 1 or omit it";
    return NULL;
}

static enum status check_together(const struct settings *settings,
                                  struct diag *diag)
{
    const char *refused = settings_refuse_workers(settings, settings->workers);

    if (refused != NULL)
        return diag_set(diag, STATUS_CONFIG, "%s: workers = %d: %s",
                        where_of(settings, "workers"), settings->workers,
                        refused);
    if (settings->notify_url[0] != '\0' &&
        strcmp(db_url_dialect(settings->notify_url),
               db_url_dialect(settings->database)) != 0)
        return diag_set(
            diag, STATUS_CONFIG,
            "%s: notify_url and database have different dialects; notify_url "
            "must reach the same database without the pooler",
            where_of(settings, "notify_url"));
    if (settings->lease_duration_us < 2 * settings->lease_heartbeat_us)
        return diag_set(diag, STATUS_CONFIG,
                        "lease.duration (%s) must be at least twice "
                        "lease.heartbeat (%s)",
                        where_of(settings, "lease.duration"),
                        where_of(settings, "lease.heartbeat"));
    if (settings->poll_max_us < settings->poll_min_us)
        return diag_set(diag, STATUS_CONFIG,
                        "poll.max_interval (%s) must not be shorter than "
                        "poll.min_interval (%s)",
                        where_of(settings, "poll.max_interval"),
                        where_of(settings, "poll.min_interval"));
    return STATUS_OK;
}

static void load_begin(struct load *load, struct settings *settings)
{
    *settings = (struct settings){
        .origins = mem_alloc(sizeof(*settings->origins)),
    };
    names_default(&settings->names);
    *load = (struct load){.settings = settings};
}

/* Defaults to as many workers as can run in parallel. */
static enum status default_workers(struct load *load, struct diag *diag)
{
    struct settings *settings = load->settings;
    bool one = db_url_single_process(settings->database);
    long cores = one ? 1 : cpu_limit();
    char text[24];

    if (strcmp(where_of(settings, "workers"), WHERE_DEFAULT) != 0)
        return STATUS_OK;
    (void)snprintf(text, sizeof(text), "%ld",
                   cores > WORKERS_MAX ? WORKERS_MAX : cores);
    return take_text(load, settings_key_find("workers"), text,
                     one ? "default for a single-writer database"
                         : "default: the number of cores",
                     NULL, diag);
}

static enum status default_relay(struct load *load, struct diag *diag)
{
    if (load->settings->connectors.broker_count == 0 ||
        strcmp(where_of(load->settings, "outbox.relay"), WHERE_DEFAULT) != 0)
        return STATUS_OK;
    return take_text(load, settings_key_find("outbox.relay"), "true",
                     "default with brokers", NULL, diag);
}

/* Adds the credentials to the secrets to mask. Scripts cannot read them, but a
 * response or a payload may quote them. */
static void add_credentials(struct settings *settings)
{
    char ***secrets = &settings->inputs.secrets;

    for (size_t i = 0; i < settings->connectors.secret_count; i++)
        secrets_add_credential(secrets, settings->connectors.secrets[i].value);
    for (size_t i = 0; i < settings->admin.ntokens; i++)
        secrets_add(secrets, text_of(settings->admin.tokens[i].secret),
                    SECRETS_MIN_GUESSED);
    secrets_add(secrets, text_of(settings->admin.token), SECRETS_MIN_GUESSED);
    secrets_add(secrets, text_of(settings->deploy_key), SECRETS_MIN_GUESSED);
}

/* Ends a load; on failure the settings are freed. */
static enum status load_end(struct load *load, enum status status,
                            struct diag *diag)
{
    if (status == STATUS_OK)
        status = default_workers(load, diag);
    if (status == STATUS_OK)
        status = default_relay(load, diag);
    if (status == STATUS_OK)
        status = apply_names(load, diag);
    if (status == STATUS_OK)
        status = check_together(load->settings, diag);
    if (status == STATUS_OK)
        status = http_client_check(
            (const char *const *)load->settings->http_allow, diag);
    if (status == STATUS_OK) {
        add_credentials(load->settings);
    } else {
        db_url_mask_message(diag);
        settings_free(load->settings);
    }
    mem_free(load->prefix);
    mem_free(load->names_where);
    table_names_free(&load->tables);
    table_names_free(&load->aggregates);
    table_names_free(&load->sagas);
    return status;
}

/* --- finding the file ---------------------------------------------------- */

static char *folder_of(const char *path)
{
    const char *slash = strrchr(path, '/');

    if (slash == NULL)
        return mem_copy_text(".", 1);
    return mem_copy_text(path, slash == path ? 1 : (size_t)(slash - path));
}

static enum status find_file(const struct settings_source *source,
                             struct settings *settings, struct diag *diag)
{
    const char *path = source->config_path;

    if (source->files.data != NULL) {
        buffer_append_text(&settings->files, source->files);
    } else if (path == NULL) {
        if (!source->in_memory &&
            (access(CONFIG_FILE, F_OK) == 0 || errno != ENOENT))
            path = CONFIG_FILE;
    } else if (access(path, F_OK) != 0) {
        return diag_set(diag, STATUS_CONFIG,
                        "cannot read the configuration %s: %s", path,
                        strerror(errno));
    }
    settings->app_dir = folder_of(path != NULL ? path : CONFIG_FILE);
    if (path != NULL)
        settings->config_path = mem_copy_text(path, strlen(path));
    return STATUS_OK;
}

enum status settings_load(const struct settings_source *source,
                          struct settings *settings, struct diag *diag)
{
    struct load load;
    enum status status;

    load_begin(&load, settings);
    settings->connectors.renew = config_change_renew_connectors;
    status = find_file(source, settings, diag);
    if (status == STATUS_OK)
        status = take_defaults(&load, diag);
    load.ignored = source->ignored;
    if (status == STATUS_OK && settings->config_path != NULL)
        status = take_file(&load, diag);
    if (status == STATUS_OK && !source->in_memory)
        status = take_environment(&load, diag);
    load.ignored = NULL;
    if (status == STATUS_OK && source->database != NULL)
        status = take_text(&load, settings_key_find("database"),
                           source->database, "--database", NULL, diag);
    return load_end(&load, status, diag);
}

enum status settings_from_table(struct lua_State *L, int index,
                                const char *app_dir, struct settings *settings,
                                struct diag *diag)
{
    struct load load;
    enum status status;

    load_begin(&load, settings);
    settings->app_dir = mem_copy_text(app_dir, strlen(app_dir));
    status = take_defaults(&load, diag);
    if (status == STATUS_OK) {
        load.where = "configuration";
        load.folder = settings->app_dir;
        load.loose = false;
        status = table_file_visit(L, index, load.where, take_entry, &load,
                                  diag);
    }
    return load_end(&load, status, diag);
}

static void free_list(char **list)
{
    for (size_t i = 0; list != NULL && list[i] != NULL; i++)
        mem_free(list[i]);
    mem_free(list);
}

void settings_free(struct settings *settings)
{
    free_list(settings->unset_variables);
    free_list(settings->grants);
    free_list(settings->inputs.modules);
    secrets_free(settings->inputs.secrets);
    mem_free(settings->inputs.config);
    mem_free(settings->inputs.spelled);
    free_list(settings->http_allow);
    free_list(settings->admin.cors_origins);
    mem_free(settings->http_ca);
    mem_free(settings->app_dir);
    mem_free(settings->config_path);
    buffer_free(&settings->files);
    mem_free(settings->database);
    mem_free(settings->scripts);
    mem_free(settings->application);
    mem_free(settings->deploy_key);
    mem_free(settings->notify_url);
    mem_free(settings->installation);
    names_free(&settings->names);
    settings_admin_free(&settings->admin);
    arena_free(&settings->connectors.arena);
    settings_origins_free(settings->origins);
    *settings = (struct settings){.database = NULL};
}

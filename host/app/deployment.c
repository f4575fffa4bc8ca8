#include "app/deployment.h"

#include "app/side_by_side.h"
#include "consumer/store/checkpoint.h"
#include "consumer/store/owner.h"
#include "model/saga/saga_declared.h"
#include "sql_statements.h"

static struct consumer_name name_of(const struct declaration *d)
{
    return (struct consumer_name){declaration_consumer_type(d), d->name};
}

/* Chooses the script version that owns the consumer. Older versions keep the
 * consumer while the declaration cannot run: during a side-by-side rebuild, or
 * while sagas need a step that the declaration lacks. */
static enum status choose_version(struct application *app,
                                  const struct declaration *d,
                                  const char **version, struct diag *diag)
{
    struct buffer missing = BUFFER_EMPTY;
    struct shadow shadow = shadow_step_of(app, d->name);
    bool waits = false;
    enum status status;

    if (d->kind == DECLARATION_PROJECTION) {
        status = shadow_read(&shadow, diag);
        waits = status == STATUS_OK && side_by_side_defers(&shadow, d);
    } else {
        status = saga_declared_inspect(app->db, app->catalog, d, &missing,
                                       diag);
        waits = missing.len > 0;
    }
    *version = waits ? OWNER_ANY : d->version;
    buffer_free(&missing);
    shadow_free(&shadow);
    return status;
}

/* Creates missing leases first, so that none can be taken without being fenced.
 */
static enum status fence(const struct deployment *deployment,
                         const struct consumer_name *name, struct diag *diag)
{
    struct application *app = deployment->app;
    const struct text type = text_of(name->type),
                      consumer = text_of(name->name);
    const struct db_value insert[] = {db_texts(&type, 1),
                                      db_texts(&consumer, 1),
                                      db_integer(app->settings->partitions)};
    const struct db_value update[] = {
        db_text_value(type), db_text_value(consumer),
        db_texts(deployment->instances, deployment->ninstances)};
    enum status status = db_queue(
        app->db, catalog_sql(app->catalog, SQL_OWNERSHIP_INSERT), insert, 3,
        DB_ANY_ROWS, -1, diag);

    if (status != STATUS_OK)
        return status;
    return db_queue(app->db, catalog_sql(app->catalog, SQL_OWNERSHIP_FENCE),
                    update, 3, DB_ANY_ROWS, -1, diag);
}

static enum status claim(const struct deployment *deployment,
                         const struct declaration *d, struct diag *diag)
{
    struct application *app = deployment->app;
    const struct consumer_name name = name_of(d);
    const char *version;
    struct owner owner;
    enum status status = owner_read(app->db, app->catalog, &name, &owner, diag);

    if (status != STATUS_OK || owner.consumer_id[0] == '\0' ||
        strcmp(owner.version, d->version) == 0)
        return status;
    status = choose_version(app, d, &version, diag);
    if (status != STATUS_OK || strcmp(owner.version, version) == 0)
        return status;
    /* Checkpoints are locked before leases, as in a batch. */
    status = checkpoint_lock_all(app->db, app->catalog, owner.consumer_id,
                                 diag);
    if (status == STATUS_OK)
        status = owner_write(app->db, app->catalog, owner.consumer_id, version,
                             true, diag);
    if (status != STATUS_OK || strcmp(version, OWNER_ANY) == 0)
        return status;
    return fence(deployment, &name, diag);
}

enum status deployment_claim(const struct deployment *deployment,
                             struct diag *diag)
{
    struct db *db = deployment->app->db;
    size_t count;
    const struct declaration *list = script_declarations(deployment->script,
                                                         &count);
    enum status status = db_begin(db, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = claim(deployment, &list[i], diag);
    if (status == STATUS_OK)
        status = db_commit(db, NULL, diag);
    db_rollback(db);
    return status;
}

static enum status take_hosts(void *arg, struct db_rows *row, struct diag *diag)
{
    struct deployment_rivals *rivals = arg;

    (void)diag;
    rivals->running += db_get_int64(row, 0) > 0;
    return STATUS_OK;
}

enum status deployment_rivals(const struct deployment *deployment,
                              struct deployment_rivals *rivals,
                              struct diag *diag)
{
    struct application *app = deployment->app;
    size_t count;
    const struct declaration *list = script_declarations(deployment->script,
                                                         &count);
    enum status status = db_begin_read(app->db, diag);

    *rivals = (struct deployment_rivals){.owned = 0};
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct consumer_name name = name_of(&list[i]);
        const struct db_value params[] = {db_string(name.type),
                                          db_string(name.name)};
        struct owner owner;

        status = owner_read(app->db, app->catalog, &name, &owner, diag);
        if (status != STATUS_OK || owner_allows(&owner, list[i].version))
            continue;
        rivals->owned++;
        status = db_rows_each(app->db,
                              catalog_sql(app->catalog, SQL_CONSUMER_HOSTS),
                              params, 2, take_hosts, rivals, diag);
    }
    db_rollback(app->db);
    return status;
}

static enum status watch_absence(struct application *app,
                                 const struct declaration *d,
                                 struct deployment_absence *absence,
                                 struct diag *diag)
{
    const struct consumer_name name = name_of(d);
    const struct db_value params[] = {db_string(name.type),
                                      db_string(name.name)};
    struct deployment_rivals rivals = {.running = 0};
    struct owner owner;
    enum status status = owner_read(app->db, app->catalog, &name, &owner, diag);

    if (status == STATUS_OK)
        status = db_rows_each(app->db,
                              catalog_sql(app->catalog, SQL_CONSUMER_HOSTS),
                              params, 2, take_hosts, &rivals, diag);
    if (status != STATUS_OK || rivals.running > 0 ||
        strncmp(owner.version, d->version, FINGERPRINT_VERSION_PREFIX) != 0 ||
        owner_allows(&owner, d->version))
        absence->since = 0;
    else if (absence->since == 0 ||
             strcmp(owner.version, absence->owner.version) != 0)
        *absence = (struct deployment_absence){owner, clock_monotonic()};
    return status;
}

static bool is_abandoned(const struct application *app,
                         const struct deployment_absence *absence)
{
    return absence->since != 0 && clock_monotonic() - absence->since >=
                                      2 * app->settings->lease_heartbeat_us;
}

enum status deployment_adopt(struct application *app,
                             const struct declaration *d,
                             struct deployment_absence *absence,
                             struct diag *diag)
{
    bool locked = is_abandoned(app, absence);
    char prefix[FINGERPRINT_VERSION_PREFIX + 1] = "";
    enum status status = db_begin(app->db, diag);

    memcpy(prefix, d->version, FINGERPRINT_VERSION_PREFIX);
    /* The lock excludes a concurrent deployment. */
    if (status == STATUS_OK && locked)
        status = checkpoint_lock_all(app->db, app->catalog,
                                     absence->owner.consumer_id, diag);
    if (status == STATUS_OK)
        status = watch_absence(app, d, absence, diag);
    if (status != STATUS_OK || !locked || !is_abandoned(app, absence)) {
        db_rollback(app->db);
        return status;
    }
    status = owner_write(app->db, app->catalog, absence->owner.consumer_id,
                         prefix, true, diag);
    if (status == STATUS_OK)
        status = db_commit(app->db, NULL, diag);
    db_rollback(app->db);
    if (status == STATUS_OK)
        log_write(&app->log, LOG_WARN, &(struct log_about){.consumer = d->name},
                  "no host runs the code that was deployed last; continuing "
                  "with this host's code");
    return status;
}

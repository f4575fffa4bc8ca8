#include "app/deploy/deployment.h"

#include "app/deploy/key_change.h"
#include "app/deploy/manifest.h"
#include "app/deploy/script_record.h"
#include "app/feature.h"
#include "app/rebuild/side_by_side.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/owner.h"
#include "model/saga/saga_declared.h"
#include "sql_statements.h"

/* A host counts as dead after two heartbeat intervals plus this time without a
 * heartbeat. */
#define SILENT_US (2 * CLOCK_SECOND)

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

    if (declaration_is_projection(d)) {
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

/* Missing leases are created first, so that none can be taken unfenced. */
enum status deployment_fence(const struct deployment *deployment,
                             const struct consumer_name *name, bool all,
                             struct diag *diag)
{
    struct application *app = deployment->app;
    const struct text type = text_of(name->type),
                      consumer = text_of(name->name);
    const struct db_value insert[] = {db_texts(&type, 1),
                                      db_texts(&consumer, 1),
                                      db_integer(app->settings->partitions)};
    const struct db_value update[] = {
        db_text_value(type), db_text_value(consumer),
        db_texts(deployment->instances, all ? 0 : deployment->ninstances)};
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
    bool rekeys = false;
    struct owner owner;
    const struct key_change change = {app, deployment->script, d, &owner,
                                      deployment->accept};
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
    if (status == STATUS_OK && strcmp(version, OWNER_ANY) != 0)
        status = key_change_detect(&change, &rekeys, diag);
    if (status == STATUS_OK && rekeys)
        status = key_change_prepare(&change, diag);
    if (status == STATUS_OK)
        status = owner_write(app->db, app->catalog, owner.consumer_id, version,
                             true, diag);
    if (status != STATUS_OK || strcmp(version, OWNER_ANY) == 0)
        return status;
    /* Two key functions must never run at the same time. */
    return deployment_fence(deployment, &name, rekeys, diag);
}

enum status deployment_claim(const struct deployment *deployment,
                             struct diag *diag)
{
    struct application *app = deployment->app;
    struct db *db = app->db;
    struct state_table state;
    size_t count;
    const struct declaration *list = script_declarations(deployment->script,
                                                         &count);
    enum status status = state_table_open(&state, db, app->catalog,
                                          &app->settings->names, diag);

    if (status == STATUS_OK)
        status = db_begin(db, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = claim(deployment, &list[i], diag);
    if (status == STATUS_OK)
        status = manifest_write(&state, deployment->script, diag);
    FEATURE_EACH (f, app->settings, status == STATUS_OK)
        if (f->deploy.record != NULL)
            status = f->deploy.record(&state, deployment->script, diag);
    if (status == STATUS_OK)
        status = db_commit(db, NULL, diag);
    db_rollback(db);
    FEATURE_EACH (f, app->settings, status == STATUS_OK)
        if (f->deploy.claim != NULL)
            status = f->deploy.claim(deployment, diag);
    return status == STATUS_OK ? status
                               : diag_append(diag, DEPLOYMENT_INTERRUPTED);
}

/* The live instances that run some consumers. */
struct runners {
    bool any;
    int64_t heartbeat; /* time of their latest heartbeat */
};

static enum status take_runners(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct runners *runners = arg;

    (void)diag;
    if (db_get_int64(row, 0) == 0)
        return STATUS_OK;
    runners->any = true;
    if (db_get_timestamp(row, 1) > runners->heartbeat)
        runners->heartbeat = db_get_timestamp(row, 1);
    return STATUS_OK;
}

static enum status add_runners(struct application *app,
                               const struct declaration *d,
                               struct runners *runners, struct diag *diag)
{
    const struct db_value params[] = {db_string(declaration_consumer_type(d)),
                                      db_string(d->name)};

    return db_rows_each(app->db, catalog_sql(app->catalog, SQL_CONSUMER_HOSTS),
                        params, 2, take_runners, runners, diag);
}

enum status deployment_is_running(struct application *app,
                                  const struct declaration *d, bool *runs,
                                  struct diag *diag)
{
    struct runners runners = {.any = false};
    enum status status = add_runners(app, d, &runners, diag);

    *runs = runners.any;
    return status;
}

/* The declarations of the running scripts that another version owns. */
struct deployment_rivals {
    const char *kind, *name; /* of the first one */
    size_t count;
    struct runners runners;
    /* A projection that these scripts can own again only after a rollback. It
     * is not counted among the rivals. */
    const struct declaration *switched;
};

void deployment_count_rival(struct deployment_rivals *rivals, const char *kind,
                            const char *name)
{
    if (rivals->count++ > 0)
        return;
    rivals->kind = kind;
    rivals->name = name;
}

static enum status add_rival(struct application *app,
                             const struct declaration *d,
                             struct deployment_rivals *rivals,
                             struct diag *diag)
{
    const struct consumer_name name = name_of(d);
    struct shadow shadow = shadow_step_of(app, d->name);
    struct owner owner;
    enum status status = owner_read(app->db, app->catalog, &name, &owner, diag);

    if (status == STATUS_OK && declaration_is_projection(d))
        status = shadow_read(&shadow, diag);
    if (status == STATUS_OK && side_by_side_defers(&shadow, d) &&
        side_by_side_is_previous(&shadow, d)) {
        rivals->switched = d;
    } else if (status == STATUS_OK && !owner_allows(&owner, d->version)) {
        deployment_count_rival(rivals, declaration_consumer_type(d), d->name);
        status = add_runners(app, d, &rivals->runners, diag);
    }
    shadow_free(&shadow);
    return status;
}

static void write_note(const struct deployment_rivals *rivals,
                       struct deployment_contest *contest)
{
    bool takes = contest->verdict == DEPLOYMENT_TAKE;
    struct buffer note = BUFFER_EMPTY;

    if (rivals->count > 0) {
        buffer_printf(&note, "%s %s '%s'",
                      takes ? "took back" : "other hosts run", rivals->kind,
                      rivals->name);
        if (rivals->count > 1)
            buffer_printf(&note, " (and %zu more)", rivals->count - 1);
        buffer_append_string(
            &note, takes ? " from a later deployment"
                         : " with scripts that were deployed later; to go back "
                           "to this host's scripts, run `moontide reload "
                           "--accept`");
    }
    if (rivals->switched != NULL)
        buffer_printf(
            &note,
            "%sprojection '%s' is not in effect, because its scripts "
            "match the table from before its side-by-side rebuild; to "
            "use them, run `moontide rebuild %s` with --rollback or "
            "--side-by-side",
            note.len > 0 ? "; " : "", rivals->switched->name,
            rivals->switched->name);
    text_clean(buffer_text(&note), contest->note, sizeof(contest->note));
    buffer_free(&note);
}

/* A killed host keeps its lease for a while, so only a heartbeat proves that a
 * host is alive. */
static enum deployment_verdict judge(const struct application *app,
                                     const struct runners *runners,
                                     struct deployment_contest *contest)
{
    if (contest->since == 0) {
        contest->since = clock_monotonic();
        contest->heartbeat = runners->heartbeat;
    }
    if (runners->heartbeat > contest->heartbeat)
        return DEPLOYMENT_LEAVE;
    return runners->any && clock_monotonic() - contest->since <
                               SILENT_US + 2 * app->settings->lease_heartbeat_us
               ? DEPLOYMENT_WAIT
               : DEPLOYMENT_TAKE;
}

enum status deployment_contest(struct application *app, bool force,
                               struct deployment_contest *contest,
                               struct diag *diag)
{
    size_t count, leased;
    const struct declaration *list = script_declarations(app->script, &count);
    struct deployment_rivals rivals = {.count = 0};
    bool alone = true;
    enum status status = db_begin_read(app->db, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = add_rival(app, &list[i], &rivals, diag);
    leased = rivals.count;
    FEATURE_EACH (f, app->settings, status == STATUS_OK)
        if (f->deploy.rivals != NULL)
            status = f->deploy.rivals(app, &rivals, diag);
    /* No lease tells whether the hosts of the features' rivals are gone. */
    if (status == STATUS_OK && rivals.count > leased)
        status = script_record_is_alone(app, app->script, &alone, diag);
    db_rollback(app->db);
    if (status != STATUS_OK)
        return status;
    if (rivals.count == 0 || (!alone && !force))
        contest->verdict = DEPLOYMENT_LEAVE;
    else
        contest->verdict = force ? DEPLOYMENT_TAKE
                                 : judge(app, &rivals.runners, contest);
    write_note(&rivals, contest);
    return STATUS_OK;
}

static enum status watch_absence(struct application *app,
                                 const struct declaration *d,
                                 struct deployment_absence *absence,
                                 struct diag *diag)
{
    const struct consumer_name name = name_of(d);
    struct runners runners = {.any = false};
    struct owner owner;
    enum status status = owner_read(app->db, app->catalog, &name, &owner, diag);

    if (status == STATUS_OK)
        status = add_runners(app, d, &runners, diag);
    if (status != STATUS_OK || runners.any || owner_allows(&owner, d->version))
        absence->since = 0;
    else if (absence->since == 0 ||
             strcmp(owner.version, absence->owner.version) != 0)
        *absence = (struct deployment_absence){.owner = owner,
                                               .since = clock_monotonic()};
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
    bool adopts = strncmp(absence->owner.version, d->version,
                          FINGERPRINT_VERSION_PREFIX) == 0;
    char prefix[FINGERPRINT_VERSION_PREFIX + 1] = "";
    const struct log_about about = {.consumer = d->name};
    enum status status = db_begin(app->db, diag);

    memcpy(prefix, d->version, FINGERPRINT_VERSION_PREFIX);
    /* The lock excludes a concurrent deployment. */
    if (status == STATUS_OK && locked && adopts)
        status = checkpoint_lock_all(app->db, app->catalog,
                                     absence->owner.consumer_id, diag);
    if (status == STATUS_OK)
        status = watch_absence(app, d, absence, diag);
    if (status != STATUS_OK || !locked || !is_abandoned(app, absence)) {
        db_rollback(app->db);
        return status;
    }
    status = adopts
                 ? owner_write(app->db, app->catalog,
                               absence->owner.consumer_id, prefix, true, diag)
                 : owner_await(app->db, app->catalog,
                               absence->owner.consumer_id, diag);
    if (status == STATUS_OK)
        status = db_commit(app->db, NULL, diag);
    db_rollback(app->db);
    if (status == STATUS_OK && adopts)
        log_write(&app->log, LOG_WARN, &about,
                  "no host runs the code that was deployed last; continuing "
                  "with this host's code");
    else if (status == STATUS_OK && !absence->logged)
        log_write(&app->log, LOG_WARN, &about, "has stopped: " OWNER_ABANDONED);
    absence->logged |= status == STATUS_OK;
    return status;
}

#include "app/rebuild/side_by_side_check.h"

#include "app/archived_reads.h"
#include "app/declared_table.h"
#include "app/rebuild/shadow_tables.h"
#include "engine/rows/lost_history.h"
#include "sql_statements.h"
#include "store/schema/rights.h"
#include "store/schema/table_swap.h"
#include "store/topic/models/read_model_switch.h"

#define CONSUMER_NAME_MAX 255

static bool is_sql(const struct declaration *d)
{
    return d->kind == DECLARATION_SQL_PROJECTION;
}

static enum status refuse(const struct side_by_side_check *check,
                          const char *reason, struct diag *diag)
{
    return diag_set(diag, STATUS_REFUSED, "%s '%s' cannot be %s: %s",
                    declaration_kind_word(check->declaration->kind),
                    check->declaration->name,
                    check->order->rollback ? "rolled back"
                                           : "rebuilt side by side",
                    reason);
}

bool side_by_side_check_kind(const struct shadow *s,
                             const struct declaration *d)
{
    return is_sql(d) == (table_swap_suffix(s->table) != NULL);
}

/* An erasure only redacts kept tables, so a rollback may restore derived data.
 */
static enum status check_erasures(const struct side_by_side_check *check,
                                  struct diag *diag)
{
    const struct shadow *s = check->shadow;
    const struct rights_wanted wanted = {s->names->table[TABLE_ERASURES],
                                         RIGHT_SELECT};
    struct buffer line = BUFFER_EMPTY;
    int64_t count = 0;
    bool found;
    enum status status = rights_check(s->db, &wanted, 1, diag);

    if (status == STATUS_REFUSED)
        return diag_append(diag, "; a rollback needs it to check for forgotten "
                                 "subjects, unless you add --force");
    if (status == STATUS_OK)
        status = db_begin_read(s->db, diag);
    for (int i = 0; status == STATUS_OK && count == 0 && i < 2; i++) {
        buffer_clear(&line);
        buffer_printf(&line, SHADOW_UNERASED, i == 0 ? s->row.id : s->table);
        status = db_query_int64(s->db,
                                SQL(ERASURE_LEFT_IN, db_string(line.data)),
                                &count, &found, diag);
    }
    db_rollback(s->db);
    buffer_free(&line);
    if (status != STATUS_OK || count == 0)
        return status;
    return refuse(
        check,
        "a subject was forgotten during or after the rebuild, and the previous "
        "table may still hold its data; use --side-by-side to replay "
        "the history, or add --force and run `moontide forget "
        "--resume` after the switch",
        diag);
}

static enum status check_declaration(const struct side_by_side_check *check,
                                     struct diag *diag)
{
    const struct declaration *d = check->declaration;
    bool unfit;

    if (is_sql(d) && (d->tables_file == NULL || !d->resettable))
        return refuse(check, "it needs a `tables` file and a `reset` function",
                      diag);
    if (!check->app->settings->schema_create)
        return refuse(
            check, "that creates and renames tables, and schema.create is off",
            diag);
    /* Called only to refuse a table that is not a query table. */
    return declared_table_unfit(check->app, d, &unfit, diag);
}

enum status side_by_side_check_request(const struct side_by_side_check *check,
                                       struct diag *diag)
{
    const struct rights_wanted wanted = {
        check->shadow->names->table[TABLE_REBUILDS], RIGHT_ALL};
    enum status status = check_declaration(check, diag);

    if (status == STATUS_OK)
        status = rights_check(check->app->db, &wanted, 1, diag);
    if (status == STATUS_OK && check->order->rollback && !check->order->force &&
        check->shadow->phase == SHADOW_KEPT)
        status = check_erasures(check, diag);
    return status;
}

/* Checks that the source has its full history. A partial replay would give a
 * partly filled table. */
static enum status check_source(const struct side_by_side_check *check,
                                const char *source, struct diag *diag)
{
    struct shadow *s = check->shadow;
    const char *read = read_model_topic_projection(source);
    struct read_model_switch topic = {.on = true, .filled = true};
    int64_t lost = 0;
    enum status status = STATUS_OK;

    if (read != NULL)
        status = read_model_switch_read(s->db, read, &s->arena, &topic, diag);
    if (status == STATUS_OK && !(topic.on && topic.filled))
        return refuse(check,
                      "the read model topic that it reads is not filled; first "
                      "run its source with topic = true",
                      diag);
    if (status == STATUS_OK)
        status = lost_history_check(
            &(struct lost_history){&check->app->topics, s->db, s->names,
                                   s->projection},
            source, "be rebuilt completely", &lost, diag);
    if (status == STATUS_OK && lost > 0)
        return refuse(check,
                      "messages were deleted from its topic, so the new table "
                      "would be incomplete",
                      diag);
    return status;
}

/* Sets *exists if there is a live table to replace, and *kept if a rollback
 * would find all its tables. */
static enum status find_tables(const struct side_by_side_check *check,
                               bool *exists, bool *kept, struct diag *diag)
{
    const struct declaration *d = check->declaration;
    const struct shadow *s = check->shadow;
    size_t count = 0, missing = 0;
    enum status status;

    *kept = s->phase == SHADOW_KEPT && side_by_side_check_kind(s, d);
    if (!is_sql(d))
        return table_swap_has(s->db, d->table, exists, diag);
    status = shadow_tables_count(check->app, d, TABLE_SWAP_LIVE_SET, &count,
                                 &missing, diag);
    *exists = missing < count;
    if (status == STATUS_OK && *kept)
        status = shadow_tables_count(check->app, d, s->table, &count, &missing,
                                     diag);
    *kept &= missing == 0;
    return status;
}

enum status side_by_side_check_start(const struct side_by_side_check *check,
                                     struct diag *diag)
{
    const struct declaration *d = check->declaration;
    const struct shadow *s = check->shadow;
    bool exists, kept;
    enum status status = find_tables(check, &exists, &kept, diag);

    if (status != STATUS_OK)
        return status;
    if ((db_abilities(s->db) & DB_SWAPS_NO_TABLES) != 0)
        return refuse(check,
                      "this database cannot exchange two tables atomically; "
                      "rebuild it in place",
                      diag);
    if (!s->live.exists)
        return refuse(check, "no host has run it yet", diag);
    if (!exists)
        return refuse(
            check, "its table is missing or was renamed; rebuild it in place",
            diag);
    if ((s->row.exists && s->phase == SHADOW_NONE) ||
        text_utf8_length(text_of(s->name)) > CONSUMER_NAME_MAX)
        return refuse(check,
                      "its name followed by " SHADOW_SUFFIX
                      " is in use or too long",
                      diag);
    if (!check->order->rollback) {
        for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++)
            status = check_source(check, d->sources[i], diag);
        if (status == STATUS_OK)
            status = archived_reads_judge(
                check->app, d, false,
                &(struct archived_rebuild){.force = false}, diag);
        if (status == STATUS_OK && !check->order->force && !is_sql(d))
            status = declared_table_check_columns(check->app, d, diag);
        return status;
    }
    if (!kept || !s->row.exists || s->replay_through > 0)
        return refuse(check,
                      "no complete previous table is kept; use --cancel to "
                      "stop a rebuild, or --side-by-side to replay the history",
                      diag);
    if (s->row.halt_reason == HALT_MISSING_HISTORY)
        return refuse(check,
                      "its previous version is halted with MISSING_HISTORY; "
                      "use --side-by-side to replay the history",
                      diag);
    if (registry_verdict(&s->row, &d->fingerprint) == FINGERPRINT_CHANGED ||
        (registry_verdict(&s->live, &d->fingerprint) == FINGERPRINT_EQUAL &&
         !shadow_matches(s, &d->fingerprint)))
        return refuse(check, "restore its previous scripts first", diag);
    return STATUS_OK;
}

/* Moontide writes a row of READ_MODEL_EPOCHS for each of its own rows. */
enum status side_by_side_check_rows(struct application *app,
                                    const struct declaration *d,
                                    struct diag *diag)
{
    const struct rebuild_order order = {.side_by_side = true};
    const struct db_value name = db_string(d->name);
    struct shadow shadow = shadow_step_of(app, d->name);
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    bool exists = false, found = false;
    int64_t one;
    enum status status = db_begin_read(app->db, diag);

    buffer_append_string(&text, "SELECT 1 FROM ");
    db_print_name(app->db, d->table, &text);
    buffer_printf(
        &text,
        " AS t WHERE NOT EXISTS (SELECT 1 FROM %s AS e WHERE e.projection = ?1"
        " AND e.read_model_key = t.read_model_id) LIMIT 1",
        app->settings->names.table[TABLE_EPOCHS]);
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    if (status == STATUS_OK)
        status = shadow_read(&shadow, diag);
    if (status == STATUS_OK && shadow.phase != SHADOW_SWITCHING &&
        shadow.phase != SHADOW_SYNCING &&
        (db_abilities(app->db) & DB_SWAPS_NO_TABLES) == 0)
        status = table_swap_has(app->db, d->table, &exists, diag);
    if (status == STATUS_OK && exists)
        status = db_query_int64(app->db, DB_BIND(&sql, name), &one, &found,
                                diag);
    db_rollback(app->db);
    buffer_free(&text);
    shadow_free(&shadow);
    if (status != STATUS_OK || !found)
        return status;
    return refuse(
        &(struct side_by_side_check){app, d, &order, NULL},
        "its table has rows that another program inserted, which only "
        "a rebuild in place keeps",
        diag);
}

enum status side_by_side_check_plan(struct application *app,
                                    const struct declaration *d, bool rollback,
                                    struct diag *diag)
{
    const struct rebuild_order order = {.side_by_side = !rollback,
                                        .rollback = rollback};
    struct shadow shadow = shadow_step_of(app, d->name);
    const struct side_by_side_check check = {app, d, &order, &shadow};
    enum status status = check_declaration(&check, diag);

    if (status == STATUS_OK)
        status = db_begin_read(app->db, diag);
    if (status == STATUS_OK)
        status = shadow_read(&shadow, diag);
    /* The deployment completes an interrupted switch before it checks. */
    if (shadow.phase == SHADOW_SYNCING)
        shadow.phase = SHADOW_KEPT;
    if (status == STATUS_OK && shadow.phase != SHADOW_SWITCHING)
        status = side_by_side_check_start(&check, diag);
    if (status == STATUS_OK && !is_sql(d))
        status = table_swap_check(
            &(struct table_swap){app->db, d->table, d->table, NULL}, diag);
    db_rollback(app->db);
    if (status == STATUS_OK && rollback)
        status = check_erasures(&check, diag);
    shadow_free(&shadow);
    return status;
}

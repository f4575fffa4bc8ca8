#include "engine/operate/dead_letter_change.h"

#include "engine/rows/checkpoint.h"
#include "engine/rows/shadow.h"
#include "engine/rows/skipped.h"
#include "engine/rows/undelivered.h"
#include "sql_statements.h"
#include "store/topic/models/compaction.h"
#include "store/topic/read_model_topic.h"

#include <string.h>

/* Runs one statement for all rows of the dead letters. */
static enum status change_rows(struct db *db, enum sql_statement sql,
                               const struct letters *letters,
                               struct arena *arena, int64_t *affected,
                               struct diag *diag)
{
    size_t count = 0, done = 0;
    struct text *ids;
    struct db_value param;

    for (size_t i = 0; i < letters->count; i++)
        count += letters->items[i].nrows;
    *affected = 0;
    if (count == 0)
        return STATUS_OK;
    ids = arena_alloc(arena, count * sizeof(*ids));
    for (size_t i = 0; i < letters->count; i++)
        done = dead_letter_ids(&letters->items[i], ids, done);
    param = db_texts(ids, count);
    return db_execute(db, DB_BIND(sql, param), affected, diag);
}

enum status dead_letters_retry(const struct operate_env *env,
                               const struct letters *letters,
                               struct arena *arena, struct diag *diag)
{
    int64_t affected;

    if (env->selection.dry_run)
        return STATUS_OK;
    return change_rows(env->db, SQL_LETTERS_RETRY, letters, arena, &affected,
                       diag);
}

/* Records the skips. A message with unknown keys has a row in each partition,
 * and gets a skip in each partition. */
static enum status record_skips(const struct operate_env *env,
                                const char *consumer_id,
                                const struct letters *letters, bool every_key,
                                struct arena *arena, struct diag *diag)
{
    const struct letter *first = letters->items;
    size_t count = 0, done = 0;
    struct skip *skips;

    for (size_t i = 0; i < letters->count; i++)
        count += letters->items[i].nrows;
    skips = arena_alloc(arena, count * sizeof(*skips));
    for (size_t i = 0; i < letters->count; i++) {
        const struct letter *letter = &letters->items[i];

        for (size_t row = 0; row < letter->nrows; row++)
            skips[done++] = (struct skip){
                .partition = letter->rows[row].partition,
                .position = letter->position,
                .key = letter->key,
                .every_key = every_key || letter->unresolved,
            };
    }
    return skips_record_all(env->db, env->names, consumer_id, first->source,
                            skips, count, arena, diag);
}

static enum status delete_positions(const struct operate_env *env,
                                    const struct letters *letters,
                                    struct arena *arena, int64_t *deleted,
                                    struct diag *diag)
{
    int64_t *positions = arena_alloc(arena,
                                     letters->count * sizeof(*positions));
    const struct db_value params[] = {
        db_string(letters->items[0].consumer_id),
        db_string(letters->items[0].source),
        db_integers(positions, letters->count),
    };
    int64_t affected = 0;
    enum status status;

    for (size_t i = 0; i < letters->count; i++)
        positions[i] = letters->items[i].position;
    status = db_execute(env->db,
                        DB_BIND_ALL(SQL_LETTERS_DELETE_POSITIONS, params),
                        &affected, diag);
    *deleted += affected;
    return status;
}

/* Whether the scripts let the consumer skip messages. Its hold on compaction
 * may remain from an earlier declaration. */
static bool is_declared_plain(const struct operate_env *env,
                              const struct letter *letter)
{
    for (size_t i = 0; env->declared != NULL && env->declared[i] != NULL; i++)
        if (strcmp(env->types[i], letter->consumer_type) == 0 &&
            strcmp(env->declared[i], letter->consumer) == 0)
            return !env->applies_all[i];
    return false;
}

/* After a skip, a projection or saga would retract a state that it never added,
 * and keep the state before that one forever. */
static enum status check_skippable(const struct operate_env *env,
                                   const struct letter *letter,
                                   struct diag *diag)
{
    const bool is_saga = strcmp(letter->consumer_type, CONSUMER_TYPE_SAGA) == 0;
    bool retracts = false;
    enum status status;

    if ((!is_saga &&
         strcmp(letter->consumer_type, CONSUMER_TYPE_PROJECTION) != 0) ||
        read_model_topic_projection(letter->source) == NULL ||
        is_declared_plain(env, letter))
        return STATUS_OK;
    status = compaction_hold_exists(env->db, letter->consumer_id, &retracts,
                                    diag);
    if (status != STATUS_OK || !retracts)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "%s '%s' handles " READ_MODEL_RETRACTED
                    ", so skipping a message would leave its %s "
                    "wrong; make its handlers accept or ignore the state, then "
                    "run `moontide dead-letters retry --consumer %s` or, if it "
                    "is halted, `moontide resume %s`",
                    letter->consumer_type, letter->consumer,
                    is_saga ? "states" : "read models", letter->consumer,
                    letter->consumer);
}

/* Locks and reads the projection's other version, if it is being rebuilt side
 * by side or has a kept table. */
static enum status lock_other_version(struct db *db, const char *consumer,
                                      struct consumer_row *other,
                                      struct diag *diag)
{
    const size_t stem = shadow_name_stem(consumer);
    struct consumer_name name = {.type = CONSUMER_TYPE_PROJECTION};
    struct buffer text = BUFFER_EMPTY;
    enum status status;

    if (stem > 0)
        buffer_append_text(&text, (struct text){consumer, stem});
    else
        buffer_printf(&text, "%s" SHADOW_SUFFIX, consumer);
    name.name = text.data;
    status = registry_read(db, &name, other, diag);
    if (status == STATUS_OK && other->exists)
        status = checkpoint_lock_all(db, other->id, diag);
    /* Its state may have changed during the wait for the lock. */
    if (status == STATUS_OK && other->exists)
        status = registry_read(db, &name, other, diag);
    buffer_free(&text);
    return status;
}

/* Resumes a consumer that only the deleted messages had halted. */
static enum status resume_if_cleared(const struct operate_env *env,
                                     const struct consumer_row *row,
                                     struct arena *arena, struct diag *diag)
{
    const struct dead_letter_filter filter = {
        .consumer_id = row->id,
        .status = undelivered_status_word(UNDELIVERED_HALTED),
    };
    struct letters halted;
    enum status status;

    if (row->state != CONSUMER_HALTED || row->halt_reason != HALT_APPLY_ERROR)
        return STATUS_OK;
    status = dead_letters_read(env->db, &filter, 1, DEAD_LETTER_BARE, arena,
                               &halted, diag);
    if (status != STATUS_OK || halted.count > 0)
        return status;
    return registry_set_state(env->db, row, CONSUMER_RUNNING, HALT_NONE,
                              clock_now(env->clock), diag);
}

/* The other version may have failed on the same messages, or have yet to read
 * them. */
static enum status skip_in_other(const struct operate_env *env,
                                 const struct consumer_row *other,
                                 const struct letters *letters, bool every_key,
                                 struct arena *arena, struct diag *diag)
{
    const struct letter *first = letters->items;
    int64_t deleted = 0;
    enum status status = record_skips(env, other->id, letters, every_key, arena,
                                      diag);

    if (status == STATUS_OK)
        status = db_execute(env->db,
                            SQL(LETTERS_DELETE_SKIPPED, db_string(other->id),
                                db_string(first->source),
                                db_integer(first->position),
                                db_integer(first[letters->count - 1].position)),
                            &deleted, diag);
    if (status != STATUS_OK || deleted == 0)
        return status;
    return resume_if_cleared(env, other, arena, diag);
}

/* Makes a running side-by-side rebuild and all later replays of a projection
 * skip the messages too. */
static enum status skip_in_replays(const struct operate_env *env,
                                   const struct letters *letters,
                                   bool every_key, struct arena *arena,
                                   struct diag *diag)
{
    const struct letter *first = letters->items;
    const struct replay_skips record = {.db = env->db,
                                        .names = env->names,
                                        .consumer = first->consumer,
                                        .corrections = env->corrections};
    struct consumer_row other = {.exists = false};
    bool retracts = false;
    enum status status = lock_other_version(env->db, first->consumer, &other,
                                            diag);

    if (status == STATUS_OK)
        status = replay_skips_record(&record, letters, every_key, diag);
    if (status == STATUS_OK && other.exists &&
        read_model_topic_projection(first->source) != NULL)
        status = compaction_hold_exists(env->db, other.id, &retracts, diag);
    if (status != STATUS_OK || !other.exists || retracts)
        return status;
    return skip_in_other(env, &other, letters, every_key, arena, diag);
}

enum status dead_letters_skip(const struct operate_env *env,
                              const struct letters *letters, bool every_key,
                              struct arena *arena, int64_t *deleted,
                              struct diag *diag)
{
    enum status status;

    *deleted = 0;
    if (letters->count == 0)
        return STATUS_OK;
    status = check_skippable(env, letters->items, diag);
    if (status != STATUS_OK || env->selection.dry_run)
        return status;
    status = record_skips(env, letters->items->consumer_id, letters, every_key,
                          arena, diag);
    if (status == STATUS_OK)
        status = change_rows(env->db, SQL_UNDELIVERED_DELETE, letters, arena,
                             deleted, diag);
    if (status == STATUS_OK && every_key)
        status = delete_positions(env, letters, arena, deleted, diag);
    if (status == STATUS_OK &&
        strcmp(letters->items->consumer_type, CONSUMER_TYPE_PROJECTION) == 0)
        status = skip_in_replays(env, letters, every_key, arena, diag);
    return status;
}

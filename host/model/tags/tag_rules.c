#include "model/tags/tag_rules.h"

#include "base/json.h"
#include "base/refusal.h"
#include "base/system.h"
#include "driver/db/db_queue_copy.h"
#include "driver/db/db_queue_query.h"
#include "model/tags/tag_spelling.h"
#include "model/tags/tag_trigger.h"
#include "sql_statements.h"

#include <sodium.h>

enum {
    TYPE,
    NAME,
    REVISION,
    PATHS,
    PENDING_TAG,
    INDEXED_TO,
    BACKFILL_TO,
    NCOLUMNS
};
#define NKEYS 2

#define SHORT_BACKFILL 1000 /* positions */

static const struct db_column COLUMNS[NCOLUMNS] = {
    [TYPE] = {"event_type", DB_TEXT, DB_KEY},
    [NAME] = {"tag_name", DB_TEXT, DB_KEY},
    [REVISION] = {"revision", DB_INT64, DB_SET},
    [PATHS] = {"paths", DB_TEXT, DB_SET},
    [PENDING_TAG] = {"pending_tag", DB_TEXT, DB_SET},
    [INDEXED_TO] = {"indexed_to", DB_INT64, DB_SET},
    [BACKFILL_TO] = {"backfill_to", DB_INT64, DB_SET},
};

/* TEXT_NONE if the definition lacks the revision. */
static struct text paths_at(struct text paths, struct text revision)
{
    struct json_value value;

    return json_find(json_first(paths), revision, &value) ? value.raw
                                                          : TEXT_NONE;
}

/* Whether two definitions share a revision, and are equal in all that they
 * share. A program leaves events of other revisions pending. */
static bool paths_agree(struct text stored, const struct event_tag *tag)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value value;
    struct text revision;
    bool shared = false, differs = false;

    if (text_equal(stored, tag->paths))
        return true;
    if (json_check(stored, NULL, NULL) != STATUS_OK ||
        json_first(stored).kind != JSON_OBJECT)
        return false;
    members = json_members_of(json_first(stored));
    while (json_members_next(&members, &scratch, &revision, &value)) {
        const struct text declared = paths_at(tag->paths, revision);
        bool equal = text_equal(value.raw, declared);

        for (size_t i = 0; !equal && i < tag->nearlier_paths; i++)
            equal = text_equal(value.raw,
                               paths_at(tag->earlier_paths[i], revision));
        differs |= !equal && declared.data != NULL;
        shared |= equal;
    }
    buffer_free(&scratch);
    return shared && !differs;
}

struct reading {
    const struct tag_index *index;
    struct arena *arena;
    struct tag_rules *rules;
};

static void add_rule(struct tag_rules *rules, const struct tag_rule *rule,
                     struct arena *arena)
{
    rules->items = arena_grow(arena, rules->items, rules->count, sizeof(*rule));
    rules->items[rules->count++] = *rule;
}

static enum status take_rule(void *arg, struct db_rows *row, struct diag *diag)
{
    struct reading *r = arg;
    struct tag_rule rule = {
        .type = arena_copy(r->arena, db_get_text(row, TYPE)),
        .name = arena_copy(r->arena, db_get_text(row, NAME)),
        .revision = db_get_int64(row, REVISION),
        .paths = arena_copy(r->arena, db_get_text(row, PATHS)),
        .pending_tag = arena_copy(r->arena, db_get_text(row, PENDING_TAG)),
        .indexed_to = db_get_int64(row, INDEXED_TO),
        .backfill_to = db_get_int64(row, BACKFILL_TO),
        .first_pending = db_is_null(row, NCOLUMNS)
                             ? 0
                             : db_get_int64(row, NCOLUMNS),
    };
    const struct event_type *type = event_types_find(r->index->types,
                                                     rule.type);

    (void)diag;
    if (rule.type.len == 0) {
        r->rules->key = rule.paths;
        return STATUS_OK;
    }
    if (text_equal(rule.type, TEXT_LITERAL(TAG_SPELLING_TYPE))) {
        r->rules->spellings = arena_grow(r->arena, r->rules->spellings,
                                         r->rules->nspellings, sizeof(rule));
        r->rules->spellings[r->rules->nspellings++] = rule;
        return STATUS_OK;
    }
    for (size_t i = 0; type != NULL && i < type->ntags; i++)
        if (text_equal(type->tags[i].name, rule.name))
            rule.declared = &type->tags[i];
    rule.agrees = rule.declared != NULL &&
                  paths_agree(rule.paths, rule.declared);
    add_rule(r->rules, &rule, r->arena);
    return STATUS_OK;
}

enum status tag_rules_queue(const struct tag_index *index, struct arena *arena,
                            struct tag_rules *rules, struct diag *diag)
{
    struct reading *reading = arena_alloc(arena, sizeof(*reading));

    *reading = (struct reading){index, arena, rules};
    *rules = (struct tag_rules){.key = TEXT_LITERAL("")};
    return db_queue_query(index->db, SQL(TAG_RULES_READ), take_rule, reading,
                          -1, diag);
}

enum status tag_rules_take_key(const struct tag_index *index,
                               const struct tag_rules *rules, struct diag *diag)
{
    char *key = event_tags_key(index->store);
    const bool had_key = *key != '\0';

    if (rules->key.len != TAG_DIGEST_LEN &&
        (rules->key.len > 0 || rules->count > 0))
        return diag_set(diag, STATUS_PERMANENT,
                        "table %s has lost the key of its digests; delete all "
                        "of its rows, and run `moontide tags index`",
                        index->names->table[TABLE_TAG_RULES]);
    if (text_equal(rules->key, text_of(key)))
        return STATUS_OK;
    memcpy(key, rules->key.data, rules->key.len);
    key[rules->key.len] = '\0';
    return had_key ? diag_set(diag, STATUS_CONFLICT,
                              "the key of the tags has changed")
                   : STATUS_OK;
}

enum status tag_rules_read(const struct tag_index *index, struct arena *arena,
                           struct tag_rules *rules, struct diag *diag)
{
    enum status status = tag_rules_queue(index, arena, rules, diag);

    if (status == STATUS_OK)
        status = db_flush(index->db, NULL, diag);
    return status == STATUS_OK ? tag_rules_take_key(index, rules, diag)
                               : status;
}

static enum status query(const struct tag_index *index,
                         enum sql_statement statement, int64_t *value,
                         struct diag *diag)
{
    bool found;

    *value = 0;
    return db_query_int64(index->db, DB_BIND(statement), value, &found, diag);
}

enum status tag_rules_end(const struct tag_index *index, int64_t *end,
                          struct diag *diag)
{
    return query(index, SQL_SCHEMA_EVENT_COUNTER_READ, end, diag);
}

enum status tag_rules_write(const struct tag_index *index, enum db_bulk what,
                            const struct tag_rules *rules, struct diag *diag)
{
    const size_t width = what == DB_DELETE ? NKEYS : NCOLUMNS;
    const struct db_table table = {index->names->table[TABLE_TAG_RULES],
                                   COLUMNS, width, DB_HOST};
    struct arena arena = ARENA_EMPTY;
    struct db_value *values;
    enum status status;

    if (rules->count == 0)
        return STATUS_OK;
    values = arena_alloc(&arena, rules->count * width * sizeof(*values));
    for (size_t i = 0; i < rules->count; i++) {
        const struct tag_rule *rule = &rules->items[i];
        const struct db_value row[NCOLUMNS] = {
            db_text_value(rule->type),        db_text_value(rule->name),
            db_integer(rule->revision),       db_text_value(rule->paths),
            db_text_value(rule->pending_tag), db_integer(rule->indexed_to),
            db_integer(rule->backfill_to)};

        memcpy(values + i * width, row, width * sizeof(*row));
    }
    status = db_queue_copy(index->db, what, &table, values, rules->count, -1,
                           diag);
    arena_free(&arena);
    return status;
}

static const struct tag_rule *find(const struct tag_rules *rules,
                                   const struct event_type *type,
                                   struct text name)
{
    for (size_t i = 0; i < rules->count; i++)
        if (text_equal(rules->items[i].name, name) &&
            text_equal(rules->items[i].type, text_of(type->name)))
            return &rules->items[i];
    return NULL;
}

const struct tag_rule *tag_rules_find(const struct tag_rules *rules,
                                      const struct event_type *type,
                                      const struct event_tag *tag)
{
    return find(rules, type, tag->name);
}

bool tag_rules_have(const struct tag_rules *rules, struct text name)
{
    for (size_t i = 0; i < rules->count; i++)
        if (text_equal(rules->items[i].name, name))
            return true;
    return false;
}

bool tag_rules_is_behind(const struct tag_rule *rule)
{
    return rule->backfill_to - rule->indexed_to > SHORT_BACKFILL;
}

bool tag_rules_are_ready(const struct tag_rules *rules,
                         const struct event_types *types, struct text name)
{
    for (size_t i = 0; i < types->count; i++)
        for (size_t k = 0; k < types->items[i].ntags; k++) {
            const struct tag_rule *rule;

            if (!text_equal(types->items[i].tags[k].name, name))
                continue;
            rule = find(rules, &types->items[i], name);
            if (rule == NULL || !rule->agrees || tag_rules_is_behind(rule))
                return false;
        }
    return true;
}

/* The trigger in sql/postgres/schema/60-tags.sql computes the same digest. */
static void digest_with(const char *key, struct text name, struct text value,
                        char out[TAG_DIGEST_LEN + 1])
{
    const struct text parts[] = {text_of(key), name, TEXT_LITERAL("="), value};
    unsigned char hash[crypto_hash_sha256_BYTES];
    crypto_hash_sha256_state state;

    crypto_hash_sha256_init(&state);
    for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
        crypto_hash_sha256_update(&state, (const unsigned char *)parts[i].data,
                                  parts[i].len);
    crypto_hash_sha256_final(&state, hash);
    sodium_bin2hex(out, TAG_DIGEST_LEN + 1, hash, TAG_DIGEST_LEN / 2);
}

void tag_rules_digests(const struct tag_index *index, const struct tag *tag,
                       struct tag_digests *digests)
{
    digests->count = tag_has_two_texts(tag) ? 2 : 1;
    for (size_t i = 0; i < digests->count; i++)
        digest_with(event_tags_key(index->store), tag->name,
                    i == 0 ? tag->value : tag->canonical, digests->items[i]);
}

enum status tag_rules_load_digests(const struct tag_index *index,
                                   const struct tag *tag,
                                   struct tag_digests *digests,
                                   struct diag *diag)
{
    if (*event_tags_key(index->store) == '\0') {
        struct arena arena = ARENA_EMPTY;
        struct tag_rules rules;
        enum status status = tag_rules_read(index, &arena, &rules, diag);

        arena_free(&arena);
        if (status != STATUS_OK)
            return status;
    }
    if (*event_tags_key(index->store) == '\0') {
        diag_set(diag, STATUS_REFUSED,
                 "the database has no tags yet; start a host, or run `moontide "
                 "tags index`");
        return refusal_set(diag, REFUSAL_TAGS);
    }
    tag_rules_digests(index, tag, digests);
    return STATUS_OK;
}

/* --- changing the rules --------------------------------------------------- */

struct change {
    const struct tag_index *index;
    enum tag_change how;
    struct arena arena;
    struct tag_rules stored, written, spellings;
    struct tag_trigger_survey triggers;
    int64_t end;
};

/* Adds the revisions of `declared` to a stored definition that agrees with it.
 * The index still has the tags of a revision that the scripts have dropped, so
 * later scripts must be compared with that revision too. */
static struct text paths_merged(struct text stored, struct text declared,
                                struct arena *arena)
{
    struct json_members added = json_members_of(json_first(declared));
    struct buffer out = BUFFER_EMPTY, scratch = BUFFER_EMPTY;
    struct text revision, merged;
    struct json_value x;

    buffer_append(&out, stored.data, stored.len - 1);
    while (json_members_next(&added, &scratch, &revision, &x)) {
        if (paths_at(stored, revision).data == NULL)
            buffer_printf(&out, ",\"" TEXT_FORMAT "\":" TEXT_FORMAT,
                          TEXT_ARGS(revision), TEXT_ARGS(x.raw));
    }
    buffer_append_char(&out, '}');
    merged = arena_copy(arena, buffer_text(&out));
    buffer_free(&scratch);
    buffer_free(&out);
    return merged;
}

static bool may_store(const struct change *c, const struct event_type *type,
                      const struct event_tag *tag)
{
    const struct tag_rule *text = find(&c->stored, type, tag->tag);

    return c->how != TAGS_REPAIR || (text != NULL && text->agrees);
}

static void plan_rule(struct change *c, const struct event_type *type,
                      const struct event_tag *tag)
{
    const struct tag_rule *stored = tag_rules_find(&c->stored, type, tag);
    char pending[TAG_DIGEST_LEN + 1];
    struct tag_rule rule = {
        .type = text_of(type->name),
        .name = tag->name,
        .revision = type->revision,
        .paths = tag->paths,
        .backfill_to = c->end,
    };

    if (!may_store(c, type, tag))
        return;
    if (stored != NULL && c->how != TAGS_AGAIN) {
        if (c->how != TAGS_DECLARE || stored->revision > type->revision)
            return;
        if (stored->agrees) {
            rule.paths = paths_merged(stored->paths, tag->paths, &c->arena);
            if (text_equal(rule.paths, stored->paths))
                return;
            rule.indexed_to = stored->indexed_to;
            rule.backfill_to = stored->backfill_to;
        }
    }
    digest_with("", tag->name, rule.type, pending);
    pending[0] = '?';
    rule.pending_tag = arena_copy(&c->arena, text_of(pending));
    add_rule(&c->written, &rule, &c->arena);
}

static void plan_spelling(struct change *c, const struct event_tag *tag)
{
    const struct text stored = tag_spelling_stored(&c->stored, tag->tag);
    const struct tag_rule rule = {
        .type = TEXT_LITERAL(TAG_SPELLING_TYPE),
        .name = tag->tag,
        .paths = tag->spelling,
        .pending_tag = TEXT_LITERAL(""),
        .indexed_to = INT64_MAX,
    };

    if (tag->spelling.len == 0 || text_equal(stored, tag->spelling) ||
        tag_rules_have(&c->spellings, tag->tag))
        return;
    if (stored.len == 0 || c->how == TAGS_AGAIN ||
        (c->how == TAGS_DECLARE &&
         tag_spelling_trend(&c->stored, c->index->types, tag->tag) >= 0))
        add_rule(&c->spellings, &rule, &c->arena);
}

static enum status plan(struct change *c, struct diag *diag)
{
    const struct event_types *types = c->index->types;
    enum status status = tag_rules_read(c->index, &c->arena, &c->stored, diag);

    c->written = c->spellings = (struct tag_rules){.count = 0};
    if (status != STATUS_OK)
        return status;
    if (c->how == TAGS_PRUNE) {
        for (size_t i = 0; i < c->stored.count; i++)
            if (c->stored.items[i].declared == NULL)
                add_rule(&c->written, &c->stored.items[i], &c->arena);
        for (size_t i = 0; i < c->stored.nspellings; i++)
            if (tag_spelling_trend(&c->stored, types,
                                   c->stored.spellings[i].name) < 0)
                add_rule(&c->spellings, &c->stored.spellings[i], &c->arena);
        return STATUS_OK;
    }
    for (size_t i = 0; i < types->count; i++)
        for (size_t k = 0; k < types->items[i].ntags; k++) {
            plan_rule(c, &types->items[i], &types->items[i].tags[k]);
            plan_spelling(c, &types->items[i].tags[k]);
        }
    return STATUS_OK;
}

static enum status write_key(const struct tag_index *index, struct diag *diag)
{
    unsigned char bytes[TAG_DIGEST_LEN / 2];
    char key[TAG_DIGEST_LEN + 1];
    struct tag_rule row = {.type = TEXT_LITERAL(""),
                           .name = TEXT_LITERAL(""),
                           .paths = {key, TAG_DIGEST_LEN},
                           .pending_tag = TEXT_LITERAL("")};

    system_random(bytes, sizeof(bytes));
    sodium_bin2hex(key, sizeof(key), bytes, sizeof(bytes));
    return tag_rules_write(
        index, DB_UPSERT, &(struct tag_rules){.items = &row, .count = 1}, diag);
}

/* Events that were written without the trigger are in no index. */
static enum status restart_all(struct change *c, struct diag *diag)
{
    enum status status = tag_rules_read(c->index, &c->arena, &c->stored, diag);

    for (size_t i = 0; i < c->stored.count; i++) {
        struct tag_rule *rule = &c->stored.items[i];

        if (rule->indexed_to >= rule->backfill_to ||
            rule->indexed_to > c->triggers.sound_to)
            rule->indexed_to = c->triggers.sound_to;
        rule->backfill_to = c->end;
    }
    return status == STATUS_OK
               ? tag_rules_write(c->index, DB_UPSERT, &c->stored, diag)
               : status;
}

static enum status declare(struct change *c, struct diag *diag)
{
    const struct tag_index *index = c->index;
    enum status status = tag_trigger_survey(index, TAG_TRIGGER_REPAIR,
                                            &c->triggers, diag);

    if (status == STATUS_OK)
        status = tag_rules_end(index, &c->end, diag);
    if (status == STATUS_OK && c->triggers.state != TAG_TRIGGER_SOUND)
        status = restart_all(c, diag);
    if (status == STATUS_OK)
        status = plan(c, diag);
    if (status == STATUS_OK && *event_tags_key(index->store) == '\0')
        status = write_key(index, diag);
    if (status == STATUS_OK && c->spellings.count > 0)
        status = tag_rules_write(index, DB_UPSERT, &c->spellings, diag);
    return status == STATUS_OK
               ? tag_rules_write(index, DB_UPSERT, &c->written, diag)
               : status;
}

static enum status prune(struct change *c, struct diag *diag)
{
    const struct tag_index *index = c->index;
    enum status status = plan(c, diag);

    if (status == STATUS_OK)
        status = tag_rules_write(index, DB_DELETE, &c->written, diag);
    if (status == STATUS_OK)
        status = tag_rules_write(index, DB_DELETE, &c->spellings, diag);
    if (status == STATUS_OK && c->written.count == c->stored.count)
        status = event_tags_unwatch(index->store, index->db, diag);
    return status;
}

static enum status commit(struct change *c, struct diag *diag)
{
    struct db *db = c->index->db;
    int64_t ignored;
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK && c->how == TAGS_REPAIR)
        status = db_lock_wait(db, DB_WAIT_BATCH, diag);
    if (status == STATUS_OK)
        status = query(c->index, SQL_TAG_APPENDS_LOCK, &ignored, diag);
    if (status == STATUS_OK)
        status = event_tags_lock_rules(db, diag);
    if (status == STATUS_OK)
        status = c->how == TAGS_PRUNE ? prune(c, diag) : declare(c, diag);
    return db_end(db, status, diag);
}

/* After the last rule is pruned, the trigger is missing on purpose. */
static bool needs_repair(const struct change *c)
{
    return c->triggers.state != TAG_TRIGGER_SOUND && c->stored.count > 0;
}

enum status tag_rules_change(const struct tag_index *index, enum tag_change how,
                             size_t *changed, struct diag *diag)
{
    struct change c = {.index = index, .how = how};
    enum status status = plan(&c, diag);

    if (status == STATUS_OK && how != TAGS_PRUNE)
        status = tag_trigger_survey(
            index, how == TAGS_ADD ? TAG_TRIGGER_SEAL : TAG_TRIGGER_ADVANCE,
            &c.triggers, diag);
    if (status == STATUS_OK &&
        (c.written.count + c.spellings.count > 0 || needs_repair(&c)))
        status = commit(&c, diag);
    *changed = c.written.count + (how == TAGS_PRUNE ? c.spellings.count : 0);
    arena_free(&c.arena);
    return status;
}

#include "app/archived_reads.h"

#include "base/digest.h"
#include "sql_statements.h"

struct archived_streams archived_reads_of(const struct application *app,
                                          struct arena *arena)
{
    return (struct archived_streams){.db = app->db, .arena = arena};
}

enum status archived_reads_find(const struct application *app,
                                const struct declaration *declaration,
                                const struct text *keys, size_t count,
                                int64_t *through, struct buffer *files,
                                struct diag *diag)
{
    const struct declaration *d = declaration_of_store(declaration);
    struct arena arena = ARENA_EMPTY;
    struct archived_streams archived = archived_reads_of(app, &arena);
    struct event_filter filter;
    enum status status;

    *through = 0;
    if (d == NULL)
        return STATUS_OK;
    filter = declaration_filter(d);
    status = archived_streams_read(&archived, diag);
    if (status == STATUS_OK && count > 0 && !d->own_key)
        status = archived_streams_of_ids(&archived, &filter, keys, count, files,
                                         diag);
    else
        (void)archived_streams_match(&archived, &filter, files);
    *through = files->len > 0 ? archived.through : 0;
    arena_free(&arena);
    return status;
}

enum status archived_reads_check(const struct application *app,
                                 const struct declaration *d,
                                 const struct text *keys, size_t count,
                                 const char *action, struct diag *diag)
{
    struct buffer files = BUFFER_EMPTY;
    int64_t through;
    enum status status = archived_reads_find(app, d, keys, count, &through,
                                             &files, diag);

    if (status == STATUS_OK && through > 0)
        status = archived_streams_refuse(&files, diag, "%s '%s' cannot %s",
                                         declaration_kind_word(d->kind),
                                         d->name, action);
    buffer_free(&files);
    return status;
}

enum status archived_reads_judge(const struct application *app,
                                 const struct declaration *d, bool locks,
                                 struct archived_rebuild *r, struct diag *diag)
{
    if (declaration_of_store(d) == NULL)
        return STATUS_OK;
    r->db = app->db;
    r->names = &app->settings->names;
    r->projection = d->name;
    r->fingerprint = &d->fingerprint;
    r->filter = declaration_filter(declaration_of_store(d));
    r->named = declaration_of_store(d)->nstored;
    r->table = declaration_stream_table(d);
    return archived_rebuild_judge(r, locks, diag);
}

enum status archived_reads_note(const struct state_table *state,
                                const struct declaration *d, struct diag *diag)
{
    const struct event_filter filter = declaration_filter(d);

    if (!d->beside_closing || declaration_stream_table(d) == NULL)
        return STATUS_OK;
    return archived_replay_note_types(state, &d->fingerprint, &filter,
                                      d->nstored, diag);
}

struct text archived_reads_tag_rules(const struct application *app,
                                     const struct tag_rules *rules,
                                     struct text event_type, int64_t through,
                                     bool former, struct arena *arena)
{
    char *text = arena_alloc(arena, DIGEST_LEN + 1);
    struct digest digest;

    digest_begin(&digest);
    for (size_t i = 0; i < rules->count; i++) {
        const struct tag_rule *rule = &rules->items[i];

        if (!text_equal(rule->type, event_type))
            continue;
        if (rule->indexed_to < rule->backfill_to ||
            (rule->first_pending > 0 && rule->first_pending <= through) ||
            (!event_tags_by_trigger(app->db) && rule->indexed_to < through))
            return TEXT_LITERAL("");
        digest_text(&digest, text_of(event_tags_key(app->store)));
        digest_text(&digest, rule->name);
        digest_text(&digest, rule->paths);
        digest_integer(&digest, former ? rule->backfill_to : -1);
    }
    digest_end(&digest, text);
    return text_of(text);
}

void archived_reads_distrust_tags(struct application *app)
{
    struct arena arena = ARENA_EMPTY;
    struct archived_streams archived = archived_reads_of(app, &arena);
    struct diag diag;
    enum status status = db_begin(app->db, &diag);

    if (status == STATUS_OK)
        status = archived_streams_read(&archived, &diag);
    if (status == STATUS_OK && archived.ntypes > 0)
        status = db_execute(app->db, SQL(ARCHIVE_TYPES_DISTRUST), NULL, &diag);
    status = db_end(app->db, status, &diag);
    if (status != STATUS_OK)
        log_write(&app->log, LOG_WARN, NULL,
                  "%s; an erasure still relies on the index for archived "
                  "events, so repeat the command as the tables' owner",
                  diag.message);
    arena_free(&arena);
}

enum status archived_reads_check_tags(const struct application *app,
                                      const struct script *script,
                                      struct diag *diag)
{
    const struct event_types *types = script_event_types(script);
    struct arena arena = ARENA_EMPTY;
    struct archived_streams archived = archived_reads_of(app, &arena);
    struct buffer files = BUFFER_EMPTY;
    enum status status = archived_streams_read(&archived, diag);

    for (size_t i = 0; status == STATUS_OK && i < types->count; i++) {
        const struct event_type *type = &types->items[i];
        const struct text name = text_of(type->name);
        const struct event_filter filter = {.types = &name, .ntypes = 1};

        if (type->ntags > 0 && !type->archives &&
            archived_streams_match(&archived, &filter, &files))
            status = archived_streams_refuse(
                &files, diag,
                "%s:%d: a decision on event type '%s', which lacks archive = "
                "true, would be wrong",
                type->file, type->line, type->name);
    }
    buffer_free(&files);
    arena_free(&arena);
    return status;
}

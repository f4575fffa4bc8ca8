#include "driver/db/postgres/postgres.h"

#include "base/hash.h"
#include "base/memory.h"
#include "base/sizes.h"

#include <stdio.h>

/*
 * After a few executions, the server keeps one generic plan for a prepared
 * statement. A plan made for a small table scans all of it, however large it
 * grows, until the table is analyzed. A new plan uses the current size. So a
 * statement is prepared again each time its run count doubles, and a table that
 * grows with it is at most twice as large as the plan assumes.
 */
#define FIRST_PLAN 16

/* The runs of a bulk statement count its rows. Scanning a few hundred more rows
 * costs less than the six plans that follow each preparation. */
#define FIRST_BULK_PLAN 256

/* Every BYTES_PER_RUN bytes of parameters count as one more run. Otherwise a
 * burst of large arrays after a long quiet period would keep the plan made for
 * the small table. */
#define BYTES_PER_RUN 256

#define NAME_SIZE 32

/* The server-side name of a slot's statement. If a pooler mixes up sessions,
 * the tag keeps another process's statement from running in its place. */
static void name_of(int place, uint32_t tag, char out[NAME_SIZE])
{
    (void)snprintf(out, NAME_SIZE, "moontide_%d_%x", place, (unsigned)tag);
}

static void forget_text(struct postgres_statement *statement)
{
    mem_free(statement->text);
    mem_free(statement->sent_text);
    mem_free(statement->types);
    *statement = (struct postgres_statement){
        .on_server = statement->on_server, .server_tag = statement->server_tag};
}

void postgres_cache_forget(struct db_session *session, int place)
{
    if (place >= 0)
        session->cache.places[place].ready = false;
}

void postgres_cache_forget_server(struct db_session *session)
{
    for (int i = 0; i < (int)SIZE(POSTGRES_STATEMENTS); i++) {
        session->cache.places[i].on_server = false;
        session->cache.places[i].ready = false;
    }
}

void postgres_cache_forget_naming(struct db_session *session, const char *name)
{
    session->cache.scripted = false;
    for (int i = 0; i < (int)SIZE(POSTGRES_STATEMENTS); i++) {
        struct postgres_statement *at = &session->cache.places[i];

        if (at->text != NULL &&
            (at->origin != DB_HOST || strcasestr(at->text, name) != NULL))
            at->ready = false;
    }
}

void postgres_cache_forget_scripted(struct db_session *session)
{
    struct postgres_cache *cache = &session->cache;

    if (!cache->scripted)
        cache->scripted_at = cache->clock;
    cache->scripted = true;
    for (int i = 0; i < (int)SIZE(POSTGRES_STATEMENTS); i++)
        if (cache->places[i].origin != DB_HOST ||
            cache->places[i].used > cache->scripted_at)
            cache->places[i].ready = false;
}

void postgres_cache_clear(struct db_session *session)
{
    for (int i = 0; i < (int)SIZE(POSTGRES_STATEMENTS); i++) {
        forget_text(&session->cache.places[i]);
        session->cache.places[i].on_server = false;
    }
}

/* Preparing is not transactional: a statement stays prepared even if the
 * transaction fails. */
void postgres_cache_answered(struct db_session *session, int place,
                             enum postgres_sent sent, bool good)
{
    struct postgres_statement *statement = &session->cache.places[place];

    if (sent == PG_SENT_DEALLOCATE && good)
        statement->on_server = false;
    if (sent == PG_SENT_PREPARE) {
        statement->server_tag = statement->tag;
        statement->on_server = good;
        statement->ready = good;
    }
}

/* A NULL matches any type. A parameter that was left untyped because it was
 * NULL matches only another NULL. */
static bool same_types(const struct postgres_statement *statement,
                       const struct postgres_params *params)
{
    if (statement->nparams != params->count)
        return false;
    for (size_t i = 0; i < params->count; i++) {
        if (statement->types[i] != params->types[i] &&
            params->values[i] != NULL)
            return false;
    }
    return true;
}

static int find(struct db_session *session, const struct db_sql *sql,
                const struct postgres_params *params)
{
    for (int i = 0; i < (int)SIZE(POSTGRES_STATEMENTS); i++) {
        const struct postgres_statement *at = &session->cache.places[i];

        if (at->text != NULL && at->hash == sql->hash &&
            at->origin == sql->origin &&
            text_equal((struct text){at->text, at->len}, sql->text) &&
            same_types(at, params))
            return i;
    }
    return -1;
}

/* Returns a free slot, or the least recently used one outside the current
 * pipeline. -1 if the pipeline uses all slots. */
static int oldest(const struct db_session *session)
{
    int found = -1;

    for (int i = 0; i < (int)SIZE(POSTGRES_STATEMENTS); i++) {
        const struct postgres_statement *at = &session->cache.places[i];

        if (at->text == NULL && !at->on_server)
            return i;
        if (at->pipe == session->pipe)
            continue;
        if (found < 0 || at->used < session->cache.places[found].used)
            found = i;
    }
    return found;
}

static void fill(struct postgres_statement *statement, const struct db_sql *sql,
                 const struct postgres_params *params)
{
    struct buffer sent = BUFFER_EMPTY;

    forget_text(statement);
    /* A script's text already uses the server's parameter style. */
    if (sql->origin == DB_HOST)
        postgres_guard_number(sql->text, &sent);
    else
        buffer_append_text(&sent, sql->text);
    statement->text = mem_copy_text(sql->text.data, sql->text.len);
    statement->len = sql->text.len;
    statement->hash = sql->hash;
    statement->origin = sql->origin;
    statement->sent_text = sent.data;
    statement->plans = params->rows ? FIRST_BULK_PLAN : FIRST_PLAN;
    statement->nparams = params->count;
    statement->types = mem_alloc((params->count + 1) *
                                 sizeof(*statement->types));
    if (params->count > 0)
        memcpy(statement->types, params->types,
               params->count * sizeof(*params->types));
    statement->tag = (uint32_t)(sql->hash ^
                                hash_fnv1a64((struct text){
                                    (const char *)statement->types,
                                    params->count * sizeof(*params->types)}));
}

static enum status send_unnamed(struct db_session *session, const char *text,
                                const struct postgres_params *params,
                                bool binary, int place, size_t item,
                                struct diag *diag)
{
    int sent_ok = PQsendQueryParams(session->conn, text, (int)params->count,
                                    params->types, params->values,
                                    params->lengths, params->formats, binary);

    return postgres_pipe_note(session, PG_SENT_STATEMENT, place, item, sent_ok,
                              diag);
}

/* Sends DEALLOCATE and PREPARE before the statement, in the same round trip. */
static enum status make_ready(struct db_session *session, int place,
                              size_t item, struct diag *diag)
{
    struct postgres_statement *statement = &session->cache.places[place];
    enum status status = STATUS_OK;
    char name[NAME_SIZE];
    char text[48];

    if (statement->on_server) {
        name_of(place, statement->server_tag, name);
        (void)snprintf(text, sizeof(text), "DEALLOCATE %s", name);
        status = postgres_pipe_note(
            session, PG_SENT_DEALLOCATE, place, PG_NO_ITEM,
            PQsendQueryParams(session->conn, text, 0, NULL, NULL, NULL, NULL,
                              0),
            diag);
    }
    name_of(place, statement->tag, name);
    if (status == STATUS_OK)
        status = postgres_pipe_note(
            session, PG_SENT_PREPARE, place, item,
            PQsendPrepare(session->conn, name, statement->sent_text,
                          (int)statement->nparams, statement->types),
            diag);
    return status;
}

/* Sends a statement unprepared, without a cache slot. */
static enum status send_uncached(struct db_session *session,
                                 const struct db_sql *sql,
                                 const struct postgres_params *params,
                                 bool binary, size_t item, struct diag *diag)
{
    struct postgres_statement alone = {.text = NULL};
    enum status status;

    fill(&alone, sql, params);
    status = send_unnamed(session, alone.sent_text, params, binary, -1, item,
                          diag);
    forget_text(&alone);
    return status;
}

enum status postgres_cache_send(struct db_session *session,
                                const struct db_sql *sql,
                                const struct postgres_params *params,
                                bool binary, size_t item, struct diag *diag)
{
    struct postgres_statement *statement;
    enum status status = STATUS_OK;
    int place = find(session, sql, params);
    bool fresh = place < 0;
    char name[NAME_SIZE];

    session->origin = sql->origin;
    if (sql->text.len == 0 ||
        memchr(sql->text.data, '\0', sql->text.len) != NULL)
        return diag_set(diag, STATUS_PERMANENT,
                        "a statement is empty or holds a NUL byte");
    if (sql->origin == DB_PERSON &&
        postgres_guard_check(sql->text, DB_SCRIPT, NULL, NULL) != STATUS_OK)
        session->altered = true;
    if (fresh) {
        status = postgres_guard_check(sql->text, sql->origin,
                                      session->host_tables, diag);
        if (status != STATUS_OK)
            return status;
        /* A DEALLOCATE before it would begin a transaction. */
        place = sql->alone ? -1 : oldest(session);
        if (place < 0)
            return send_uncached(session, sql, params, binary, item, diag);
        fill(&session->cache.places[place], sql, params);
    }
    statement = &session->cache.places[place];
    statement->used = ++session->cache.clock;
    if (!session->prepare)
        return send_unnamed(session, statement->sent_text, params, binary,
                            place, item, diag);
    statement->runs += 1 + params->bytes.len / BYTES_PER_RUN;
    if (statement->runs > statement->plans) {
        statement->plans = 2 * statement->runs;
        if (statement->pipe != session->pipe)
            statement->ready = false;
    }
    /* A statement prepared earlier in this pipeline is not marked ready yet,
     * and must not be prepared twice. */
    if (!statement->ready && (fresh || statement->pipe != session->pipe))
        status = make_ready(session, place, item, diag);
    statement->pipe = session->pipe;
    if (status != STATUS_OK)
        return status;
    name_of(place, statement->tag, name);
    return postgres_pipe_note(
        session, PG_SENT_STATEMENT, place, item,
        PQsendQueryPrepared(session->conn, name, (int)params->count,
                            params->values, params->lengths, params->formats,
                            binary),
        diag);
}

/* Oracle -- records what went in and out, and checks the database against
 * rules.sql. It uses the host's connection between transactions. */
#ifndef SPEC_FUZZ_APPLICATION_ORACLE_H
#define SPEC_FUZZ_APPLICATION_ORACLE_H

#include "draft.h"
#include "driver/net/cloudevent.h"

#define APP_DIR "spec/fuzz/application"

/** The connection's cache keeps the statement; return it with oracle_end. */
static struct sqlite_statement *
oracle_begin(const char *text, const struct text *params, int count)
{
    const struct db_sql sql = db_sql_make(text_of(text), DB_HOST);
    struct sqlite_statement *statement;
    struct diag diag;

    must(sqlite_cache_take(sealed.image->session, &sql, &statement, &diag),
         &diag);
    for (int i = 0; i < count; i++)
        (void)sqlite3_bind_text(statement->handle, i + 1, params[i].data,
                                (int)params[i].len, SQLITE_STATIC);
    return statement;
}

static bool oracle_next(struct sqlite_statement *statement)
{
    const int code = sqlite3_step(statement->handle);

    if (code != SQLITE_ROW && code != SQLITE_DONE)
        fault("%s", sqlite3_errmsg(sealed.image->session->handle));
    return code == SQLITE_ROW;
}

static void oracle_end(struct sqlite_statement *statement)
{
    sqlite_cache_give(sealed.image->session, statement);
}

static struct text oracle_text(struct sqlite_statement *statement, int column)
{
    const unsigned char *data = sqlite3_column_text(statement->handle, column);

    return (struct text){(const char *)data, (size_t)sqlite3_column_bytes(
                                                 statement->handle, column)};
}

/** Returns whether the statement has a row. Unless `out` is NULL, it receives a
 * line for each row. */
static bool oracle_run(const char *sql, const struct text *params, int count,
                       struct buffer *out)
{
    struct sqlite_statement *statement = oracle_begin(sql, params, count);
    bool found = false;

    for (; oracle_next(statement); found = true)
        if (out != NULL)
            buffer_printf(out, "%s%s", found ? "\n" : "",
                          oracle_text(statement, 0).data);
    oracle_end(statement);
    return found;
}

static void oracle_note_given(const struct draft *d)
{
    static const char *const entrances[] = {"append", "emit", "inbox",
                                            "command"};
    char id[UUID_TEXT_LEN + 1], n[16];

    uuid_format(&d->event.id, id);
    (void)snprintf(n, sizeof(n), "%d", d->n);
    const struct text row[] = {text_of(n),
                               text_of(id),
                               text_of(entrances[d->entrance]),
                               d->event.type,
                               d->event.key,
                               d->ref,
                               d->text,
                               {&"0123"[d->fate], 1},
                               {&"0123"[d->later], 1},
                               d->event.payload,
                               d->event.metadata};

    (void)oracle_run("INSERT INTO given VALUES (?, ?, ?, ?, ?, ?, "
                     "CAST(? AS BLOB), ?, ?, ?, ?)",
                     row, COUNT(row), NULL);
}

static void oracle_note_sent(const char *publisher,
                             const struct cloudevent *event)
{
    const struct text row[] = {text_of(publisher), event->id,
                               event->type,        event->key,
                               event->payload,     event->metadata};

    (void)oracle_run("INSERT INTO sent VALUES (?, ?, ?, ?, ?, ?)", row,
                     COUNT(row), NULL);
}

/** SQLite's parser is a second opinion, but it does not check UTF-8. */
static void oracle_check_json(const char *place, struct text json)
{
    struct diag diag;

    if (json_check_envelope(json, NULL, &diag) != STATUS_OK ||
        !oracle_run("SELECT 1 WHERE json_valid(?)", &json, 1, NULL))
        fault("%s is not JSON: " TEXT_FORMAT, place, TEXT_ARGS(json));
}

/** Creates the tables and views of rules.sql, and the view `texts` of all text
 * that is stored. */
static void oracle_install(void)
{
    struct db_session *session = sealed.image->session;
    struct buffer sql = BUFFER_EMPTY;
    struct diag diag;

    must(buffer_read_file(&sql, APP_DIR "/rules.sql", 1 << 20, &diag), &diag);
    must(sqlite_statement_script(session, buffer_text(&sql), DB_HOST, &diag),
         &diag);
    buffer_clear(&sql);
    (void)oracle_run("SELECT * FROM texts_definition", NULL, 0, &sql);
    (void)oracle_run(sql.data, NULL, 0, NULL);
    buffer_free(&sql);
}

static void oracle_check(void)
{
    struct sqlite_statement *rows = oracle_begin("SELECT * FROM texts", NULL,
                                                 0);

    /* PostgreSQL would refuse such text. */
    while (oracle_next(rows)) {
        const struct text text = oracle_text(rows, 2);

        if (text.data == NULL)
            continue;
        if (!text_utf8_valid(text) || strlen(text.data) != text.len)
            fault("%s has NUL or invalid UTF-8: %s", oracle_text(rows, 0).data,
                  text.data);
        if (sqlite3_column_int(rows->handle, 1) != 0)
            oracle_check_json(oracle_text(rows, 0).data, text);
    }
    oracle_end(rows);
    rows = oracle_begin("SELECT * FROM faults", NULL, 0);
    if (oracle_next(rows))
        fault("%s: %s", oracle_text(rows, 0).data, oracle_text(rows, 1).data);
    oracle_end(rows);
}

#endif

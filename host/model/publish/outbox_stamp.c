#include "model/publish/outbox_stamp.h"

#include "base/json.h"
#include "base/system.h"
#include "driver/db/db_queue_query.h"
#include "sql_statements.h"

#include <inttypes.h>

#define NODE_KEYS 64
#define RESEND    "resend"

static enum status take_highest(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct hlc *hlc = arg;

    (void)diag;
    if (!db_is_null(row, 0) && db_get_int64(row, 0) > hlc->last)
        hlc->last = db_get_int64(row, 0);
    return STATUS_OK;
}

enum status outbox_stamp_queue(const struct outbox *outbox, struct diag *diag)
{
    return db_queue_query(outbox->db, SQL(HLC_READ), take_highest, outbox->hlc,
                          -1, diag);
}

enum status outbox_stamp_begin(const struct outbox *outbox,
                               const struct outgoing *messages, size_t count,
                               int64_t now_us, struct diag *diag)
{
    struct hlc *hlc = outbox->hlc;
    enum status status = db_flush(outbox->db, NULL, diag);

    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < count; i++)
        if (!hlc_observe(hlc, messages[i].cause_hlc, now_us))
            log_write(outbox->log, LOG_WARN, NULL,
                      "ignored the received HLC stamp %" PRId64
                      ", which is negative or too far ahead; check the "
                      "sender's clock",
                      messages[i].cause_hlc);
    /* advancing the clock wakes the relays, also for resends */
    (void)hlc_next(hlc, now_us);
    return STATUS_OK;
}

enum status outbox_stamp_end(const struct outbox *outbox,
                             const struct outgoing *messages, size_t count,
                             struct arena *arena, struct diag *diag)
{
    struct text *ids = arena_alloc(arena, (count + 1) * sizeof(*ids));
    char text[UUID_TEXT_LEN + 1];
    struct db_value params[2];
    size_t cancelled = 0;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < count; i++) {
        if (!messages[i].compensates)
            continue;
        uuid_format(&messages[i].command_id, text);
        ids[cancelled++] = arena_copy(arena, text_of(text));
    }
    params[0] = db_texts(ids, cancelled);
    if (cancelled > 0)
        status = db_write(outbox->db, SQL(OUTBOX_CANCEL, params[0]), diag);
    if (status != STATUS_OK)
        return status;
    snprintf(text, sizeof(text), "moontide-%d",
             system_process_id() % NODE_KEYS);
    params[0] = db_string(text);
    params[1] = db_integer(outbox->hlc->last);
    return db_write(outbox->db, DB_BIND_N(SQL_HLC_ADVANCE, params, 2), diag);
}

int64_t outbox_stamp_resends(struct text metadata)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value value;
    struct text key;
    int64_t resend = 0;

    if (metadata.len == 0 ||
        memmem(metadata.data, metadata.len, RESEND, strlen(RESEND)) == NULL)
        return 0;
    members = outgoing_members(metadata);
    while (json_members_next(&members, &scratch, &key, &value))
        if (text_equal(key, TEXT_LITERAL(RESEND)) && value.kind == JSON_NUMBER)
            (void)json_decode_int64(value, &resend);
    buffer_free(&scratch);
    return resend > 0 && resend < INT32_MAX ? resend : 0;
}

struct text outbox_stamp_resend(struct text metadata, int64_t resend,
                                struct arena *arena)
{
    struct buffer out = BUFFER_EMPTY, scratch = BUFFER_EMPTY;
    struct json_members members = outgoing_members(metadata);
    struct json_value value;
    struct text key;

    buffer_append_char(&out, '{');
    while (json_members_next(&members, &scratch, &key, &value)) {
        if (text_equal(key, TEXT_LITERAL(RESEND)))
            continue;
        json_write_string(&out, key);
        buffer_printf(&out, ":%.*s,", TEXT_ARGS(value.raw));
    }
    buffer_printf(&out, "\"" RESEND "\":%" PRId64 "}", resend);
    metadata = arena_copy(arena, buffer_text(&out));
    buffer_free(&scratch);
    buffer_free(&out);
    return metadata;
}

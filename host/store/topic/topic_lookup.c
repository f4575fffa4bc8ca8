#include "store/topic/topic_lookup.h"

#include "sql_statements.h"
#include "store/topic/topic_parts.h"

enum status topic_lookup(struct topic *topic, struct db *db,
                         const struct event_filter *filter,
                         const struct uuid *id, struct event_page *page,
                         struct diag *diag)
{
    const enum sql_statement statement = topic->kind->streams
                                             ? SQL_EVENT_POSITION_OF
                                         : topic->kind->shared
                                             ? SQL_READ_MODEL_POSITION_OF
                                             : SQL_CAPTURE_POSITION_OF;
    const struct db_value params[] = {db_uuid(*id),
                                      db_text_value(text_of(topic->label))};
    struct event_range range = {.limit = 1, .byte_limit = 1};
    bool found = false;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && !found && i < topic->ntables;
         i++) {
        struct buffer text = BUFFER_EMPTY;
        struct db_sql sql;

        status = topic_statement(topic, i, statement, &text, &sql, diag);
        if (status == STATUS_OK)
            status = db_query_int64(
                db, DB_BIND_N(&sql, params, topic->kind->shared ? 2 : 1),
                &range.upto, &found, diag);
        buffer_free(&text);
    }
    if (status != STATUS_OK || !found)
        return status;
    range.after = range.upto - 1;
    return event_page_read(topic, db, filter, &range, page, diag);
}

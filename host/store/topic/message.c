#include "store/topic/message.h"

#include "base/json.h"
#include "store/topic/topic_parts.h"

/* Copies `text` to *at and advances *at. If text.data is NULL, the copy's .data
 * is NULL too. */
static struct text put(char **at, struct text text)
{
    struct text copy = {*at, text.len};

    if (text.data == NULL)
        return TEXT_NONE;
    memcpy(*at, text.data, text.len);
    *at += text.len;
    return copy;
}

static struct text text_or_none(struct db_rows *rows, enum page_column column)
{
    return db_is_null(rows, column) ? TEXT_NONE : db_get_text(rows, column);
}

/* The aggregate id equals the key, so both share one copy. */
void message_keep(struct arena *arena, struct message *m)
{
    char *at = arena_alloc(arena, m->aggregate_type.len + m->key.len +
                                      m->type.len + m->payload.len +
                                      m->metadata.len + m->flaw.len + 1);

    m->aggregate_type = put(&at, m->aggregate_type);
    m->key = put(&at, m->key);
    if (m->aggregate_type.data != NULL || m->aggregate_id.data != NULL)
        m->aggregate_id = m->key;
    m->type = put(&at, m->type);
    m->payload = put(&at, m->payload);
    m->metadata = put(&at, m->metadata);
    m->flaw = put(&at, m->flaw);
    m->first = NULL;
    m->previous = NULL;
}

void topic_message_copy(struct arena *arena, struct db_rows *rows,
                        struct message *message)
{
    *message = (struct message){
        .position = db_get_int64(rows, PAGE_POSITION),
        .id = db_get_uuid(rows, PAGE_ID),
        .partition = (int)db_get_int64(rows, PAGE_PARTITION),
        .revision = (int)db_get_int64(rows, PAGE_REVISION),
        .occurred_at = db_get_timestamp(rows, PAGE_OCCURRED_AT),
        .sequence = db_is_null(rows, PAGE_SEQUENCE)
                        ? MESSAGE_NO_SEQUENCE
                        : db_get_int64(rows, PAGE_SEQUENCE),
        .aggregate_type = text_or_none(rows, PAGE_AGGREGATE_TYPE),
        .key = text_or_none(rows, PAGE_KEY),
        .type = db_get_text(rows, PAGE_TYPE),
        .payload = db_get_text(rows, PAGE_PAYLOAD),
        .metadata = text_or_none(rows, PAGE_METADATA),
    };
    message_keep(arena, message);
}

bool message_is_rebuilt(const struct message *message)
{
    struct text value;

    return message->cascade_depth > 0 && message->metadata.data != NULL &&
           json_find_scalar(message->metadata, TEXT_LITERAL("rebuilt"),
                            &value) &&
           text_equal(value, TEXT_LITERAL("true"));
}

#include "driver/db/jdbc/jdbc_wire.h"

#include "driver/db/db.h"

#include <endian.h>

void jdbc_wire_number(struct buffer *out, int64_t number)
{
    uint64_t bytes = htobe64((uint64_t)number);

    buffer_append(out, &bytes, sizeof(bytes));
}

void jdbc_wire_text(struct buffer *out, struct text text)
{
    jdbc_wire_number(out, (int64_t)text.len);
    buffer_append_text(out, text);
}

void jdbc_wire_value(struct buffer *out, const struct db_value *value)
{
    char id[UUID_TEXT_LEN + 1];

    buffer_append_char(out,
                       (char)(value->type == DB_UUID ? DB_TEXT : value->type));
    switch (value->type) {
    case DB_NULL:
        break;
    case DB_INT64:
    case DB_TIMESTAMP:
    case DB_DOUBLE: /* its bits */
        jdbc_wire_number(out, value->as.integer);
        break;
    case DB_BOOL:
        jdbc_wire_number(out, value->as.boolean);
        break;
    case DB_TEXT:
    case DB_BYTES:
    case DB_DECIMAL:
        jdbc_wire_text(out, value->as.text);
        break;
    case DB_UUID:
        uuid_format(&value->as.uuid, id);
        jdbc_wire_text(out, text_of(id));
        break;
    case DB_INT64_ARRAY:
        jdbc_wire_number(out, (int64_t)value->as.integers.count);
        for (size_t i = 0; i < value->as.integers.count; i++)
            jdbc_wire_number(out, value->as.integers.items[i]);
        break;
    case DB_TEXT_ARRAY:
        jdbc_wire_number(out, (int64_t)value->as.texts.count);
        for (size_t i = 0; i < value->as.texts.count; i++)
            jdbc_wire_text(out, value->as.texts.items[i]);
        break;
    }
}

static void skip(struct text *rest, size_t len)
{
    rest->data += len;
    rest->len -= len;
}

bool jdbc_wire_take(struct text *rest, struct db_value *value)
{
    uint64_t number;

    if (rest->len == 0 || (unsigned char)rest->data[0] > DB_TIMESTAMP)
        return false;
    value->type = (enum db_type)rest->data[0];
    skip(rest, 1);
    if (value->type == DB_NULL)
        return true;
    if (rest->len < sizeof(number))
        return false;
    memcpy(&number, rest->data, sizeof(number));
    skip(rest, sizeof(number));
    number = be64toh(number);
    if (value->type == DB_BOOL) {
        value->as.boolean = number != 0;
    } else if (value->type < DB_TEXT || value->type == DB_TIMESTAMP) {
        value->as.integer = (int64_t)number;
    } else {
        if (number > rest->len)
            return false;
        value->as.text = (struct text){rest->data, number};
        skip(rest, number);
    }
    return true;
}

/* In the order of Failure.Kind in the bridge. */
static const struct {
    enum status status;
    bool malformed, denied, lock_timeout;
} KINDS[] = {
    {.status = STATUS_PERMANENT},
    {.status = STATUS_PERMANENT, .malformed = true},
    {.status = STATUS_PERMANENT, .denied = true},
    {.status = STATUS_UNIQUE},
    {.status = STATUS_CONFLICT},
    {.status = STATUS_CONFLICT, .lock_timeout = true},
    {.status = STATUS_FAILED},
    {.status = STATUS_LOST},
    {.status = STATUS_UNAVAILABLE},
    {.status = STATUS_CONFIG},
};

static bool take_typed(struct text *rest, enum db_type type,
                       struct db_value *value)
{
    return jdbc_wire_take(rest, value) && value->type == type;
}

enum status jdbc_wire_failure(struct text frame, size_t *command,
                              struct diag *diag)
{
    struct db_value index, kind, message, name;
    size_t at;

    if (!take_typed(&frame, DB_INT64, &index) ||
        !take_typed(&frame, DB_INT64, &kind) ||
        !take_typed(&frame, DB_TEXT, &message) ||
        !take_typed(&frame, DB_TEXT, &name) ||
        (uint64_t)kind.as.integer >= sizeof(KINDS) / sizeof(*KINDS))
        return diag_set(diag, STATUS_LOST,
                        "the JDBC bridge sent an invalid answer");
    at = (size_t)kind.as.integer;
    *command = (size_t)index.as.integer;
    (void)diag_set(diag, KINDS[at].status, TEXT_FORMAT,
                   TEXT_ARGS(message.as.text));
    if (diag != NULL) {
        diag->malformed = KINDS[at].malformed;
        diag->denied = KINDS[at].denied;
        text_clean(KINDS[at].lock_timeout ? TEXT_LITERAL(DB_LOCK_TIMEOUT)
                                          : name.as.text,
                   diag->constraint, sizeof(diag->constraint));
    }
    return KINDS[at].status;
}

#include "model/cause.h"

#define WIDE_AT  6
#define TAIL_AT  9
#define CHECK_AT 13

static struct uuid with_tail(struct uuid id, const struct uuid *from, size_t at)
{
    memcpy(id.bytes + at, from->bytes + at, sizeof(id.bytes) - at);
    return id;
}

struct uuid cause_stamp(struct uuid row, const struct uuid *cause)
{
    return with_tail(row, cause, TAIL_AT);
}

struct uuid cause_of_stamp(const struct uuid *row)
{
    return with_tail((struct uuid){{0}}, row, TAIL_AT);
}

uint32_t cause_bits(const struct uuid *cause)
{
    const uint8_t *b = cause->bytes;

    return (uint32_t)b[0] << 24 | (uint32_t)b[1] << 16 | (uint32_t)b[2] << 8 |
           b[3];
}

static struct uuid digest_of(const struct uuid *row, const struct uuid *context)
{
    return uuid_v5(context, (struct text){(const char *)row->bytes + TAIL_AT,
                                          CHECK_AT - TAIL_AT});
}

struct uuid cause_mark(struct uuid row, const struct uuid *context,
                       uint32_t bits)
{
    struct uuid digest;

    for (size_t i = CHECK_AT; i-- > TAIL_AT; bits >>= 8)
        row.bytes[i] = (uint8_t)bits;
    digest = digest_of(&row, context);
    return with_tail(row, &digest, CHECK_AT);
}

bool cause_is_marked(const struct uuid *row, const struct uuid *context)
{
    const struct uuid digest = digest_of(row, context);

    return memcmp(row->bytes + CHECK_AT, digest.bytes + CHECK_AT,
                  sizeof(row->bytes) - CHECK_AT) == 0;
}

bool cause_of_mark(const struct uuid *row, const struct uuid *context,
                   const struct uuid *installation, struct uuid *id)
{
    const struct uuid digest = digest_of(row, context);

    if (!cause_is_marked(row, context))
        return false;
    *id = uuid_v5(installation, uuid_bytes(&digest));
    return true;
}

struct uuid cause_widen(struct uuid row, const struct uuid *cause)
{
    row = with_tail(row, cause, WIDE_AT);
    row.bytes[WIDE_AT] = (uint8_t)((row.bytes[WIDE_AT] & 0x0f) | 0x80);
    return row;
}

bool cause_of_wide(const struct uuid *row, const struct uuid *context,
                   struct uuid *id)
{
    const struct uuid bits = with_tail((struct uuid){{0}}, row, WIDE_AT);

    if (row->bytes[WIDE_AT] >> 4 != 8)
        return false;
    *id = uuid_v5(context, uuid_bytes(&bits));
    return true;
}

static uint64_t with_check(uint64_t bits)
{
    return bits << 8 | ((bits + 1) * UINT64_C(0x9e3779b97f4a7c15)) >> 56;
}

static uint64_t tail_of(const struct uuid *id)
{
    uint64_t tail = 0;

    for (size_t i = TAIL_AT; i < sizeof(id->bytes); i++)
        tail = tail << 8 | id->bytes[i];
    return tail;
}

uint64_t cause_event_tail(const struct uuid *cause, int64_t number)
{
    return with_check((tail_of(cause) + (uint64_t)number) &
                      ((UINT64_C(1) << 48) - 1));
}

struct uuid cause_of_event(const struct uuid *event)
{
    const uint64_t tail = tail_of(event);

    /* Ids that were written by hand end in a small number. */
    return event->bytes[6] >> 4 == 7 && tail >> 32 != 0 &&
                   tail == with_check(tail >> 8)
               ? cause_of_stamp(event)
               : *event;
}

bool cause_is_recent_event(const struct uuid *event, int64_t since_us)
{
    const struct uuid cause = cause_of_event(event);
    const bool counts_high = (event->bytes[6] & 0x0c) == 0x0c; /* base/uuid.c */
    int64_t ms = 0;

    for (size_t i = 0; i < WIDE_AT; i++)
        ms = ms << 8 | event->bytes[i];
    return !uuid_equal(&cause, event) && counts_high && ms >= since_us / 1000;
}

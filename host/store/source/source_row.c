#include "store/source/source_row.h"

#include "base/clock.h"
#include "base/hash.h"
#include "base/json.h"
#include "base/memory.h"
#include "store/source/source_reader.h"

#include <stdio.h>

#define TIME_TEXT_MAX 48

/* Numeric times below these limits are seconds or milliseconds since 1970. Both
 * limits are in the year 5138. */
#define SECONDS_MAX      INT64_C(100000000000)
#define MILLISECONDS_MAX (SECONDS_MAX * 1000)

/* The namespace of derived ids. Changing it would change stored ids. */
static const struct uuid id_space = {{0x6d, 0x74, 0x5f, 0x73, 0x6f, 0x75, 0x42,
                                      0x63, 0xa5, 0x1d, 0x0b, 0x7e, 0x93, 0x24,
                                      0xc8, 0x51}};

static bool is_true(struct text cell)
{
    return cell.len > 0 && cell.data[0] != '\0' &&
           strchr("1tTyY", cell.data[0]) != NULL;
}

bool source_row_is_event(const struct source_declaration *d,
                         const struct source_row *row)
{
    const char *kind = d->text[SOURCE_EVENT_KIND];
    const char *tombstone = d->text[SOURCE_TOMBSTONE];

    if (kind != NULL && row->cells[SOURCE_KIND].data != NULL &&
        !text_equal(row->cells[SOURCE_KIND], text_of(kind)))
        return false;
    if (tombstone != NULL &&
        text_equal(row->cells[SOURCE_TYPE], text_of(tombstone)))
        return false;
    return !is_true(row->cells[SOURCE_ARCHIVED]) &&
           !is_true(row->cells[SOURCE_SKIPPED]);
}

/* Records a flaw in the message, unless the message already has one. */
static void add_flaw(struct message *m, struct arena *arena, const char *what,
                     const char *problem)
{
    struct buffer text = BUFFER_EMPTY;

    if (m->flaw.data != NULL)
        return;
    buffer_printf(&text, "the row's %s %s", what, problem);
    m->flaw = arena_copy(arena, buffer_text(&text));
    buffer_free(&text);
}

/* Returns why the text cannot be a key or type, or NULL. */
static const char *name_problem(struct text name)
{
    if (name.data == NULL)
        return "is NULL";
    if (name.len == 0)
        return "is empty";
    if (!text_utf8_valid(name) || memchr(name.data, '\0', name.len) != NULL)
        return "is not valid text";
    if (name.len > MESSAGE_KEY_MAX && text_utf8_length(name) > MESSAGE_KEY_MAX)
        return "has more than 255 characters";
    return NULL;
}

/* A stream id is unique only within its tenant. */
static struct text key_of(const struct source_declaration *d,
                          const struct source_row *row, struct arena *arena)
{
    struct text key = row->cells[SOURCE_KEY];
    struct text tenant = row->cells[SOURCE_TENANT];
    char *joined;

    if (key.len == 0 || tenant.len == 0 ||
        text_equal(tenant, text_of(d->text[SOURCE_DEFAULT_TENANT])))
        return key;
    joined = arena_alloc(arena, tenant.len + 1 + key.len);
    memcpy(joined, tenant.data, tenant.len);
    joined[tenant.len] = '/';
    memcpy(joined + tenant.len + 1, key.data, key.len);
    return (struct text){joined, tenant.len + 1 + key.len};
}

/* A derived id includes the row's own id and key, because a restored source
 * uses a position again for another event. */
static struct uuid id_of(const struct source_declaration *d,
                         const struct source_row *row)
{
    struct text given = row->cells[SOURCE_ID];
    struct buffer name = BUFFER_EMPTY;
    struct uuid id;

    if (uuid_parse(given, &id))
        return id;
    buffer_printf(&name, "%s\n%lld\n", d->text[SOURCE_NAME],
                  (long long)row->position);
    buffer_append_text(&name, given.data != NULL ? given
                                                 : row->cells[SOURCE_SEQUENCE]);
    buffer_append_char(&name, '\n');
    buffer_append_text(&name, row->cells[SOURCE_KEY]);
    id = uuid_v5(&id_space, buffer_text(&name));
    buffer_free(&name);
    return id;
}

/* Parses a number since 1970, which may have a fraction. */
static bool parse_epoch(struct text cell, int64_t *time_us)
{
    const char *point = memchr(cell.data, '.', cell.len);
    const size_t whole = point != NULL ? (size_t)(point - cell.data) : cell.len;
    int64_t number, unit, nanos = 0;

    if (!source_reader_integer((struct text){cell.data, whole}, &number) ||
        cell.data[0] == '-' || number >= CLOCK_MAX)
        return false;
    unit = number < SECONDS_MAX        ? CLOCK_SECOND
           : number < MILLISECONDS_MAX ? 1000
                                       : 1;
    for (int64_t place = unit * 100, i = (int64_t)whole + 1;
         i < (int64_t)cell.len; i++, place /= 10) {
        if (cell.data[i] < '0' || cell.data[i] > '9')
            return false;
        nanos += place * (cell.data[i] - '0');
    }
    *time_us = number * unit + (nanos + 500) / 1000;
    return true;
}

/* A time without an offset is in UTC. */
static bool parse_time(struct text cell, int64_t *time_us)
{
    char text[TIME_TEXT_MAX + 1];

    if (parse_epoch(cell, time_us))
        return true;
    if (clock_parse(cell, time_us, NULL) == STATUS_OK)
        return true;
    if (cell.len > TIME_TEXT_MAX)
        return false;
    memcpy(text, cell.data, cell.len);
    text[cell.len] = 'Z';
    return clock_parse((struct text){text, cell.len + 1}, time_us, NULL) ==
           STATUS_OK;
}

/* Some stores allow any text as a revision, such as "2.0". */
static int revision_of(struct text cell)
{
    int64_t number = 0;
    size_t digits = 0;

    while (digits < cell.len && cell.data[digits] >= '0' &&
           cell.data[digits] <= '9')
        digits++;
    (void)source_reader_integer((struct text){cell.data, digits}, &number);
    return number <= INT32_MAX ? (int)number : INT32_MAX;
}

/* Replaces invalid JSON by a JSON string, so that tools can show it. */
static void check_json(struct message *m, struct text *json, const char *what,
                       struct arena *arena)
{
    struct buffer text = BUFFER_EMPTY;
    struct diag why;
    char *clean;

    if (json_check(*json, NULL, &why) == STATUS_OK)
        return;
    buffer_printf(&text, "is not JSON (%s)", why.message);
    add_flaw(m, arena, what, text.data);
    clean = mem_alloc(json->len + 1);
    text_clean(*json, clean, json->len + 1);
    buffer_clear(&text);
    json_write_string(&text, text_of(clean));
    *json = arena_copy(arena, buffer_text(&text));
    buffer_free(&text);
    mem_free(clean);
}

static void take_documents(const struct source_declaration *d,
                           const struct source_row *row, struct arena *arena,
                           struct message *m)
{
    m->payload = row->cells[SOURCE_PAYLOAD];
    if (m->payload.data == NULL)
        m->payload = text_of(d->text[SOURCE_NULL_PAYLOAD]);
    if (m->payload.data == NULL) {
        add_flaw(m, arena, "payload", "is NULL");
        m->payload = TEXT_LITERAL("null");
    } else if (!row->payload_checked) {
        check_json(m, &m->payload, "payload", arena);
    }
    if (row->cells[SOURCE_METADATA].len > 0)
        m->metadata = row->cells[SOURCE_METADATA];
    if (m->metadata.data != NULL && !row->metadata_checked)
        check_json(m, &m->metadata, "metadata", arena);
}

static void take_stream(const struct source_declaration *d,
                        const struct source_row *row, struct message *m)
{
    const char *separator = d->text[SOURCE_CATEGORY_END];
    struct text type = row->cells[SOURCE_AGGREGATE_TYPE];
    int64_t sequence;

    if (type.data == NULL && separator != NULL) {
        const char *end = memchr(m->key.data, separator[0], m->key.len);

        type = m->key;
        type.len = end != NULL ? (size_t)(end - type.data) : type.len;
    }
    if (name_problem(type) == NULL)
        m->aggregate_type = type;
    if (source_reader_integer(row->cells[SOURCE_SEQUENCE], &sequence) &&
        sequence >= d->first_sequence)
        m->sequence = sequence - d->first_sequence;
    if (m->aggregate_type.data != NULL || m->sequence != MESSAGE_NO_SEQUENCE)
        m->aggregate_id = m->key;
}

void source_row_message(const struct source_declaration *d,
                        const struct source_row *row, int partitions,
                        struct arena *arena, struct message *m)
{
    struct text time = row->cells[SOURCE_OCCURRED_AT];
    const char *problem;
    char id[UUID_TEXT_LEN + 1];

    *m = (struct message){
        .position = row->position,
        .id = id_of(d, row),
        .key = key_of(d, row, arena),
        .type = row->cells[SOURCE_TYPE],
        .revision = revision_of(row->cells[SOURCE_REVISION]),
        .sequence = MESSAGE_NO_SEQUENCE,
        .flaw = text_of(row->error),
    };
    problem = m->key.data == NULL && d->optional_key ? NULL
                                                     : name_problem(m->key);
    if (problem != NULL)
        add_flaw(m, arena, "key", problem);
    problem = name_problem(m->type);
    if (problem != NULL) {
        add_flaw(m, arena, "type", problem);
        m->type = MESSAGE_UNKNOWN_TYPE;
    }
    /* If `map` failed, the type is unknown, because `map` might have changed
     * it. */
    if (row->error != NULL)
        m->type = MESSAGE_UNKNOWN_TYPE;
    /* Without a key, the message reaches every consumer and partition. */
    if (m->flaw.data != NULL)
        m->key = TEXT_NONE;
    if (m->key.data != NULL) {
        take_stream(d, row, m);
        m->partition = hash_partition(m->key, partitions);
    } else {
        uuid_format(&m->id, id);
        m->partition = hash_partition(text_of(id), partitions);
    }
    take_documents(d, row, arena, m);
    if (time.len > 0 && !parse_time(time, &m->occurred_at))
        add_flaw(m, arena, "occurred_at", "is not a time");
    if (m->flaw.data == NULL)
        m->flaw = text_of(row->disorder);
}

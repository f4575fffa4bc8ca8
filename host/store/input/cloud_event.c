#include "store/input/cloud_event.h"

#include "base/json.h"
#include "base/json_member.h"

#include <sodium.h>

enum attribute {
    /* required attributes */
    CE_SPECVERSION,
    CE_TYPE,
    CE_ID,
    CE_SOURCE,
    /* optional attributes */
    CE_SUBJECT,
    CE_PARTITIONKEY,
    CE_CONTENT_TYPE,
    CE_AGGREGATE_TYPE,
    CE_TIME,
    CE_REVISION,
    CE_DATA,
    CE_DATA_BASE64,
    CE_EXTENSION
};

static const struct {
    const char *name;
    bool in_metadata;
} attributes[] = {
    [CE_SPECVERSION] = {"specversion", false},
    [CE_TYPE] = {"type", false},
    [CE_ID] = {"id", true},
    [CE_SOURCE] = {"source", true},
    [CE_SUBJECT] = {"subject", true},
    [CE_PARTITIONKEY] = {"partitionkey", true},
    [CE_CONTENT_TYPE] = {"datacontenttype", true},
    [CE_AGGREGATE_TYPE] = {"aggregatetype", true},
    [CE_TIME] = {"time", false},
    [CE_REVISION] = {"revision", false},
    [CE_DATA] = {"data", false},
    [CE_DATA_BASE64] = {"data_base64", false},
    [CE_EXTENSION] = {NULL, true},
};

struct envelope {
    struct text json[CE_EXTENSION]; /* .data is NULL if absent or null */
    struct buffer record;           /* the event as an event record */
    struct arena *arena;
    struct buffer *scratch;
};

bool cloud_event_detect(struct text json, struct buffer *scratch)
{
    struct json_value object = json_first(json), value;
    struct json_members members = json_members_of(object);
    struct text key;

    while (object.kind == JSON_OBJECT &&
           json_members_next(&members, scratch, &key, &value))
        if (text_equal(key, TEXT_LITERAL("specversion")))
            return true;
    return false;
}

/* Returns a string or number attribute as NUL-terminated text, or "" for any
 * other value. */
static struct text text_value(struct envelope *e, enum attribute attribute)
{
    struct json_value value = json_first(e->json[attribute]);

    buffer_clear(e->scratch);
    if (value.kind == JSON_STRING)
        json_decode_string(value, e->scratch);
    else if (value.kind == JSON_NUMBER)
        buffer_append_text(e->scratch, value.raw);
    return arena_copy(e->arena, buffer_text(e->scratch));
}

/* Reads the attributes, and writes the metadata as the first member of the
 * record. */
static enum status read_attributes(struct envelope *e, struct text json,
                                   struct diag *diag)
{
    struct json_members members = json_members_of(json_first(json));
    struct json_value value;
    struct text key;

    while (json_members_next(&members, e->scratch, &key, &value)) {
        int a = 0;

        while (a < CE_EXTENSION &&
               !text_equal(key, text_of(attributes[a].name)))
            a++;
        if (value.kind == JSON_NULL)
            continue;
        if (a < CE_EXTENSION && e->json[a].data != NULL)
            return diag_set(diag, STATUS_INVALID, "\"%s\" appears twice",
                            attributes[a].name);
        if (a < CE_EXTENSION)
            e->json[a] = value.raw;
        if (!attributes[a].in_metadata)
            continue;
        buffer_append_string(&e->record,
                             e->record.len == 0 ? "{\"metadata\":{" : ",");
        json_write_string(&e->record, key);
        buffer_append_char(&e->record, ':');
        buffer_append_text(&e->record, value.raw);
    }
    buffer_append_char(&e->record, '}');
    for (int a = 0; a <= CE_SOURCE; a++)
        if (text_value(e, (enum attribute)a).len == 0)
            return diag_set(diag, STATUS_INVALID,
                            "\"%s\" is required and must be a non-empty string",
                            attributes[a].name);
    if (strncmp(text_value(e, CE_SPECVERSION).data, "1.", 2) != 0)
        return diag_set(diag, STATUS_INVALID,
                        "specversion %.*s is not supported; expected \"1.0\"",
                        TEXT_ARGS(e->json[CE_SPECVERSION]));
    return STATUS_OK;
}

/* Payloads are JSON, so other binary data stays a base64 string. */
static enum status decode_data(struct envelope *e, struct diag *diag)
{
    struct text encoded = text_value(e, CE_DATA_BASE64);
    char *bytes = arena_alloc(e->arena, encoded.len + 1);
    struct text data = {bytes, 0};

    if (e->json[CE_DATA].data != NULL)
        return diag_set(diag, STATUS_INVALID,
                        "only one of \"data\" and \"data_base64\" is allowed");
    if (e->json[CE_DATA_BASE64].data[0] != '"' ||
        sodium_base642bin((unsigned char *)bytes, encoded.len + 1, encoded.data,
                          encoded.len, "\r\n", &data.len, NULL,
                          sodium_base64_VARIANT_ORIGINAL) != 0)
        return diag_set(diag, STATUS_INVALID, "\"data_base64\" is not base64");
    if (strcasestr(text_value(e, CE_CONTENT_TYPE).data, "json") == NULL)
        data = e->json[CE_DATA_BASE64];
    else if (json_check(data, NULL, diag) != STATUS_OK)
        return diag_wrap(diag, "\"data_base64\" does not contain JSON");
    e->json[CE_DATA] = data;
    return STATUS_OK;
}

static struct text either(struct text first, struct text second)
{
    return first.data != NULL ? first : second;
}

static void write_fields(struct envelope *e, enum input_kind kind)
{
    struct text revision = text_value(e, CE_REVISION);
    const struct text *json = e->json;
    struct buffer *out = &e->record;
    bool first = false;

    if (kind == INPUT_EMIT) {
        json_member_raw(out, &first, "key",
                        either(json[CE_PARTITIONKEY], json[CE_SUBJECT]));
    } else {
        json_member_raw(out, &first, "aggregate_type",
                        either(json[CE_AGGREGATE_TYPE], json[CE_SOURCE]));
        json_member_raw(out, &first, "aggregate_id",
                        either(json[CE_SUBJECT],
                               either(json[CE_PARTITIONKEY], json[CE_SOURCE])));
    }
    json_member_raw(out, &first, "type", json[CE_TYPE]);
    json_member_raw(out, &first, "occurred_at", json[CE_TIME]);
    json_member_raw(out, &first, "payload",
                    either(json[CE_DATA], TEXT_LITERAL("{}")));
    /* The revision may be a string, because extensions sent in headers are
     * strings. */
    if (json[CE_REVISION].data != NULL)
        json_member_document(out, &first, "revision", revision);
    buffer_append_char(out, '}');
}

enum status cloud_event_read(enum input_kind kind, struct text json,
                             struct arena *arena, struct buffer *scratch,
                             struct append_event *event, struct diag *diag)
{
    struct envelope e = {.arena = arena, .scratch = scratch};
    enum status status = read_attributes(&e, json, diag);

    if (status == STATUS_OK && e.json[CE_DATA_BASE64].data != NULL)
        status = decode_data(&e, diag);
    if (status == STATUS_OK) {
        write_fields(&e, kind);
        status = event_record_read(kind, buffer_text(&e.record), arena, scratch,
                                   event, diag);
    }
    if (status == STATUS_OK) /* extensions are now nested one level deeper */
        status = json_check(event->metadata, NULL, diag);
    buffer_free(&e.record);
    if (status != STATUS_OK)
        return diag_wrap(diag, "CloudEvent");
    event->id = event_record_id(text_value(&e, CE_SOURCE),
                                text_value(&e, CE_ID));
    event->has_id = true;
    return STATUS_OK;
}

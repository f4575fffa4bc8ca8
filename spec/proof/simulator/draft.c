#include "draft.h"

#include "awkward.h"
#include "base/json.h"
#include "chance.h"
#include "observer.h"
#include "spelling.h"

/* Only limits.payload restricts a name or value. This exceeds every column. */
#define MEMBER_CHARS 300

static void add_name(struct buffer *object, struct text name)
{
    buffer_append_char(object, object->len == 0 ? '{' : ',');
    json_write_string(object, name);
    buffer_append_char(object, ':');
}

void draft_add_text(struct buffer *object, const char *name, struct text text)
{
    add_name(object, text_of(name));
    json_write_string(object, text);
}

void draft_add_number(struct buffer *object, const char *name, int number)
{
    add_name(object, text_of(name));
    buffer_printf(object, "%d", number);
}

/* NOLINTNEXTLINE(misc-no-recursion): few values are nested */
static void add_value(struct buffer *out)
{
    static const char *const others[] = {
        "0",    "-0",    "-1",   "1200", "0.1", "-273.15",
        "1e21", "25e-9", "null", "[]",   "{}",  "9007199254740993"};
    const int kind = chance_text_below(8);

    if (kind == 0) {
        buffer_append_char(out, '{');
        json_write_string(out, awkward_text(MEMBER_CHARS, 0));
        buffer_append_string(out, ":[");
        add_value(out);
        buffer_append_string(out, ",true]}");
    } else if (kind < 3) {
        buffer_append_string(
            out, others[chance_text_below(sizeof(others) / sizeof(*others))]);
    } else {
        json_write_string(out, awkward_text(MEMBER_CHARS, 0));
    }
}

void draft_add_awkward(struct buffer *object)
{
    struct text former = TEXT_NONE;

    for (int left = chance_text_below(3); left > 0; left--) {
        const struct text name = awkward_text(MEMBER_CHARS, 0);

        /* The order of the members would decide between two of one name. */
        if (former.data != NULL && text_equal(name, former))
            return;
        add_name(object, former = name);
        add_value(object);
    }
}

struct draft draft_begin(int n, const char *type, const char *key)
{
    struct draft draft = {.n = n, .type = type, .key = key};

    draft_add_number(&draft.payload, "n", n);
    return draft;
}

static void respell(struct buffer *object, struct buffer *plain)
{
    struct buffer varied = BUFFER_EMPTY;

    if (object->len == 0)
        return;
    buffer_append_char(object, '}');
    spelling_plain(buffer_text(object), plain);
    spelling_vary(buffer_text(object), &varied);
    buffer_free(object);
    *object = varied;
}

void draft_finish(struct draft *draft)
{
    struct buffer payload = BUFFER_EMPTY, metadata = BUFFER_EMPTY;

    respell(&draft->payload, &payload);
    respell(&draft->metadata, &metadata);
    observer_record("INSERT INTO sent VALUES (%d, %Q, %Q, %Q, %Q, %Q, %Q)",
                    draft->n, draft->type, draft->key, draft->payload.data,
                    draft->metadata.data, payload.data, metadata.data);
    buffer_free(&metadata);
    buffer_free(&payload);
}

static struct text metadata_of(const struct draft *draft)
{
    return (struct text){draft->metadata.data, draft->metadata.len};
}

struct append_event draft_event_of(const struct draft *draft,
                                   const char *aggregate)
{
    return (struct append_event){
        .aggregate_type = text_of(aggregate),
        .aggregate_id = text_of(draft->key),
        .type = text_of(draft->type),
        .payload = buffer_text(&draft->payload),
        .metadata = metadata_of(draft),
    };
}

struct aggregate_command draft_command_of(const struct draft *draft,
                                          const char *aggregate)
{
    return (struct aggregate_command){
        .aggregate = text_of(aggregate),
        .id = text_of(draft->key),
        .name = text_of(draft->type),
        .args = buffer_text(&draft->payload),
        .metadata = metadata_of(draft),
    };
}

/*
 * Any JSON as the payload of a typed event. The canonical form of an accepted
 * payload is valid JSON, and is its own canonical form.
 */
#include "base/json.h"
#include "model/typed/typed_codec.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const struct declaration_field scalars[] = {
    {.name = "b", .type = FIELD_BYTES, .optional = true},
    {.name = "d", .type = FIELD_DOUBLE, .optional = true},
    {.name = "i", .type = FIELD_INTEGER, .optional = true},
    {.name = "m",
     .type = FIELD_DECIMAL,
     .precision = 6,
     .scale = 2,
     .optional = true},
    {.name = "s", .type = FIELD_TIMESTAMP, .optional = true},
    {.name = "t", .type = FIELD_TIME, .optional = true},
};
static const struct declaration_field record = {
    .name = "", .type = FIELD_RECORD, .inner = scalars, .ninner = 6};
static const struct declaration_field set = {.name = "",
                                             .type = FIELD_SET,
                                             .optional = true,
                                             .inner = &record,
                                             .ninner = 1};
static const struct declaration_field list = {
    .name = "a", .type = FIELD_LIST, .inner = &set, .ninner = 1};

static bool convert(struct text json, bool strict, struct arena *arena,
                    struct text *out)
{
    struct event_type type = {.name = "e", .fields = &list, .nfields = 1};
    struct typed_rows *rows;
    struct diag diag;

    if (typed_layout_build(&type, NULL, arena, &diag) != STATUS_OK)
        abort();
    rows = typed_rows_new(type.layout, arena);
    return json_check(json, NULL, &diag) == STATUS_OK &&
           typed_encode(type.layout, json, strict, arena, rows, &diag) ==
               STATUS_OK &&
           typed_decode(type.layout, rows, arena, out, &diag) == STATUS_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct arena arena = ARENA_EMPTY;
    struct text once, twice;

    for (int strict = 0; strict <= 1; strict++)
        if (convert((struct text){(const char *)data, size}, strict, &arena,
                    &once) &&
            !(convert(once, strict, &arena, &twice) && text_equal(once, twice)))
            abort();
    arena_free(&arena);
    return 0;
}

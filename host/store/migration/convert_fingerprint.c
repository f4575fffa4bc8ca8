/*
 * CONSUMERS.declaration_fingerprint held this text for a projection:
 *
 *   SOURCES,KEY,SHAPE,CODE;SOURCES,KEY,SHAPE,CODE
 *
 * The optional second half had the former digests. Its last part could be the
 * note "+SUM" instead, and "-" stood for a missing part. For a saga, the column
 * held the table of its instances, and perhaps a remark after a space.
 */
#include "store/migration/conversions.h"
#include "store/schema/names.h"

#include <stdlib.h>
#include <string.h>

enum { PARTS = 4, DIGESTS = 2 * PARTS, PART_MAX = 31 };

/* Returns the number of parts, which is 0 for a text of another origin. */
static size_t split(const char *text, struct text parts[DIGESTS])
{
    for (size_t count = 1; count <= DIGESTS; count++) {
        const size_t len = strcspn(text, ",;");

        if (len == 0 || len > PART_MAX)
            return 0;
        parts[count - 1] = (struct text){text, len};
        if (text[len] == '\0')
            return count % PARTS == 0 ? count : 0;
        if (text[len] != (count == PARTS ? ';' : ','))
            return 0;
        text += len + 1;
    }
    return 0;
}

static void convert_projection(struct migration_page *page, struct db_value id,
                               const char *text)
{
    struct db_value values[DIGESTS + 2] = {id};
    struct text parts[DIGESTS];
    const size_t count = split(text, parts);

    for (size_t i = 0; i <= DIGESTS; i++)
        values[1 + i] = db_null();
    /* No declaration matches this digest, so the projection still halts. */
    for (size_t i = 0; i < PARTS; i++)
        values[1 + i] = count > 0 ? db_text_value(parts[i])
                                  : db_string("unknown");
    for (size_t i = PARTS; i < count; i++)
        if (i == DIGESTS - 1 && parts[i].data[0] == '+')
            values[1 + DIGESTS] = db_integer(
                strtoll(parts[i].data + 1, NULL, 10));
        else if (!text_equal(parts[i], TEXT_LITERAL("-")))
            values[1 + i] = db_text_value(parts[i]);
    migration_write(page, "projection", values, DIGESTS + 2);
}

enum status convert_fingerprint(struct migration_page *page,
                                struct db_rows *row, struct diag *diag)
{
    const struct db_value id = db_uuid(db_get_uuid(row, 0));
    const bool is_saga = text_equal(db_get_text(row, 1), TEXT_LITERAL("saga"));
    const char *text = arena_string(migration_arena(page), db_get_text(row, 2));
    const struct text table = {text, strcspn(text, " ")};

    (void)diag;
    if (!is_saga)
        convert_projection(page, id, text);
    else if (table.len <= TABLE_NAME_MAX)
        migration_write(page, "saga",
                        (struct db_value[]){id, db_text_value(table)}, 2);
    return STATUS_OK;
}

#include "feature/erasure/events/erasure_recall.h"

#include "base/digest.h"
#include "feature/erasure/copies/erasure_tables.h"

#include <stdlib.h>

#define DIGEST_CHARS 6

struct recall {
    struct erasure_work *work;
    struct map rows; /* their ids, and the digests of their keys */
    struct map values;
    size_t *lengths, nlengths;
};

static struct text digest_of(const struct erasure_work *work, struct text value,
                             char out[DIGEST_LEN + 1])
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, uuid_bytes(&work->subject->id));
    digest_text(&digest, value);
    digest_end(&digest, out);
    return (struct text){out, DIGEST_CHARS};
}

/* Takes the last word from the line. */
static struct text last_word(struct text *line)
{
    const char *space = memrchr(line->data, ' ', line->len);
    const char *start = space != NULL ? space + 1 : line->data;
    const struct text word = {start, (size_t)(text_end(*line) - start)};

    line->len = space != NULL ? (size_t)(space - line->data) : 0;
    return word;
}

static void take_line(struct recall *r, struct text line)
{
    const struct text digest = last_word(&line), number = last_word(&line);
    const struct text row = last_word(&line);
    const size_t len = strtoul(number.data, NULL, 10);
    size_t at = 0;
    bool added;

    if (digest.len != DIGEST_CHARS || len == 0 || line.len == 0 ||
        (row.len != DIGEST_CHARS && row.len != UUID_TEXT_LEN))
        return;
    (void)map_put(&r->rows, row, 0, &added);
    (void)map_put(&r->values, digest, 0, &added);
    while (at < r->nlengths && r->lengths[at] != len)
        at++;
    if (at < r->nlengths)
        return;
    r->lengths = arena_grow(&r->work->arena, r->lengths, at, sizeof(len));
    r->lengths[r->nlengths++] = len;
}

static void find_values(const struct recall *r, struct text text)
{
    char digest[DIGEST_LEN + 1];

    for (size_t i = 0; i < r->nlengths; i++)
        for (size_t at = 0; at + r->lengths[i] <= text.len; at++) {
            const struct text value = {text.data + at, r->lengths[i]};

            if (map_get(&r->values, digest_of(r->work, value, digest)) !=
                MAP_ABSENT)
                erased_values_add(r->work->values, value);
        }
}

static enum status take_row(void *arg, const struct erasure_row *row,
                            struct diag *diag)
{
    const struct recall *r = arg;
    char digest[DIGEST_LEN + 1];
    /* These rows were listed by a saga's id, which is not among the cells. */
    bool listed = row->table->layout->table == TABLE_SAGA_ASSOCIATIONS ||
                  row->table->layout->table == TABLE_SAGA_ROUNDS;

    (void)diag;
    for (size_t i = 0; !listed && i < row->table->ncolumns; i++)
        listed = row->cells[i].len > 0 &&
                 row->cells[i].len <= 4 * (size_t)MESSAGE_KEY_MAX &&
                 (map_get(&r->rows, row->cells[i]) != MAP_ABSENT ||
                  map_get(&r->rows, digest_of(r->work, row->cells[i],
                                              digest)) != MAP_ABSENT);
    for (size_t i = 0; listed && i < row->table->ncolumns; i++)
        find_values(r, row->cells[i]);
    return STATUS_OK;
}

enum status erasure_recall_values(struct erasure_work *work, struct diag *diag)
{
    struct recall r = {.work = work};
    struct erasure_tables tables = {.count = 0};
    enum status status = STATUS_OK;

    for (const char *at = work->request.copies.data; at != NULL && *at != '\0';
         at += *at != '\0') {
        take_line(&r, (struct text){at, strcspn(at, "\n")});
        at += strcspn(at, "\n");
    }
    if (r.nlengths > 0)
        status = erasure_tables_list(work, true, &tables, diag);
    for (size_t i = 0; status == STATUS_OK && i < tables.count; i++)
        if (tables.items[i].readable)
            status = erasure_tables_read(work, &tables.items[i], NULL, take_row,
                                         &r, diag);
    map_free(&r.rows);
    map_free(&r.values);
    return status;
}

#include "driver/db/db_sets.h"

#include "base/memory.h"

/* A union has one of few sizes, so that few statements are prepared. */
#define FEW  8
#define MANY 64

static void write_union(struct text select, size_t width, size_t members,
                        struct buffer *out)
{
    for (size_t m = 0; m < members; m++) {
        buffer_append_string(out, m > 0 ? " UNION ALL (" : "(");
        for (size_t i = 0; i < select.len; i++) {
            size_t number = 0;

            buffer_append_char(out, select.data[i]);
            if (select.data[i] != '?')
                continue;
            while (i + 1 < select.len && select.data[i + 1] >= '0' &&
                   select.data[i + 1] <= '9')
                number = 10 * number + (size_t)(select.data[++i] - '0');
            buffer_printf(out, "%zu", m * width + number);
        }
        buffer_append_string(out, "\n)");
    }
}

enum status db_sets_each(struct db *db, const struct db_sql *sql,
                         const struct db_value *params, size_t width,
                         size_t nsets, const struct db_value *nothing,
                         db_row_fn fn, void *arg, struct diag *diag)
{
    const bool remote = (db_abilities(db) & DB_CAN_MANY_HOSTS) != 0;
    struct db_value *all = mem_grow(NULL, MANY * width, sizeof(*all));
    struct buffer text = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    for (size_t at = 0, members; status == STATUS_OK && at < nsets;
         at += members) {
        struct db_sql query = *sql;

        members = !remote || nsets - at == 1 ? 1
                  : nsets - at <= FEW        ? FEW
                                             : MANY;
        for (size_t m = 0; m < members; m++)
            memcpy(all + m * width,
                   at + m < nsets ? params + (at + m) * width : nothing,
                   width * sizeof(*all));
        if (members > 1) {
            buffer_clear(&text);
            write_union(sql->text, width, members, &text);
            query = db_sql_make(buffer_text(&text), DB_HOST);
            query.large = true;
        }
        status = db_rows_each(db, DB_BIND_N(&query, all, members * width), fn,
                              arg, diag);
    }
    buffer_free(&text);
    mem_free(all);
    return status;
}

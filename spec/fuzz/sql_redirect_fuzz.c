/*
 * Any bytes as a tables file and as a statement, in every dialect. A rewritten
 * statement differs from a part of the input only by suffixes.
 */
#include "model/sql/sql_redirect.h"

#include <stdint.h>
#include <stdlib.h>

#define MARK '\1'

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void require(bool condition)
{
    if (!condition)
        abort();
}

static void redirect(struct text sql, struct text ddl, const char *dialect)
{
    struct sql_redirect r;
    struct buffer out = BUFFER_EMPTY;
    struct diag diag;
    size_t kept = 0;
    enum status status;

    sql_redirect_init(&r, dialect, ddl, (const char[]){MARK, '\0'});
    sql_redirect_forbid(&r, TEXT_LITERAL("v"), false);
    sql_redirect_forbid(&r, TEXT_LITERAL("f"), true);
    status = sql_redirect_statement(&r, sql, &out, &diag);
    require(status == STATUS_OK || status == STATUS_INVALID);
    for (size_t i = 0; i < out.len; i++)
        if (out.data[i] != MARK)
            out.data[kept++] = out.data[i];
    if (status == STATUS_OK && memchr(sql.data, MARK, sql.len) == NULL)
        require(memmem(sql.data, sql.len, out.data, kept) != NULL);
    status = sql_redirect_ddl(&r, sql, &out, &diag);
    require(status == STATUS_OK || status == STATUS_INVALID);
    buffer_free(&out);
    sql_redirect_free(&r);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const dialects[] = {"sqlite", "postgres", "mysql"};
    const struct text sql = {(const char *)data, size};

    for (size_t i = 0; i < sizeof(dialects) / sizeof(dialects[0]); i++) {
        redirect(sql, TEXT_LITERAL("CREATE TABLE t (a INT)"), dialects[i]);
        redirect(sql, sql, dialects[i]);
    }
    return 0;
}

#include "engine/partition/instance.h"

#include "base/clock.h"
#include "base/memory.h"
#include "sql_statements.h"
#include "store/schema/schema.h"
#include "store/schema/schema_guard.h"

#include <unistd.h>

void instance_new_id(struct uuid_source *ids, char id[UUID_TEXT_LEN + 1])
{
    struct uuid uuid = uuid_v7(ids, clock_now(NULL));

    uuid_format(&uuid, id);
}

void instance_machine(char name[INSTANCE_MACHINE_SIZE])
{
    char raw[INSTANCE_MACHINE_SIZE] = "";

    (void)gethostname(raw, sizeof(raw) - 1);
    text_clean(text_of(raw), name, INSTANCE_MACHINE_SIZE);
}

enum status instance_write(struct db *db, const char *id, int64_t lives_us,
                           struct diag *diag)
{
    char name[INSTANCE_MACHINE_SIZE];

    instance_machine(name);
    const struct db_value params[] = {
        db_string(id), name[0] != '\0' ? db_string(name) : db_null(),
        db_integer(lives_us), db_integer(SCHEMA_VERSION)};

    return db_write(db, DB_BIND_ALL(SQL_INSTANCE_WRITE, params), diag);
}

static struct text *texts_of(const char *const *ids, size_t count)
{
    struct text *texts = mem_grow(NULL, count + 1, sizeof(*texts));

    for (size_t i = 0; i < count; i++)
        texts[i] = text_of(ids[i]);
    return texts;
}

enum status instance_refresh(struct db *db, const char *const *ids,
                             size_t count, int64_t lives_us, int64_t *refreshed,
                             struct diag *diag)
{
    struct text *texts = texts_of(ids, count);
    enum status status = db_begin(db, diag);

    *refreshed = 0;
    if (status == STATUS_OK) {
        schema_guard(db);
        status = db_execute(
            db,
            SQL(INSTANCE_REFRESH, db_texts(texts, count), db_integer(lives_us)),
            refreshed, diag);
    }
    status = db_end(db, status, diag);
    mem_free(texts);
    return status;
}

enum status instance_end(struct db *db, const char *const *ids, size_t count,
                         struct diag *diag)
{
    static const enum sql_statement statements[] = {
        SQL_INSTANCE_RELEASE, SQL_MEMBER_LEAVE, SQL_INSTANCE_DELETE};
    struct text *texts = texts_of(ids, count);
    const struct db_value param = db_texts(texts, count);
    enum status status = db_begin(db, diag);

    for (size_t i = 0; status == STATUS_OK && i < 3; i++)
        status = db_write(db, DB_BIND(statements[i], param), diag);
    status = db_end(db, status, diag);
    mem_free(texts);
    return status;
}

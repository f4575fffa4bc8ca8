#include "refusal.h"

#include "base/hash.h"
#include "chance.h"
#include "task.h"
#include "trace.h"

/* rules.sql looks for this prefix in the recorded failures. */
#define PREFIX "simulated refusal: "
#define DENIED PREFIX "permission denied"

static struct {
    int64_t until[FAULT_KINDS], end;
    uint64_t denied;      /* identifies the statement */
    struct task *chooser; /* one of its next statements will be denied */
} refusals;

void refusal_start(enum fault fault, int64_t us)
{
    if (fault < FAULT_DENY)
        return;
    refusals.until[fault] = task_now() + us;
    if (refusals.until[fault] > refusals.end)
        refusals.end = refusals.until[fault];
    if (fault == FAULT_DENY)
        refusals.chooser = task_self();
}

int64_t refusal_end(void)
{
    return refusals.end;
}

static bool lasts(enum fault fault)
{
    return task_now() < refusals.until[fault];
}

enum status refusal_of_connection(struct diag *diag)
{
    return lasts(FAULT_READ_ONLY)
               ? diag_set(diag, STATUS_UNAVAILABLE, PREFIX "read-only")
               : STATUS_OK;
}

static enum status refuse(const char *text, bool deniable, bool writes,
                          struct diag *diag)
{
    uint64_t statement;

    if (writes && lasts(FAULT_READ_ONLY))
        return diag_set(diag, STATUS_LOST, PREFIX "read-only");
    if (writes && lasts(FAULT_DISK_FULL))
        return diag_set(diag, STATUS_UNAVAILABLE, PREFIX "the disk is full");
    /* Reading the catalog needs no privilege. */
    if (!deniable || !lasts(FAULT_DENY) || strstr(text, "sqlite_") != NULL ||
        strstr(text, "pragma_") != NULL)
        return STATUS_OK;
    statement = hash_fnv1a64(text_of(text)) + writes;
    /* The chance lets a denial reach the later statements of a queue. */
    if (refusals.chooser == task_self() && chance_one_in(writes ? 2 : 4)) {
        trace_log("DENIAL of %.*s", (int)strcspn(text, "\n"), text);
        refusals.denied = statement;
        refusals.chooser = NULL;
    }
    if (statement != refusals.denied)
        return STATUS_OK;
    trace_count("denied statements");
    (void)diag_set(diag, STATUS_PERMANENT, DENIED);
    diag->denied = true;
    return STATUS_PERMANENT;
}

enum status refusal_of_statement(const struct db_sql *sql, struct diag *diag)
{
    const char *text = sql->text.data;

    return refuse(text, sql->origin == DB_HOST,
                  strncmp(text, "INSERT", 6) == 0 ||
                      strncmp(text, "UPDATE", 6) == 0 ||
                      strncmp(text, "DELETE", 6) == 0,
                  diag);
}

enum status refusal_of_rows(const struct db_table *table, bool writes,
                            struct diag *diag)
{
    return refuse(table->name, table->origin == DB_HOST, writes, diag);
}

bool refusal_explains(const struct diag *diag)
{
    return strstr(diag->message, DENIED) != NULL;
}

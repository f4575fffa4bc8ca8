#include "feature/erasure/status_erasures.h"

#include "app/status/status_word.h"
#include "sql_statements.h"

static enum status note_open(void *self, const struct status_reading *reading,
                             struct diag *diag)
{
    struct application *app = reading->app;
    int64_t count = 0;
    bool found;
    enum status status;

    (void)self;
    status = db_query_int64(app->db, SQL(ERASURE_OPEN_COUNT), &count, &found,
                            diag);
    if (status == STATUS_OK && count > 0)
        status_word_say(reading->report, false, CODE_ERASURE_OPEN,
                        "%lld %s open, so personal data may remain; run "
                        "`moontide forget --resume`",
                        (long long)count,
                        count == 1 ? "erasure is" : "erasures are");
    return status;
}

const struct status_part status_erasures_part = {
    .read[STATUS_TABLES] = note_open,
};

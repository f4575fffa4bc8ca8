#include "app/status/status_keys.h"

#include "app/status/status_word.h"
#include "store/schema/keys.h"
#include "store/schema/table_swap.h"

enum status status_keys_add(struct status_reading *reading, struct diag *diag)
{
    struct application *app = reading->app;
    struct status_report *report = reading->report;
    const struct names *names = &app->settings->names;
    struct keys keys = KEYS_EMPTY;
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = keys_read(app->db, &keys, diag);
    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);
        struct diag missing;
        bool exists = false;

        if (name != NULL &&
            keys_check(&keys, name, like, &missing) != STATUS_OK)
            status = table_swap_exists(app->db, name, &exists, diag);
        if (!exists)
            continue;
        status_word_say(report, true, CODE_MISSING_KEY, "%s", missing.message);
        status_word_classify(report, NULL, 0, NULL);
    }
    db_rollback(app->db);
    keys_free(&keys);
    return status;
}

#include "app/status/status_keys.h"

#include "app/deploy/plan/needed_rights.h"
#include "app/status/status_word.h"
#include "store/schema/keys.h"
#include "store/schema/table_swap.h"

enum status status_keys_add(struct status_reading *reading, struct diag *diag)
{
    struct application *app = reading->app;
    const struct status_request *request = reading->request;
    struct status_report *report = reading->report;
    const struct names *names = &app->settings->names;
    const table_bits needed = KEYS_OF_APPENDS |
                              needed_rights_keys(request->declarations,
                                                 request->ndeclarations);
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
        status_word_say(report, (needed & TABLE_BIT(like)) != 0,
                        CODE_MISSING_KEY, "%s", missing.message);
        if ((needed & TABLE_BIT(like)) != 0)
            status_word_classify(report, NULL, 0, NULL);
    }
    db_rollback(app->db);
    keys_free(&keys);
    return status;
}

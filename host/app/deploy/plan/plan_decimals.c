#include "app/deploy/plan/plan_decimals.h"

#include "store/schema/decimal_columns.h"

enum status plan_decimals(struct plan *plan, struct diag *diag)
{
    /* The current release is not deployed again, so --accept would not help. */
    const bool converts = plan->app->settings->schema_create &&
                          !plan->lineage.is_current;
    struct buffer message = BUFFER_EMPTY;
    const enum status status = decimal_columns_find(plan->app->db, converts,
                                                    &message, diag);

    if (status == STATUS_OK && message.len > 0)
        plan_add(plan, converts ? CHANGE_DECIMALS : CHANGE_TABLE, NULL, "%s",
                 message.data);
    buffer_free(&message);
    return status;
}

#include "front/http/renamed.h"

#include "app/ops/read/op_read_models.h"
#include "engine/rows/former.h"

bool admin_renamed_refuse(struct application *app,
                          struct admin_request *request, const char *projection)
{
    const struct declaration *declaration;
    const char *successor = NULL;
    struct diag diag;
    enum status status = op_read_projection(app->script, projection,
                                            &declaration, &diag);

    if (status == STATUS_OK)
        status = db_begin_read(app->db, &diag);
    if (status == STATUS_OK)
        status = former_read(app->db, projection, &request->arena, &successor,
                             &diag);
    db_rollback(app->db);
    if (status != STATUS_OK || successor == NULL ||
        strcmp(successor, projection) == 0)
        return false;
    admin_problem_as(request, PROBLEM_UNAVAILABLE,
                     "projection '%s' was renamed, and this host still has the "
                     "older scripts; try again",
                     projection);
    return true;
}

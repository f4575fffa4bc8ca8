#include "app/feature.h"

enum status feature_run(enum feature_phase phase, struct application *app,
                        const struct script *script, struct diag *diag)
{
    enum status status = STATUS_OK;

    FEATURE_EACH (f, app->settings, status == STATUS_OK)
        if (f->deploy.phase[phase] != NULL)
            status = f->deploy.phase[phase](app, script, diag);
    return status;
}

#include "store/migration/conversions.h"

static const struct {
    const char *step;
    conversion_fn *convert;
} CONVERSIONS[] = {
    {"100-saga-steps", convert_saga_steps},
    {"210-job-errors", convert_job_errors},
    {"220-job-traces", convert_stack_trace},
    {"230-inbox-traces", convert_stack_trace},
    {"271-job-routes", convert_job_route},
    {"272-job-gaps", convert_job_gap},
    {"300-message-classes", convert_failure_class},
    {"301-deadline-classes", convert_failure_class},
    {"310-message-traces", convert_stack_trace},
    {"311-deadline-traces", convert_stack_trace},
    {"320-fingerprints", convert_fingerprint},
    {"350-left-types", convert_left_type},
    {"351-missed-ranges", convert_missed_range},
    {"522-awaited-types", convert_awaited_type},
    {NULL, NULL},
};

conversion_fn *conversions_find(const char *step)
{
    size_t i = 0;

    while (CONVERSIONS[i].step != NULL &&
           strcmp(CONVERSIONS[i].step, step) != 0)
        i++;
    return CONVERSIONS[i].convert;
}

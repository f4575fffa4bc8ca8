/*
 * Operate JSON -- the results of operator subcommands, as printed by --json and
 * returned by the testing kit.
 */
#ifndef HOST_APP_OPS_OPERATE_OPERATE_JSON_H
#define HOST_APP_OPS_OPERATE_OPERATE_JSON_H

#include "app/rebuild/rebuild_run.h"
#include "base/buffer.h"
#include "engine/operate/operate.h"

/** Appends the result as a JSON object, without a newline. */
void operate_json_result(struct buffer *out,
                         const struct operate_result *result);

/** Appends the result of rebuild_run as a JSON object, without a newline. */
void operate_json_rebuild(struct buffer *out, const struct rebuild_order *order,
                          const struct rebuild_report *report);

#endif

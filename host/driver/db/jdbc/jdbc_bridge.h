/*
 * JDBC bridge -- finds or starts the Java process that runs the vendor's
 * driver (bridge/). A bridge belongs to one process, its owner, and exits after
 * it. Any process that shares the bridge can start it again.
 */
#ifndef HOST_DRIVER_DB_JDBC_JDBC_BRIDGE_H
#define HOST_DRIVER_DB_JDBC_JDBC_BRIDGE_H

#include "base/buffer.h"
#include "base/status.h"

/** Connects to the bridge; the caller closes *fd. CONFIG if Java or the bridge
 * is not installed, UNAVAILABLE if it does not start. */
enum status jdbc_bridge_connect(int *fd, struct diag *diag) MUST_CHECK;

/** Replaces `path` with the jar of a dialect's driver. CONFIG if it is
 * missing. */
enum status jdbc_bridge_jar(const char *dialect, struct buffer *path,
                            struct diag *diag) MUST_CHECK;

#endif

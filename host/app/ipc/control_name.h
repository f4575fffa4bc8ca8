/*
 * Control name -- the abstract socket names of an application's hosts. A host
 * has two names. The first identifies the folder in which the host started,
 * regardless of the path used. The second contains the path, which leads to
 * another folder after a deployment has switched a symbolic link.
 */
#ifndef HOST_APP_IPC_CONTROL_NAME_H
#define HOST_APP_IPC_CONTROL_NAME_H

#include "base/buffer.h"

#include <sys/socket.h>
#include <sys/un.h>

#define CONTROL_NAMES 2

/** Appends the names of a host, each with its NUL. */
void control_name_own(const char *app_dir, struct buffer *names);

/** Appends the names from control_name_own, and the names of the running hosts
 * whose path now leads to `app_dir`. A name may occur twice. */
void control_name_find(const char *app_dir, struct buffer *names);

/** The address of host `number` with this name. Returns its size. */
socklen_t control_name_address(const char *name, int number,
                               struct sockaddr_un *address);

#endif

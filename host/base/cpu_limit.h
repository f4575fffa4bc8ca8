/*
 * CPU limit -- the number of processors that this process can keep busy.
 */
#ifndef HOST_BASE_CPU_LIMIT_H
#define HOST_BASE_CPU_LIMIT_H

#include "base/attribute.h"

/** The lower of the CPU affinity and the cgroup quota; at least 1. */
long cpu_limit(void);

/** The lowest quota of the process's cgroups and their ancestors, rounded up
 * to whole processors; LONG_MAX without one. `membership` is a file like
 * /proc/self/cgroup, and `mounts` is a folder like /sys/fs/cgroup. */
long cpu_limit_quota(const char *membership, const char *mounts) NONNULL(1, 2);

#endif

/*
 * Local files -- the checked scripts that this host has. Each worker gets them
 * from here, also a replacement, so no worker reads the disk.
 */
#ifndef HOST_RUN_SUPERVISOR_LOCAL_FILES_H
#define HOST_RUN_SUPERVISOR_LOCAL_FILES_H

#include "run/worker/script_check.h"

struct supervisor;
struct worker_process;

/** It starts as all zeros. */
struct local_files {
    struct checked_files checked;
    int64_t since;         /* see struct candidate */
    struct buffer had;     /* see release_load */
    bool edited;           /* other files wait for a reload */
    struct buffer refusal; /* why other files were refused; may be empty */
};

/** Replaces the files, and zeroes `checked`. If they `arrive`, that counts as a
 * start. */
void local_files_set(struct supervisor *supervisor,
                     struct checked_files *checked, bool arrive);

/** Records that other files wait for a reload, and why they were refused. */
void local_files_note(struct supervisor *supervisor, bool edited,
                      const char *refusal);

/** Records that this host has had files with this digest. */
void local_files_remember(struct supervisor *supervisor, const char *digest);

/** Sends everything to a worker that has just been started. */
void local_files_send(struct worker_process *worker);

void local_files_free(struct local_files *files);

#endif

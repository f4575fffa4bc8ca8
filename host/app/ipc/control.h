/*
 * Control -- lets a subcommand talk to an application's hosts on this machine.
 * It uses abstract Unix sockets named after the application's folder
 * (app/ipc/control_name.h). A request and its answer are one line each. Only
 * the same user and root are accepted.
 */
#ifndef HOST_APP_IPC_CONTROL_H
#define HOST_APP_IPC_CONTROL_H

#include "base/buffer.h"
#include "base/status.h"

#include <stdbool.h>
#include <uv.h>

#define CONTROL_HOSTS_MAX 16 /* per application and machine */
#define CONTROL_LINE_MAX  256

struct control;       /* app/ipc/control.c */
struct control_asker; /* a connected client */

/** Receives a request. It must be answered with control_answer exactly once,
 * now or later. */
typedef void (*control_ask_fn)(void *arg, struct control_asker *asker,
                               const char *line);

/** FAILED if the socket cannot be created, or all its names are taken. */
enum status control_open(uv_loop_t *loop, const char *app_dir,
                         control_ask_fn ask, void *arg,
                         struct control **control,
                         struct diag *diag) MUST_CHECK;
/** Sends a line and disconnects. The client may already be gone. */
void control_answer(struct control_asker *asker, struct text line);
/**
 * Closes the socket; the loop frees the memory later. All waiting clients must
 * have been answered. NULL is allowed.
 */
void control_close(struct control *control);

/** Receives one host's answer on the client side. Valid during the call. */
typedef enum status (*control_answer_fn)(void *arg, struct text line,
                                         struct diag *diag);

/**
 * Asks every host of the application, waits for each, and counts them in
 * *hosts. UNAVAILABLE if no host runs that this user may ask. FAILED if one
 * exits without answering.
 */
enum status control_ask(const char *app_dir, const char *line,
                        control_answer_fn fn, void *arg, int *hosts,
                        struct diag *diag) MUST_CHECK;

#endif

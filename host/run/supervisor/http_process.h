/*
 * HTTP process -- starts and restarts the HTTP server. The supervisor keeps the
 * listening socket, so new connections wait while the server restarts.
 *
 * Without an address the process is NULL, which every function accepts.
 */
#ifndef HOST_RUN_SUPERVISOR_HTTP_PROCESS_H
#define HOST_RUN_SUPERVISOR_HTTP_PROCESS_H

#include "app/ipc/listen.h"
#include "run/worker/worker.h"

/* The server inherits these descriptors in place of a worker's channel and
 * slot. */
#define HTTP_LISTEN_FD WORKER_CHANNEL_FD
#define HTTP_SHARED_FD WORKER_SLOT_FD

struct http_process;
struct supervisor;

/**
 * Binds the socket. `ended` is called when the server exits during a stop. Call
 * http_process_close and http_process_free even after a failure.
 */
enum status http_process_open(struct supervisor *supervisor,
                              void (*ended)(struct supervisor *),
                              struct http_process **http,
                              struct diag *diag) MUST_CHECK;
void http_process_start(struct http_process *http);
/** Requests that start after this call run this release. */
void http_process_publish(struct http_process *http,
                          const struct admin_release *release);
bool http_process_alive(const struct http_process *http);
/** Sends a signal and cancels a pending restart. */
void http_process_stop(struct http_process *http, int number);
void http_process_close(struct http_process *http);
/** Frees the process. Call it after the loop has ended. */
void http_process_free(struct http_process *http);

#endif

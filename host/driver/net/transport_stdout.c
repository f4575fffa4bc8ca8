/*
 * Writes each message to standard output as one line of JSON. Workers and their
 * threads share that descriptor, so a batch locks out other processes and
 * threads.
 */
#include "driver/net/transport.h"

#include "base/buffer.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>

struct output {
    const struct endpoint *endpoint;
    bool can_block; /* a pipe, socket or terminal */
    bool torn;      /* a timeout left half a line */
};

static enum status output_connect(void *session,
                                  const struct endpoint *endpoint,
                                  int64_t deadline, struct diag *diag)
{
    struct output *output = session;

    (void)deadline;
    (void)diag;
    output->endpoint = endpoint;
    output->can_block = lseek(STDOUT_FILENO, 0, SEEK_CUR) < 0;
    return STATUS_OK;
}

static bool try_lock(void)
{
    if (ftrylockfile(stdout) != 0)
        return false;
    if (fcntl(STDOUT_FILENO, F_SETLK, &(struct flock){.l_type = F_WRLCK}) ==
            0 ||
        (errno != EAGAIN && errno != EACCES))
        return true;
    funlockfile(stdout);
    return false;
}

static void unlock(void)
{
    (void)fcntl(STDOUT_FILENO, F_SETLK, &(struct flock){.l_type = F_UNLCK});
    funlockfile(stdout);
}

/* Appends the JSON as one line. Valid JSON has line breaks only between tokens,
 * so they can be replaced by spaces. */
static void append_line(struct buffer *lines, struct text json)
{
    size_t start = lines->len;

    buffer_append_text(lines, json);
    for (char *at = lines->data + start; (at = strpbrk(at, "\r\n")) != NULL;)
        *at = ' ';
    buffer_append_char(lines, '\n');
}

/* Returns 0 or an errno value. A pipe that polls as writable takes PIPE_BUF
 * bytes without blocking. */
static int write_lines(struct output *output, struct text lines,
                       int64_t deadline, size_t *written)
{
    while (*written < lines.len) {
        struct pollfd ready = {.fd = STDOUT_FILENO, .events = POLLOUT};
        int ms = transport_slice_ms(output->endpoint, deadline);
        const char *from = lines.data + *written;
        size_t len = lines.len - *written;
        ssize_t n;

        if (ms == 0)
            return ETIMEDOUT;
        if (output->can_block && poll(&ready, 1, ms) <= 0)
            continue;
        if (output->can_block && len > PIPE_BUF) {
            const char *last = memrchr(from, '\n', PIPE_BUF);

            len = last != NULL ? (size_t)(last - from) + 1 : PIPE_BUF;
        }
        n = write(STDOUT_FILENO, from, len);
        if (n < 0 && errno != EINTR && errno != EAGAIN)
            return errno;
        if (n > 0) {
            *written += (size_t)n;
            output->torn = from[n - 1] != '\n';
        }
    }
    return 0;
}

static enum status output_publish(void *session, struct transport_batch *batch,
                                  struct diag *diag)
{
    struct output *output = session;
    struct buffer lines = BUFFER_EMPTY;
    size_t written = 0, end = output->torn ? 1 : 0;
    int error = ETIMEDOUT;

    buffer_append(&lines, "\n", end);
    for (size_t i = 0; i < batch->count; i++)
        append_line(&lines, batch->sends[i].wire.body);
    while (transport_left_ms(output->endpoint, batch->deadline) > 0) {
        if (try_lock()) {
            error = write_lines(output, buffer_text(&lines), batch->deadline,
                                &written);
            unlock();
            break;
        }
        (void)poll(NULL, 0, 1);
    }
    buffer_free(&lines);
    diag_set(diag, STATUS_UNAVAILABLE, "cannot write to standard output: %s",
             strerror(error));
    for (size_t i = 0; i < batch->count; i++) {
        end += batch->sends[i].wire.body.len + 1;
        transport_set_outcome(
            batch, &batch->sends[i],
            end <= written ? CONNECTOR_SENT : CONNECTOR_OUTAGE, diag->message);
    }
    return STATUS_OK;
}

const struct transport transport_stdout = {
    .binding = CLOUDEVENT_STRUCTURED,
    .session_size = sizeof(struct output),
    .connect = output_connect,
    .publish = output_publish,
};

#include "front/cli/streams.h"

#include "base/descriptor.h"
#include "base/log_queue.h"
#include "base/secrets.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static ssize_t read_waiting(void *original, char *out, size_t size)
{
    return descriptor_read(fileno(original), out, size);
}

static ssize_t write_waiting(void *original, const char *data, size_t len)
{
    return descriptor_write(fileno(original), (struct text){data, len})
               ? (ssize_t)len
               : 0;
}

static void prepare(FILE **stream, int fd)
{
    static const cookie_io_functions_t waiting = {.read = read_waiting,
                                                  .write = write_waiting};
    int flags = fcntl(fd, F_GETFL);
    struct stat about;
    FILE *replacement;

    /* Open /dev/null on a closed descriptor, so that a database file cannot get
     * its number. The access mode is deliberately wrong, so that using the
     * stream remains an error. */
    if (fstat(fd, &about) != 0) {
        if (errno == EBADF)
            (void)open("/dev/null", fd == STDIN_FILENO ? O_WRONLY : O_RDONLY);
        return;
    }
    /* Replace the stream only if necessary. A replacement has no descriptor, so
     * Lua could not detect a terminal. */
    if (!S_ISFIFO(about.st_mode) && !S_ISSOCK(about.st_mode) &&
        (flags & O_NONBLOCK) == 0)
        return;
    replacement = fopencookie(*stream, fd == STDIN_FILENO ? "r" : "w", waiting);
    if (replacement == NULL)
        return;
    if (fd == STDERR_FILENO || isatty(fd))
        (void)setvbuf(replacement, NULL, fd == STDERR_FILENO ? _IONBF : _IOLBF,
                      0);
    *stream = replacement;
}

void streams_prepare(void)
{
    prepare(&stdin, STDIN_FILENO);
    prepare(&stdout, STDOUT_FILENO);
    prepare(&stderr, STDERR_FILENO);
}

enum status streams_queue_log(struct cli *cli, struct diag *diag)
{
    enum status status;
    struct stat about;

    if (fstat(STDERR_FILENO, &about) != 0 || S_ISREG(about.st_mode))
        return STATUS_OK;
    status = log_queue_open(STDERR_FILENO, cli->settings.log_format,
                            &cli->log_queue, &stderr, diag);
    cli->err = stderr;
    return status;
}

struct masked_stream {
    FILE *target;
    char *const *secrets;
    /* Output that is held back because it may be the start of a secret. */
    struct buffer held;
};

static bool release(struct masked_stream *stream, size_t len)
{
    struct buffer *held = &stream->held, copy = BUFFER_EMPTY;
    struct text shown;
    bool written;

    if (len == 0)
        return true;
    shown = secrets_mask(stream->secrets, (struct text){held->data, len},
                         &copy);
    written = fwrite(shown.data, 1, shown.len, stream->target) == shown.len &&
              fflush(stream->target) == 0;
    buffer_free(&copy);
    held->len -= len;
    memmove(held->data, held->data + len, held->len + 1);
    return written;
}

static ssize_t write_masked(void *arg, const char *data, size_t len)
{
    struct masked_stream *stream = arg;

    buffer_append(&stream->held, data, len);
    return release(stream, secrets_safe_prefix(stream->secrets,
                                               buffer_text(&stream->held)))
               ? (ssize_t)len
               : 0;
}

static int close_masked(void *arg)
{
    struct masked_stream *stream = arg;
    bool written = release(stream, stream->held.len);

    buffer_free(&stream->held);
    return written ? 0 : EOF;
}

enum status streams_mask(struct cli *cli, char *const *secrets,
                         enum status (*run)(struct cli *, struct diag *),
                         struct diag *diag)
{
    static const cookie_io_functions_t masking = {.write = write_masked,
                                                  .close = close_masked};
    struct masked_stream out = {.target = stdout, .secrets = secrets};
    struct masked_stream err = {.target = stderr, .secrets = secrets};
    FILE *masked_out, *masked_err;
    enum status status;

    if (secrets == NULL)
        return run(cli, diag);
    masked_out = fopencookie(&out, "w", masking);
    masked_err = fopencookie(&err, "w", masking);
    if (masked_out != NULL && masked_err != NULL) {
        (void)setvbuf(masked_out, NULL, _IOLBF, 0);
        (void)setvbuf(masked_err, NULL, _IONBF, 0);
        cli->out = stdout = masked_out;
        cli->err = stderr = masked_err;
        status = run(cli, diag);
        cli->out = stdout = out.target;
        cli->err = stderr = err.target;
    } else {
        status = diag_set(diag, STATUS_FAILED, "no memory for a stream");
    }
    if (masked_err != NULL)
        (void)fclose(masked_err);
    if (masked_out != NULL)
        (void)fclose(masked_out);
    return status;
}

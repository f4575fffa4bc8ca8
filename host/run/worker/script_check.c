#include "run/worker/script_check.h"

#include "app/ipc/channel.h"
#include "app/release_load.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

/* Size limit in bytes, far above any realistic bundle. */
#define OUT_MAX ((off_t)256 << 20)

enum status script_check_attach(pid_t supervisor, struct diag *diag)
{
    struct stat about;

    if (fstat(SCRIPT_CHECK_CHANNEL_FD, &about) != 0 ||
        !S_ISSOCK(about.st_mode) || fstat(SCRIPT_CHECK_OUT_FD, &about) != 0)
        return diag_set(diag, STATUS_USAGE,
                        "this subcommand is internal to `moontide run`; use "
                        "`moontide check`");
    (void)fcntl(SCRIPT_CHECK_CHANNEL_FD, F_SETFD, FD_CLOEXEC);
    (void)fcntl(SCRIPT_CHECK_OUT_FD, F_SETFD, FD_CLOEXEC);
    (void)signal(SIGINT, SIG_IGN); /* the supervisor handles it */
    (void)signal(SIGHUP, SIG_IGN);
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != supervisor)
        return diag_set(diag, STATUS_USAGE, "the supervisor %d has exited",
                        (int)supervisor);
    return STATUS_OK;
}

static enum status leave(const struct buffer *out, struct diag *diag)
{
    size_t done = 0;

    while (done < out->len) {
        ssize_t n = write(SCRIPT_CHECK_OUT_FD, out->data + done,
                          out->len - done);

        if (n < 0 && errno != EINTR)
            return diag_set(diag, STATUS_FAILED,
                            "cannot hand over the scripts: %s",
                            strerror(errno));
        if (n > 0)
            done += (size_t)n;
    }
    return STATUS_OK;
}

static enum status hand_over(const struct script *script, struct diag *diag)
{
    const struct channel_message loaded = {.type = CHANNEL_LOADED};
    struct buffer out = BUFFER_EMPTY;
    size_t count;
    const struct source_digest *files = script_files(script, &count);
    enum status status;

    channel_add_field(&out, text_of(script_version(script)));
    for (size_t i = 0; i < count; i++) {
        channel_add_field(&out, text_of(files[i].file));
        channel_add_field(&out, text_of(files[i].digest));
    }
    channel_add_field(&out, TEXT_LITERAL(""));
    script_bundle(script, &out);
    status = leave(&out, diag);
    if (status == STATUS_OK)
        status = channel_send(SCRIPT_CHECK_CHANNEL_FD, &loaded, diag);
    buffer_free(&out);
    return status;
}

enum status script_check_run(const struct settings *settings, struct diag *diag)
{
    struct application app;
    enum status status = application_open(settings, 0, &app, diag);

    if (status != STATUS_OK)
        return status;
    status = release_load_files(&app, &app.script, diag);
    if (status == STATUS_OK) {
        script_log_warnings(app.script, &app.log);
        status = hand_over(app.script, diag);
    }
    application_close(&app);
    return status;
}

void script_check_report_failure(const struct diag *diag)
{
    const struct channel_message failed = {
        .type = CHANNEL_FAILED,
        .number = diag->status,
        .text = text_of(diag->message),
    };
    struct diag gone;

    /* a failed send means that the supervisor is gone */
    (void)!channel_send(SCRIPT_CHECK_CHANNEL_FD, &failed, &gone);
}

/* --- the supervisor's side ------------------------------------------------ */

static enum status read_all(int fd, struct buffer *out, struct diag *diag)
{
    struct stat about;
    off_t done = 0;

    if (fstat(fd, &about) != 0 || about.st_size > OUT_MAX)
        return diag_set(diag, STATUS_INVALID, "the scripts are too large");
    buffer_reserve(out, (size_t)about.st_size);
    while (done < about.st_size) {
        ssize_t n = pread(fd, out->data + out->len,
                          (size_t)(about.st_size - done), done);

        if (n < 0 && errno == EINTR)
            continue;
        if (n <= 0)
            return diag_set(diag, STATUS_INVALID,
                            "the scripts cannot be read: %s",
                            n < 0 ? strerror(errno) : "it is truncated");
        done += n;
        out->len += (size_t)n;
    }
    return STATUS_OK;
}

enum status script_check_take(int fd, struct checked_files *checked,
                              struct diag *diag)
{
    struct buffer all = BUFFER_EMPTY;
    const enum status status = read_all(fd, &all, diag);
    struct text rest = buffer_text(&all), name;

    text_clean(channel_field(&rest), checked->digest, sizeof(checked->digest));
    while ((name = channel_field(&rest)).len > 0) {
        struct source_digest *file;

        checked->files = arena_grow(&checked->arena, checked->files,
                                    checked->nfiles, sizeof(*file));
        file = &checked->files[checked->nfiles++];
        file->file = arena_string(&checked->arena, name);
        text_clean(channel_field(&rest), file->digest, sizeof(file->digest));
    }
    checked->bundle = arena_copy(&checked->arena, rest);
    buffer_free(&all);
    if (status == STATUS_OK && strlen(checked->digest) == DIGEST_LEN &&
        checked->bundle.len > 0)
        return STATUS_OK;
    checked_files_free(checked);
    return status != STATUS_OK ? status
                               : diag_set(diag, STATUS_INVALID,
                                          "the checked script data is invalid");
}

void checked_files_free(struct checked_files *checked)
{
    arena_free(&checked->arena);
    *checked = (struct checked_files){.nfiles = 0};
}

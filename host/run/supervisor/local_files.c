#include "run/supervisor/local_files.h"

#include "app/deploy/apply/candidate.h"
#include "run/supervisor/supervisor_parts.h"

static void send_note(struct worker_process *worker)
{
    const struct local_files *files = &worker->supervisor->files;

    worker_process_notify(worker, CHANNEL_NOTE, files->edited,
                          buffer_text(&files->refusal));
}

static void send_files(struct worker_process *worker)
{
    const struct supervisor *supervisor = worker->supervisor;
    const struct local_files *files = &supervisor->files;
    struct buffer text = BUFFER_EMPTY;

    channel_add_field(&text, text_of(supervisor->id));
    channel_add_field(&text, text_of(files->checked.digest));
    buffer_append_text(&text, files->checked.bundle);
    worker_process_notify(worker, CHANNEL_FILES, files->since,
                          buffer_text(&text));
    buffer_free(&text);
}

void local_files_send(struct worker_process *worker)
{
    worker_process_notify(worker, CHANNEL_HAD, 0,
                          buffer_text(&worker->supervisor->files.had));
    send_note(worker);
    send_files(worker);
}

void local_files_remember(struct supervisor *supervisor, const char *digest)
{
    struct buffer *had = &supervisor->files.had;

    if (strstr(buffer_text(had).data, digest) != NULL)
        return;
    buffer_printf(had, "%s ", digest);
    standing_publish(supervisor);
    for (int i = 0; i < supervisor->nworkers; i++)
        worker_process_notify(&supervisor->workers[i], CHANNEL_HAD, 0,
                              text_of(digest));
}

void local_files_note(struct supervisor *supervisor, bool edited,
                      const char *refusal)
{
    struct local_files *files = &supervisor->files;

    if (edited == files->edited &&
        text_equal(buffer_text(&files->refusal), text_of(refusal)))
        return;
    files->edited = edited;
    buffer_clear(&files->refusal);
    buffer_append_string(&files->refusal, refusal);
    for (int i = 0; i < supervisor->nworkers; i++)
        send_note(&supervisor->workers[i]);
}

void local_files_set(struct supervisor *supervisor,
                     struct checked_files *checked, bool arrive)
{
    struct local_files *files = &supervisor->files;

    checked_files_free(&files->checked);
    files->checked = *checked;
    *checked = (struct checked_files){.nfiles = 0};
    files->since = arrive ? CANDIDATE_ARRIVES : 0;
    local_files_remember(supervisor, files->checked.digest);
    local_files_note(supervisor, false, "");
    for (int i = 0; i < supervisor->nworkers; i++)
        send_files(&supervisor->workers[i]);
}

void local_files_free(struct local_files *files)
{
    checked_files_free(&files->checked);
    buffer_free(&files->had);
    buffer_free(&files->refusal);
}

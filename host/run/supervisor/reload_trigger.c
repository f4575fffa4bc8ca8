#include "run/supervisor/reload_trigger.h"

#include "app/ipc/control.h"
#include "base/path.h"
#include "run/supervisor/signals.h"
#include "run/supervisor/supervisor_parts.h"

static void request(struct reload_trigger *trigger)
{
    trigger->pending.wanted = true;
    trigger->requested(trigger->arg);
}

static void log_unwatched(const struct reload_trigger *trigger,
                          const struct diag *why)
{
    log_write(&trigger->supervisor->log, LOG_WARN, NULL,
              "%s; run `moontide reload` to load saved scripts", why->message);
}

void reload_trigger_watch(struct reload_trigger *trigger)
{
    struct diag diag;
    bool failed = trigger->watch != NULL &&
                  reload_folders_watch(&trigger->folders, trigger->watch,
                                       &diag) != STATUS_OK;

    if (failed && !trigger->watch_failed)
        log_unwatched(trigger, &diag);
    trigger->watch_failed = failed;
}

struct reload_request reload_trigger_take(struct reload_trigger *trigger)
{
    const struct reload_request taken = trigger->pending;

    trigger->pending = (struct reload_request){.wanted = false};
    if (trigger->watch != NULL && taken.is_explicit)
        watch_forget(trigger->watch);
    return taken;
}

bool reload_trigger_is_busy(const struct reload_trigger *trigger)
{
    return trigger->watch != NULL &&
           (trigger->pending.wanted || watch_is_settling(trigger->watch));
}

static void on_hangup(uv_poll_t *handle, int status, int events)
{
    struct reload_trigger *trigger = handle->data;

    (void)status, (void)events;
    if (!signals_take_hangup(trigger->supervisor->options->hangup_fd))
        return;
    trigger->pending.is_explicit = true;
    request(trigger);
}

static bool is_wanted(void *arg, const char *folder, const char *name)
{
    const struct reload_trigger *trigger = arg;

    return reload_folders_wanted(&trigger->folders, folder, name);
}

static void on_saved(void *arg)
{
    request(arg);
}

static void on_folder_added(void *arg)
{
    reload_trigger_watch(arg);
}

static void on_asked(void *arg, struct control_asker *asker, const char *line)
{
    struct reload_trigger *trigger = arg;
    bool accept = strcmp(line, "reload accept") == 0;

    if (!accept && strcmp(line, "reload") != 0) {
        control_answer(asker, TEXT_LITERAL("{\"status\":\"usage\"}"));
        return;
    }
    reload_request_wait(&trigger->pending, asker);
    trigger->pending.accept |= accept;
    trigger->pending.is_explicit = true;
    request(trigger);
}

enum status reload_trigger_open(struct reload_trigger *trigger,
                                struct supervisor *supervisor,

                                void (*requested)(void *arg), void *arg,
                                struct diag *diag)
{
    const struct settings *settings = supervisor->options->settings;
    const struct watch_options watch = {
        .loop = &supervisor->loop,
        .wanted = is_wanted,
        .changed = on_saved,
        .folder_added = on_folder_added,
        .arg = trigger,
        .settle_ms = (uint64_t)settings->reload_settle_us / 1000,
    };
    struct diag own;

    if (uv_poll_init(&supervisor->loop, &trigger->hangup,
                     supervisor->options->hangup_fd) != 0)
        return diag_set(diag, STATUS_FAILED, "cannot watch signals");
    trigger->supervisor = supervisor;
    trigger->requested = requested;
    trigger->arg = arg;
    path_join(supervisor->options->folder, settings->app_dir,
              &trigger->app_dir);
    trigger->folders = (struct reload_folders){
        trigger->app_dir.data, settings->scripts, &supervisor->files.checked};
    trigger->hangup.data = trigger;
    (void)uv_poll_start(&trigger->hangup, UV_READABLE, on_hangup);
    /* The host can run without the file watch and the control socket. */
    if (settings->reload_watch != SETTINGS_WATCH_NOTHING &&
        watch_open(&watch, &trigger->watch, &own) != STATUS_OK)
        log_unwatched(trigger, &own);
    if (control_open(&supervisor->loop, settings->app_dir, on_asked, trigger,
                     &trigger->control, &own) != STATUS_OK)
        log_write(&supervisor->log, LOG_WARN, NULL, "%s", own.message);
    return STATUS_OK;
}

void reload_trigger_close(struct reload_trigger *trigger)
{
    watch_close(trigger->watch);
    control_close(trigger->control);
    trigger->watch = NULL;
    trigger->control = NULL;
    uv_close((uv_handle_t *)&trigger->hangup, NULL);
}

void reload_trigger_free(struct reload_trigger *trigger)
{
    buffer_free(&trigger->app_dir);
}

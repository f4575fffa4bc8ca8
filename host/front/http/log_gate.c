#include "front/http/log_gate.h"

#include "base/clock.h"
#include "driver/db/db_long_read.h"

#define USUAL_PERCENT 100
/* Longer than a batch, whose lock also prevents trimming. */
#define TRY_FOR_US (2 * CLOCK_SECOND)

static bool is_long(struct admin_log_gate *gate, int64_t percent)
{
    if (percent < gate->stuck_at)
        gate->stuck_at = 0;
    return percent >
           (gate->stuck_at > 0 ? gate->stuck_at : USUAL_PERCENT) * 3 / 2;
}

/* Another program's reader can prevent trimming for hours. Queries then
 * continue until the log has grown by half again. */
static bool try_trim(struct admin_log_gate *gate, struct db *db)
{
    const int64_t percent = db_long_read_log(db, true);

    if (!is_long(gate, percent))
        return true;
    if (gate->trying_since == 0)
        gate->trying_since = clock_monotonic();
    if (clock_monotonic() - gate->trying_since < TRY_FOR_US)
        return false;
    gate->stuck_at = percent;
    return true;
}

bool admin_log_gate_enter(struct admin_log_gate *gate, struct db *db)
{
    bool open;

    pthread_mutex_lock(&gate->mutex);
    open = !is_long(gate, db_long_read_log(db, false)) ||
           (gate->running == 0 && try_trim(gate, db));
    if (open) {
        gate->running++;
        gate->trying_since = 0;
    }
    pthread_mutex_unlock(&gate->mutex);
    return open;
}

void admin_log_gate_leave(struct admin_log_gate *gate)
{
    pthread_mutex_lock(&gate->mutex);
    gate->running--;
    pthread_mutex_unlock(&gate->mutex);
}

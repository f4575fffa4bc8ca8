#include "model/publish/hlc.h"

#include "base/clock.h"

#define MAX_DRIFT_US (300 * CLOCK_SECOND)

static int64_t stamp_of(int64_t time_us)
{
    return time_us / 1000 * 65536;
}

int64_t hlc_next(struct hlc *hlc, int64_t now_us)
{
    if (hlc->last < stamp_of(now_us))
        hlc->last = stamp_of(now_us);
    else if (hlc->last < INT64_MAX)
        hlc->last++;
    return hlc->last;
}

bool hlc_observe(struct hlc *hlc, int64_t stamp, int64_t now_us)
{
    if (stamp <= hlc->last)
        return stamp >= 0;
    if (stamp > stamp_of(now_us + MAX_DRIFT_US))
        return false;
    hlc->last = stamp;
    return true;
}

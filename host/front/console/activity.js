import { count, duration, sum } from "./format.js";
import { muted, panel, table } from "./widgets.js";

/** @param {Api.Activity} activity */
const total = ({ seconds }) => sum(Object.values(seconds));

/** @param {string} phase @returns {(activity: Api.Activity) => string} */
const share = (phase) => (a) => `${Math.round(100 * a.seconds[phase] / (total(a) || 1))}%`;

/** @param {Api.Activity} activity */
const busiestKey = ({ busiest_key: k }) => k && [k.key ?? `that of position ${k.position}`, muted(` · ${k.percent}%`)];

/** Shows where the consumers' time goes, and who holds their locks. @param {Api.Activity[]} [list] */
export function activityPanels(list = []) {
  const times = table(list, (a) => a.consumer, {
    "Consumer": (a) => a.consumer,
    "Messages": (a) => count(a.messages),
    "Time": (a) => duration(total(a)),
    "Lua": share("lua"),
    "Database": share("database"),
    "Services": share("services"),
    "Locks": share("locks"),
    "Host": share("host"),
    "Trips / message": (a) => a.round_trips_per_message?.toFixed(2),
    "Conflicts": (a) => count(a.conflicts),
    "Busiest key": busiestKey,
  });
  const locks = table(list.filter((a) => a.lock), (a) => a.consumer, {
    "Consumer": (a) => a.consumer,
    "Held by": (a) => a.lock?.holder,
    "Seen": (a) => a.lock && `${duration(a.lock.seconds_ago)} ago`,
  });
  return [times && panel("Time spent", times, muted("Last minute, all hosts")), locks && panel("Lock waits", locks)];
}

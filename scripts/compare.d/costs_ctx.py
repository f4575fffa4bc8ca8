"""The costs of the handlers in costs_app/handlers/lib/uses.lua."""

import dataclasses
import http.server
import re
import uuid

from case import TIME_LIMIT, CannotRun, Killed, Observation, Trial
from costs_host import APP, ITEMS, Host
from costs_meter import Counts, readable
from prepare import ROOT


@dataclasses.dataclass(frozen=True)
class Mode:
    consumer: str = "listener"
    events: int = 20
    batch: int | None = None
    tags: bool = True  # an application with tags does not batch its commands
    uses: str = ""  # a pattern that selects handlers by name


MODES = {
    "backlog": Mode(events=40, tags=False, uses="(?!.*decision)"),
    "tagged": Mode(uses=".*dispatch"),
    "single": Mode(events=10, batch=1),
    "saga": Mode("saga", tags=False, uses="(?!.*(decision|http))"),
    "jobs": Mode("job", events=10),
}

# The host's lists of members, and the name by which costs_app reaches them.
MEMBERS = [("ctx.c", "FIELDS", "ctx"), ("ctx.c", "METHODS", "ctx"),
           ("ctx.c", "LOG_FUNCTIONS", "ctx.log"), ("aggregate_call.c", "CTX_NAMES", "command")]


def check_members() -> None:
    scripts = re.sub("--.*", "", "".join(path.read_text() for path in APP.rglob("*.lua")))
    for file, array, owner in MEMBERS:
        source = (ROOT / "host/script/call" / file).read_text()
        found = re.search(rf" {array}\[\w*\] = (.*?);", source, re.DOTALL)
        members = re.findall(r'"(\w+)"', found[1]) if found else []
        if not members:
            raise CannotRun(f"{file} has no list {array}; update MEMBERS in costs_ctx.py")
        for member in members:
            if not re.search(rf"\b{owner}[.:]{member}\b", scripts):
                raise CannotRun(f"{owner}.{member} has no case; use it in {APP}")


class Handler(http.server.BaseHTTPRequestHandler):
    timeout = TIME_LIMIT

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.wfile.write(b"HTTP/1.0 204 No Content\r\n\r\n")


class Service(http.server.HTTPServer):
    request_queue_size = 128


def event(consumer: str, use: str, n: int) -> dict[str, object]:
    key = f"{use}-{n}"
    common: dict[str, object] = {
        "id": str(uuid.uuid5(uuid.NAMESPACE_URL, key)), "type": "Use",
        "payload": {"name": use, "n": n,
                    "items": [f"item-{(3 * n + line) % ITEMS}" for line in range(3)]},
        "metadata": {"message_id": key, "reply_to": "partner", "saga_id": key,
                     "command_id": str(uuid.UUID(int=n))}}
    if consumer == "job":
        return common | {"key": key}
    return common | {"aggregate_type": "use", "aggregate_id": key}


def run_until_idle(host: Host, service: Service, subject: str) -> Counts:
    with host.counting(subject) as counts, host.running("--until-idle"):
        # An earlier answer would race with the host's other work.
        while host.spend(60, lambda: readable(service.socket)):
            service.handle_request()
        if host.process.poll() is None:
            raise Killed(f"{subject}: the host seemed idle without having finished; its waits are "
                         f"{host.clock.waits()}\n{host.log.read_text()[-1500:]}")
    if host.process.returncode != 0:
        raise CannotRun(f"{subject}: the run ended with status {host.process.returncode}:\n"
                        + host.log.read_text()[-1500:])
    return counts


def observe(mode: Mode, trial: Trial) -> Observation:
    check_members()
    service = trial.cleanup.enter_context(Service(("127.0.0.1", 0), Handler))
    host = Host(trial, COSTS_CONSUMER=mode.consumer, COSTS_TAGS=str(mode.tags).lower(),
                COSTS_SERVICE=f"http://127.0.0.1:{service.server_port}")
    if mode.batch:
        host.variables["MOONTIDE_BATCH"] = str(mode.batch)
    empty = run_until_idle(host, service, "start")
    seen: dict[str, Counts | str] = {"start": empty}
    uses = re.findall(r"\nfunction uses\.(\w+)", (APP / "handlers/lib/uses.lua").read_text())
    for use in filter(re.compile(mode.uses).match, uses):
        host.write("emit" if mode.consumer == "job" else "append",
                   (event(mode.consumer, use, n) for n in range(mode.events)))
        counts = run_until_idle(host, service, use)
        log = host.log.read_text()
        if failure := re.search(r"level=(?:warn|error) (?!.*logged on purpose)(.*)", log):
            seen[use] = failure[1]
        elif f"ran {use}" not in log:
            seen[use] = "the handler did not run"
        else:
            seen[use] = {name: counts[name] - empty[name] for name in counts}
    return seen

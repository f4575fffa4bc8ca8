"""The order saga as a DBOS workflow, whose steps each write one row.

It answers the requests of workflow_peers.py. A setting is PROCESSES THREADS POLL_MS. With a
POLL_MS of 0, the threads call the workflow directly. Otherwise they take it from a queue.
"""

import concurrent.futures
import multiprocessing
import random
import sys
import time
from collections.abc import Callable
from typing import Any, NamedTuple

import sqlalchemy
from dbos import DBOS

WARM_UP = 2  # orders per thread, which open the connections
PATIENCE = 300  # seconds


class Request(NamedTuple):
    url: str
    orders: int
    rate: int
    processes: int
    threads: int
    poll_ms: int


def launch(request: Request) -> tuple[Any, Any]:
    """Returns the function that writes a row, and the workflow."""
    # By default, a ping adds a round trip to each use of a connection.
    DBOS(config={"name": "orders", "system_database_url": request.url, "log_level": "ERROR",
                 "sys_db_pool_size": request.threads + 4,
                 "db_engine_kwargs": {"pool_pre_ping": False}})
    pool = sqlalchemy.create_engine(request.url.replace("postgresql:", "postgresql+psycopg:"),
                                    pool_size=request.threads + 1, isolation_level="AUTOCOMMIT")

    def run(statement: str, *values: str) -> None:
        with pool.connect() as link:
            link.exec_driver_sql(statement, values)

    def record(service: str, order: str) -> None:
        """A step runs at least once, so it must be idempotent."""
        run("INSERT INTO done VALUES (%s, %s) ON CONFLICT DO NOTHING", service, order)

    def fulfil(order: str) -> None:
        for service in ("stock", "payment", "shipment"):
            step(service, order)

    step, workflow = DBOS.step()(record), DBOS.workflow()(fulfil)
    run("CREATE TABLE IF NOT EXISTS done (step text, id text, PRIMARY KEY (step, id))")
    DBOS.launch()
    return record, workflow


def work(request: Request, number: int, migrating: Any, ready: Any) -> None:
    with migrating:
        record, workflow = launch(request)
    threads = concurrent.futures.ThreadPoolExecutor(request.threads)
    list(threads.map(workflow, (f"warm{number}-{n}" for n in range(WARM_UP * request.threads))))
    share = range(number, request.orders, request.processes)
    queue = f"orders{number}"

    def begin(order: str) -> Callable[[], object]:
        """Returns a function that waits for the workflow."""
        wait: Callable[[], object] = (
            DBOS.enqueue_workflow(queue, workflow, order).get_result if request.poll_ms else
            threads.submit(workflow, order).result)
        return wait

    if request.poll_ms:
        DBOS.register_queue(queue, worker_concurrency=request.threads,
                            polling_interval_sec=request.poll_ms / 1000)
        begin(f"warm{number}")()
    ready.wait()
    waits = []
    for n in share:
        order = f"live{n}" if request.rate else f"b{n}"
        if request.rate:
            time.sleep(random.expovariate(request.rate / request.processes))
            record("order", order)
        waits.append(begin(order))
    for wait in reversed(waits):
        wait()


def main() -> None:
    fork = multiprocessing.get_context("fork")
    for line in sys.stdin:
        url, *numbers = line.split()
        request = Request(url, *map(int, numbers))
        migrating, ready = fork.Lock(), fork.Barrier(request.processes + 1, timeout=PATIENCE)
        workers = [fork.Process(target=work, args=(request, n, migrating, ready), daemon=True)
                   for n in range(request.processes)]
        for worker in workers:
            worker.start()
        ready.wait()
        began = time.time()
        for worker in workers:
            worker.join()
            if worker.exitcode:
                sys.exit("a worker failed")
        print(began, flush=True)


if __name__ == "__main__":
    main()

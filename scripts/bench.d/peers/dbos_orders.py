"""The order saga as a DBOS workflow, whose steps each write one row.

    dbos_orders.py URL backlog ORDERS     prints the orders per second
    dbos_orders.py URL live ORDERS RATE   starts a workflow after each order's commit
"""

import concurrent.futures
import sys
import time

import sqlalchemy
from dbos import DBOS

THREADS = 8


def main(url: str, mode: str, orders: str, rate: str = "0") -> None:
    DBOS(config={"name": "orders", "system_database_url": url, "log_level": "ERROR"})
    pool = sqlalchemy.create_engine(url.replace("postgresql:", "postgresql+psycopg:"),
                                    pool_size=THREADS, isolation_level="AUTOCOMMIT")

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
    run("CREATE TABLE done (step text, id text, PRIMARY KEY (step, id))")
    DBOS.launch()
    start, handles = time.monotonic(), []
    if mode == "backlog":
        # Direct calls avoid the polling interval of a queue.
        with concurrent.futures.ThreadPoolExecutor(THREADS) as threads:
            list(threads.map(workflow, (f"b{n}" for n in range(int(orders)))))
        print("rate", int(orders) / (time.monotonic() - start))
    else:
        for n in range(int(orders)):
            record("order", f"live{n}")
            handles.append(DBOS.start_workflow(workflow, f"live{n}"))
            time.sleep(1 / int(rate))
    for handle in handles:
        handle.get_result()
    DBOS.destroy()


if __name__ == "__main__":
    main(*sys.argv[1:])

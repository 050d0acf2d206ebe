"""Counts the bytes of hosts at their switch."""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from hosts import Counters, Network


def counters(network: Network) -> list[Counters]:
    def on_switch() -> list[Counters]:
        network.enter("switch")
        found: list[Counters] = network.counters()
        return found

    with ThreadPoolExecutor(1) as thread:
        return thread.submit(on_switch).result()


def measured(network: Network, host: int, work: Callable[[], float]) -> tuple[int, float]:
    """Returns the bytes that a host sent and received during some work, and the seconds that the work reports."""
    before = counters(network)[host]
    seconds = work()
    after = counters(network)[host]
    return after.sent - before.sent + after.received - before.received, seconds

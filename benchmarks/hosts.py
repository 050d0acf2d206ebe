"""What the benchmarks over hosts share: hosts with their own addresses and rates on this machine, and agents on them."""
import collections
import ctypes
import http.client
import json
import os
import re
import shutil
import signal
import struct
import subprocess
import sys
import time

HERE = os.path.dirname(os.path.realpath(__file__))
FILESWARM = os.environ.get("BENCHMARK_LAUNCHER") or os.path.join(HERE, "..", "fileswarm")
CLONE_NEWNET = 0x40000000
LIBC = ctypes.CDLL(None, use_errno=True)

Counters = collections.namedtuple("Counters", "sent sent_packets received received_packets")


def fail(why):
    sys.exit(f"{os.path.basename(sys.argv[0])}: {why}")


def run(*words):
    done = subprocess.run(words, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
    if done.returncode:
        fail(" ".join(words) + ": " + done.stderr.strip())


def require_hosts():
    """Ends the program where hosts cannot be made; else has it remove them, and their processes, also when it is told to end."""
    if os.geteuid() != 0:
        fail("needs root: network namespaces and rates are the kernel's")
    if not shutil.which("tc") or not shutil.which("ip"):
        fail("needs iproute2 (ip and tc)")
    signal.signal(signal.SIGTERM, lambda *_: fail("ended"))


def require_fileswarm():
    if subprocess.run([FILESWARM, "--version"], stdout=subprocess.DEVNULL).returncode:  # builds what is missing
        fail("fileswarm cannot be run")
    run(FILESWARM, "train")  # the start-up caches, which an installed Fileswarm has


def random_file(path, mib):
    with open(path, "wb") as out:
        for _ in range(mib):
            out.write(os.urandom(1 << 20))


def add_rule(namespace: str, kind: str, hook: str, rule: str) -> None:
    """Adds an nftables rule to a namespace, in a chain that is named after its hook."""
    if not shutil.which("nft"):
        fail("needs nftables")
    run("ip", "netns", "exec", namespace, "nft", "add table ip fileswarm;"
        f" add chain ip fileswarm {hook} {{ type {kind} hook {hook} priority 0; }}; add rule ip fileswarm {hook} {rule}")


class Network:
    """Hosts (network namespaces) on one switch, each with a token bucket each way; host 0 is not shaped."""

    def __init__(self, hosts):
        self.prefix = f"fsw{os.getpid() % 10000}-"
        self.hosts = hosts
        self.switch = self.prefix + "switch"

    def build(self, up, down):
        self.add_switch(self.switch)
        for host in range(self.hosts):
            self.add_host(host, self.switch, up, down)

    @staticmethod
    def add_switch(switch: str) -> None:
        run("ip", "netns", "add", switch)
        run("ip", "-n", switch, "link", "add", "sw", "type", "bridge")
        run("ip", "-n", switch, "link", "set", "sw", "up")

    def add_host(self, host: int, switch: str, up: float, down: float) -> None:
        name = self.name(host)
        run("ip", "netns", "add", name)
        run("ip", "link", "add", "eth0", "netns", name, "type", "veth", "peer", "name", f"port{host}", "netns", switch)
        run("ip", "-n", switch, "link", "set", f"port{host}", "master", "sw", "up")
        run("ip", "-n", name, "addr", "add", self.address(host) + "/24", "dev", "eth0")
        run("ip", "-n", name, "link", "set", "eth0", "up")
        run("ip", "-n", name, "link", "set", "lo", "up")
        if host:
            self.shape(name, "eth0", up)
            self.shape(switch, f"port{host}", down)

    def firewall(self, host: int) -> None:
        """Drops the connections that other hosts open to this one."""
        add_rule(self.name(host), "filter", "input", "iifname eth0 ct state new drop")

    def wire_directly(self, one, other):
        """What these two hosts say to each other no longer passes the switch."""
        run("ip", "link", "add", f"to{other}", "netns", self.name(one), "type", "veth", "peer", "name", f"to{one}", "netns", self.name(other))
        for here, there in ((one, other), (other, one)):
            run("ip", "-n", self.name(here), "link", "set", f"to{there}", "up")
            run("ip", "-n", self.name(here), "route", "add", self.address(there), "dev", f"to{there}", "src", self.address(here))

    @staticmethod
    def shape(namespace, device, mbit):
        if not mbit:
            return
        run("tc", "-n", namespace, "qdisc", "replace", "dev", device, "root", "tbf", "rate", f"{mbit}mbit", "burst", "256kb",
            "latency", "40ms")

    def name(self, host):
        return f"{self.prefix}{host}"

    @staticmethod
    def address(host):
        return f"10.77.0.{host + 1}"

    def enter(self, host):
        """Puts the calling thread on a host."""
        with open("/run/netns/" + self.name(host)) as namespace:
            if LIBC.setns(namespace.fileno(), CLONE_NEWNET):
                fail("cannot enter a network namespace: " + os.strerror(ctypes.get_errno()))

    def counters(self):
        """For each host the bytes and packets that it has sent, and those that it has received; the calling thread is on the switch."""
        with open("/proc/thread-self/net/dev") as table:
            ports = {name.strip(): counts.split() for name, _, counts in (line.partition(":") for line in table)}
        return [Counters(*(int(ports[f"port{host}"][column]) for column in (0, 1, 8, 9))) for host in range(self.hosts)]

    def start(self, host, words, log):
        command = ["ip", "netns", "exec", self.name(host), *words]
        return subprocess.Popen(command, stdout=log, stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL)

    def close(self):
        for host in range(self.hosts):
            subprocess.run(["ip", "netns", "del", self.name(host)], stderr=subprocess.DEVNULL)
        subprocess.run(["ip", "netns", "del", self.switch], stderr=subprocess.DEVNULL)


class RoutedNetwork(Network):
    """Sites whose routers meet on a backbone switch. Host 0 is on the backbone; the others fill the sites in order.

    Each site's line to the backbone carries line_mbit in each direction. A rate of 0 is unshaped.
    """

    def __init__(self, site_sizes: list[int], line_mbit: float = 0) -> None:
        super().__init__(1 + sum(site_sizes))
        self.sites = range(len(site_sizes))
        self.site_of = dict(enumerate((site for site in self.sites for _ in range(site_sizes[site])), start=1))
        self.line_mbit = line_mbit

    def hosts_in(self, site: int) -> list[int]:
        return [host for host, its_site in self.site_of.items() if its_site == site]

    def address(self, host: int) -> str:
        return f"{self.subnet(self.site_of[host])}.{host + 1}" if host else Network.address(0)

    @staticmethod
    def subnet(site: int) -> str:
        return f"10.77.{site + 1}"

    @staticmethod
    def public_address(site: int) -> str:
        """The router's address on the backbone."""
        return Network.address(site + 1)

    def router(self, site: int) -> str:
        return f"{self.prefix}router{site}"

    def build(self, up: float, down: float) -> None:
        self.add_switch(self.switch)
        self.add_host(0, self.switch, up, down)
        for site in self.sites:
            self.add_router(site)
            for host in self.hosts_in(site):
                self.add_host(host, self.router(site), up, down)
                run("ip", "-n", self.name(host), "route", "add", "default", "via", self.subnet(site) + ".1")
        for site in self.sites:
            for outside in (self.name(0), *(self.router(other) for other in self.sites if other != site)):
                run("ip", "-n", outside, "route", "add", self.subnet(site) + ".0/24", "via", self.public_address(site))
        self.set_lines(self.line_mbit)

    def add_router(self, site: int) -> None:
        router = self.router(site)
        self.add_switch(router)
        run("ip", "link", "add", "uplink", "netns", router, "type", "veth", "peer", "name", f"line{site}", "netns", self.switch)
        run("ip", "-n", self.switch, "link", "set", f"line{site}", "master", "sw", "up")
        for device, address in (("sw", self.subnet(site) + ".1"), ("uplink", self.public_address(site))):
            run("ip", "-n", router, "addr", "add", address + "/24", "dev", device)
        run("ip", "-n", router, "link", "set", "uplink", "up")
        run("ip", "netns", "exec", router, "sh", "-c", "echo 1 >/proc/sys/net/ipv4/ip_forward")

    def set_lines(self, mbit: float) -> None:
        for site in self.sites:
            self.shape(self.router(site), "uplink", mbit)
            self.shape(self.switch, f"line{site}", mbit)

    def set_rates(self, host: int, up: float, down: float) -> None:
        self.shape(self.name(host), "eth0", up)
        self.shape(self.router(self.site_of[host]), f"port{host}", down)

    def nat(self, site: int) -> None:
        """Gives the site's outgoing connections its public address, and drops incoming ones."""
        add_rule(self.router(site), "nat", "postrouting", "oifname uplink masquerade")
        add_rule(self.router(site), "filter", "forward", "iifname uplink ct state new drop")

    def crossed(self, site: int) -> tuple[int, int]:
        """The bytes that have entered the site and that have left it, with packet headers."""
        link = json.loads(subprocess.check_output(["ip", "-n", self.router(site), "-json", "-stats", "link", "show", "uplink"]))
        return link[0]["stats64"]["rx"]["bytes"], link[0]["stats64"]["tx"]["bytes"]

    def close(self) -> None:
        super().close()
        for site in self.sites:
            subprocess.run(["ip", "netns", "del", self.router(site)], stderr=subprocess.DEVNULL)


class Agents:
    """A closed tracker with HTTPS on host 0, and an agent on each other host; that on host 1 offers the files."""

    def __init__(self, network, work):
        self.network, self.work = network, work
        self.processes = {}
        self.launchers = {}  # by host, where it runs another release

    def start(self, files):
        network, work = self.network, self.work
        os.environ["FILESWARM_NO_BUILD"] = "1"
        os.environ.pop("FILESWARM_TRACKER", None)  # it would override the tracker that the homes join
        tracker_log = open(os.path.join(work, "tracker.log"), "w")
        tracker = self.processes[0] = network.start(0, [
            self.launchers.get(0, FILESWARM), "tracker", "--bind", network.address(0), "--port", "8420", "--management-port", "0",
            "--data", os.path.join(work, "tracker")], tracker_log)
        self.await_line(os.path.join(work, "tracker.log"), "tracker listening on", tracker)
        with open(tracker_log.name) as log:
            self.link = re.search(r"join link +(https://\S+)", log.read())[1]
        for host in range(1, network.hosts):
            subprocess.run(self.on(host, "join", self.link, "--name", self.peer(host), "-q"), check=True)
        for host in range(1, network.hosts):
            self.launch(host)
        for host in range(1, network.hosts):
            self.await_agent(host)
        seeds = subprocess.run(self.on(1, "offer", "--json", *files), check=True, capture_output=True, text=True)
        self.contents = {}
        for line in seeds.stdout.splitlines():
            event = json.loads(line)
            if event["type"] == "offered":
                self.contents[event["share"]["path"]] = event["share"]["content"]

    @staticmethod
    def peer(host):
        return "seed" if host == 1 else f"peer{host - 1:02}"

    def home(self, host):
        return os.path.join(self.work, f"home-{host}")

    def on(self, host, *words):
        # "ip netns exec" would give each command a mount namespace of its own, as if it ran in another container than its agent.
        return ["nsenter", f"--net=/run/netns/{self.network.name(host)}", self.launchers.get(host, FILESWARM), "--home", self.home(host), *words]

    def launch(self, host):
        with open(os.path.join(self.work, f"agent-{host}.log"), "a") as log:
            command = self.on(host, "peer", self.peer(host))
            self.processes[host] = subprocess.Popen(command, stdout=log, stderr=log, stdin=subprocess.DEVNULL)

    def await_agent(self, host):
        while not os.path.exists(os.path.join(self.home(host), "agent.json")):
            if self.processes[host].poll() is not None:
                fail(f"agent {host} ended: {self.last_lines(host)}")
            time.sleep(0.05)
        self.await_line(os.path.join(self.work, f"agent-{host}.log"), "is online at ", self.processes[host])

    def await_line(self, path, words, process):
        while words not in open(path).read():
            if process.poll() is not None:
                fail(f"a process ended: {open(path).read()}")
            time.sleep(0.05)

    def fetch_request(self, path: str, folder: str, transport: str = "auto", source: str | None = None) -> dict:
        """The body of a download call. BenchmarkCallsTest checks the template against the agent."""
        with open(os.path.join(os.path.dirname(__file__), "fetch-request.json")) as file:
            request = json.load(file)
        request["content"] = self.contents[path]
        request["destination"].update(folder=folder, name=os.path.basename(path))
        request["options"].update({"transport": transport.upper(), "from": source})
        return request

    def call(self, host, path, body=None):
        """Asks the local API; the calling thread is on the host. Yields (seconds, kind, value) of each part of the answer."""
        with open(os.path.join(self.home(host), "agent.json")) as file:
            address = json.load(file)
        connection = http.client.HTTPConnection("127.0.0.1", address["port"])
        headers = {"Authorization": "Bearer " + address["token"], "Content-Type": "application/json"}
        connection.request("POST" if "." in path else "GET", "/api/" + path, json.dumps(body) if body else None, headers)
        answer = connection.getresponse()
        if answer.status != 200:
            raise RuntimeError(f"the local API answered {path} with {answer.status}: {answer.read().decode()}")
        while head := answer.read(5):
            kind, length = struct.unpack(">BI", head)
            value = json.loads(answer.read(length))
            yield time.monotonic(), kind, value
            if kind >= 3:
                break
        connection.close()

    def traffic(self, host):
        self.network.enter(host)
        return next(value for _, _, value in self.call(host, "traffic"))

    def last_lines(self, host):
        with open(os.path.join(self.work, f"agent-{host}.log")) as log:
            return "".join(log.readlines()[-40:])

    def close(self):
        agents_first = sorted(self.processes.items(), reverse=True)
        for _, process in agents_first:
            process.terminate()
        for _, process in agents_first:
            try:
                process.wait(20)
            except subprocess.TimeoutExpired:
                process.kill()

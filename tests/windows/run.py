#!/usr/bin/env python3
"""Tests the package for Windows under Wine, together with this checkout's agent on Linux.

usage: tests/windows/run.py WINE_ROOT ZIP [UNITTEST_ARGUMENT...]

WINE_ROOT is a folder from ".ci/wine fetch". Each test fails if an agent's log has a warning.
"""

import json
import os
import pty
import re
import select
import shlex
import shutil
import subprocess
import sys
import tempfile
import termios
import time
import unittest
import urllib.request
import zipfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import suppress
from pathlib import Path
from typing import ClassVar

CHECKOUT = Path(__file__).resolve().parents[2]
WINE_ROOT = Path(sys.argv[1]).resolve() if len(sys.argv) > 2 else sys.exit(__doc__)
WINE = [str(CHECKOUT / ".ci/wine"), "run", str(WINE_ROOT)]
FILESWARM = [*WINE, "cmd", "/c", "fileswarm"]
DRIVE = (WINE_ROOT / "c").resolve()
PACKAGE = DRIVE / "Program Files (test)"
WORK = DRIVE / "work"
LIMIT_SECONDS = 180
# The JVM warns of calls that Wine lacks.
JAVA_OPTIONS = "-XX:-PrintWarnings -XX:TieredStopAtLevel=1"


def on_windows(path: Path) -> str:
    return "C:\\" + str(path.relative_to(DRIVE)).replace("/", "\\")


def execute(command: list[str], status: int = 0, folder: Path = WORK) -> str:
    """Returns both outputs, which must be UTF-8. Wine passes its stderr on to an agent, so that cannot be a pipe."""
    with tempfile.TemporaryFile() as errors:
        done = subprocess.run(
            command,
            cwd=folder,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=errors,
            timeout=LIMIT_SECONDS,
            check=False,
        )
        errors.seek(0)
        output = (done.stdout + errors.read()).decode()
    assert done.returncode == status, f"{command} has exited with {done.returncode}:\n{output}"
    return output


def wait_until(condition: Callable[[], object], describe: Callable[[], str]) -> None:
    deadline = time.monotonic() + LIMIT_SECONDS / 2
    while not condition():
        assert time.monotonic() < deadline, describe()
        time.sleep(0.2)


def read_available(terminal: int) -> bytes:
    try:
        return os.read(terminal, 1 << 16) if select.select([terminal], [], [], 0.2)[0] else b""
    except OSError:
        return b""  # its last program has ended


def has_text(file: Path, text: str) -> bool:
    try:
        return file.read_text() == text
    except FileNotFoundError:
        return False


def write(folder: Path, files: dict[str, str]) -> Path:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    return folder


def contents(folder: Path) -> dict[str, object]:
    """The target of each link, and the bytes and the executable bit of each file."""
    return {
        str(path.relative_to(folder)): (
            os.readlink(path) if path.is_symlink() else (path.read_bytes(), bool(path.stat().st_mode & 0o100))
        )
        for path in folder.rglob("*")
        if path.is_symlink() or path.is_file()
    }


class Machine:
    """A home, on Windows if it lies on drive C:."""

    def __init__(self, home: Path) -> None:
        self.home = home
        self.is_windows = home.is_relative_to(DRIVE)

    def command(self, *arguments: str | Path) -> list[str]:
        words = [
            on_windows(word) if self.is_windows and isinstance(word, Path) else str(word)
            for word in ("--home", self.home, *arguments)
        ]
        return [*FILESWARM, *words] if self.is_windows else [str(CHECKOUT / "fileswarm"), *words]

    def run(self, *arguments: str | Path, status: int = 0, folder: Path = WORK) -> str:
        return execute(self.command(*arguments), status, folder)


def in_console(command: list[str], question: str = "", answer: str = "") -> str:
    """Runs a command in a console, which is then closed, and returns what it has shown."""
    pid, console = pty.fork()
    if pid == 0:
        os.execv(WINE[0], command)
    shown = b""
    deadline = time.monotonic() + LIMIT_SECONDS
    while not (ended := os.waitpid(pid, os.WNOHANG))[0] and time.monotonic() < deadline:
        shown += read_available(console)
        # Wine takes over the terminal's keys only when the program starts to read.
        if question and question.encode() in shown and not termios.tcgetattr(console)[3] & termios.ICANON:
            os.write(console, answer.encode() + b"\r")
            question = ""
    shown += read_available(console)
    os.close(console)
    assert ended == (pid, 0), shown
    return shown.decode()


class WindowsTest(unittest.TestCase):
    tracker: ClassVar[str]
    linux: ClassVar[Path]
    anna: ClassVar[Machine]
    ben: ClassVar[Machine]
    checked: ClassVar[dict[Path, int]] = {}

    @classmethod
    def setUpClass(cls) -> None:
        """Starts a tracker on Windows, Anna's agent on Linux, and Ben's on Windows."""
        shutil.rmtree(PACKAGE, ignore_errors=True)
        WORK.mkdir(exist_ok=True)
        execute(["find", str(WORK), "-mindepth", "1", "-delete"])
        with zipfile.ZipFile(sys.argv[2]) as archive:
            archive.extractall(PACKAGE)
        (launcher,) = PACKAGE.glob("*/bin/fileswarm.cmd")
        os.environ.update(WINEPATH=on_windows(launcher.parent), FILESWARM_JAVA_OPTS=JAVA_OPTIONS)
        os.environ.update(FILESWARM_NO_BUILD="1", FILESWARM_NO_TRAIN="1")
        cls.linux = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))

        log = cls.linux / "tracker.log"
        options = ["--data", on_windows(WORK / "データ"), "--port", "0", "--management-port", "0"]
        with log.open("w") as output:
            tracker = subprocess.Popen(
                [*FILESWARM, "tracker", *options], stdin=subprocess.DEVNULL, stdout=output, stderr=output
            )
        cls.addClassCleanup(tracker.wait)
        cls.addClassCleanup(execute, [WINE[0], "stop", str(WINE_ROOT)])
        wait_until(lambda: "listening on" in log.read_text() or tracker.poll() is not None, log.read_text)
        ready = re.search(r"listening on (http\S+)", log.read_text())
        assert ready, log.read_text()
        cls.tracker = ready[1]
        cls.anna = Machine(cls.linux / "anna")
        cls.ben = Machine(WORK / "Ben の home")
        cls.anna.run("join", cls.tracker, "--name", "ann")
        cls.addClassCleanup(cls.anna.run, "stop")
        cls.ben.run("join", f"'{cls.tracker}'", "--name", "benno")

    def tearDown(self) -> None:
        for log in (*WORK.glob("**/log/agent.log"), *self.linux.glob("*/log/agent.log")):
            new = log.read_bytes()[self.checked.get(log, 0) :]
            self.checked[log] = self.checked.get(log, 0) + len(new)
            warnings = re.findall(r"(?im)^.*\b(?:warn|warning|error|\w+Exception)\b.*", new.decode())
            self.assertEqual([], [line for line in warnings if "Call not implemented" not in line], log)

    def await_text(self, file: Path, text: str) -> None:
        wait_until(
            lambda: has_text(file, text),
            lambda: f"{file} lacks {text!r}:\n{self.anna.run('status')}{self.ben.run('status')}",
        )

    def test_the_examples_of_the_readme(self) -> None:
        folder = WORK / "checkout"
        shutil.copytree(CHECKOUT / "docs", folder / "docs")
        for name in ("LICENSE", "pom.xml"):
            shutil.copy(CHECKOUT / name, folder)
        blocks = re.findall(r"(?s)```sh\n(.*?)```", (CHECKOUT / "README.md").read_text())
        script = "".join(block for block in blocks if re.search("/tmp/swarm|8420", block) and "subscribe" not in block)
        self.assertIn("get LICENSE", script)
        script = script.replace("./fileswarm", '"$@"').replace("/tmp/swarm", "swarm")
        for name in ("anna", "ben"):
            self.addCleanup(Machine(folder / "swarm" / name).run, "stop")
        script = script.replace("http://127.0.0.1:8420", self.tracker)
        execute(["bash", "-ec", script, "README", *FILESWARM], folder=folder)
        self.assertEqual((folder / "LICENSE").read_bytes(), (folder / "swarm/downloads/LICENSE").read_bytes())

    def test_the_demo_shares_a_file_and_syncs_a_folder(self) -> None:
        self.assertRegex(execute([*FILESWARM, "demo", "--once"]), "(?s)ben has it after.*every copy is byte-identical")
        self.assertEqual([], list(DRIVE.glob("users/*/**/fileswarm-demo-*")))

    def test_a_synced_folder_differs_by_the_edit_alone(self) -> None:
        names = ("aux.txt", "log 12:30.txt", "a", "a.", "PROGRA~1", "b\uf03a", "back\\slash", "con/日本.txt", "run.sh")
        here = write(self.linux / "paper", {name: name for name in (*names, "draft.md")})
        (here / "run.sh").chmod(0o755)
        (here / "con/latest").symlink_to("../draft.md")
        there = WORK / "My Documents" / "論文"
        self.anna.run("sync", here, "--with", "benno")
        joined = self.ben.run("sync", there, "ann/paper", "--wait")
        self.assertRegex(joined, r'links are not created.*"con/latest"')
        self.assertRegex(joined, r'placeholder.*"aux.txt"')
        self.assertIn("pauses at the next reboot", joined)
        self.assertEqual("aux.txt", (there / "\uf061ux.txt").read_text())
        self.assertEqual(self.anna.run("id", here).split()[0], self.ben.run("id", there).split()[0])
        before = contents(here)

        (there / "draft.md").write_text("edited")
        self.await_text(here / "draft.md", "edited")
        self.anna.run("sync", here, "--wait")
        self.assertEqual(before | {"draft.md": (b"edited", False)}, contents(here))

        # Only Ben's own history can have the former text.
        self.anna.run("stop")
        self.ben.run("get", "ann/paper:v2/draft.md", "-o", there / "draft.md", "--force")
        self.assertEqual("draft.md", (there / "draft.md").read_text())
        self.anna.run("sync", here)
        self.await_text(here / "draft.md", "draft.md")
        self.anna.run("sync", here, "--wait")
        self.assertEqual(before, contents(here))

        # Links and modes that change on Linux pass through Windows too.
        (here / "a").unlink()
        (here / "a").symlink_to("run.sh")
        (here / "con/latest").unlink()
        (here / "con/latest").write_text("a file")
        (here / "aux.txt").chmod(0o755)
        (here / "log 12:30.txt").write_text("later")
        self.await_text(there / "log 12\uf03a30.txt", "later")
        before = contents(here)
        (there / "run.sh").write_text("echo")
        (there / "own~1.txt").write_text("new")
        (there / "draft.md").rename(there / "Draft.md")
        self.await_text(here / "Draft.md", "draft.md")
        self.await_text(here / "own~1.txt", "new")
        self.anna.run("sync", here, "--wait")
        before["Draft.md"] = before.pop("draft.md")
        self.assertEqual(before | {"run.sh": (b"echo", True), "own~1.txt": (b"new", False)}, contents(here))
        self.ben.run("withdraw", there)
        self.anna.run("withdraw", here)

    def test_an_open_document_is_updated_once_it_is_closed(self) -> None:
        here = write(self.linux / "minutes", {"open.txt": "1"})
        there = WORK / "minutes"
        self.anna.run("sync", here, "--with", "benno")
        self.ben.run("sync", there, "ann/minutes", "--wait")
        javac = Path(self.java_home(), "bin/javac")
        execute([str(javac), "-d", str(WORK / "classes"), str(CHECKOUT / "tests/windows/HoldOpen.java")])
        java = [*WINE, r"C:\java\bin\java.exe", *JAVA_OPTIONS.split()]
        viewer = [*java, "-cp", "classes", "HoldOpen", "minutes/open.txt"]
        with subprocess.Popen(viewer, cwd=WORK, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
            assert process.stdout
            self.assertEqual(b"open", process.stdout.readline().strip())
            (here / "open.txt").write_text("2")
            wait_until(lambda: "open.txt" in self.ben.run("status"), lambda: self.ben.run("status"))
            self.assertEqual("1", (there / "open.txt").read_text())
        self.await_text(there / "open.txt", "2")
        self.ben.run("sync", there, "ann/minutes", "--wait")
        self.ben.run("withdraw", there)
        self.assertEqual(["open.txt"], os.listdir(there))
        self.anna.run("withdraw", here)

    def test_read_only_files_and_folders_are_updated(self) -> None:
        here = write(self.linux / "forms", {"a.txt": "1", "old/b.txt": "1"})
        there = WORK / "forms"
        self.anna.run("push", here)
        self.ben.run("get", "ann/forms", "-o", there)
        for path in ("a.txt", "old/b.txt", "old"):
            (there / path).chmod(0o555)
        shutil.rmtree(here / "old")
        self.anna.run("push", write(here, {"a.txt": "2"}))
        self.ben.run("get", "ann/forms", "-o", there)
        self.assertEqual(["a.txt"], os.listdir(there))
        self.assertEqual("2", (there / "a.txt").read_text())
        self.assertEqual(0, (there / "a.txt").stat().st_mode & 0o222)

        self.anna.run("offer", write(self.linux, {"form.txt": "3"}) / "form.txt")
        self.ben.run("get", "form.txt", "-o", there / "a.txt", "--force")
        self.assertEqual("3", (there / "a.txt").read_text())
        self.assertEqual(0, (there / "a.txt").stat().st_mode & 0o222)

    def test_a_running_program_stops_an_update_before_any_change(self) -> None:
        here = write(self.linux / "tools", {"a.txt": "1"})
        there = WORK / "tools"
        shutil.copy(DRIVE / "windows/system32/cmd.exe", here / "tool.exe")
        self.anna.run("push", here)
        self.ben.run("get", "ann/tools", "-o", there)
        self.anna.run("push", write(here, {"a.txt": "2", "tool.exe": "newer"}), "--allow", "deletion")
        tool = [*WINE, on_windows(there / "tool.exe")]
        with subprocess.Popen(tool, cwd=WORK, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
            assert process.stdout
            self.assertTrue(process.stdout.readline())
            self.assertRegex(self.ben.run("get", "ann/tools", "-o", there, status=1), r"running.*tool\.exe")
            self.assertEqual("1", (there / "a.txt").read_text())
            process.communicate(b"exit\r\n")
        self.ben.run("get", "ann/tools", "-o", there)
        self.assertEqual("newer", (there / "tool.exe").read_text())

    def test_staged_and_uploaded_files_are_private_until_they_get_their_folders_list(self) -> None:
        here = write(self.linux / "staff", {"a.txt": "1"})
        there = WORK / "staff"
        self.anna.run("push", here)
        self.ben.run("get", "ann/staff", "-o", there)
        (here / "new.bin").write_bytes(os.urandom(12 << 20))
        self.anna.run("push", write(here, {"a.txt": "2"}))
        modes = set()
        with ThreadPoolExecutor() as threads:
            update = threads.submit(self.ben.run, "get", "ann/staff", "-o", there)
            while not wait([update], timeout=0.01).done:
                with suppress(FileNotFoundError):
                    modes |= {path.parent.stat().st_mode & 0o007 for path in WORK.glob(".staff.*.tree.part/content")}
            update.result()
        self.assertEqual({0}, modes)

        incoming = WORK / "incoming"
        incoming.mkdir()
        self.ben.run("gateway", "--port", "0")
        link = re.search(r"http://\S+", self.ben.run("link", "--upload", incoming, "--quiet"))
        assert link
        urllib.request.urlopen(urllib.request.Request(link[0] + "scan.txt", b"scan", method="PUT")).close()
        for file in (there / "a.txt", there / "new.bin", incoming / "scan.txt"):
            self.assertTrue(file.stat().st_mode & 0o004, file)

    @staticmethod
    def java_home() -> str:
        return execute([str(CHECKOUT / "fileswarm"), "jdk"]).strip()

    def test_paths_work_as_they_are_typed(self) -> None:
        source = write(WORK / "src", {"日本/sub/b.txt": "b", "hr/salaries.txt": "secret"}) / "日本"
        self.assertEqual([on_windows(source)], re.findall(r"C:.*", self.ben.run("id", source)))
        self.assertIn("salaries.txt", self.ben.run("id", r"src\hr\*.txt"))

        deep = "/".join(["d" * 100] * 3) + "/deep.txt"
        write(source, {deep: "deep", "skip.log": "", "省く.txt": ""})
        (source / ".fileswarmignore").write_bytes("*.log\r\n省く.txt\r\n".encode("utf-16"))
        (source / "large.bin").write_bytes(os.urandom(12 << 20))
        self.ben.run("push", source, "japan", "--readers", "ann")
        self.anna.run("get", "benno/japan", "-o", self.linux / "japan")
        self.assertEqual({".fileswarmignore", deep, "large.bin", "sub/b.txt"}, set(contents(self.linux / "japan")))
        self.assertIn("of the private benno/japan", self.ben.run("offer", source / "sub/b.txt", status=1))
        self.assertIn("latest", self.ben.run("versions", source))
        self.assertIn("is a local path", self.ben.run("writers", source, status=2))
        self.assertIn('link "' + on_windows(WORK / "src/a b"), self.link_to_unpushed())

        self.ben.run("gateway", "--port", "0")
        link = re.search(r"http://\S+", self.ben.run("link", source / "sub/b.txt", "--quiet"))
        assert link
        with urllib.request.urlopen(link[0]) as answer:
            self.assertEqual(b"b", answer.read())

        self.anna.run("push", self.linux / "japan", "copy", "--readers", "benno")
        self.ben.run("get", "ann/copy", "-o", WORK / "copy of 日本")
        self.assertEqual(contents(self.linux / "japan"), contents(WORK / "copy of 日本"))
        self.ben.run("verify", WORK / "copy of 日本", "ann/copy")
        self.ben.run("withdraw", "ann/copy:v1")

    def link_to_unpushed(self) -> str:
        write(WORK, {"src/a b": ""})
        return self.ben.run("link", WORK / "src/a b", status=3)

    def test_a_folder_on_a_share_is_pushed_and_updated(self) -> None:
        share = DRIVE.parent / "dosdevices/unc/server/share"
        shutil.rmtree(share, ignore_errors=True)
        write(share, {"plans/a.txt": "1"})
        self.ben.run("push", r"\\server\share\plans")
        self.ben.run("get", "benno/plans", "-o", r"\\server\share\copy")
        write(share, {"plans/a.txt": "22"})
        self.ben.run("push", r"\\server\share\plans")
        self.ben.run("get", "benno/plans", "-o", r"\\server\share\copy")
        self.assertEqual("22", (share / "copy/a.txt").read_text())

    def test_a_checkout_runs_what_maven_has_built(self) -> None:
        folder = WORK / "built"
        shutil.copytree(CHECKOUT / "packaging/lib", folder / "packaging/lib")
        launcher = [*WINE, "cmd", "/c", on_windows(Path(shutil.copy(CHECKOUT / "fileswarm.cmd", folder)))]
        self.assertIn("mvn package", execute([*launcher, "--version"], status=1))
        shutil.copytree(CHECKOUT / "peer-agent/target/lib", folder / "peer-agent/target/lib")
        for jar in ("peer-agent/target/fileswarm-agent.jar", "tracker-service/target/fileswarm-tracker.jar"):
            (folder / jar).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(CHECKOUT / jar, folder / jar)
        self.assertRegex(execute([*launcher, "--version"]), r"^fileswarm [0-9.]+\n$")
        self.assertIn("--bind", execute([*launcher, "tracker", "--help"]))

    def test_a_single_file_gets_a_name_that_windows_allows(self) -> None:
        self.anna.run("offer", write(self.linux, {"log-12:30.txt": "log"}) / "log-12:30.txt")
        self.ben.run("get", "log-12:30.txt", "--into", WORK / "single")
        self.assertEqual(["log-12\uf03a30.txt"], os.listdir(WORK / "single"))
        self.ben.run("get", "log-12:30.txt", "-o", r"single\aux.txt", status=2)

    def test_the_hint_for_a_former_file_names_it_as_windows_allows(self) -> None:
        for text in ("first", "second"):
            self.anna.run("push", write(self.linux / "logs", {"log 12:30.txt": text}))
            update = self.ben.run("get", "ann/logs", "-o", WORK / "logs")
        (hint,) = re.findall(r"get --history .*", update)
        self.ben.run(*shlex.split(hint.partition(" --home")[0]))
        self.assertEqual("first", (WORK / "old-log-12-30.txt").read_text())

    def test_the_agent_outlives_its_console_and_prompts_work(self) -> None:
        carla = Machine(WORK / "carla")
        carla.run("join", self.tracker, "--name", "carl")
        self.addCleanup(carla.run, "stop")
        folder = write(WORK / "報告", {"a.txt": "a"})
        self.assertIn("started the agent", in_console(carla.command("push", folder, "report")))
        self.anna.run("get", "carl/report", "-o", self.linux / "report")
        self.assertIn("報", in_console(carla.command("id", folder)))
        in_console(carla.command("rm", "report"), question="[y/N]", answer="y")
        self.anna.run("versions", "carl/report", status=3)
        self.assertTrue(json.loads(carla.run("stop", "--json"))["stopped"])
        self.assertIn("is offline", (carla.home / "log/agent.log").read_text())

    def test_secrets_are_private(self) -> None:
        # Wine turns an access control list into a mode, in which the user's own group has the user's rights.
        self.ben.run("offer", write(WORK, {"note.txt": "note"}) / "note.txt")
        secrets = [self.ben.home / name for name in ("", "key", "agent.json")]
        for secret in (*secrets, WORK / "データ", WORK / "データ/operator-token"):
            self.assertEqual(0, secret.stat().st_mode & 0o007, secret)

    def test_the_service_starts_at_login(self) -> None:
        dora = Machine(WORK / "Dora's home")  # Wine reads a batch file in one code page, whatever chcp says
        dora.run("join", self.tracker, "--name", "dora")
        self.addCleanup(dora.run, "service", "uninstall")
        self.assertIn("active and starts at login", dora.run("service", "install"))
        key = [*WINE, "reg", "query", r"HKCU\Software\Microsoft\Windows\CurrentVersion\Run"]
        (script,) = re.findall(r'"(C:.*\.cmd)"', execute(key))
        (name,) = re.findall(r"fileswarm-agent\S*(?= +REG_SZ)", execute(key))
        approvals = r"HKCU\Software\Microsoft\Windows\CurrentVersion\Explorer\StartupApproved\Run"
        execute([*WINE, "reg", "add", approvals, "/v", name, "/t", "REG_BINARY", "/d", "03" + "00" * 11, "/f"])
        self.assertIn("does not start at login", dora.run("service", "status"))
        self.assertIn("active and starts at login", dora.run("service", "install"))
        dora.run("stop")
        dora.run("service", "status", status=1)
        in_console([*WINE, "cmd", "/c", script])
        dora.run("service", "status")
        self.assertNotIn("reboot", dora.run("sync", write(WORK / "diary", {"a.txt": "a"})))
        dora.run("service", "uninstall")
        self.assertNotIn("fileswarm", execute(key))

    def test_other_features_are_refused_before_anything_changes(self) -> None:
        nobody = Machine(WORK / "nobody")
        self.assertNotIn("fileswarm subscribe", nobody.run("--help"))
        self.assertIn("sync", nobody.run("subscribe", "ann/paper", "--into", WORK / "srv", status=1))
        joining = ("join", self.tracker, "subscribe", "ann/paper", "--into", "srv")
        self.assertIn("not available", nobody.run(*joining, status=1))
        attaching = ("attach", "ann/paper", "--link", "srv", "--run", "server")
        self.assertIn("not available", nobody.run(*attaching, status=1))
        self.assertIn("not available", execute([*FILESWARM, "--system", "service", "install"], status=1))
        self.assertFalse(nobody.home.exists() or (WORK / "srv").exists())

    def test_the_launcher_says_how_to_get_java(self) -> None:
        self.assertIn("winget install", execute([*WINE, "cmd", "/c", "set JAVA_HOME=&& fileswarm status"], status=1))


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], "--verbose", *sys.argv[3:]])

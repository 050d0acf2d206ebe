"""Checks what the chart renders, without a cluster. .ci/chart runs this with helm and PyYAML."""

import copy
import json
import os
import re
import shutil
import tempfile
import tomllib
import unittest
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from pathlib import Path

import yaml  # type: ignore[import-untyped]
from cluster import Failure, Json, run
from fake_api import listening, serving
from installation import CHART, EXAMPLES, POD_EXAMPLES, guide_block

EVERYTHING: dict[str, Json] = {
    "agent": {"zones": ["a", "b"]},
    "applications": {"claimNamespaces": ["one", "two"], "joinNamespaces": ["three"]},
    "tracker": {"external": {"enabled": True, "host": "tracker.example"}},
    "gateway": {"enabled": True},
    "mirror": {"enabled": True, "patterns": ["hf://Qwen/*"]},
    "archive": {
        "enabled": True,
        "bucket": "s3://models/fileswarm/",
        "external": {"enabled": True, "type": "NodePort", "host": "archive.example", "port": 30700},
    },
    "metrics": {"podMonitor": {"enabled": True, "labels": {"release": "prometheus"}}},
}


class Rendered:
    def __init__(self, *options: str, **values: object) -> None:
        command = "helm", "template", "fs", str(CHART), "-n", "system", "-f", "-"
        text = run(*command, *options, stdin=json.dumps(values).encode())
        self.objects: list[Json] = [each for each in yaml.safe_load_all(text) if each]

    def upgraded(self, **values: object) -> Rendered:
        """Renders the chart in a cluster that has these objects."""
        with serving(*self.objects) as url:
            options = "--is-upgrade", "--dry-run=server", "--disable-openapi-validation"
            return Rendered(*options, f"--kubeconfig={os.devnull}", f"--kube-apiserver={url}", **values)

    def without_namespace(self, name: str) -> Rendered:
        """Its objects are moved, so that the fake API still knows their kinds."""
        rest = copy.deepcopy(self)
        for each in rest.objects:
            if each["metadata"].get("namespace") == name:
                each["metadata"]["namespace"] = "deleted"
        return rest

    def all(self, *kinds: str) -> list[Json]:
        return [each for each in self.objects if each["kind"] in kinds]

    def one(self, name: str, *kinds: str) -> Json:
        (found,) = (each for each in self.all(*kinds) if each["metadata"]["name"] == f"fs-{name}")
        return found

    def pod(self, name: str) -> Json:
        return dict(self.one(name, "Deployment", "DaemonSet")["spec"]["template"]["spec"])

    def config(self, name: str) -> Json:
        return tomllib.loads(self.one(name, "ConfigMap")["data"]["config.toml"])


class RenderingTest(unittest.TestCase):
    chart = Rendered(**EVERYTHING)

    def test_versions_match_the_project(self) -> None:
        (version,) = re.findall(r"^    <version>(.*)<", (CHART.parents[2] / "pom.xml").read_text(), re.MULTILINE)
        examples = "".join(file.read_text() for file in EXAMPLES.iterdir())
        self.assertEqual(set(re.findall(r"fileswarm-peer:(.*)", examples)), {version})
        self.assertEqual(self.chart.pod("tracker")["containers"][0]["image"], f"fileswarm-tracker:{version}")

    def test_pods_are_confined_limited_and_probed(self) -> None:
        confined = {"allowPrivilegeEscalation": False, "readOnlyRootFilesystem": True}
        for name in "tracker", "agent", "publisher", "gateway", "mirror", "archive":
            with self.subTest(name):
                pod = self.chart.pod(name)
                (container,) = pod["containers"]
                self.assertFalse(pod["automountServiceAccountToken"])
                self.assertTrue(pod["securityContext"]["runAsNonRoot"])
                self.assertEqual(pod["securityContext"]["seccompProfile"], {"type": "RuntimeDefault"})
                self.assertEqual(container["securityContext"], {**confined, "capabilities": {"drop": ["ALL"]}})
                self.assertLess({"resources", "startupProbe", "livenessProbe", "readinessProbe"}, set(container))
                self.assertEqual(any("hostPath" in volume for volume in pod["volumes"]), name == "agent")

    def test_only_an_optional_init_container_is_root(self) -> None:
        (chown,) = self.chart.pod("agent")["initContainers"]
        self.assertEqual(chown["securityContext"]["capabilities"], {"drop": ["ALL"], "add": ["CHOWN"]})
        self.assertNotIn("initContainers", Rendered(agent={"chownHostPath": False}).pod("agent"))

    def test_nodes_and_applications_get_only_their_own_secrets(self) -> None:
        items = self.chart.pod("agent")["volumes"][-1]["secret"]["items"]
        self.assertEqual([item["key"] for item in items], ["tls.crt", "node-invitation"])
        generated = self.chart.one("secrets", "Secret")["data"]
        self.assertEqual(len(set(generated.values())), len(generated))
        expected = {key: generated[key] for key in ("tls.crt", "application-invitation")}
        self.assertEqual(self.chart.one("join", "Secret")["data"], expected)

    def test_a_given_secret_makes_rendering_repeatable(self) -> None:
        first, second = (Rendered(**EVERYTHING, existingSecret="mine") for _ in range(2))
        self.assertEqual(first.objects, second.objects)
        self.assertEqual(first.all("Secret"), [])
        self.assertNotIn("fs-secrets", str(first.objects))

    def test_backups_have_a_lasting_volume_of_their_own(self) -> None:
        chart = Rendered(tracker={"backup": {"enabled": True, "keep": 3, "recover": "latest"}})
        claim = chart.one("tracker-backups", "PersistentVolumeClaim")["metadata"]
        self.assertEqual(claim["annotations"], {"helm.sh/resource-policy": "keep"})
        pod = chart.pod("tracker")
        self.assertIn({"name": "backups", "persistentVolumeClaim": {"claimName": claim["name"]}}, pod["volumes"])
        expected = ["--backup-dir=/backups", "--backup-every=1h", "--backup-keep=3", "--recover=latest"]
        self.assertEqual(pod["containers"][0]["args"][-4:], expected)

    def test_a_single_tracker_makes_backups_unless_told_not_to(self) -> None:
        self.assertIn("--backup-dir=/backups", self.chart.pod("tracker")["containers"][0]["args"])
        classed = Rendered(tracker={"persistence": {"storageClass": "local"}})
        self.assertEqual(classed.one("tracker-backups", "PersistentVolumeClaim")["spec"]["storageClassName"], "local")
        for tracker in {"backup": {"enabled": False}}, {"replicas": 2, "mongodb": {"existingSecret": "database"}}:
            self.assertNotIn("backup", str(Rendered(tracker=tracker).objects))

    def test_the_gateway_needs_a_token_that_outlasts_its_pod(self) -> None:
        self.assertIs(self.chart.config("gateway")["gateway-open"], False)
        self.assertIn("gateway-token", self.chart.one("secrets", "Secret")["data"])
        pod = self.chart.pod("gateway")
        self.assertIn({"key": "gateway-token", "path": "gateway-token"}, pod["volumes"][-1]["secret"]["items"])
        self.assertIn("secrets/gateway-token", pod["containers"][0]["command"][-1])
        for values in {"open": True}, {"persistence": {"enabled": True, "size": "1Gi"}}:
            self.assertNotIn("gateway-token", str(Rendered(gateway={"enabled": True, **values}).pod("gateway")))

    def test_a_change_of_store_needs_a_choice(self) -> None:
        installed = Rendered()
        mongodb = {"existingSecret": "database"}
        with self.assertRaisesRegex(Failure, "former store"):
            installed.upgraded(tracker={"mongodb": mongodb})
        with self.assertRaisesRegex(Failure, "needs the backups' volume"):
            installed.upgraded(tracker={"mongodb": mongodb, "backup": {"enabled": False, "recover": "latest"}})
        moved = installed.upgraded(tracker={"mongodb": mongodb, "backup": {"recover": "latest"}})
        self.assertEqual(moved.one("tracker", "Deployment")["spec"]["strategy"], {"type": "Recreate"})

    def test_trackers_of_two_releases_never_share_a_database(self) -> None:
        tracker = {"replicas": 2, "mongodb": {"existingSecret": "database"}}
        installed = Rendered(tracker=tracker)  # it sees no running release, as under Argo CD
        self.assertEqual(installed.one("tracker", "Deployment")["spec"]["strategy"], {"type": "Recreate"})
        for image, strategy in ({}, "RollingUpdate"), ({"tag": "next"}, "Recreate"):
            deployment = installed.upgraded(tracker=tracker, image=image).one("tracker", "Deployment")
            self.assertEqual(deployment["spec"]["strategy"]["type"], strategy)

    def test_the_store_and_the_secrets_outlive_the_release(self) -> None:
        for kept in self.chart.one("secrets", "Secret"), self.chart.one("tracker", "PersistentVolumeClaim"):
            self.assertEqual(kept["metadata"]["annotations"], {"helm.sh/resource-policy": "keep"})

    def test_claims_expose_the_models_but_not_the_home(self) -> None:
        folder = self.chart.pod("agent")["volumes"][0]["hostPath"]["path"]
        volumes = [each["spec"] for each in self.chart.all("PersistentVolume")]
        paths = {volume["claimRef"]["namespace"]: volume["hostPath"]["path"] for volume in volumes}
        self.assertEqual(paths, {"one": f"{folder}/models", "two": f"{folder}/models"})

    def test_zones_divide_the_nodes(self) -> None:
        for name, operator, zones, sites in ("agent-b", "In", ["b"], ["b"]), ("agent", "NotIn", ["a", "b"], []):
            pod = self.chart.pod(name)
            required = pod["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
            expression = {"key": "topology.kubernetes.io/zone", "operator": operator, "values": zones}
            self.assertEqual(required["nodeSelectorTerms"], [{"matchExpressions": [expression]}])
            variables = pod["containers"][0]["env"]
            self.assertEqual([each["value"] for each in variables if each["name"] == "FILESWARM_SITE"], sites)

    def test_a_subscription_becomes_toml_and_restarts_only_the_agents(self) -> None:
        given = {"artifact": "a/b:c", "keep": 3, "attachable": False, "on-update": 'test "$A" && echo \\\n>x'}
        before = Rendered(existingSecret="mine")
        after = Rendered(existingSecret="mine", agent={"subscriptions": [{**given, "folder": "b"}]})
        self.assertEqual(after.config("agent")["subscription"], [{**given, "into": "/data/models/b"}])
        self.assertTrue(before.config("agent")["subscription"][0]["attachable"])
        self.assertNotEqual(before.all("DaemonSet"), after.all("DaemonSet"))
        self.assertEqual(before.all("Deployment"), after.all("Deployment"))

    def test_a_subscription_can_keep_a_part(self) -> None:
        patterns = {"include": ["*.json", "q4/"], "exclude": ["tests/"]}
        chart = Rendered(agent={"subscriptions": [{"artifact": "a/b", "folder": "b", **patterns}]})
        self.assertEqual({key: chart.config("agent")["subscription"][0][key] for key in patterns}, patterns)

    def test_a_subscription_can_be_pinned(self) -> None:
        chart = Rendered(agent={"subscriptions": [{"artifact": "a/b:v7", "folder": "b"}]})
        self.assertEqual(chart.config("agent")["subscription"][0]["artifact"], "a/b:v7")

    def test_trackers_on_mongodb_need_no_volume(self) -> None:
        chart = Rendered(tracker={"replicas": 2, "mongodb": {"existingSecret": "db"}}, agent={"enabled": False})
        self.assertEqual(chart.all("PersistentVolumeClaim", "PersistentVolume", "DaemonSet"), [])
        self.assertEqual(chart.one("tracker", "Deployment")["spec"]["replicas"], 2)
        self.assertEqual(chart.pod("tracker")["volumes"][-1]["projected"]["sources"][1]["secret"]["name"], "db")

    def test_the_gateway_trusts_the_publisher_and_the_mirror(self) -> None:
        self.assertEqual(self.chart.config("gateway")["gateway-trust"], ["team", "mirror"])

    def test_all_agents_get_the_fingerprints_of_owners(self) -> None:
        self.assertNotIn("fingerprints", self.chart.config("agent"))
        chart = Rendered(fingerprints={"anna": "a" * 32, "ben": "b" * 32}, gateway={"enabled": True})
        for name in "agent", "gateway":
            self.assertEqual(chart.config(name)["fingerprints"], ["anna=" + "a" * 32, "ben=" + "b" * 32])

    def test_the_gateway_waits_for_a_release_only_if_asked(self) -> None:
        self.assertNotIn("gateway-released", self.chart.config("gateway"))
        self.assertIs(Rendered(gateway={"enabled": True, "released": True}).config("gateway")["gateway-released"], True)

    def test_checks_and_servers_are_referred_to_attach(self) -> None:
        for key in "check", "startup-check", "check-timeout", "run":
            with self.subTest(key), self.assertRaisesRegex(Failure, f'use "attach --{key}" in those pods'):
                Rendered(agent={"subscriptions": [{"artifact": "a/b", "folder": "b", key: "x"}]})

    def test_external_addresses_are_advertised(self) -> None:
        self.assertIn("--advertise=tracker.example:8420", self.chart.pod("tracker")["containers"][0]["args"])
        config = self.chart.config("archive")
        self.assertEqual((config["host"], config["tcp-port"]), ("archive.example", 30700))
        self.assertEqual(self.chart.one("archive-external", "Service")["spec"]["ports"][0]["nodePort"], 30700)

    def test_monitors_name_the_jobs_of_the_alert_rules(self) -> None:
        rules = (CHART.parents[1] / "prometheus/alerts.yml").read_text()
        endpoints = [each["spec"]["podMetricsEndpoints"][0] for each in self.chart.all("PodMonitor")]
        jobs = {endpoint["relabelings"][0]["replacement"] for endpoint in endpoints}
        self.assertEqual(jobs, set(re.findall(r'job="(.*?)"', rules)))

    def test_sizes_may_be_written_as_in_kubernetes(self) -> None:
        chart = Rendered(gateway={"enabled": True, "cacheSize": "10Gi"}, tracker={"persistence": {"size": "1.5G"}})
        self.assertEqual(chart.config("gateway")["gateway-cache-size"], "10Gi")
        claim = chart.one("tracker", "PersistentVolumeClaim")
        self.assertEqual(claim["spec"]["resources"]["requests"]["storage"], "1.5G")

    def test_an_upgrade_cannot_change_the_host_path(self) -> None:
        volume = self.chart.pod("agent")["volumes"][0]
        self.assertEqual(self.chart.upgraded().pod("agent")["volumes"][0], volume)
        with self.assertRaisesRegex(Failure, f"set agent.hostPath={volume['hostPath']['path']},"):
            self.chart.upgraded(agent={"hostPath": "/mnt/other"})

    def test_agents_reserve_space(self) -> None:
        self.assertEqual(self.chart.config("agent")["reserved-space"], "16%")
        self.assertEqual(Rendered(agent={"settings": {"reserved-space": 0}}).config("agent")["reserved-space"], 0)

    def test_agents_have_a_priority_class(self) -> None:
        (created,) = self.chart.all("PriorityClass")
        self.assertEqual(self.chart.pod("agent-a")["priorityClassName"], created["metadata"]["name"])
        for name in "mine", "":
            chart = Rendered(agent={"priorityClassName": name})
            self.assertEqual((chart.all("PriorityClass"), chart.pod("agent")["priorityClassName"]), ([], name))

    def test_agents_look_for_abandoned_folders(self) -> None:
        self.assertEqual(self.chart.config("agent")["subscriptions-root"], "/data/models")
        self.assertNotIn("delete-abandoned", self.chart.config("agent"))
        self.assertEqual(
            self.chart.pod("agent")["containers"][0]["readinessProbe"]["httpGet"]["path"], "/healthz?folders"
        )

    def test_every_component_can_mount_the_guides_certificates(self) -> None:
        given = yaml.safe_load(guide_block("extraVolumes"))["publisher"]
        names = "tracker", "agent", "publisher", "gateway", "mirror", "archive"
        chart = Rendered(**{name: EVERYTHING.get(name, {}) | given for name in names})
        for pod in map(chart.pod, names):
            self.assertIn(given["extraVolumes"][0], pod["volumes"])
            self.assertIn(given["extraVolumeMounts"][0], pod["containers"][0]["volumeMounts"])

    def test_agents_follow_the_guide_to_a_tainted_pool(self) -> None:
        given = yaml.safe_load(guide_block("tolerations"))["agent"]
        self.assertLessEqual(given.items(), Rendered(agent=given).pod("agent").items())

    def test_only_the_last_copy_of_a_version_blocks_the_autoscaler(self) -> None:
        def blocking(deployment: Json) -> set[str]:
            pod = deployment["spec"]["template"]
            safe = pod["metadata"]["annotations"]["cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes"]
            return {each["name"] for each in pod["spec"]["volumes"] if "emptyDir" in each} - set(safe.split(","))

        examples = [yaml.safe_load((EXAMPLES / f"{name}.yaml").read_text()) for name in POD_EXAMPLES]
        for deployment in self.chart.all("Deployment") + examples:
            self.assertEqual(blocking(deployment), set(), deployment["metadata"]["name"])
        self.assertEqual(blocking(Rendered().one("publisher", "Deployment")), {"data"})

    def test_a_deleted_example_keeps_serving_and_then_has_time_to_stop(self) -> None:
        stop_timeout_seconds = 20
        for name in POD_EXAMPLES:
            with self.subTest(name):
                pod = yaml.safe_load((EXAMPLES / f"{name}.yaml").read_text())["spec"]["template"]["spec"]
                program, seconds = pod["containers"][0]["lifecycle"]["preStop"]["exec"]["command"]
                self.assertEqual(program, "sleep")
                self.assertGreater(pod["terminationGracePeriodSeconds"], int(seconds) + stop_timeout_seconds)

    def test_bad_values_are_refused(self) -> None:
        cases: dict[str, Json] = {
            "tolerance": {"agent": {"tolerance": []}},
            "hostPath": {"agent": {"hostPath": "/var"}},
            "reserved-space": {"agent": {"settings": {"reserved-space": "120%"}}},
            "limit-upp": {"agent": {"settings": {"limit-upp": 3}}},
            "tracker/persistence/size": {"tracker": {"persistence": {"size": "2GB"}}},
            "folder": {"agent": {"subscriptions": [{"artifact": "a/b", "folder": "../home"}]}},
            "give each its own": {"agent": {"subscriptions": [{"artifact": f"a/{n}", "folder": "f"} for n in "bc"]}},
            "a wildcard cannot be pinned": {"agent": {"subscriptions": [{"artifact": "a/*:v7", "folder": "f"}]}},
            "an archive cannot be pinned": {"archive": {"artifacts": ["a/b:v7"]}},
            "cannot share the embedded store": {"tracker": {"replicas": 2}},
            "would lose its store": {"tracker": {"persistence": {"enabled": False}}},
            "tracker.external.host": {"tracker": {"external": {"enabled": True}}},
            "gateway.trust": {"gateway": {"enabled": True}, "publisher": {"enabled": False}},
            "mirror.patterns": {"mirror": {"enabled": True}},
            "archive.bucket": {"archive": {"enabled": True}},
            "needs a size": {"publisher": {"persistence": {"enabled": True}}},
        }
        for message, values in cases.items():
            with self.subTest(message), self.assertRaisesRegex(Failure, message):
                Rendered(**values)


class ReinstallationTest(unittest.TestCase):
    def setUp(self) -> None:
        self.values: Json = {"applications": {"claimNamespaces": ["apps"]}}
        self.chart = Rendered(**self.values)
        (self.volume,) = self.chart.all("PersistentVolume")
        self.claim = self.chart.one("models", "PersistentVolumeClaim")

    def test_the_applications_claim_outlives_the_release(self) -> None:
        for kept in self.volume, self.claim:
            self.assertEqual(kept["metadata"]["annotations"], {"helm.sh/resource-policy": "keep"})

    def test_a_recreated_namespace_gets_a_new_volume_and_keeps_it(self) -> None:
        again = self.chart.without_namespace("apps").upgraded(**self.values)
        (volume,) = again.all("PersistentVolume")
        self.assertNotEqual(volume["metadata"]["name"], self.volume["metadata"]["name"])
        self.assertEqual(again.upgraded(**self.values).all("PersistentVolume"), [volume])

    def test_a_fresh_start_keeps_the_folder_of_the_claims(self) -> None:
        fresh = self.chart.without_namespace("system").upgraded(**self.values)
        self.assertEqual(fresh.all("PersistentVolume"), [self.volume])
        self.assertEqual(fresh.upgraded(**self.values).all("PersistentVolume"), [self.volume])

    def test_a_claim_that_cannot_work_is_explained(self) -> None:
        with self.assertRaisesRegex(Failure, "bound to another folder"):
            self.chart.without_namespace("system").upgraded(**self.values, agent={"hostPath": "/mnt/other"})
        self.volume["status"] = {"phase": "Released"}
        with self.assertRaisesRegex(Failure, "kubectl -n apps delete pvc fs-models"):
            self.chart.upgraded(**self.values)
        self.claim["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
        with self.assertRaisesRegex(Failure, "is being deleted"):
            self.chart.upgraded(**self.values)

    def test_only_a_new_installation_id_sets_a_nodes_files_aside(self) -> None:
        node = Path(self.enterContext(tempfile.TemporaryDirectory()))

        def start(installation: str, deletes: str = "false") -> list[str]:
            variables = f"INSTALLATION_ID={installation}", f"DELETE_ABANDONED={deletes}"
            run("env", f"--chdir={node}", *variables, "sh", str(CHART / "files/prepare-node.sh"))
            return sorted(path.relative_to(node).parts[0] for path in node.rglob("kept"))

        for folder in "home", "models":
            (node / folder / "kept").mkdir(parents=True)
        for same in "one", "", "one\n":
            self.assertEqual(start(same, deletes="true"), ["home", "models"])
        self.assertEqual(start("two"), ["former", "former"])
        self.assertEqual(start("two", deletes="true"), [])


class HookTest(unittest.TestCase):
    def test_the_examples_ask_a_failing_server_once_and_show_its_answer(self) -> None:
        requests = []

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                self.send_response_only(500)
                self.end_headers()
                self.wfile.write(b"bad tensor")

            def do_POST(self) -> None:
                requests.append(self.rfile.read(int(self.headers.get("Content-Length", 0))))
                self.do_GET()

        with listening(Handler) as url:
            for name in "attach-sidecar", "subscribe-sidecar":
                pod = yaml.safe_load((EXAMPLES / f"{name}.yaml").read_text())["spec"]["template"]["spec"]
                hook = pod["initContainers"][0]["args"][-1].removeprefix("--on-update=")
                variables = "FILESWARM_PREVIOUS_VERSION=1", "FILESWARM_VERSION_PATH=/v2", "no_proxy=*"
                command = "timeout", "10", "sh", "-c", hook.replace("http://127.0.0.1:8000", url)
                self.assertEqual(run("env", *variables, *command, status=22), "bad tensor")
        self.assertEqual(requests, [b'{"model_path": "/v2"}'] * 2)


def named_values(schema: Json, node: Json, path: str = "") -> Iterator[str]:
    """Yields the path of each value that a part of the schema names."""
    if "$ref" in node:
        node = schema["definitions"][node["$ref"].rpartition("/")[2]]
    children = dict(node.get("properties", {}))
    for pattern, child in node.get("patternProperties", {}).items():
        children |= dict.fromkeys(pattern.strip("^()$").split("|"), child)
    if "items" in node:
        children["*"] = node["items"]
    for name, child in children.items():
        yield f"{path}/{name}"
        yield from named_values(schema, child, f"{path}/{name}")


class ReleasedValuesTest(unittest.TestCase):
    """Today's chart takes the values of each release in tests/compatibility/."""

    def setUp(self) -> None:
        self.releases = sorted(CHART.parents[2].glob("tests/compatibility/*/chart"))
        self.assertTrue(self.releases)

    def test_every_released_value_is_still_in_the_schema(self) -> None:
        for released in self.releases:
            was, now = (json.loads((chart / "values.schema.json").read_text()) for chart in (released, CHART))
            self.assertEqual(set(named_values(was, was)) - set(named_values(now, now)), set(), released)

    def test_released_values_render_every_component(self) -> None:
        for released in self.releases:
            chart = Rendered("-f", str(released / "values.yaml"))
            self.assertEqual(chart.config("agent")["subscription"][0]["artifact"], "team/model")
            # "helm upgrade --reuse-values" replaces the new chart's defaults with the released ones.
            with tempfile.TemporaryDirectory() as folder:
                shutil.copytree(CHART, folder, dirs_exist_ok=True)
                shutil.copy(released / "values.yaml", folder)
                reused = run("helm", "template", "fs", folder, "-f", "-", stdin=json.dumps(EVERYTHING).encode())
            for name in "tracker", "agent", "publisher", "gateway", "mirror", "archive":
                self.assertIn(f"templates/{name}.yaml", reused)


if __name__ == "__main__":
    unittest.main()

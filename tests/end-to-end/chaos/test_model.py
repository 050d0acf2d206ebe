"""The model must reject each kind of wrong history, and accept the uncertainty of a failed push."""

import tempfile
import unittest
from pathlib import Path

from content import Content
from history import History
from model import Model


class ModelTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.history = History(Path(folder.name) / "history.log")
        self.content = Content("anna/model")
        self.model = Model(self.content, self.history)
        for number in (1, 2):
            self.model.begin_move(range(number, number + 1))
            self.model.pushed(number, f"tree-{number}")

    def read_tag(self, version: int) -> None:
        self.model.check_copy(version, self.content.files(version), "a download")
        self.model.check_tag(version, self.history.now(), self.history.now(), "a download")

    def assert_violation(self, text: str) -> None:
        self.assertIn(text, "\n".join(self.history.violations))

    def test_a_failed_push_may_or_may_not_have_moved_the_tag(self) -> None:
        self.model.begin_move(range(3, 4))
        self.read_tag(2)
        self.read_tag(3)
        self.assertEqual([], self.history.violations)

    def test_a_stale_tag(self) -> None:
        self.read_tag(1)
        self.assert_violation("was not the tag's version")

    def test_a_lost_rollback(self) -> None:
        self.model.begin_move(range(1, 2))
        self.model.moved_to(1)
        self.read_tag(2)
        self.assert_violation("was not the tag's version")

    def test_a_mixture_of_two_versions(self) -> None:
        self.model.check_copy(2, self.content.files(2) | {"large": self.content.files(1)["large"]}, "current")
        self.assert_violation("not a whole version")

    def test_a_number_that_is_used_twice(self) -> None:
        self.model.begin_move(range(3, 4))
        self.model.pushed(2, "tree-3")
        self.assert_violation("renumbered")

    def test_a_lost_version(self) -> None:
        self.model.check_versions([{"version": 2, "tree": "tree-2"}])
        self.assert_violation("v1 was acknowledged, and is lost")

    def test_a_path_of_another_version(self) -> None:
        self.model.check_found(2, "day-1/report.txt")
        self.assert_violation("v2 lacks")


if __name__ == "__main__":
    unittest.main()

"""Runs every built-in story that `monscope lab` supports once, and prints how many agree with the simulator.

    python3 tests/ceph/stories.py FOLDER [--ceph DIR]

The logs and the JSON report of each story are kept in FOLDER. MONSCOPE names the binary.
"""

import json
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

MONSCOPE = os.environ.get("MONSCOPE", "monscope")
# The monitors mostly wait, but starting too many at once would delay them.
PARALLEL_LABS = 4


def run_story(name: str, folder: Path, options: list[str]) -> Any:
    """Prints the story's result, and returns its JSON report, or None if the lab does not support it."""
    command = [MONSCOPE, "lab", name, "--format", "json", "--out", str(folder / name), *options]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if "the lab does not support" in result.stderr or "cannot turn off the rule" in result.stderr:
        print(result.stderr.splitlines()[0].replace("error", "skipped", 1), flush=True)
        return None
    if not result.stdout:
        raise SystemExit(result.stderr)
    (folder / name / "report.json").write_text(result.stdout)
    report = json.loads(result.stdout)
    problems = [
        f"different {'time' if step['same_result'] else 'result'} after {step['actions']} at {step['at_ms']} ms"
        for step in report["steps"]
        if not step["agrees"]
    ]
    verdict = report["real"]["failure"] or ", ".join(problems) or "agrees"
    print(f"{name}: {verdict} (load {os.getloadavg()[0]:.1f})", flush=True)
    return report


def main(folder: Path, options: list[str]) -> None:
    names = [line.split()[0] for line in subprocess.check_output([MONSCOPE, "list"], text=True).splitlines()]
    with ThreadPoolExecutor(PARALLEL_LABS) as pool:
        reports = [report for report in pool.map(lambda name: run_story(name, folder, options), names) if report]
    for field in ("same_result", "agrees"):
        stories = [[step[field] and not report["real"]["failure"] for step in report["steps"]] for report in reports]
        steps = [step for story in stories for step in story]
        print(f"{field}: {sum(map(all, stories))} of {len(stories)} stories, {sum(steps)} of {len(steps)} steps")


if __name__ == "__main__":
    if not sys.argv[1:]:
        raise SystemExit(__doc__)
    main(Path(sys.argv[1]), sys.argv[2:])

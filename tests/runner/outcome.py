"""What the exit code and the output of a test mean."""
import dataclasses
import fnmatch
import re

from runner.job import Job
from runner.schedule import read_list

SKIPPED = 77
FAILED_CASE = re.compile(r"^(?:FAIL(?:ED)?:?|\[ +FAILED +\]) +(.{1,100})", re.M)
TSAN_REPORT = re.compile(r"^WARNING: (ThreadSanitizer: .+)", re.M)
EXCEPTION = re.compile(r"^Traceback .*\n(?: .*\n)+(.{1,200})", re.M)


@dataclasses.dataclass
class Outcome:
    passed: int
    failed: int
    skips: list[str]
    cause: str = ""

    def __str__(self) -> str:
        return (f"{self.passed} passed" + (f", {len(self.skips)} skipped" if self.skips else "") +
                (f", {self.failed} FAILED ({self.cause})" if self.failed else ""))


def count_cases(job: Job) -> Outcome:
    def count_cmocka(word: str) -> int:
        return sum(map(int, re.findall(rf"^\[ +{word} +\] (?:.*: )?(\d+) test\(s\)[.,]", job.output, re.M)))

    last = job.output.rstrip("\n").rpartition("\n")[2]
    skips = list(dict.fromkeys(re.findall(r"^(?:skipped: |\[ +SKIPPED +\] (?=\w+$))(.+)", job.output, re.M)))
    if job.code == SKIPPED and not FAILED_CASE.search(job.output):
        return Outcome(0, 0, [last.removeprefix("skipped: ")])
    if counts := re.fullmatch(r"(\d+) passed, (\d+) failed", last):
        return Outcome(int(counts[1]), int(counts[2]), skips)
    if re.search(r"^\[=+\]", job.output, re.M):
        return Outcome(count_cmocka("PASSED"), count_cmocka("FAILED"), skips)
    return Outcome(int(job.code == 0), 0, skips)


def is_skip_listed(job: Job, skip: str) -> bool:
    rows = ([cell.strip() for cell in line.split("|")] for line in read_list("skips.txt"))
    return any(fnmatch.fnmatchcase(f"{job.build.name}/{job.name}", test) and words in skip and reason
               for test, words, reason in rows)


def judge_job(job: Job, is_ci: bool) -> Outcome:
    outcome = count_cases(job)
    unlisted = [skip for skip in outcome.skips if is_ci and not is_skip_listed(job, skip)]
    case = FAILED_CASE.search(job.output)
    if report := TSAN_REPORT.search(job.tsan_output):
        outcome.cause = report[1]
    elif job.wall_s >= job.limit_s:
        outcome.cause = f"stopped after {job.limit_s} s"
    elif job.code < 0:
        outcome.cause = f"ended by signal {-job.code}"
    elif outcome.failed or (job.code != 0 and (job.code != SKIPPED or case)):
        outcome.cause = case[1] if case else ", ".join([f"exit code {job.code}", *EXCEPTION.findall(job.output)[-1:]])
    elif unlisted:
        outcome.cause = f"tests/runner/skips.txt does not allow this skip: {unlisted[0]}"
    elif not outcome.passed and not outcome.skips:
        outcome.cause = "no case has run"
    outcome.failed = max(outcome.failed, int(bool(outcome.cause)))
    return outcome

"""What the next mark needs (portal/web/diary/trend.js), against figures that are worked out without its formula."""
import json
import pathlib
import random
import re
import shutil
import subprocess
import sys
from fractions import Fraction

WEB = pathlib.Path(__file__).resolve().parents[2] / "portal" / "web"
PROGRAM = """
const scale = {highest: 5, fair: 250, good: 350, top: 450};
const cases = JSON.parse((await import('node:fs')).readFileSync(0, 'utf8'));
const answer = marks => [nextGoal(marks, scale).mark, nextGoal(marks, scale).needed, runningMeans(marks)];
console.log(JSON.stringify(cases.map(marks => answer(marks.map(([number, weight]) => ({number, weight}))))));
"""
# Marks with their weights; the next final mark; the fives that it needs; the mean after each mark.
WORKED_OUT = [
    # 35/8 = 4.375. One five gives 40/9 = 4.44, and two give 45/10 = 4.50.
    ([(4, 1), (5, 1), (5, 2), (5, 1), (5, 1), (3, 2)], [5, 2, [400, 450, 475, 480, 483, 438]]),
    # 6/3 = 2. One five gives 11/4 = 2.75.
    ([(2, 1), (2, 1), (2, 1)], [3, 1, [200, 200, 200]]),
    # 14/4 = 3.50 is a 4 already. Eight fives give 54/12 = 4.50, and seven only 49/11 = 4.45.
    ([(3, 1), (4, 1), (3, 1), (4, 1)], [5, 8, [300, 350, 333, 350]]),
    # 18/4 = 4.50 is a 5 already.
    ([(4, 1), (5, 1), (4, 1), (5, 1)], [5, 0, [400, 450, 433, 450]]),
    # 15/5 = 3. Two fives give 25/7 = 3.57, and one only 20/6 = 3.33.
    ([(3, 3), (2, 1), (4, 1)], [4, 2, [300, 275, 300]]),
]


def by_trying(marks):
    """Adds fives until the mean rounds to a higher mark."""

    def rounded(some, digits):
        return int(Fraction(sum(n * w for n, w in some), sum(w for _, w in some)) * 10**digits + Fraction(1, 2))

    goal, fives = min(rounded(marks, 0) + 1, 5), 0
    while rounded(marks + [(5, 1)] * fives, 0) < goal:
        fives += 1
    return [goal, fives, [rounded(marks[: i + 1], 2) for i in range(len(marks))]]


def main():
    if shutil.which("node") is None:
        return "Node.js is missing. Install it with: deploy/deps node"
    chance = random.Random(1)
    drawn = [[(chance.randint(2, 5), chance.randint(1, 5)) for _ in range(chance.randint(3, 40))] for _ in range(500)]
    cases = WORKED_OUT + [(marks, by_trying(marks)) for marks in drawn]
    source = "".join((WEB / name).read_text(encoding="utf-8") for name in ("lib/mean.js", "diary/trend.js"))
    said = subprocess.run(
        ["node", "--input-type=module", "-e", re.sub(r"(?m)^import .*", "", source) + PROGRAM],
        input=json.dumps([marks for marks, _ in cases]),
        stdout=subprocess.PIPE,
        text=True,
        check=True,
    )
    wrong = [(case, answer) for case, answer in zip(cases, json.loads(said.stdout), strict=True) if case[1] != answer]
    for case, answer in wrong[:5]:
        print("FAIL", *case, answer)
    print(f"{len(cases) - len(wrong)} passed, {len(wrong)} failed")
    return bool(wrong)


if __name__ == "__main__":
    sys.exit(main())

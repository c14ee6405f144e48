#!/usr/bin/env python3
"""Summarizes PIT's reports for scripts/mutations.sh. Exits with 1 unless every area has a result for every mutant.

Usage: mutation-report.py DIRECTORY AREA...
"""
import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

# A mutant that loops forever runs out of either time or memory. Any status that is missing here is no result.
COLUMN_BY_STATUS = {"KILLED": "killed", "TIMED_OUT": "hung", "MEMORY_ERROR": "hung", "SURVIVED": "survived",
                    "NO_COVERAGE": "uncovered"}
COLUMNS = ["killed", "hung", "survived", "uncovered"]


def read_mutants(report):
    """Returns the file, line, result and description of each mutant; nothing for a missing or truncated report."""
    try:
        mutations = ElementTree.parse(report).getroot()
    except (OSError, ElementTree.ParseError):
        return []
    return sorted((each.findtext("sourceFile"), int(each.findtext("lineNumber")),
                   COLUMN_BY_STATUS.get(each.get("status"), "error"), each.findtext("description").split(" for io/")[0])
                  for each in mutations)


def format_row(area, cells):
    return f"{area:<10}" + "".join(f"{cell:>11}" for cell in cells)


def main(directory, *areas):
    mutants_by_area = {area: read_mutants(Path(directory, area, "mutations.xml")) for area in areas}
    is_complete = True
    print(format_row("area", ["generated", *COLUMNS]))
    for area, mutants in mutants_by_area.items():
        counts = Counter(result for _, _, result, _ in mutants)
        if mutants and not counts["error"]:
            print(format_row(area, [len(mutants), *(counts[column] for column in COLUMNS)]))
        else:
            is_complete = False
            reason = f"PIT could not test {counts['error']} of {len(mutants)} mutants" if mutants else "no report"
            print(f"{area:<10}  INCOMPLETE: {reason}")
    for area, mutants in mutants_by_area.items():
        lines = [f"  {file}:{line} {result}: {description}" for file, line, result, description in mutants
                 if result != "killed"]
        if lines:
            print(f"\n{area}:", *lines, sep="\n")
    return 0 if is_complete else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) > 2 else __doc__)

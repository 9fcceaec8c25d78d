# shellcheck shell=bash
# Functions that read Surefire's reports, for the other scripts here. They add to the arrays `problems` and `durations`.

problems=()
durations=()
tests_run=0
tests_failed=0
tests_skipped=0

# Prints a count or the whole seconds from the head of a report: attribute NAME HEAD
attribute() {
  [[ $2 =~ \ $1=\"([0-9]+) ]] && echo "${BASH_REMATCH[1]}"
}

# The published histories are not part of the repository. No other test may be skipped.
may_be_skipped() {
  [[ $1 == *.PublishedHistoriesTest && ! -d ../shared/data ]]
}

# Counts the tests of those reports that exist, and notes failed and skipped ones: count_reports FILE…
count_reports() {
  local report head name failed skipped
  for report; do
    [[ -f $report ]] || continue
    head=$(grep -m1 -A3 '<testsuite ' "$report")
    name=${report##*/TEST-}
    name=${name%.xml}
    failed=$(($(attribute failures "$head") + $(attribute errors "$head")))
    skipped=$(attribute skipped "$head")
    tests_run=$((tests_run + $(attribute tests "$head")))
    tests_failed=$((tests_failed + failed))
    tests_skipped=$((tests_skipped + skipped))
    durations+=("$(attribute time "$head") s  $name")
    ((failed == 0)) || problems+=("$name: $failed failed ($report)")
    ((skipped == 0)) || may_be_skipped "$name" || problems+=("$name: $skipped skipped")
  done
}

# A test JVM that dies leaves no report: check_maven_log FILE
check_maven_log() {
  if grep -qE '^\[ERROR\] .*(There (are|were) test failures|There was a timeout|forked (VM|process))' "$1"; then
    problems+=("Surefire reported failures ($1)")
  fi
}

# Prints the slowest classes, the totals and the problems, and fails if there is one.
conclude() {
  echo "ci: the slowest classes, in wall time while others ran beside them:"
  printf '%s\n' "${durations[@]}" | sort -rn | sed -n '1,20s/^/ci:   /p'
  echo "ci: Tests run: $tests_run, Failures: $tests_failed, Skipped: $tests_skipped"
  if ((${#problems[@]} > 0)); then
    printf 'ci: FAILED: %s\n' "${problems[@]}"
    exit 1
  fi
  echo "ci: passed in $SECONDS s"
}

package dev.faultline.explore;

import dev.faultline.explore.search.SearchBounds;
import dev.faultline.explore.search.SearchResult;
import dev.faultline.values.SpellingSuggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Says why a search without a confirmed violation is undecided, and what to do about it.
 *
 * @param checks the names of those that it evaluated
 * @param areNamed whether the user selected each of them, so that none may stay unevaluated
 * @param needsSuccess whether a pass requires that some operation succeeded
 */
record Doubts(
    SearchResult search,
    SearchBounds bounds,
    List<String> checks,
    boolean areNamed,
    boolean needsSuccess) {
  /** Returns nothing if the search passes. */
  List<String> all() {
    List<String> doubts = new ArrayList<>();
    switch (search.end()) {
      case EXHAUSTED -> doubts.addAll(gaps());
      case VIOLATION ->
          doubts.add(
              "the engine does not confirm a violation of "
                  + search.violation().orElseThrow().check()
                  + " that the search found; a check may depend on the times or numbers of events, which a search does not keep");
      case DEPTH_LIMIT -> doubts.add(stopped("reached its limit on depth"));
      case STATE_LIMIT -> doubts.add(stopped("reached its limit on states"));
      case MEMORY_LIMIT -> doubts.add(stopped("reached its limit on memory"));
      case TIME_LIMIT -> doubts.add(stopped("reached its limit on time"));
      case INTERRUPTED -> doubts.add(stopped("was interrupted"));
    }
    doubts.addAll(unknownTimers());
    search.checks().undecided().forEach((check, why) -> doubts.add(check + ": " + why));
    return doubts;
  }

  private String stopped(String how) {
    return "the search " + how + "; no path up to depth " + search.depth() + " has a violation";
  }

  /** Returns why a complete search still shows too little. */
  private List<String> gaps() {
    if (checks.isEmpty()) {
      return List.of("the scenario has no check that a search can evaluate; add one to 'checks'");
    } else if (checks.stream().noneMatch(search.checks()::wasEvaluated)
        && search.checks().undecided().isEmpty()) {
      return List.of("no check had anything to evaluate in any state; raise the bounds");
    }
    List<String> idle =
        checks.stream()
            .filter(check -> areNamed && !search.checks().wasEvaluated(check))
            .filter(check -> !search.checks().undecided().containsKey(check))
            .map(check ->
                check
                    + " had nothing to evaluate in any state; raise the bounds, or leave out its --check")
            .toList();
    if (!idle.isEmpty()) {
      return idle;
    }
    return needsSuccess && !search.steps().hasSucceeded()
        ? List.of("no operation succeeded in any state; let more timers fire")
        : List.of();
  }

  /** A search that stopped early may not have come to a timer, so it reports only likely typos. */
  List<String> unknownTimers() {
    List<String> known = search.steps().runningTimers();
    return bounds.timers().keySet().stream()
        .filter(name -> !known.contains(name))
        .filter(name ->
            search.end() == SearchResult.End.EXHAUSTED
                || SpellingSuggestion.typoOf(name, known).isPresent())
        .map(name ->
            "explore.timers: no timer '" + name + "' was ever running" + alternatives(name, known))
        .toList();
  }

  private static String alternatives(String name, List<String> known) {
    String hint = SpellingSuggestion.hint(name, known);
    return hint.isEmpty() && !known.isEmpty() ? "; these were: " + quoted(known) : hint;
  }

  static String quoted(List<String> timers) {
    return timers.stream().map(timer -> "'" + timer + "'").collect(Collectors.joining(", "));
  }
}

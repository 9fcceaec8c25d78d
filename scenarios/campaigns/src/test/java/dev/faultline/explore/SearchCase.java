package dev.faultline.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.explore.search.SearchLimits;
import dev.faultline.explore.search.SearchListener;
import dev.faultline.explore.search.SearchResult.End;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A scenario to search.
 *
 * @param keys its text in flow style, without the outer braces
 */
record SearchCase(Protocols protocols, String keys) {
  /** Far above what any test needs, so that a broken search ends. */
  static final SearchLimits LIMITS = new SearchLimits(1000, 300_000, 1L << 28, Optional.empty(), 1);

  static SearchCase builtIn(String keys) {
    return new SearchCase(Protocols.installed(), keys);
  }

  Scenario scenario() {
    return new ScenarioLoader(protocols).parse("{ " + keys + " }", "case", List.of());
  }

  Exploration explore() {
    return explore(LIMITS, SearchListener.NONE, true);
  }

  Exploration explore(SearchLimits limits, SearchListener listener, boolean skipsIdleSteps) {
    return new Explorer(scenario(), protocols, false).explore(limits, listener, skipsIdleSteps);
  }

  /** Returns the snapshots of the nodes in all states of an exhaustive search. */
  Set<List<Optional<Record>>> views(boolean skipsIdleSteps) {
    Set<List<Optional<Record>>> views = new HashSet<>();
    SearchListener listener =
        new SearchListener() {
          @Override
          public Optional<Consumer<List<Optional<Record>>>> viewVisitor() {
            return Optional.of(views::add);
          }
        };
    assertThat(explore(LIMITS, listener, skipsIdleSteps).search().end()).isEqualTo(End.EXHAUSTED);
    return views;
  }
}

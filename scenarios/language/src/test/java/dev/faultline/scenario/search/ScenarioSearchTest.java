package dev.faultline.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioSearchTest {
  private final ScenarioSearch search =
      new ScenarioSearch(
          new TreeMap<>(
              Map.of(
                  "a/clock", "Retries split the load in some cases, and the brain crashes.",
                  "b/pause", "A lock holder pauses, which is a split brain.",
                  "c/file-lock", "A file has an owner.",
                  "d/primaries", "Both accept writes.")),
          List.of(
              concept("split brain", "集群脑裂", "d/primaries", "absent", "c/file-lock"),
              concept("gossip", "流言", "absent")));

  private static SearchConcept concept(String term, String chinese, String... scenarios) {
    return new SearchConcept(
        List.of(term), List.of(chinese), "", "", List.of(scenarios), Optional.empty());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"split brain", "Split-Brain", "splitbrain", "集群脑裂", "split brains", "ｓｐｌｉｔ brain"})
  void aTermFindsItsExamplesInOrderAndThenItsMentions(String query) {
    assertThat(search.find(query)).containsExactly("d/primaries", "c/file-lock", "b/pause");
  }

  @Test
  void namesRankAboveDescriptions() {
    assertThat(search.find("lock")).containsExactly("c/file-lock", "b/pause");
  }

  @ParameterizedTest
  @CsvSource({
    "retry, a/clock",
    "crash, a/clock",
    "owners, c/file-lock",
    "holder lock, b/pause",
    "file脑裂, c/file-lock"
  })
  void everyWordMustOccurInSomeForm(String query, String scenario) {
    assertThat(search.find(query)).containsExactly(scenario);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".*", "CAS", "holder owner", "裂脑", "gossip"})
  void otherQueriesFindNothing(String query) {
    assertThat(search.find(query)).isEmpty();
    assertThat(search.concept(query)).isEmpty();
  }

  @Test
  void onlyQueriesWithMatchesAreSuggested() {
    assertThat(search.suggestion("split brian")).contains("split brain");
    assertThat(search.suggestion("holdr lock")).contains("holder lock");
    assertThat(search.suggestion("holdr owner")).isEmpty();
    assertThat(search.suggestion("gosip")).isEmpty();
  }
}

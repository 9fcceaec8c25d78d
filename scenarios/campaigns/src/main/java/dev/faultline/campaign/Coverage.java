package dev.faultline.campaign;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The coverage of a campaign: in how many seeds each kind of fact was reported, each coverage goal
 * was reached, and each check evaluated something.
 *
 * @param facts for each kind of fact that the system can report, the number of seeds that reported
 *     it
 * @param signs the coverage goals, by name
 * @param checks for each check, the number of seeds in which it evaluated something
 */
@API(status = API.Status.STABLE)
public record Coverage(
    SortedMap<String, Long> facts, SortedMap<String, Sign> signs, SortedMap<String, Long> checks) {
  /**
   * A coverage goal (a situation that some seeds should reach), with the number of seeds that
   * reached it.
   *
   * @param required whether a campaign that never reaches it is undecided
   */
  public record Sign(boolean required, long seeds) {}

  public Coverage {
    facts = copy(facts);
    signs = copy(signs);
    checks = copy(checks);
  }

  private static <T> SortedMap<String, T> copy(SortedMap<String, T> map) {
    return Collections.unmodifiableSortedMap(new TreeMap<>(map));
  }

  /** The kinds of facts that were never reported. */
  public List<String> factsNeverSeen() {
    return never(facts);
  }

  /** Returns the checks that never evaluated anything. */
  public List<String> checksNeverMade() {
    return never(checks);
  }

  private static List<String> never(SortedMap<String, Long> seeds) {
    return seeds.entrySet().stream()
        .filter(entry -> entry.getValue() == 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the coverage goals that no seed reached: the required ones, or the optional ones. */
  public List<String> signsNeverSeen(boolean required) {
    return signs.entrySet().stream()
        .filter(entry -> entry.getValue().seeds() == 0 && entry.getValue().required() == required)
        .map(Map.Entry::getKey)
        .toList();
  }
}

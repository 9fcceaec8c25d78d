package dev.faultline.maelstrom.workload.txn;

import static dev.faultline.check.ConsistencyModel.CONSISTENT_VIEW;
import static dev.faultline.check.ConsistencyModel.CURSOR_STABILITY;
import static dev.faultline.check.ConsistencyModel.READ_COMMITTED;
import static dev.faultline.check.ConsistencyModel.READ_UNCOMMITTED;
import static dev.faultline.check.ConsistencyModel.REPEATABLE_READ;
import static dev.faultline.check.ConsistencyModel.SERIALIZABLE;
import static dev.faultline.check.ConsistencyModel.SNAPSHOT_ISOLATION;
import static dev.faultline.check.ConsistencyModel.STRICT_SERIALIZABLE;
import static dev.faultline.check.ConsistencyModel.STRONG_READ_COMMITTED;
import static dev.faultline.check.ConsistencyModel.STRONG_READ_UNCOMMITTED;
import static dev.faultline.check.ConsistencyModel.STRONG_SESSION_READ_COMMITTED;
import static dev.faultline.check.ConsistencyModel.STRONG_SESSION_READ_UNCOMMITTED;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.values.SpellingSuggestion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Maps the names of Elle's consistency models, as in {@code --consistency-models}, to ours. */
public final class ElleModels {
  /** Elle's other names for the isolation levels that we check; most are Adya's. */
  private static final Map<String, ConsistencyModel> ALIASES =
      Map.ofEntries(
          Map.entry("PL-1", READ_UNCOMMITTED),
          Map.entry("PL-2", READ_COMMITTED),
          Map.entry("PL-CS", CURSOR_STABILITY),
          Map.entry("PL-2+", CONSISTENT_VIEW),
          Map.entry("PL-2.99", REPEATABLE_READ),
          Map.entry("PL-SI", SNAPSHOT_ISOLATION),
          Map.entry("PL-3", SERIALIZABLE),
          Map.entry("conflict-serializable", SERIALIZABLE),
          Map.entry("PL-SS", STRICT_SERIALIZABLE),
          Map.entry("strong-session-PL-1", STRONG_SESSION_READ_UNCOMMITTED),
          Map.entry("strong-session-PL-2", STRONG_SESSION_READ_COMMITTED),
          Map.entry("strong-PL-1", STRONG_READ_UNCOMMITTED),
          Map.entry("strong-PL-2", STRONG_READ_COMMITTED));

  private ElleModels() {}

  /** Returns the usual names of the models that can be checked, the weakest first. */
  public static List<String> names() {
    return Stream.of(ConsistencyModel.values())
        .filter(ConsistencyModel::isIsolationLevel)
        .map(ConsistencyModel::key)
        .toList();
  }

  /**
   * Returns the isolation level with one of Elle's names. Elle accepts more names, for which it
   * checks a weaker model or nothing.
   *
   * @throws IllegalArgumentException if it cannot be checked; the message lists those that can
   */
  public static ConsistencyModel named(String name) {
    return Optional.ofNullable(ALIASES.get(name))
        .or(() -> ConsistencyModel.named(name))
        .filter(ConsistencyModel::isIsolationLevel)
        .orElseThrow(() -> refusal(name));
  }

  private static IllegalArgumentException refusal(String name) {
    // Only a typo gets a suggestion: the nearest name to another model is a different model.
    Optional<String> meant =
        name.equals(ConsistencyModel.LINEARIZABLE.key())
            ? Optional.of(STRICT_SERIALIZABLE.key())
            : SpellingSuggestion.typoOf(name, names());
    return new IllegalArgumentException(
        "cannot check transactions for '"
            + name
            + "': expected one of "
            + String.join(", ", names())
            + meant.map(other -> "; did you mean '" + other + "'?").orElse(""));
  }
}

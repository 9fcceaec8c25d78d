package dev.faultline.service;

import dev.faultline.check.Model;
import dev.faultline.service.DecisionOperation.Propose;
import dev.faultline.service.DecisionResult.Decided;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The sequential model of a decision service: the first value proposed for a key is decided. Keys
 * are independent, so the state is the decided value of one key, if any.
 */
public class SingleDecreeConsensusModel
    implements Model<Optional<String>, DecisionOperation, DecisionResult> {
  @Override
  public Optional<String> initial() {
    return Optional.empty();
  }

  @Override
  public Optional<Optional<String>> step(
      Optional<String> state, DecisionOperation operation, DecisionResult result) {
    Optional<String> decided = stepUnseen(state, operation);
    return decided.equals(decided(result)) ? Optional.of(decided) : Optional.empty();
  }

  @Override
  public Optional<String> stepUnseen(Optional<String> state, DecisionOperation operation) {
    return state.or(() -> Optional.of(proposed(operation)));
  }

  @Override
  public Object partition(DecisionOperation operation) {
    return switch (operation) {
      case Propose propose -> propose.key();
    };
  }

  /** Only a losing proposal reveals the state that it saw: the value that was already decided. */
  @Override
  public Optional<Optional<String>> needs(DecisionOperation operation, DecisionResult result) {
    return won(operation, result) ? Optional.empty() : Optional.of(decided(result));
  }

  @Override
  public Effect<Optional<String>> effect(
      DecisionOperation operation, Optional<DecisionResult> result) {
    Optional<String> own = Optional.of(proposed(operation));
    if (result.isEmpty()) {
      return new Effect.MayLeave<>(own, Optional.of(initial()));
    }
    return won(operation, result.get()) ? new Effect.Leaves<>(own) : new Effect.Nothing<>();
  }

  /**
   * Returns a test for decided values that were returned to no client, and so cannot be told apart.
   */
  @Override
  public Predicate<Optional<String>> indistinct(
      List<Seen<DecisionOperation, DecisionResult>> history) {
    Set<Optional<String>> returned = new HashSet<>();
    history.forEach(seen -> seen.result().ifPresent(result -> returned.add(decided(result))));
    return state -> state.isPresent() && !returned.contains(state);
  }

  @Override
  public String describe(DecisionOperation operation, Optional<DecisionResult> result) {
    return switch (operation) {
      case Propose(String key, String value) ->
          "proposed "
              + key
              + ValueFormat.value(value)
              + result.map(SingleDecreeConsensusModel::describeResult).orElse("");
    };
  }

  private static String describeResult(DecisionResult result) {
    return switch (result) {
      case Decided(String value) -> " and was told that it is " + ValueFormat.shorten(value);
    };
  }

  private static boolean won(DecisionOperation operation, DecisionResult result) {
    return decided(result).equals(Optional.of(proposed(operation)));
  }

  private static String proposed(DecisionOperation operation) {
    return switch (operation) {
      case Propose propose -> propose.value();
    };
  }

  private static Optional<String> decided(DecisionResult result) {
    return switch (result) {
      case Decided decided -> Optional.of(decided.value());
    };
  }
}

package dev.faultline.histories;

import dev.faultline.check.HistoryChecker;
import dev.faultline.check.Model;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A data type of your own: it decodes events, and supplies a sequential model, checkers, or both.
 *
 * <p>{@code --model} finds it by the name of its class, or by {@link #name} if the class is listed
 * in {@code META-INF/services/dev.faultline.histories.DataType}. To reject an event, throw an
 * {@link IllegalArgumentException} that says what was expected; the reader adds the file and line.
 */
@API(status = API.Status.STABLE)
public interface DataType {
  /** Returns the name for {@code --model}. */
  String name();

  /** Decodes an invocation into an operation of the model. */
  Record request(Event invocation);

  /** Decodes a completion of type {@code ok} into a result of the model. */
  Object result(Record request, Event completion);

  /** Returns the sequential specification, by which linearizability is checked. */
  default Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }

  /** Returns the checkers for other consistency models. */
  default List<HistoryChecker> checkers() {
    return List.of();
  }
}

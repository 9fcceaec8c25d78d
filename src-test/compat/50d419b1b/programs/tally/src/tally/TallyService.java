package tally;

import dev.faultline.check.Model;
import dev.faultline.service.Key;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

public final class TallyService implements Service {
  public sealed interface Operation {
    String key();

    default long after(long sum) {
      return this instanceof Add add ? sum + add.amount() : sum;
    }
  }

  @About("Adds to the sum of a key.")
  public record Add(@Key @About("any text") String key, @About("the increment") long amount) implements Operation {}

  @About("Reads the sum of a key.")
  public record Total(@Key @About("any text") String key) implements Operation {}

  /** The result of both operations: the sum afterwards. */
  public record Sum(long sum) {}

  @Override public String name() {
    return "tally";
  }

  @Override public String about() {
    return "Sums under keys.";
  }

  @Override public List<Kind> kinds() {
    return List.of(
        Kind.writing("add", Add.class, new Share(0.5), choose -> new Add(choose.key(), choose.number(10))),
        Kind.reading("total", Total.class, new Share(0.5), choose -> new Total(choose.key())));
  }

  /** The sequential specification for the sum of one key. */
  @Override public Optional<Model<?, ?, ?>> model() {
    return Optional.of(new Model<Long, Operation, Sum>() {
      @Override public Long initial() {
        return 0L;
      }

      @Override public Optional<Long> step(Long sum, Operation operation, Sum result) {
        return Optional.of(operation.after(sum)).filter(next -> next == result.sum());
      }

      @Override public Long stepUnseen(Long sum, Operation operation) {
        return operation.after(sum);
      }

      @Override public Object partition(Operation operation) {
        return operation.key();
      }
    });
  }
}

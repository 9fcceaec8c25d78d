import dev.faultline.check.Model;
import dev.faultline.histories.DataType;
import dev.faultline.histories.Event;
import java.util.Optional;

record Take() {}

/** Hands out the numbers 0, 1, 2 and so on. */
public class Tickets implements DataType, Model<Long, Take, Long> {
  public String name() { return "tickets"; }
  public Record request(Event invocation) { return new Take(); }
  public Object result(Record request, Event completion) { return completion.value(); } // Must not be null.
  public Optional<Model<?, ?, ?>> model() { return Optional.of(this); }

  public Long initial() { return 0L; }
  public Optional<Long> step(Long next, Take take, Long result) {
    return next.equals(result) ? Optional.of(next + 1) : Optional.empty();
  }
  public Long stepUnseen(Long next, Take take) { return next + 1; }
  public Object partition(Take take) { return "tickets"; }
}

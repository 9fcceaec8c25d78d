package dev.faultline.protocols.exclusion;

import dev.faultline.check.Model;
import dev.faultline.random.Distribution;
import dev.faultline.service.Key;
import dev.faultline.service.Service;
import dev.faultline.service.Service.Kind;
import dev.faultline.values.About;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The service {@code locks}: mutually exclusive work on a resource. */
public final class LocksService implements Service {
  public static final String NAME = "locks";

  private static final List<Kind> KINDS =
      List.of(
          Kind.writing(
              "hold", Hold.class, new Share(1), choose -> new Hold(choose.key(), choose.work())));

  @About(
      "Acquires a lock, reads the counter that it guards, works, writes the incremented value, and releases the lock.")
  public record Hold(
      @Key @About("its name, any text") String lock,
      @About("the time between reading and writing") Duration work) {
    public Hold {
      Require.withinADay("work", work);
    }

    @Override
    public String toString() {
      return "Hold[lock=" + lock + ", work=" + Durations.format(work) + "]";
    }
  }

  /** The result of a hold: the incremented value that the resource stored. */
  public record Raised(long value) {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Locks: each guards a number at a resource, which the holder reads and increments.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  /** No model fits, as histories lack the writes of crashed holders; invariants check instead. */
  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }

  @Override
  public Optional<Distribution> usualWork() {
    return Optional.of(new Distribution.Exponential(Duration.ofMillis(10)));
  }
}

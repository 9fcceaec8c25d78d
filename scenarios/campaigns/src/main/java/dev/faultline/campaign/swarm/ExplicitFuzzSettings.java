package dev.faultline.campaign.swarm;

import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.values.RecordShape;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The settings of one section of a scenario whose values the {@code fuzz} section states. */
public record ExplicitFuzzSettings(List<String> names) {

  public static ExplicitFuzzSettings of(FuzzSection fuzz, Kept section) {
    List<String> candidates =
        switch (section) {
          case SYSTEM -> List.of("nodes", "config", "serviceTime");
          case NETWORK ->
              List.of("latency", "loss", "duplicate", "corrupt", "burst", "fifo", "links");
          case DISK -> List.of("sync", "damage", "holes");
          case CLOCKS -> List.of("drift", "offset");
          case WORKLOAD -> List.of("clients", "rate", "keys", "mix", "timeout");
          case FAULTS, CHECKS -> List.of();
        };
    RecordShape shape = RecordShape.of(FuzzSection.class);
    return new ExplicitFuzzSettings(
        candidates.stream()
            .filter(name -> !Optional.empty().equals(shape.read(fuzz, indexOf(name, shape))))
            .toList());
  }

  /**
   * Returns the written section with the drawn values of these settings. If they conflict with its
   * other settings, as duplication does with TCP, returns the drawn section, which has them too.
   */
  public <R extends Record> R copy(R drawn, R written) {
    RecordShape shape = RecordShape.of(written.getClass());
    Optional<Object> mixed = Optional.of(written);
    for (String name : names) {
      int setting = indexOf(name, shape);
      Object value = Objects.requireNonNull(shape.read(drawn, setting));
      mixed = mixed.flatMap(section -> shape.with((Record) section, setting, value));
    }
    @SuppressWarnings("unchecked") // A changed record has the class of the original.
    R result = (R) mixed.orElse(drawn);
    return result;
  }

  /** Returns these settings and one more, which is drawn although it is not stated. */
  public ExplicitFuzzSettings and(String name) {
    return new ExplicitFuzzSettings(Stream.concat(names.stream(), Stream.of(name)).toList());
  }

  /**
   * Returns a section with another value for one setting, which must not conflict with the rest.
   */
  @SuppressWarnings("unchecked") // A changed record has the class of the original.
  public static <R extends Record> R with(R section, String name, Object value) {
    RecordShape shape = RecordShape.of(section.getClass());
    return (R) shape.with(section, indexOf(name, shape), value).orElseThrow();
  }

  private static int indexOf(String name, RecordShape shape) {
    return IntStream.range(0, shape.size())
        .filter(setting -> shape.name(setting).equals(name))
        .findFirst()
        .orElseThrow();
  }
}

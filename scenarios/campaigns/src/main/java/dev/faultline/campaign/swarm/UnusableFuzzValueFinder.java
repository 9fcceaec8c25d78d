package dev.faultline.campaign.swarm;

import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.ValueRange;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.simulation.capability.SocketDeployment;
import dev.faultline.values.RecordShape;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the values of {@code fuzz} that no seed would use. A seed skips a value that does not fit
 * its other settings, so a value that never fits would be ignored silently.
 *
 * @param drawn returns the scenario of a seed
 */
record UnusableFuzzValueFinder(Scenario base, Protocols protocols, LongFunction<Scenario> drawn) {
  private static final int SEEDS = 50;

  /** Returns a sentence for each setting with such a value. */
  Stream<String> find() {
    return Stream.concat(rejectedByProtocol(), ignoredByTcp());
  }

  /** With either key, a seed has TCP only if all seeds do, so one seed suffices. */
  private Stream<String> ignoredByTcp() {
    return Stream.of(
            base.fuzz().flatMap(FuzzSection::duplicate).map(shares -> "duplicate"),
            base.fuzz().flatMap(FuzzSection::fifo).map(choices -> "fifo"))
        .flatMap(Optional::stream)
        .filter(key -> drawn.apply(1).network().tcp().isPresent())
        .map(key ->
            "fuzz."
                + key
                + (hasSockets()
                    ? " applies only to UDP, not to"
                    : " has no effect: every seed uses")
                + " TCP, which keeps the order of messages and discards copies");
  }

  private boolean hasSockets() {
    return protocols.deploy(base.system()).capability(SocketDeployment.class).isPresent();
  }

  private Stream<String> rejectedByProtocol() {
    Class<?> type = base.system().config().getClass();
    RecordShape shape = RecordShape.of(type);
    return IntStream.range(0, shape.size())
        .mapToObj(shape::key)
        .flatMap(this::statedPaths)
        .filter(setting -> values(setting).anyMatch(value -> neverFits(setting, value)))
        .map(setting ->
            "fuzz.config."
                + setting
                + " has a value that "
                + base.system().protocol()
                + " rejects, so no seed uses that value; 'run --set' says why");
  }

  /** Returns the keys of {@code fuzz.config} for a setting, or for those inside it. */
  private Stream<String> statedPaths(String key) {
    return base.fuzz().flatMap(FuzzSection::config).stream()
        .flatMap(all -> all.keySet().stream())
        .filter(path -> path.equals(key) || path.startsWith(key + "."));
  }

  /** Returns the listed values of a setting, or both ends of its range. */
  private Stream<?> values(String key) {
    return base.fuzz().flatMap(FuzzSection::config).map(all -> all.get(key)).stream()
        .<List<?>>map(possible ->
            switch (possible) {
              case ValueRange.OneOf<?> listed -> listed.values();
              case ValueRange.Between<?> range -> List.of(range.least(), range.most());
            })
        .flatMap(List::stream);
  }

  private boolean neverFits(String setting, Object value) {
    return !fits(base.system(), setting, value)
        && LongStream.rangeClosed(1, SEEDS)
            .noneMatch(seed -> fits(drawn.apply(seed).system(), setting, value));
  }

  private boolean fits(SystemSection system, String setting, Object value) {
    return ConfigOverrideApplier.with(system.config(), Map.of(setting, value))
        .filter(config -> new ScenarioValidator(protocols).accepts(system.withConfig(config)))
        .isPresent();
  }
}

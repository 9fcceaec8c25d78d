package dev.faultline.cli;

import dev.faultline.metrics.MetricThresholdAlias;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlReader;
import dev.faultline.service.Service;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.AcceptedConfigKeys;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Initializes what reading any scenario needs on a second core, while the command line is parsed.
 * No class cache holds it: the static state of the YAML parser and of {@code BigDecimal}, and the
 * classes that the JDK generates for annotations and for the methods of records.
 *
 * <p>It initializes no class of the simulator or of a protocol, because two threads that enter a
 * cycle of static initializers at different classes deadlock.
 */
final class ParserPreloader {
  private static final String SAMPLE = "a: 1\nb: [{ c: 1s }]";

  private ParserPreloader() {}

  static void start() {
    if (Runtime.getRuntime().availableProcessors() > 1) {
      Thread.ofPlatform().name("preloader").daemon().start(ParserPreloader::preload);
    }
  }

  private static void preload() {
    Optional<Tree> sample = YamlReader.file("", SAMPLE);
    try {
      // Opens the jars and links the providers, but initializes none.
      var unusedAnnotations =
          Stream.of(Protocol.class, Service.class, MetricThresholdAlias.class)
              .flatMap(service -> ServiceLoader.load(service).stream())
              .map(provider -> provider.type().getAnnotations())
              .toList();
    } catch (ServiceConfigurationError | LinkageError broken) {
      // The command reports it, if it needs them.
    }
    AcceptedConfigKeys.of(Scenario.class);
    // Calls hashCode and equals.
    var unusedSet = Set.copyOf(List.of(sample, YamlReader.file("", SAMPLE)));
  }
}

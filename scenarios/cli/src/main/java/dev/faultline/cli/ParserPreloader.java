package dev.faultline.cli;

import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.tree.YamlReader;
import dev.faultline.values.AcceptedConfigKeys;

/**
 * Initializes what reading any scenario needs on a second core, while the command line is parsed.
 * No class cache holds it: the static state of the YAML parser and of {@code BigDecimal}, and the
 * classes that the JDK generates for annotations and for the methods of records.
 *
 * <p>It initializes no class of the simulator or of a protocol, because two threads that enter a
 * cycle of static initializers at different classes deadlock.
 */
final class ParserPreloader {
  private ParserPreloader() {}

  static void start() {
    if (Runtime.getRuntime().availableProcessors() > 1) {
      Thread.ofPlatform().name("preloader").daemon().start(ParserPreloader::preload);
    }
  }

  private static void preload() {
    var unused = YamlReader.file("", "a: 1\nb: [{ c: 1s }]").hashCode();
    AcceptedConfigKeys.of(Scenario.class);
  }
}

package dev.faultline.family.kafka;

import dev.faultline.output.support.FileErrors;
import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The jars of a release of Kafka.
 *
 * @param version such as {@code 4.3.0}
 */
public record KafkaInstallation(List<Path> jars, String version) {
  private static final Pattern BROKER_JAR =
      Pattern.compile("kafka_2\\.13-((\\d{1,3})\\.[\\w.-]+)\\.jar");

  /** Earlier releases have other defaults, and lack settings and calls that the programs use. */
  private static final int FIRST_MAJOR_VERSION = 4;

  public KafkaInstallation {
    jars = List.copyOf(jars);
  }

  /** Finds the jars in an unpacked release or in a folder, or throws {@link ScenarioException}. */
  public static KafkaInstallation in(Path folder) {
    Path libs = Files.isDirectory(folder.resolve("libs")) ? folder.resolve("libs") : folder;
    String expected =
        "--real: expected an unpacked release of Kafka 4, or a folder with its jars; ";
    try (Stream<Path> files = Files.list(libs)) {
      List<Path> jars =
          files
              .filter(file -> file.toString().endsWith(".jar"))
              .map(Path::toAbsolutePath)
              .sorted()
              .toList();
      Matcher broker =
          broker(jars)
              .orElseThrow(
                  () -> new ScenarioException(expected + libs + " has no kafka_2.13-*.jar"));
      if (Integer.parseInt(broker.group(2)) < FIRST_MAJOR_VERSION) {
        throw new ScenarioException(expected + libs + " has " + broker.group(1));
      }
      return of(jars);
    } catch (IOException e) {
      throw new ScenarioException(expected + "cannot read " + folder + ": " + FileErrors.reason(e));
    }
  }

  /** Returns the installation with these jars, one of which is the broker's. */
  static KafkaInstallation of(List<Path> jars) {
    return new KafkaInstallation(jars, broker(jars).orElseThrow().group(1));
  }

  private static Optional<Matcher> broker(List<Path> jars) {
    return jars.stream()
        .map(jar -> BROKER_JAR.matcher(jar.getFileName().toString()))
        .filter(Matcher::matches)
        .findFirst();
  }
}

package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tries odd numbers in each numeric key that the library uses or that a protocol has. */
@Tag("system")
class BadNumbersTest {
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", "."), "scenarios/library");
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);
  private static final Pattern NUMBER = Pattern.compile("[0-9]+(\\.[0-9]+)?");
  private static final Pattern NUMERIC = Pattern.compile("([<>]=? *)?[+-]?[0-9].*");

  /** Keys whose values are text, even where it begins with a digit. */
  private static final Pattern TEXT =
      Pattern.compile(
          "about|x-.*|(.*\\.)?(id|key|value|expected|data|name|from|to|errorSample)|.*\\.where\\..*");

  private static final Map<Class<?>, String> SAMPLES =
      Map.of(Integer.class, "1", Long.class, "1", Double.class, "1", Duration.class, "1s");

  private static final SortedMap<String, Setting> SETTINGS = new TreeMap<>();

  /** A key of a scenario, and a value whose first number can be replaced. */
  private record Setting(Path file, String path, String sample) {
    String with(String number) {
      String value = NUMBER.matcher(sample).replaceFirst(number);
      return path + "=" + (value.matches("[<>].*") ? "'" + value + "'" : value);
    }
  }

  @BeforeAll
  static void findSettings() throws IOException {
    Set<String> protocols = new TreeSet<>();
    try (Stream<Path> files = Files.walk(LIBRARY)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".yaml")).sorted().toList()) {
        Value root = parse(Files.readString(file));
        String protocol = Codecs.TEXT.read(inSystem(root, "protocol").orElseThrow());
        collect(file, protocol, "", root.tree());
        if (protocols.add(protocol)) {
          Scenario scenario = LOADER.load(file, List.of());
          String effective = new ScenarioWriter(PROTOCOLS).print(scenario, Optional.empty());
          inSystem(parse(effective), "config")
              .ifPresent(config -> collectKeys(file, protocol, "system.config", config.tree()));
          Codecs codecs = new Codecs(Path.of(""), new ScenarioNodes(List.of(), List.of()));
          collect(file, protocol, "system.config", codecs.record(scenario.system().config()));
        }
      }
    }
    assertThat(PROTOCOLS.names())
        .filteredOn(name -> !protocols.contains(name))
        .isSubsetOf("maelstrom", "program");
  }

  private static Value parse(String yaml) {
    return new Value(YamlReader.file("f", yaml).orElseThrow(), "");
  }

  private static Optional<Value> inSystem(Value root, String key) {
    return root.get("system").flatMap(system -> system.get(key));
  }

  /** Collects what a protocol has by default; an override cannot reach into a default list. */
  private static void collectKeys(Path file, String protocol, String path, Tree tree) {
    if (tree instanceof Tree.Mapping mapping) {
      mapping
          .entries()
          .forEach(each -> collectKeys(file, protocol, path + "." + each.key(), each.value()));
    } else if (tree instanceof Tree.Scalar) {
      collect(file, protocol, path, tree);
    }
  }

  private static void collect(Path file, String protocol, String path, Tree tree) {
    switch (tree) {
      case Tree.Mapping mapping ->
          mapping
              .entries()
              .forEach(each ->
                  collect(
                      file,
                      protocol,
                      (path.isEmpty() ? "" : path + ".") + each.key(),
                      each.value()));
      case Tree.Sequence list -> {
        for (int i = 0; i < list.items().size(); i++) {
          collect(file, protocol, path + "[" + i + "]", list.items().get(i));
        }
      }
      case Tree.Scalar scalar -> {
        if (NUMERIC.matcher(scalar.text()).matches() && !TEXT.matcher(path).matches()) {
          add(protocol, new Setting(file, path, scalar.text()));
        }
      }
    }
  }

  /** Collects the keys that are unset by default, or in sections that are off. */
  private static void collect(Path file, String protocol, String path, RecordCodec<?> section) {
    for (String key : section.names()) {
      String inner = path + "." + key;
      Class<?> type = section.valueClass(key);
      Optional<RecordCodec<?>> nested = section.nested(key);
      if (nested.isPresent()) {
        collect(file, protocol, inner, nested.get());
      } else if (SAMPLES.containsKey(type) || type.getPackageName().endsWith(".values")) {
        add(protocol, new Setting(file, inner, SAMPLES.getOrDefault(type, "1")));
      }
    }
  }

  private static void add(String protocol, Setting setting) {
    String owner = setting.path().contains(".config.") ? protocol : "";
    String kind = setting.path().replaceAll("\\[[0-9]+]|(?<=services|endpoints)\\.[^.]+", "[]");
    SETTINGS.putIfAbsent(owner + " " + kind, setting);
  }

  @Test
  void whatIsNoNumberIsRefusedInOneLineWithItsPlace() {
    assertRefused(".nan", "1,5");
  }

  @Test
  @Tag("nightly")
  void soAreOtherSpellingsAndWhatNoDoubleCanHold() {
    assertRefused("-.inf", "NaN", "1e999", "1e-999", "1f");
  }

  private static void assertRefused(String... numbers) {
    List<String> problems = new ArrayList<>();
    for (Setting setting : SETTINGS.values()) {
      for (String number : numbers) {
        String outcome = outcome(setting, number);
        if (!outcome.startsWith("refused") || outcome.contains("\n")) {
          problems.add(setting.file().getFileName() + " " + setting.with(number) + ": " + outcome);
        }
      }
    }

    assertThat(SETTINGS).hasSizeGreaterThan(700);
    assertThat(problems).isEmpty();
  }

  @Test
  @Tag("nightly")
  void anExtremeNumberIsRefusedOrSurvivesBeingWritten() {
    List<String> problems = new ArrayList<>();
    for (Setting setting : SETTINGS.values()) {
      for (String number :
          List.of("-0", "2147483647", "9223372036854775807", "9".repeat(30), "1e-200")) {
        String outcome = outcome(setting, number);
        if (!outcome.startsWith("refused") && !outcome.equals("accepted")) {
          problems.add(setting.file().getFileName() + " " + setting.with(number) + ": " + outcome);
        }
      }
    }

    assertThat(problems).isEmpty();
  }

  private static String outcome(Setting setting, String number) {
    Scenario scenario;
    try {
      scenario = LOADER.load(setting.file(), List.of(setting.with(number)));
    } catch (ScenarioException e) {
      String message = String.valueOf(e.getMessage());
      boolean hasPlace = message.matches("(?s)(--set |\\S+:[0-9]+:[0-9]+: ).*");
      return (hasPlace ? "refused: " : "no place: ") + message;
    } catch (RuntimeException e) {
      return e + " " + e.getCause();
    }
    try {
      ScenarioWriter writer = new ScenarioWriter(PROTOCOLS);
      String written = writer.print(scenario, Optional.empty());
      String again = writer.print(LOADER.parse(written, "f", List.of()), Optional.empty());
      return again.equals(written) ? "accepted" : "changed by being written";
    } catch (RuntimeException e) {
      return "not read back: " + e;
    }
  }

  @Test
  void aTinyRateSurvivesBeingWritten() {
    Setting rate = new Setting(LIBRARY.resolve("raft/calm.yaml"), "workload.rate", "1/s");

    assertThat(outcome(rate, "1e-200")).isEqualTo("accepted");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          network: { loss: 0,5% }           | 2:18: network.loss: expected a share such as 0.1% or 0.001, got '0,5%'
          workload: { clients: 1,000,000 }  | 2:22: workload.clients: expected a whole number from 1 to 10000, got '1,000,000'
          duration: 0.1ns                   | 2:11: duration: a duration must be 0s or at least 1ns, got '0.1ns'
          """)
  void aNumberIsQuotedAsItWasWritten(String line, String message) {
    assertThatThrownBy(() -> LOADER.parse("system: { protocol: raft }\n" + line, "f", List.of()))
        .hasMessage("f:" + message);
  }
}

package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.testkit.ProbeProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Any text in a scenario survives every file that is written for it. */
@Tag("system")
class UnicodeTextTest {
  /** Each text has all of these, in an order that the seed decides. */
  private static final List<Integer> AWKWARD =
      List.of(
          0, 7, 9, 10, 13, 0x1B, 0x7F, 0x85, 0x9F, 0xA0, 0x2028, 0x2029, 0x202E, 0xD800, 0xDFFF,
          0xFEFF, 0xFFFD, 0xFFFE, 0xFFFF, 0x1F600, 0x10FFFF, 0x4E2D, 0x22, 0x25, 0x26, 0x3C, 0x5C);

  @TempDir Path folder;

  private static String text(Random random) {
    List<Integer> characters = new ArrayList<>(AWKWARD);
    Collections.shuffle(characters, random);
    return characters.stream().map(Character::toString).collect(Collectors.joining());
  }

  private static String escaped(String text) {
    return text.codePoints()
        .mapToObj(c -> String.format(Locale.ROOT, "\\U%08x", c))
        .collect(Collectors.joining("", "\"", "\""));
  }

  /** The probe forgets the fifth write, so the texts are also part of a violation. */
  private static String scenario(String about, Random random) {
    String writes =
        IntStream.rangeClosed(1, 6)
            .mapToObj(i ->
                "  - { at: %d00ms, client: c1, write: { value: %s } }\n"
                    .formatted(i, escaped(text(random))))
            .collect(Collectors.joining());
    return """
    name: 名é𠀀
    about: %s
    duration: 2s
    system: { protocol: probe, nodes: 1, config: { behaviour: forgetting } }
    workload: { service: register, clients: 1 }
    operations:
    %s
    """
        .formatted(escaped(about), writes);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aRecordingReplaysAndAllItsFilesAreWellFormed(long seed) throws Exception {
    Random random = new Random(seed);
    String about = text(random);
    Shell shell = Shell.in(folder);
    Path file = shell.write("odd.yaml", scenario(about, random));

    Answer run = shell.probe("run", file, "--trace");

    assertThat(run.code()).as(run.err()).isEqualTo(1);
    assertThat(run.err()).isEmpty();
    Path recording = files("out", "scenario.yaml").getFirst();
    ScenarioLoader loader = new ScenarioLoader(Protocols.of(List.of(new ProbeProtocol())));
    assertThat(loader.load(recording, List.of()).about()).isEqualTo(about);
    assertThat(shell.probe("replay", recording).out()).contains("same");
    assertThat(files("out", "report.html")).isNotEmpty();
    assertWellFormed("out");
  }

  @ParameterizedTest
  @ValueSource(longs = 3)
  void aStoredFailureFailsAgain(long seed) throws Exception {
    Random random = new Random(seed);
    Shell shell = Shell.in(folder);
    Path file = shell.write("odd.yaml", scenario(text(random), random));

    Answer shrink = shell.probe("shrink", file, "--out=" + shell.file("out/small"));
    Answer fuzz =
        shell.probe(
            "fuzz",
            file,
            "--seeds=3",
            "--jobs=1",
            "--no-canary",
            "--no-shrink",
            "--out=" + shell.file("out"),
            "--junit-xml=" + shell.file("out/junit.xml"));

    assertThat(shrink.code()).as(shrink.err()).isZero();
    assertThat(fuzz.code()).as(fuzz.err()).isEqualTo(1);
    assertThat(files("out", ".yaml"))
        .isNotEmpty()
        .allSatisfy(
            failure -> assertThat(shell.probe("run", failure, "--no-files").code()).isLessThan(2));
    assertWellFormed("out");
  }

  private void assertWellFormed(String name) throws Exception {
    for (Path json : files(name, ".json")) {
      assertThat(JsonMapper.shared().readTree(json).isObject()).isTrue();
    }
    DocumentBuilderFactory parsers = DocumentBuilderFactory.newInstance();
    parsers.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
    for (Path xml :
        Stream.concat(files(name, ".svg").stream(), files(name, ".xml").stream()).toList()) {
      assertThat(parsers.newDocumentBuilder().parse(xml.toFile())).isNotNull();
    }
  }

  private List<Path> files(String name, String suffix) throws IOException {
    try (Stream<Path> all = Files.walk(folder.resolve(name))) {
      return all.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }
}

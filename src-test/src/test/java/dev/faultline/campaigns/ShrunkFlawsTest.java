package dev.faultline.campaigns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.shrink.MinimalScenarioFormatter;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Shrinks a failure of each flaw. {@code -Dfaultline.flaws.only=REGEX} selects PROTOCOL/FLAW. */
@Tag("nightly")
class ShrunkFlawsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", ".")).resolve("scenarios/library");

  /** Wherever a limit ends the search, its result must load and fail. */
  private static final ShrinkLimits EFFORT =
      new ShrinkLimits(1_500, Duration.ofMillis(Long.getLong("faultline.flaws.millis", 2_000)));

  /** The generated scenarios that are tried before the flaw's library scenarios. */
  private static final int EARLY_SEEDS = 12;

  private static final int SEEDS = 2_000;

  private static List<Scenario> library = List.of();

  @TempDir Path folder;

  @BeforeAll
  static void loadLibrary() throws IOException {
    try (Stream<Path> files = Files.walk(LIBRARY)) {
      library =
          files
              .filter(file -> file.toString().endsWith(".yaml"))
              .sorted()
              .map(ShrunkFlawsTest::load)
              .toList();
    }
  }

  static Stream<Arguments> flaws() {
    Pattern only = Pattern.compile(System.getProperty("faultline.flaws.only", ".*"));
    return PROTOCOLS.all().stream()
        .flatMap(protocol ->
            protocol.flaws().stream()
                .filter(flaw -> only.matcher(protocol.name() + "/" + flaw.id()).matches())
                .map(flaw -> Arguments.of(protocol.name(), flaw.id())));
  }

  @ParameterizedTest(name = "{0}/{1}")
  @MethodSource("flaws")
  void theFileOfAShrunkFailureLoadsAndFailsAgain(String protocol, String flaw) throws IOException {
    SeedRun failed = failure(protocol, flaw);
    ShrinkResult minimal =
        new Shrinker(PROTOCOLS, "1", EFFORT).shrink(failed.scenario()).orElseThrow();
    String text = MinimalScenarioFormatter.of(minimal, PROTOCOLS, "faultline run minimal.yaml");

    Scenario loaded = load(Files.writeString(folder.resolve("minimal.yaml"), text));
    SeedRun again = new SeedRunner(PROTOCOLS).run(loaded);

    assertThat(loaded).as(text).isEqualTo(minimal.scenario());
    assertThat(again.result().fingerprint()).isEqualTo(minimal.result().fingerprint());
    assertThat(again.violation().orElseThrow().message()).isEqualTo(minimal.violation().message());
    assertThat(minimal.violation().check()).isEqualTo(failed.violation().orElseThrow().check());
  }

  /** Prefers generated scenarios, because shrinking has more of their settings to reset. */
  private static SeedRun failure(String protocol, String flaw) {
    List<Scenario> written =
        library.stream()
            .filter(each -> each.system().protocol().equals(protocol))
            .filter(each -> each.system().flaw().equals(Optional.of(flaw)))
            .toList();
    Scenario base =
        written.stream()
            .filter(each -> each.fuzz().isPresent())
            .findFirst()
            .orElseGet(() -> plain(protocol, flaw));
    return firstFailure(generated(base, 1, EARLY_SEEDS))
        .or(() -> firstFailure(written.stream()))
        .or(() -> firstFailure(generated(base, EARLY_SEEDS + 1, SEEDS)))
        .orElseThrow(() -> new AssertionError("no seed fails"));
  }

  private static Scenario plain(String protocol, String flaw) {
    String text = "system: { protocol: " + protocol + ", flaw: " + flaw + " }";
    return new ScenarioLoader(PROTOCOLS).parse(text, "plain", List.of());
  }

  private static Stream<Scenario> generated(Scenario base, long first, long last) {
    return LongStream.rangeClosed(first, last)
        .mapToObj(seed -> new Swarm(PROTOCOLS).draw(base, seed));
  }

  private static Optional<SeedRun> firstFailure(Stream<Scenario> scenarios) {
    return scenarios.map(new SeedRunner(PROTOCOLS)::run).filter(SeedRun::failed).findFirst();
  }

  private static Scenario load(Path file) {
    return new ScenarioLoader(PROTOCOLS).load(file, List.of());
  }
}

package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.Crew;
import dev.faultline.campaign.Shift;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Sign;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.network.BurstLoss;
import dev.faultline.node.Node;
import dev.faultline.node.OwnThread;
import dev.faultline.node.ThreadConfinementGuard;
import dev.faultline.outside.RunThread;
import dev.faultline.random.Distribution;
import dev.faultline.random.Luck;
import dev.faultline.random.SeededRandom;
import dev.faultline.reports.Units;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.fault.Cuts;
import dev.faultline.scenario.fault.FaultKind;
import dev.faultline.scenario.fault.Pool;
import dev.faultline.scenario.fault.RandomPartitions;
import dev.faultline.scenario.fault.Scene;
import dev.faultline.scenario.fault.Traits;
import dev.faultline.scenario.form.EnumForm;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.RecordForm;
import dev.faultline.scenario.form.Roster;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.YamlReader;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.trace.Crashed;
import dev.faultline.values.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Code that uses the renamed types of release 587f5d9e behaves as it did then. */
@SuppressWarnings("deprecation")
class DeprecatedTypesTest {
  private static final List<NodeId> SERVERS = Roster.numbered("n", 3);
  private static final NodeId FIRST = SERVERS.getFirst();

  private final Forms forms = new Forms(Path.of(""), new Roster(SERVERS, List.of()));

  public record Retry(int attempts, String policy) {}

  public record Settings(NodeId server, Retry retry) {}

  private static Value yaml(String text) {
    return new Value(YamlReader.file("test.yaml", text).orElseThrow(), "");
  }

  @Test
  void unitsPrintAnUndefinedShareAsZero() {
    assertThat(Units.percent(Double.NaN)).isEqualTo("0 %");
  }

  @Test
  void aRecordFormUsesTheFormsThatItIsGiven() {
    RecordForm<Retry> retry =
        forms
            .record(Retry.class)
            .with("attempts", Forms.count(1, 5))
            .with("policy", EnumForm.of(List.of("fixed", "exponential")))
            .orElse("policy", "fixed");
    RecordForm<Settings> settings = forms.record(Settings.class).with("retry", retry);

    Settings read = settings.read(yaml("{ server: n1, retry: { attempts: 2 } }"));

    assertThat(read).isEqualTo(new Settings(FIRST, new Retry(2, "fixed")));
    assertThat(settings.read(new Value(settings.write(read), ""))).isEqualTo(read);
    assertThat(settings.form("retry").read(yaml("{ attempts: 2 }"))).isEqualTo(read.retry());
    assertThatThrownBy(() -> retry.read(yaml("{ attempts: 6 }"))).hasMessageContaining("attempts");
  }

  @Test
  void aFormCanBeMapped() {
    Form<Long> millis = Forms.DURATION.as(Duration::toMillis, Duration::ofMillis);

    assertThat(millis.read(yaml("2s"))).isEqualTo(2000);
  }

  @Test
  void theFormOfFaultsReadsAnEffectWhoseTraitsDescribeIt() {
    Effect crash = FaultKind.forms(List.of(), forms).read(yaml("crash: { target: n1 }"));

    assertThat(Traits.of(crash).stops(crash)).isTrue();
  }

  @Test
  void luckDrawsWhatSeededRandomDraws() {
    Luck luck = Luck.of("test", 7).at("a").at("b", 2);

    assertThat(luck.unit()).isEqualTo(SeededRandom.of("test", 7).at("a").at("b", 2).uniform());
  }

  @Test
  void faultsAreDrawnFromAUsersPool() {
    Pool pool = new FirstServerPool();
    List<Cut> cuts = new ArrayList<>();
    for (int seed = 0; seed < 50; seed++) {
      cuts.add(Cuts.partial(pool, Luck.of("test", seed)));
      assertThat(cuts.getLast())
          .isEqualTo(RandomPartitions.partial(pool, SeededRandom.of("test", seed)));
    }

    assertThat(cuts).contains(new Cut.Bridge(new Target.Named(List.of(FIRST))));
    assertThat(FaultKind.PAUSE.traits().draw(pool, Luck.of("test", 1)))
        .isEqualTo(new Effect.Pause(new Target.Named(List.of(FIRST))));
  }

  @Test
  void aSignForARepeatedFactIsReachedByTheSecond() {
    Sign<Crashed> sign = Sign.again("crashes twice", Crashed.class);

    assertThat(sign.happens(new Crashed(), FIRST)).isFalse();
    assertThat(sign.happens(new Crashed(), FIRST)).isTrue();
  }

  @Test
  void aCrewRunsATaskWhoseVigilSeesItsRun() {
    Protocols protocols = Protocols.installed();
    Scenario scenario =
        new ScenarioLoader(protocols)
            .parse("{ system: { protocol: raft, nodes: 3 }, duration: 1s }", "test", List.of());
    try (Crew crew = new Crew(1)) {
      Shift<Boolean> shift =
          crew.submit(vigil -> {
            List<Scenario> seen = new ArrayList<>();
            new SeedRunner(protocols)
                .watchedBy((running, simulation) -> {
                  vigil.sees(running, simulation);
                  seen.add(running);
                })
                .run(scenario);
            return seen.contains(scenario);
          });

      assertThat(shift.await(Duration.ofMinutes(5), () -> false))
          .isEqualTo(new Shift.End.Done<>(true));
    }
  }

  @Test
  void aRunThreadRecordsATrespassFromAnotherThread() {
    OwnThread guard = new RunThread(Node.class);
    guard.during(() -> true);

    assertThatThrownBy(() ->
            CompletableFuture.runAsync(() -> guard.require(FIRST), work -> new Thread(work).start())
                .join())
        .hasCauseInstanceOf(IllegalStateException.class);
    assertThat(guard.trespass())
        .isPresent()
        .isEqualTo(((ThreadConfinementGuard) guard).violation());
  }

  private static final class FirstServerPool implements Pool {
    @Override
    public Scene scene() {
      return new Scene(
          SERVERS,
          SERVERS,
          List.of(),
          List.of(),
          SERVERS,
          List.of(),
          List.of(),
          Duration.ofSeconds(30),
          new FaultBudget(1, 1, new ClockAssumption.None(), true),
          List.of(),
          List.of());
    }

    @Override
    public Target anybody(Luck luck) {
      return one(luck);
    }

    @Override
    public Target target(Luck luck) {
      return one(luck);
    }

    @Override
    public Target one(Luck luck) {
      return new Target.Named(some(luck));
    }

    @Override
    public List<NodeId> some(Luck luck) {
      return List.of(FIRST);
    }

    @Override
    public double size(double least, double most, Luck luck) {
      return least;
    }

    @Override
    public Duration time(double least, double most, Luck luck) {
      return Duration.ofSeconds(1);
    }

    @Override
    public Distribution around(Duration median, Luck luck) {
      throw new UnsupportedOperationException();
    }

    @Override
    public BurstLoss bursts(Luck luck) {
      throw new UnsupportedOperationException();
    }
  }
}

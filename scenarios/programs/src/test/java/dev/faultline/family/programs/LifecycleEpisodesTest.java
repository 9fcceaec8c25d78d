package dev.faultline.family.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.fault.CallTrigger;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.SlowSyncs;
import dev.faultline.fault.Target;
import dev.faultline.program.ClientAdapter;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The services n1 and n2 depend on the database n3. */
@Tag("system")
class LifecycleEpisodesTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final NodeId DATABASE = NodeId.of("n3");

  static final class Server {
    public static void main(String[] args) throws IOException, InterruptedException {
      Files.createFile(Path.of("/data"));
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  public record Adapter(List<String> servers) implements ClientAdapter<Object, Object> {
    @Override
    public Object invoke(Object operation) {
      return "done";
    }
  }

  private static Scenario base(String... overrides) {
    String text =
        """
        duration: 8s
        system:
          protocol: program
          nodes: 3
          config: { main: %s, dependsOn: [db], roles: { db: { nodes: [n3] } } }
        """
            .formatted(Server.class.getName());
    return new ScenarioLoader(PROTOCOLS).parse(text, "any.yaml", List.of(overrides));
  }

  private static List<Scenario> drawn(String... overrides) {
    Scenario base = base(overrides);
    return LongStream.range(0, 100)
        .mapToObj(seed -> new Swarm(PROTOCOLS).draw(base, seed))
        .toList();
  }

  private static List<Scenario> withOnlyStops(String... overrides) {
    return drawn(overrides).stream()
        .filter(seed -> !seed.faults().isEmpty())
        .filter(
            seed -> seed.faults().stream().allMatch(fault -> fault.effect() instanceof Effect.Stop))
        .toList();
  }

  private static List<FaultRule> atFirstUse(String... overrides) {
    return drawn(overrides).stream()
        .flatMap(seed -> seed.faults().stream())
        .flatMap(fault ->
            fault instanceof Fault.Repeated(FaultRule rule) ? Stream.of(rule) : Stream.empty())
        .filter(rule -> rule.schedule().from().isZero())
        .toList();
  }

  @Test
  void everyTenthSeedGivesServicesTimeToShutDown() {
    List<Scenario> seeds = withOnlyStops();
    List<Fault> stops = seeds.stream().flatMap(seed -> seed.faults().stream()).toList();

    assertThat(seeds).hasSize(10).anyMatch(seed -> seed.faults().size() == 2);
    assertThat(stops)
        .map(stop -> ((Fault.Once) stop).action().duration().orElseThrow().toSeconds())
        .allMatch(seconds -> seconds >= 9)
        .anyMatch(seconds -> seconds >= 18);
    assertThat(stops)
        .filteredOn(stop -> stop.effect().named().contains(DATABASE))
        .hasSizeLessThan(stops.size() / 4);
  }

  @Test
  void someCommitsOfARealServerOutlastTheTimeout() {
    assertThat(drawn("duration=30s", "system.config.roles.db.postgres={}"))
        .flatMap(Scenario::faults)
        .map(Fault::effect)
        .anyMatch(effect ->
            effect instanceof SlowSyncs slow
                && effect.named().contains(DATABASE)
                && slow.time().toSeconds() >= 1);
  }

  @Test
  void someSeedsInterruptAStartBetweenItsStatementsToARealServer() {
    assertThat(atFirstUse("system.config.roles.db.postgres={}"))
        .filteredOn(rule -> ((FaultRule.Each) rule.schedule()).chance().value() < 1)
        .hasSizeBetween(5, 30)
        .allMatch(rule -> rule.effect().aim().equals(Optional.of(new Target.Reporter())));
  }

  @ParameterizedTest
  @CsvSource({"postgres, true", "redis, false"})
  void onlyAServerThatRecoversByItselfGetsFailingSyncs(String server, boolean fails) {
    assertThat(
            drawn("system.config.roles.db." + server + "={}", "fuzz.faults=[disk, crash]").stream()
                .flatMap(seed -> seed.faults().stream().map(Fault::effect))
                .anyMatch(effect ->
                    effect instanceof Effect.FailSyncs && effect.named().contains(DATABASE)))
        .isEqualTo(fails);
  }

  @Test
  void aRealServerRestartsAloneInManySeeds() {
    assertThat(drawn("system.config.roles.db.redis={}"))
        .filteredOn(seed ->
            seed.faults().stream()
                .anyMatch(fault ->
                    fault instanceof Fault.Once
                        && (fault.effect() instanceof Effect.Crash
                            || fault.effect() instanceof Effect.Kill)
                        && fault.effect().named().equals(List.of(DATABASE))))
        .hasSizeGreaterThan(20);
  }

  @Test
  void shutdownsRespectWhatTheUserAllows() {
    assertThat(withOnlyStops("fuzz.faults=[crash]")).isEmpty();
    assertThat(drawn("system.config.maxDown=0", "fuzz.faults=[stop, clog]"))
        .allMatch(seed -> !seed.faults().isEmpty());
  }

  @Test
  void someSeedsInterruptAFirstCallOrTakeItsDependencyAway() {
    List<FaultRule> rules = atFirstUse();

    assertThat(rules)
        .map(rule -> (FaultRule.Each) rule.schedule())
        .allMatch(each -> CallTrigger.of(each.trigger()).isPresent() && each.chance().value() == 1)
        .allMatch(each -> each.stability().equals(each.until().orElseThrow()));
    assertThat(rules)
        .filteredOn(rule -> rule.effect().aim().equals(Optional.of(new Target.Reporter())))
        .hasSizeBetween(5, 20);
    assertThat(rules)
        .filteredOn(rule -> rule.effect().named().contains(DATABASE))
        .isNotEmpty()
        .allMatch(rule -> rule.duration().orElseThrow().min().toSeconds() >= 3);
  }

  @Test
  void neitherARestartNorAnotherKeyHidesWhatAnOutageAtAFirstUseHasBroken() {
    List<Scenario> seeds =
        drawn(
            "system.config.client.main=" + Adapter.class.getName(),
            "workload={service: custom, keys: {count: 9}, mix: {work: 100%}}");

    assertThat(seeds)
        .filteredOn(seed ->
            seed.faults().stream()
                .anyMatch(fault ->
                    fault instanceof Fault.Repeated(FaultRule rule)
                        && rule.schedule().from().isZero()
                        && rule.effect().named().contains(DATABASE)))
        .hasSize(10)
        .allMatch(seed -> seed.workload().orElseThrow().keys().count() == 1)
        .flatMap(Scenario::faults)
        .allMatch(fault -> fault.effect().named().equals(List.of(DATABASE)));
  }

  @Test
  void aProtectedDependencyIsOnlyCutOff() {
    assertThat(atFirstUse("system.config.roles.db.maxDown=0"))
        .map(FaultRule::effect)
        .filteredOn(effect -> effect.named().contains(DATABASE))
        .isNotEmpty()
        .allMatch(Effect.Partition.class::isInstance);
  }

  @Test
  void underALimitAFaultInTheFirstStartEndsBeforeTheOthersBegin() {
    assertThat(atFirstUse("system.config.maxDown=1"))
        .filteredOn(rule -> !rule.effect().named().contains(DATABASE))
        .isNotEmpty()
        .map(
            rule -> rule.schedule().until().orElseThrow().plus(rule.duration().orElseThrow().max()))
        .allMatch(end -> end.toMillis() <= 2_500);
  }

  @Test
  void onlyFaultsAtAFirstUseAimAtTheCallsOfTheFirstStart() {
    ReachedCode reached =
        ReachedCode.NONE.after(new SeedRunner(PROTOCOLS).run(base()), Duration.ofSeconds(5));
    SiteEnumerator sites = new SiteEnumerator(reached, 1);

    assertThat(sites.next(site -> true)).isEmpty();
    assertThat(sites.firstUses(site -> true).getFirst().call().describe())
        .contains("create in LifecycleEpisodesTest$Server.main");
  }
}

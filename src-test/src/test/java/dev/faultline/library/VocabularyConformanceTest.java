package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.network.Locality;
import dev.faultline.network.Placement;
import dev.faultline.network.Topology;
import dev.faultline.protocols.hashing.Modulo;
import dev.faultline.protocols.kit.FailureDomains;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.ForwardingDeployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.testkit.ProbeProtocol;
import dev.faultline.testkit.VocabularyConformance;
import dev.faultline.values.Alias;
import dev.faultline.values.AsText;
import dev.faultline.values.NodeId;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.PlainUnit;
import dev.faultline.values.PropertySection;
import dev.faultline.values.Require;
import dev.faultline.values.Spelled;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import jdk.net.UnixDomainPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The installed protocols conform, and a protocol that breaks any one rule does not. */
class VocabularyConformanceTest {
  private static class Own<C extends Record> implements Protocol<C> {
    private final C defaults;

    Own(C defaults) {
      this.defaults = defaults;
    }

    @Override
    public String name() {
      return "own";
    }

    @Override
    public String about() {
      return "A protocol of a user.";
    }

    @Override
    public C defaults() {
      return defaults;
    }

    @Override
    public List<String> services() {
      return new ProbeProtocol().services();
    }

    @Override
    public Deployment<?> deploy(C config, List<NodeId> nodes, Optional<String> flaw) {
      ProbeProtocol probe = new ProbeProtocol();
      return probe.deploy(probe.defaults(), nodes, flaw);
    }
  }

  private record Empty() {}

  private record Replicated(@Alias("replicas") int replicationFactor) {}

  private static List<String> violations(Record config) {
    return VocabularyConformance.violations(new Own<>(config));
  }

  /** Places one item by the locations as it sees them, and warns of the runs that it is told to. */
  private record Placing<M>(
      Deployment<M> delegate,
      List<NodeId> nodes,
      UnaryOperator<Locality> seen,
      Predicate<Placement> warnsOf)
      implements ForwardingDeployment<M> {
    @Override
    public List<List<NodeId>> initialPlacement(Topology topology) {
      return List.of(
          FailureDomains.of(nodes.stream().map(topology::locality).map(seen).toList())
              .choose(3, eligible -> new Modulo(nodes.size()).first(0, eligible))
              .stream()
              .map(nodes::get)
              .toList());
    }

    @Override
    public List<ConfigProblem> misfits(RunSettings run) {
      return warnsOf.test(run.placement())
          ? List.of(new ConfigProblem("replicationFactor", "a warning", false))
          : List.of();
    }
  }

  private static List<String> violationsOfPlacementBy(UnaryOperator<Locality> seen) {
    return violationsOfPlacementBy(seen, placement -> false);
  }

  private static List<String> violationsOfPlacementBy(
      UnaryOperator<Locality> seen, Predicate<Placement> warnsOf) {
    return VocabularyConformance.violations(
        new Own<>(new Replicated(3)) {
          @Override
          public Deployment<?> deploy(
              Replicated config, List<NodeId> nodes, Optional<String> flaw) {
            return new Placing<>(super.deploy(config, nodes, flaw), nodes, seen, warnsOf);
          }
        });
  }

  @Test
  void everyInstalledProtocolConforms() {
    VocabularyConformance.assertInstalledProtocolsConform();
  }

  @Test
  void aSettingWithACommonMeaningMustAcceptTheCommonKey() {
    record Without(Duration heartbeatInterval) {}
    record With(@Alias("heartbeat") Duration heartbeatInterval) {}

    assertThat(violations(new Without(Duration.ZERO)))
        .containsExactly(
            "own: heartbeatInterval is called heartbeat in other protocols; add @Alias(\"heartbeat\")");
    assertThat(violations(new With(Duration.ZERO))).isEmpty();
  }

  @Test
  void anAliasMustBeOfAnExistingSetting() {
    @Alias(value = "size", of = "batch.size")
    record Dangling(int batch) {}

    assertThat(violations(new Dangling(1))).singleElement().asString().contains("the alias size");
  }

  static Stream<Arguments> wrongAnnotations() {
    record Unit(@PlainUnit("milliseconds") Duration tick) {}
    record Bytes(@PlainUnit("bytes") Optional<Duration> tick) {}
    record Nested(List<Unit> timers) {}
    record Text(@PlainUnit("ms") String tick) {}
    record TwoKeys(@Alias("a, b") int size) {}
    record Outside(@Alias("/seed") int size) {}
    record AliasUnit(@Alias(value = "tick_ms", unit = "millis") Duration tick) {}
    @Alias(value = "n", of = "sise")
    record Dangling(int size) {}
    @NotSimulated("a, b")
    record Commas(int size) {}
    @NotSimulated(value = "a", see = "sise")
    record See(int size) {}
    return Stream.of(
        arguments(
            new Unit(Duration.ZERO),
            "the @PlainUnit of tick must be ms, seconds, minutes or hours, got 'milliseconds'"),
        arguments(new Bytes(Optional.empty()), "the @PlainUnit of tick must be"),
        arguments(new Nested(List.of()), "the @PlainUnit of timers.tick must be"),
        arguments(new Text(""), "tick has @PlainUnit, so it must be a Duration"),
        arguments(new TwoKeys(1), "each @Alias of size must be one key, got 'a, b'"),
        arguments(new Outside(1), "the alias /seed of size must be a key of the configuration"),
        arguments(new AliasUnit(Duration.ZERO), "the unit in the @Alias of tick must be"),
        arguments(new Dangling(1), "got 'sise'; did you mean 'size'?"),
        arguments(new Commas(1), "the @NotSimulated of Commas must list keys"),
        arguments(new See(1), "of See must be an existing setting, got 'sise'"));
  }

  @ParameterizedTest
  @MethodSource("wrongAnnotations")
  void aWrongAnnotationIsAViolationAndAnErrorInScenarios(Record config, String error) {
    assertThat(violations(config)).singleElement().asString().startsWith("own: ").contains(error);
    ScenarioLoader loader =
        new ScenarioLoader(Protocols.of(List.of(new Own<>(config))), remark -> {});
    assertThatThrownBy(() -> loader.parse("system: { protocol: own }", "test", List.of()))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("own cannot be used: ")
        .hasMessageContaining(error);
  }

  private static Record load(Record defaults, String config) {
    return new ScenarioLoader(Protocols.of(List.of(new Own<>(defaults))), remark -> {})
        .parse("system: { protocol: own, config: { " + config + " } }", "test", List.of())
        .system()
        .config();
  }

  /** Holds a record of a module that is closed to reflection. */
  @AsText(what = "a name", pattern = ".*")
  public record Owner(String name, Optional<UnixDomainPrincipal> principal) {
    public static Owner parse(String name) {
      return new Owner(name, Optional.empty());
    }

    @Override
    public String toString() {
      return name;
    }
  }

  @Test
  void theComponentsOfARecordThatIsWrittenAsTextAreNotSettings() {
    record Owned(Owner owner) {}

    assertThat(load(new Owned(Owner.parse("a")), "owner: b"))
        .isEqualTo(new Owned(Owner.parse("b")));
  }

  @Test
  void aWholeNumberOfAPropertySectionMayHaveItsUnit() {
    record Sizes(@PlainUnit("bytes") int buffer, @PlainUnit("ms") long linger)
        implements PropertySection {}
    Sizes defaults = new Sizes(1, 1);

    assertThat(load(defaults, "buffer: 2KiB, linger: 3s")).isEqualTo(new Sizes(2048, 3000));
    assertThat(load(defaults, "buffer: '5', linger: 6")).isEqualTo(new Sizes(5, 6));
  }

  @Test
  void aCommonKeyIsNotCalledMissingIfASettingHasItInItsName() {
    record Timers(Duration leaderHeartbeatDelay) {}

    assertThatThrownBy(() -> load(new Timers(Duration.ZERO), "heartbeat: 1s"))
        .hasMessageContaining("leaderHeartbeatDelay")
        .hasMessageNotContaining("has no setting");
  }

  @Test
  void everyTierMustBeAFaultTarget() {
    Protocol<Empty> protocol =
        new Own<>(new Empty()) {
          @Override
          public List<Tier> tiers() {
            return List.of(Tier.SERVERS, new Tier("leader", 'l', 1, 1));
          }

          @Override
          public Map<String, Tier> tierAliases() {
            return Map.of("brokers", new Tier("hosts", 'h', 1, 1));
          }
        };

    assertThat(VocabularyConformance.violations(protocol))
        .hasSize(2)
        .anyMatch(line -> line.contains("the tier leader cannot be a fault target"))
        .anyMatch(line -> line.contains("the tier alias brokers"));
  }

  @Test
  void aProtocolWithAReplicationFactorMustSayWhereReplicasGo() {
    assertThat(violations(new Replicated(3)))
        .singleElement()
        .asString()
        .contains("ServerTraits.initialPlacement");
  }

  @Test
  void replicasMustBeSpreadOverEachLevelAndRegionsComeFirst() {
    assertThat(violationsOfPlacementBy(at -> at)).isEmpty();
    assertThat(violationsOfPlacementBy(at -> Locality.NOWHERE)).hasSize(3);
    assertThat(violationsOfPlacementBy(at -> new Locality("", at.zone(), at.rack())))
        .singleElement()
        .asString()
        .contains("in one region");
    assertThat(violationsOfPlacementBy(at -> new Locality(at.region(), at.zone(), "")))
        .singleElement()
        .asString()
        .contains("in one rack");
  }

  @Test
  void aProtocolThatRefusesManyServersIsCheckedWithFewer() {
    Protocol<Replicated> small =
        new Own<>(new Replicated(3)) {
          @Override
          public Deployment<?> deploy(
              Replicated config, List<NodeId> nodes, Optional<String> flaw) {
            if (nodes.size() > 10) {
              throw new IllegalArgumentException("nodes must be at most 10");
            }
            return new Placing<>(
                super.deploy(config, nodes, flaw),
                nodes,
                at -> Locality.NOWHERE,
                placement -> false);
          }
        };

    assertThat(VocabularyConformance.violations(small)).hasSize(3);
  }

  @Test
  void onlyAWarningAboutThePlacementExcusesAFixedOne() {
    Predicate<Placement> hasDomains = placement -> !placement.sites().isEmpty();
    Predicate<Placement> firstTwoShareADomain =
        placement ->
            placement.sites().stream()
                .anyMatch(
                    site -> site.servers().containsAll(List.of(NodeId.of("n1"), NodeId.of("n2"))));

    assertThat(violationsOfPlacementBy(at -> Locality.NOWHERE, hasDomains)).hasSize(3);
    assertThat(violationsOfPlacementBy(at -> Locality.NOWHERE, firstTwoShareADomain)).isEmpty();
  }

  @Test
  void aModelOfARealSystemMustListTheKeysThatItLacks() {
    record Without(@Spelled("num_tokens") int tokens) {}
    @NotSimulated("cluster_name")
    record With(@Spelled("num_tokens") int tokens) {}

    assertThat(violations(new Without(1))).singleElement().asString().contains("@NotSimulated");
    assertThat(violations(new With(1))).isEmpty();
  }

  @Test
  void aKeyThatNamesItsUnitMustTakeAPlainNumber() {
    record Without(Duration tickMs) {}
    record With(@PlainUnit("ms") Duration tickMs) {}

    assertThat(violations(new Without(Duration.ZERO)))
        .singleElement()
        .asString()
        .contains("@PlainUnit");
    assertThat(violations(new With(Duration.ZERO))).isEmpty();
  }

  @Test
  void aRepairMayBeWeekly() {
    record Daily(Duration repairInterval) {
      Daily {
        Require.withinADay("repairInterval", repairInterval);
      }
    }

    assertThat(violations(new Daily(Duration.ZERO)))
        .containsExactly("own: repairInterval must allow a weekly repair, 7d");
  }
}

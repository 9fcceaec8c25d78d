package dev.faultline.regions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.Target;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Five Raft servers and four clients, in several places. */
@Tag("system")
class RegionsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);
  private static final String NESTED =
      "regions: { eu: [n1, eu-b, c1, c2], us: [n5] }, zones: { eu-a: [n1, n2], eu-b: [], us-a: [n4, n5] }, matrix: { eu: { us: 400ms } }";
  private static final String FROM_FILE = "regions: [eu, us-east], matrix: rtt.csv";

  @TempDir private Path folder;

  private Scenario load(String network, String... faults) throws IOException {
    String text =
        "duration: 3s\nsystem: { protocol: raft, nodes: 5 }\nworkload: { service: kv, clients: 4, rate: 5/s }\n"
            + "network: { "
            + network
            + " }\nfaults: "
            + List.of(faults);
    return LOADER.load(Files.writeString(folder.resolve("s.yaml"), text), List.of());
  }

  private static Scenario readBack(Scenario scenario) {
    return LOADER.parse(
        new ScenarioWriter(PROTOCOLS).print(scenario, Optional.empty()), "s", List.of());
  }

  private static RunResult run(Scenario scenario) {
    PreparedRun run = scenario.prepare(PROTOCOLS);
    return new Simulation(run.deployment(), run.settings(), Options.DEFAULT).run();
  }

  @Test
  void zonesBringTheirNodesAndTheRestIsSpread() throws IOException {
    assertThat(load(NESTED).placement().sites())
        .map(site -> site.name() + site.nodes())
        .containsExactly(
            "eu[n1, n2, n3, c1, c2]",
            "us[n4, n5, c3, c4]",
            "eu-a[n1, n2, c1]",
            "eu-b[n3, c2]",
            "us-a[n4, n5, c3, c4]");
  }

  @Test
  void defaultsFitTheDistances() throws IOException {
    assertThat(load(NESTED).system().config())
        .isEqualTo(load("latency: 201ms").system().config())
        .isNotEqualTo(load("").system().config());
  }

  @Test
  void aTargetMeansServersAndASideHasItsClients() throws IOException {
    Scenario scenario =
        load(
            "zones: [east, west, north]",
            "{ at: 1s, crash: { target: east } }",
            "{ at: 2s, partition: [north, [east, west]] }");
    assertThat(run(scenario).faults())
        .map(FaultSpan::label)
        .containsExactly("crash east", "north | east west");
  }

  @Test
  void anyZoneIsDrawnWholeAndTheRecordingRunsAlike() throws IOException {
    Scenario scenario =
        load(NESTED, "{ every: 100ms, for: 10ms, pause: { target: { random: 1, of: zones } } }");
    RunResult result = run(scenario);
    assertThat(result.faults())
        .map(FaultSpan::label)
        .containsOnly("pause eu-a", "pause n3", "pause us");
    RunResult replay = run(readBack(scenario.recording(result, "1")));
    assertThat(replay.fingerprint()).isEqualTo(result.fingerprint());
    assertThat(replay.faults()).isEqualTo(result.faults());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "eu | true",
        "[eu-a] | true",
        "{ random: 1, of: zones } | true",
        "{ random: 1, of: [eu, us] } | true",
        "{ random: 2, of: eu } | false",
        "[n4, n5] | false"
      })
  void aPlaceIsIsolatedAsAWhole(String target, boolean whole) throws IOException {
    assertThat(cut("isolate: " + target).equals(cut("split: " + target))).isEqualTo(whole);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[eu-a, us]", "{ random: 2, of: zones }"})
  void isolatingSeveralPlacesIsAmbiguous(String target) {
    assertThatThrownBy(() -> cut("isolate: " + target))
        .hasMessageContainingAll("s.yaml:5:", "expected one region, zone or rack");
  }

  private Effect cut(String shape) throws IOException {
    return load(NESTED, "{ at: 1s, partition: { " + shape + " } }").faults().getFirst().effect();
  }

  @Test
  void anOrderIsNothingToDetect() throws IOException {
    assertThat(
            run(load("", "{ at: 1s, remove: { target: follower } }")).impacts().getFirst().detect())
        .isEqualTo(TimeSinceFault.UNTOLD);
  }

  @ParameterizedTest
  @CsvSource({"zones, true", "regions, false", "eu, true", "'[eu-a, us]', true"})
  void theLargestThatCanBeDrawnCountsAgainstTheBudget(String of, boolean tolerated)
      throws IOException {
    assertThat(
            FaultBudgetCheck.permits(
                load(NESTED, "{ at: 1s, crash: { target: { random: 1, of: " + of + " } } }"),
                PROTOCOLS))
        .isEqualTo(tolerated);
  }

  @Test
  void campaignsStrikeZonesWithAnyNumberOfNodes() throws IOException {
    Scenario base = load(NESTED);
    Swarm swarm = new Swarm(PROTOCOLS);
    List<Scenario> drawn =
        LongStream.range(0, 15).mapToObj(seed -> swarm.draw(base, seed)).toList();
    assertThat(drawn)
        .anyMatch(each -> each.system().nodes().size() < 5)
        .allMatch(each -> FaultBudgetCheck.permits(each, PROTOCOLS))
        .allSatisfy(each -> assertThat(readBack(each)).isEqualTo(each));
    assertThat(
            drawn.stream()
                .flatMap(each -> each.faults().stream())
                .flatMap(fault -> fault.effect().aim().stream()))
        .hasAtLeastOneElementOfType(Target.RandomSets.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ",eu,us-east\neu,0,80.5\nus-east,90,0",
        "\uFEFFTitle;;\r\n;EU;US East\r\n\r\nEU;-;80,5\r\nUS East;90;\r\n",
        "\teu\tus_east\neu\t\t80.5 ms\nus_east\t\"90\"\t",
        "rtt (us),useast,x,eu\neu,80500,1,\nx,1,,1\nuseast,,1,90000"
      })
  void aMatrixIsReadAsPeopleSaveIt(String csv) throws IOException {
    Files.writeString(folder.resolve("rtt.csv"), csv);
    assertThat(readBack(load(FROM_FILE)))
        .isEqualTo(
            load(
                "regions: [eu, us-east], matrix: { eu: { us-east: 80.5ms }, us-east: { eu: 90ms } }"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ",eu,x/eu,0,1/us-east,,1 | between eu and us-east, got none",
        ",eu,us-east/eu,0,1,5/us-east,1,0 | line 2: expected a cell for each of 2 regions, got 3",
        ",eu,us-east/eu,0,1/us-east,1 | line 3: expected a cell for each of 2 regions, got 1",
        ",eu,us-east/eu,0,-1/us-east,1,0 | line 2: expected a round trip",
        ",eu,us-east/eu,0,1/eu,1,0 | two rows",
        ";eu;us-east/eu;0;80,5/us-east;1.230;0 | line 3: expected numbers with points or",
        "nothing | names the regions"
      })
  void aBadMatrixIsRefused(String csv, String complaint) throws IOException {
    Files.writeString(folder.resolve("rtt.csv"), csv.replace('/', '\n'));
    aBadNetworkIsRefused(FROM_FILE, complaint);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "regions: { eu: n1, us: n1 } | n1 is in the region eu already",
        "regions: { eu: n1, us: n2 }, zones: { a: n1..n2 } | with all of a",
        "regions: [eu, us], zones: [a] | it is in no region",
        "regions: [eu], zones: [eu] | already has this name",
        "zones: [leader] | no zone can be called",
        "regions: [eu, us], matrix: { eu: { usa: 1ms } } | did you mean 'us'?",
        "regions: [eu, us], matrix: {} | between eu and us",
        "regions: [west-europa], matrix: azure | did you mean 'west-europe'?",
        "zoneRoundTrip: 1ms | has no zones",
        "bandwidth: 10Mb/s | such as 100Mbit/s"
      })
  void aBadNetworkIsRefused(String network, String complaint) {
    assertThatThrownBy(() -> load(network))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContainingAll("s.yaml:4:", complaint);
  }
}

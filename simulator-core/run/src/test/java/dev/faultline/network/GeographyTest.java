package dev.faultline.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.FaultAction;
import dev.faultline.fixtures.Faults;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * n1 and n2 stand in two zones of eu, n3 in us. Links take 1 ms, and narrow ones a byte in each.
 */
class GeographyTest {
  private static final Optional<Bandwidth> NARROW = Optional.of(Bandwidth.parse("1kB/s"));
  private static final Optional<Bandwidth> WIDE = Optional.empty();
  private final Stage stage = new Stage();
  private final Runs runs = new Runs();
  private Optional<Bandwidth> nodeBandwidth = WIDE;
  private Simulation simulation;

  private static Domain domain(String name, String... nodes) {
    return new Domain(name, Faults.ids(nodes), List.of());
  }

  private void play(Optional<Bandwidth> each, Optional<Bandwidth> trunk, FaultAction... faults) {
    Domains domains =
        new Domains(
            List.of(domain("eu", "n1", "n2"), domain("us", "n3")),
            List.of(domain("a", "n1"), domain("b", "n2")),
            List.of());
    Geography geography =
        new Geography(
            domains,
            List.of(new Geography.RoundTrip("eu", "us", Duration.ofMillis(80))),
            Duration.ofMillis(4),
            trunk);
    LinkSettings link =
        new LinkSettings(
            LinkSettings.CALM.latency(),
            Share.NONE,
            Share.NONE,
            Share.NONE,
            Optional.empty(),
            false,
            each);
    simulation =
        stage.play(
            runs.network(
                    new NetworkSettings(
                        link,
                        List.of(),
                        true,
                        geography,
                        Optional.empty(),
                        List.of(),
                        nodeBandwidth,
                        Optional.empty()))
                .faults(List.of(faults)));
  }

  private void send(String from, String to, long bytes) {
    stage.context(from).send(NodeId.of(to), new Stage.Letter(new Stage.Parcel(bytes)));
  }

  private List<String> arrivals() {
    simulation.runFor(Duration.ofMinutes(5));
    return stage.log().stream().map(line -> line.substring(0, line.indexOf(" hears"))).toList();
  }

  @Test
  void halfARoundTripIsAddedEitherWay() {
    play(WIDE, WIDE);
    send("n1", "n2", 9);
    send("n1", "n3", 9);
    send("n3", "n1", 9);
    assertThat(arrivals()).containsExactlyInAnyOrder("3ms n2", "41ms n3", "41ms n1");
  }

  @Test
  void nodesAreToldWhereAllStand() {
    play(WIDE, WIDE);
    Topology topology = stage.context("n3").embed(Stage.Note::new).topology();
    assertThat(topology.locality(NodeId.of("n2"))).isEqualTo(new Locality("eu", "b", ""));
    assertThat(topology.roundTrip("us", "eu")).hasMillis(80);
  }

  @Test
  void aFaultReplacesTheLatencyAndLeavesTheDistance() {
    play(WIDE, WIDE, Faults.fault("slow", 0, 50, Faults.latency(10)));
    simulation.runFor(Duration.ofMillis(1));
    send("n1", "n3", 0);
    assertThat(arrivals()).containsExactly("51ms n3");
  }

  @Test
  void eachLinkQueuesWhatHasASize() {
    play(NARROW, WIDE);
    send("n1", "n3", 100);
    send("n1", "n3", 100);
    send("n2", "n3", 50);
    stage.say("n1", "n3", "small");
    assertThat(arrivals()).containsExactly("41ms n3", "91ms n3", "141ms n3", "241ms n3");
  }

  @Test
  void linksBetweenRegionsShareTheirBandwidthOneWay() {
    play(WIDE, NARROW);
    send("n1", "n3", 100);
    send("n2", "n3", 100);
    send("n3", "n1", 50);
    send("n1", "n2", 100);
    assertThat(arrivals()).containsExactly("3ms n2", "91ms n1", "141ms n3", "241ms n3");
  }

  @Test
  void theLinksOfASenderShareItsBandwidth() {
    nodeBandwidth = NARROW;
    play(WIDE, WIDE);
    send("n1", "n3", 100);
    send("n1", "n2", 100);
    send("n2", "n1", 50);
    assertThat(arrivals()).containsExactly("53ms n1", "141ms n3", "203ms n2");
  }

  @Test
  void theLinksOfAReceiverShareItsBandwidth() {
    nodeBandwidth = NARROW;
    play(WIDE, WIDE);
    send("n1", "n3", 100);
    send("n2", "n3", 100);
    assertThat(arrivals()).containsExactly("141ms n3", "241ms n3");
  }

  @Test
  void anIsolatedSenderTakesNoneOfTheReceiversBandwidth() {
    nodeBandwidth = NARROW;
    play(WIDE, WIDE, Faults.fault("cut", 0, 500, Faults.oneWay("n1", "n3")));
    simulation.runFor(Duration.ofMillis(1));
    send("n1", "n3", 100);
    send("n2", "n3", 100);
    assertThat(arrivals()).containsExactly("142ms n3");
  }

  @Test
  void aCrashFreesTheNodesBandwidth() {
    nodeBandwidth = NARROW;
    play(WIDE, WIDE, Faults.fault("crash", 10, 10, Faults.crash("n1")));
    send("n1", "n3", 100);
    simulation.runFor(Duration.ofMillis(30));
    send("n1", "n2", 10);
    assertThat(arrivals()).containsExactly("43ms n2");
  }

  @Test
  void aCrashLosesWhatHasNotLeftAndFreesTheLink() {
    play(NARROW, WIDE, Faults.fault("crash", 110, 10, Faults.crash("n1")));
    send("n1", "n3", 100);
    send("n1", "n3", 100);
    simulation.runFor(Duration.ofMillis(130));
    send("n1", "n3", 10);
    assertThat(arrivals()).containsExactly("141ms n3", "181ms n3");
  }

  @Test
  void theRecoveryWaitsForWhatIsQueued() {
    runs.recovering().workload(Runs.kv(1, Optional.of(new Rate(1))));
    stage
        .recovering(3, Duration.ofSeconds(1))
        .serving((context, operation, done) -> answerAfterArrival(context, done));
    play(NARROW, WIDE);
    send("n1", "n2", 50_000);
    RunResult result = simulation.run();
    assertThat(result.violations()).isEmpty();
    assertThat(Duration.ofNanos(result.end())).isGreaterThan(Duration.ofSeconds(50));
  }

  private void answerAfterArrival(Context<Stage.Message> context, Consumer<Outcome<Object>> done) {
    boolean arrived = stage.log().stream().anyMatch(line -> line.contains("hears"));
    context
        .timer(
            "answer",
            () -> done.accept(arrived ? new Outcome.Ok<>("yes") : new Outcome.Failed<>("not yet")))
        .restart(Duration.ofMillis(100).toNanos());
  }

  @Test
  void aQueueHoldsAMinute() {
    play(NARROW, WIDE);
    send("n1", "n2", 60_000);
    send("n1", "n2", 1);
    send("n1", "n2", 1);
    assertThat(arrivals()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"10MB/s, 80Mbit/s", "1.5 Gbps, 1500Mbit/s", "1KiB/s, 8192bit/s"})
  void bandwidthsAreBitsOrBytes(String written, String printed) {
    assertThat(Bandwidth.parse(written)).hasToString(printed);
  }
}

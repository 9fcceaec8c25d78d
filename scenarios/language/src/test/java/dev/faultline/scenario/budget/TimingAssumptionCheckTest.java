package dev.faultline.scenario.budget;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.testkit.GroupedServersTestProtocol;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A coordinator, three participants, and what they rely on beside enough servers. */
class TimingAssumptionCheckTest {
  private static final Duration BOUND = Duration.ofMillis(50);
  private static final TimingAssumption NONE = TimingAssumption.NONE;

  private static List<String> warnings(
      TimingAssumption everywhere, TimingAssumption ofParticipants, String world) {
    Protocols protocols =
        Protocols.of(List.of(new GroupedServersTestProtocol(everywhere, ofParticipants)));
    String text =
        "system: { protocol: grouped, nodes: 4 }\nworkload: { service: register, clients: 2 }\n"
            + world
            + "\n";
    Scenario scenario = new ScenarioLoader(protocols).parse(text, "world.yaml", List.of());
    PreparedRun run = scenario.prepare(protocols);
    List<String> warnings =
        FaultBudgetPrecheck.excuses(
            run.settings(), "grouped", members -> Budgets.of(run.deployment()));
    assertThat(FaultBudgetCheck.permits(scenario, protocols)).isEqualTo(warnings.isEmpty());
    return warnings;
  }

  private static List<String> warnings(TimingAssumption everywhere, String world) {
    return warnings(everywhere, NONE, world);
  }

  @Test
  void distanceAndQueuesCountAsDelay() {
    TimingAssumption prompt = NONE.messagesWithin(BOUND);
    String regions = "network: { regions: [eu, us], matrix: { eu: { us: ";
    assertThat(warnings(prompt, regions + "98ms } } }")).isEmpty();
    assertThat(warnings(prompt, regions + "100ms } } }"))
        .singleElement()
        .asString()
        .contains("51 ms");
    assertThat(warnings(prompt, "network: { bandwidth: 1MB/s }")).hasSize(1);
  }

  private static String faults(String fault) {
    return "faults: [" + fault + "]";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{ at: 3s, for: 1s, partition: { isolate: leader } }   | lose messages at 3 s",
        "{ at: 3s, drop: { count: 1 } }                        | lose messages at 3 s",
        "{ at: 3s, corrupt: { count: 1 } }                     | lose messages at 3 s",
        "{ at: 3s, network: { loss: 1% } }                     | lose messages at 3 s",
        "{ at: 3s, delay: { by: 50ms } }                       | make messages take 51 ms at 3 s",
        "{ at: 3s, duplicate: { after: 1s } }                  | make messages take 1.001 s at 3 s",
        "{ at: 3s, for: 2s, clog: { from: n1, to: n2 } }       | make messages take 2.001 s at 3 s",
        "{ at: 3s, network: { latency: 1ms..60ms } }           | make messages take 60 ms at 3 s",
        "{ random: 1/s, for: 1s..2s, clog: { from: n1, to: n2 } } | make messages take 2.001 s",
      })
  @DisplayName(
      "faults that make messages late or lose them are told where messages have to be prompt")
  void lateByFaults(String fault, String what) {
    assertThat(warnings(NONE.messagesWithin(BOUND), faults(fault)))
        .containsExactly(
            "the faults can " + what + "; grouped relies on messages that arrive within 50 ms");
    assertThat(warnings(NONE.withoutClockJumps().pausesWithin(BOUND), faults(fault))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "network: { latency: 60ms }                              | messages can take 60 ms",
        "network: { links: [{ from: n1, latency: 0ms..70ms }] }  | messages can take 70 ms",
        "network: { loss: 1% }                                   | the network loses messages",
        "network: { corrupt: 1% }                                | the network loses messages",
        "network: { links: [{ to: n1, loss: 1% }] }              | the network loses messages",
      })
  @DisplayName("a network that is too slow or loses messages is told")
  void lateByTheNetwork(String network, String what) {
    assertThat(warnings(NONE.messagesWithin(BOUND), network))
        .containsExactly(what + "; grouped relies on messages that arrive within 50 ms");
    assertThat(warnings(NONE, network)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network: { latency: 1ms..50ms, duplicate: 50%, fifo: true }",
        "faults: [{ at: 3s, delay: { by: 49ms } }]",
        "faults: [{ at: 3s, for: 49ms, clog: { from: n1, to: n2 } }]",
        "faults: [{ every: 1s, for: 100ms, crash: { target: all } }]",
        "faults: [{ at: 3s, for: 50ms, pause: { target: all } }]",
        "clocks: { drift: 10%, offset: 1h }"
      })
  @DisplayName("what keeps the bounds is tolerated, and so are crashes")
  void kept(String world) {
    TimingAssumption all =
        NONE.messagesWithin(BOUND).withoutPartitions().pausesWithin(BOUND).withoutClockJumps();
    assertThat(warnings(all, world)).isEmpty();
  }

  @Test
  @DisplayName("a partition is told once, as what it is")
  void partitions() {
    String cut = faults("{ at: 3s, for: 1s, partition: [[n1], [n2]] }");
    String told = "the faults can cut links at 3 s; grouped relies on a network without partitions";
    assertThat(warnings(NONE.withoutPartitions(), cut)).containsExactly(told);
    assertThat(warnings(NONE.withoutPartitions().messagesWithin(BOUND), cut)).containsExactly(told);
    String nemesis = faults("{ at: 3s, partitionNemesis: { interval: 1s } }");
    assertThat(warnings(NONE.withoutPartitions(), nemesis)).containsExactly(told);
    assertThat(warnings(NONE.withoutPartitions(), "network: { loss: 50% }")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "faults: [{ at: 3s, for: 60ms, pause: { target: n1 } }] | the faults can pause nodes for"
            + " 60 ms at 3 s",
        "faults: [{ at: 3s, slow: { target: n1, by: 60ms } }]   | the faults can slow nodes down by"
            + " 60.5 ms at 3 s",
        "faults: [{ at: 3s, disk: { target: n1, sync: 200x } }]  | the faults can slow nodes down"
            + " by 100 ms at 3 s",
        "disk: { sync: 60ms }                                   | a server can take 60 ms over a"
            + " message or a sync",
      })
  @DisplayName("nodes that stand still for too long are told")
  void pauses(String world, String what) {
    assertThat(warnings(NONE.pausesWithin(BOUND), world))
        .containsExactly(what + "; grouped relies on pauses of at most 50 ms");
    assertThat(warnings(NONE.messagesWithin(BOUND), world)).isEmpty();
  }

  @Test
  @DisplayName("a wall clock that jumps is told")
  void clockJumps() {
    String jump = faults("{ at: 3s, clock: { target: n1, jump: 1s } }");
    assertThat(warnings(NONE.withoutClockJumps(), jump))
        .containsExactly(
            "the faults can move wall clocks at 3 s; grouped relies on wall clocks that do not"
                + " jump");
    assertThat(warnings(NONE.messagesWithin(BOUND), jump)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ at: 3s, for: 1s, pause: { target: n2 } }",
        "{ at: 3s, for: 1s, pause: { target: { random: 1, of: participants } } }",
        "{ at: 3s, for: 1s, pause: { target: follower } }",
        "{ at: 3s, drop: { to: n2 } }",
        "{ at: 3s, for: 1s, clog: { from: c1, to: n2 } }",
        "{ at: 3s, for: 1s, partition: [[n1], [n2]] }",
        "{ at: 3s, for: 1s, partition: { isolate: n1 } }"
      })
  @DisplayName("what a group relies on is about its servers, and messages from and to them")
  void ofAGroup(String fault) {
    TimingAssumption both = NONE.messagesWithin(BOUND).pausesWithin(BOUND);
    assertThat(warnings(NONE, both, faults(fault))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ at: 3s, for: 1s, pause: { target: [n1, c1] } }",
        "{ at: 3s, for: 1s, pause: { target: clients } }",
        "{ at: 3s, for: 1s, pause: { target: coordinators } }",
        "{ at: 3s, drop: { from: c1, to: n1 } }",
        "{ at: 3s, for: 1s, clog: { from: c1, to: n1 } }",
        "{ at: 3s, for: 1s, partition: [[c1, c2], [n1]] }"
      })
  @DisplayName("what happens elsewhere is no matter of the group")
  void ofOthers(String fault) {
    TimingAssumption both = NONE.messagesWithin(BOUND).pausesWithin(BOUND);
    assertThat(warnings(NONE, both, faults(fault))).isEmpty();
    assertThat(warnings(both, NONE, faults(fault))).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "on: { fact: Began, node: c1, nth: 3, after: 50ms } | , 50 ms after the third Began of c1",
        "on: { fact: Began, nth: 112 }                      | after the 112th Began",
        "on: { disk: before-sync, node: n2, nth: 21 }      | during the 21st sync of n2",
        "each: { fact: Began, after: 5ms..9ms }, from: 2s   | , 5 ms after any Began from 2 s on",
        "each: { disk: after-sync }                        | after any sync",
      })
  @DisplayName("a fault that waits for something is told by that, not by its earliest time")
  void triggers(String when, String words) {
    String pause = faults("{ " + when + ", for: 8s, pause: { target: n1 } }");
    assertThat(warnings(NONE.pausesWithin(BOUND), pause))
        .containsExactly(
            "the faults can pause nodes for 8 s"
                + (words.startsWith(",") ? words : " " + words)
                + "; grouped relies on pauses of at most 50 ms");
  }
}

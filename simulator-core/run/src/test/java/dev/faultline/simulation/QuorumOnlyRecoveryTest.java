package dev.faultline.simulation;

import static dev.faultline.fixtures.Faults.clog;
import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static dev.faultline.fixtures.Faults.partition;
import static dev.faultline.fixtures.Faults.pause;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cut;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Who hears whom, among five servers and a client, when no more than a core of three heals. */
class QuorumOnlyRecoveryTest {
  private static final List<NodeId> ALL = ids("n1", "n2", "n3", "n4", "n5", "c1");
  private static final long END = Duration.ofSeconds(1).toNanos();
  private static final Duration BEAT = Duration.ofMillis(100);

  private final Set<String> heard = new TreeSet<>();
  private final Stage stage = new Stage().recovering(3, Duration.ofSeconds(1));

  /** The links over which something arrives after the fault phase, as "n1>n2". */
  private Set<String> heard(FaultAction... faults) {
    Runs runs =
        new Runs()
            .nodes(5)
            .lasting(Duration.ofNanos(END))
            .workload(Runs.kv(1, Optional.empty()))
            .recovering(HealingPolicy.CORE)
            .faults(List.of(faults));
    AtomicReference<Simulation> simulation = new AtomicReference<>();
    // No probe succeeds, so a run without faults follows, in which the client starts again.
    List<NodeId> started = new ArrayList<>();
    stage.opening((id, context) -> {
      started.add(id);
      beat(context);
    });
    stage.reacting((context, from, message) -> {
      boolean isFirstRun = Collections.frequency(started, NodeId.of("c1")) == 1;
      if (isFirstRun && simulation.get().now().toNanos() > END + BEAT.toNanos()) {
        heard.add(from + ">" + context.self());
      }
    });
    simulation.set(stage.play(runs));
    simulation.get().run();
    return heard;
  }

  private static void beat(Context<Stage.Message> context) {
    AtomicReference<Timer> timer = new AtomicReference<>();
    timer.set(
        context.timer(
            "beat",
            () -> {
              ALL.stream()
                  .filter(node -> !node.equals(context.self()))
                  .forEach(node -> context.send(node, new Stage.Note("beat")));
              timer.get().restart(BEAT.toNanos());
            }));
    timer.get().restart(BEAT.toNanos());
  }

  private static Set<String> links(String... both) {
    return Arrays.stream(both)
        .map(link -> link.split("-"))
        .flatMap(ends -> List.of(ends[0] + ">" + ends[1], ends[1] + ">" + ends[0]).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Who hears nobody, or is heard by nobody. */
  private static Set<String> all(String... without) {
    Set<String> links = new TreeSet<>();
    for (NodeId from : ALL) {
      for (NodeId to : ALL) {
        if (!from.equals(to)) {
          links.add(from + ">" + to);
        }
      }
    }
    links.removeIf(link -> Arrays.stream(without).anyMatch(link::contains));
    return links;
  }

  private static Cut cut(String... links) {
    return new Cut.Links(
        Arrays.stream(links)
            .map(link -> link.split("-"))
            .map(ends ->
                new Cut.Link(LinkEnd.of(NodeId.of(ends[0])), LinkEnd.of(NodeId.of(ends[1]))))
            .toList());
  }

  @Test
  @DisplayName("links between the best connected heal, and the others stay as they are")
  void cuts() {
    Cut all = cut("n1-n2", "n4-n1", "n4-n3", "n4-n5", "n5-n1", "n5-n2");
    Set<String> expected = links("n1-n2", "n1-n3", "n2-n3", "n2-n4", "n3-n5");
    expected.addAll(links("c1-n1", "c1-n2", "c1-n3", "c1-n4", "c1-n5"));
    assertThat(heard(fault("cut", 500, partition(all)))).isEqualTo(expected);
  }

  @Test
  @DisplayName("only as many servers come back as the core lacks, whatever end their faults had")
  void stops() {
    assertThat(heard(fault("crash", 500, 10_000, crash("n1", "n3", "n5"))))
        .isEqualTo(all("n3", "n5"));
  }

  @Test
  @DisplayName("a paused server stays paused, and one that is paused twice wakes up for the core")
  void pauses() {
    assertThat(
            heard(fault("pause", 500, pause("n1", "n2", "n4")), fault("again", 600, pause("n1"))))
        .isEqualTo(all("n2", "n4"));
  }

  @Test
  @DisplayName("what a clog holds back goes on inside the core, and nowhere else")
  void clogs() {
    Set<String> expected = all();
    expected.removeAll(links("n4-n2", "n4-n3", "n5-n2", "n5-n3"));
    expected.removeAll(List.of("n1>n5", "n4>n5"));
    assertThat(
            heard(
                fault("cut", 500, partition(cut("n4-n2", "n4-n3", "n5-n2", "n5-n3"))),
                fault("inside", 500, clog("n1", "n2")),
                fault("outwards", 500, clog("n1", "n5")),
                fault("outside", 500, clog("n4", "n5")),
                fault("client", 500, clog("n5", "c1"))))
        .isEqualTo(expected);
  }
}

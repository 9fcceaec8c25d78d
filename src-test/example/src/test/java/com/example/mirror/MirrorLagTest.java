package com.example.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.mirror.MirrorFact.Stored;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Panel;
import dev.faultline.junit.Simulations;
import dev.faultline.values.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The figure {@code mirrorLag}, with its gate and its chart. */
class MirrorLagTest {
  private static final Path SCENARIO = Path.of("scenarios/mirror-down.yaml");

  @TestFactory
  Stream<DynamicTest> onlyTheMirrorThatIsDownFallsBehind() {
    return Simulations.of(new MirrorProtocol(), SCENARIO).seeds(5).tests();
  }

  @TestFactory
  Stream<DynamicTest> aLongerOutageViolatesTheGate() {
    return Simulations.of(new MirrorProtocol(), SCENARIO)
        .with(
            "faults=[{ at: 1s, for: 1500ms, crash: { target: n3 } }]",
            "expect={ violation: figure.n3.mirrorLag }")
        .seeds(2)
        .tests();
  }

  @Test
  void theChartCountsVersionsAndAnUnfinishedLagIsALowerBound() {
    List<NodeId> servers = Stream.of("n1", "n2", "n3").map(NodeId::of).toList();
    MirrorLagCollector collector = new MirrorLagCollector(servers);

    collector.on(new Stored(2), servers.get(0), 10);
    collector.on(new Stored(2), servers.get(1), 40);
    Measurements measured = collector.measure(100);

    assertEquals(30, measured.value("n2.mirrorLag").orElseThrow().amount());
    assertTrue(measured.value("n3.mirrorLag").orElseThrow().isLowerBound());
    assertEquals(
        List.of(new Panel.Point(0, 0), new Panel.Point(10, 2), new Panel.Point(40, 0)),
        ((Panel.TimeSeries) measured.panels().getFirst()).lines().getFirst().points());
  }
}

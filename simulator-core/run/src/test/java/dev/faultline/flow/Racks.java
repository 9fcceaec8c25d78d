package dev.faultline.flow;

import dev.faultline.fault.FaultAction;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.network.Bandwidth;
import dev.faultline.network.Domain;
import dev.faultline.network.Domains;
import dev.faultline.network.Geography;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.NetworkSettings;
import dev.faultline.node.NodeHardware;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The nodes are assigned to the racks in turn. A bandwidth of 1 kB/s is a byte per ms. */
final class Racks {
  private final Stage stage = new Stage();
  final Simulation simulation;

  /** Odd nodes are in one rack and even ones in another. */
  Racks(int nodes, String disk, String ofNode, String ofRack, FaultAction... faults) {
    this(2, nodes, disk, ofNode, ofRack, faults);
  }

  Racks(int count, int nodes, String disk, String ofNode, String ofRack, FaultAction... faults) {
    List<Domain> racks =
        IntStream.range(0, count).mapToObj(i -> new Domain("r" + i, List.of(), List.of())).toList();
    NetworkSettings network =
        new NetworkSettings(
            LinkSettings.CALM,
            List.of(),
            true,
            Geography.of(new Domains(List.of(), List.of(), racks)),
            Optional.empty(),
            List.of(),
            Optional.of(Bandwidth.parse(ofNode)),
            Optional.of(Bandwidth.parse(ofRack)));
    simulation =
        stage
            .opening((id, context) -> NodeHardware.of(context, Bandwidth.parse(disk)))
            .play(
                new Runs()
                    .nodes(nodes)
                    .lasting(Duration.ofHours(1))
                    .network(network)
                    .faults(List.of(faults)));
  }

  static NodeId n(int number) {
    return NodeId.of("n" + number);
  }

  NodeHardwareModel hardware(NodeId node) {
    return NodeHardware.of(stage.context(node.name()).embed(Stage.Note::new));
  }

  void send(NodeId from, NodeId to, long bytes) {
    stage.context(from.name()).send(to, new Stage.Parcel(bytes));
  }

  List<String> arrivals() {
    return stage.log().stream().map(line -> line.substring(0, line.indexOf(" hears"))).toList();
  }

  void runFor(long millis) {
    simulation.runFor(Duration.ofMillis(millis));
  }
}

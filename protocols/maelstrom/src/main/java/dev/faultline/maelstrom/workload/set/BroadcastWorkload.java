package dev.faultline.maelstrom.workload.set;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.workload.Acknowledged;
import dev.faultline.maelstrom.workload.ClientSession;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.SetUpRequest;
import dev.faultline.maelstrom.workload.Step;
import dev.faultline.maelstrom.workload.TopologyKind;
import dev.faultline.maelstrom.workload.WorkloadOptions;
import dev.faultline.maelstrom.workload.set.SetOperation.Broadcast;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** The workload {@code broadcast}. */
public final class BroadcastWorkload extends SetWorkload {

  private final TopologyKind topology;

  public BroadcastWorkload() {
    this(WorkloadOptions.DEFAULT.topology());
  }

  private BroadcastWorkload(TopologyKind topology) {
    super("message", "broadcast", Broadcast.class, Broadcast::new);
    this.topology = topology;
  }

  @Override
  public String name() {
    return "broadcast";
  }

  @Override
  public String about() {
    return "Maelstrom's workload in which each message must eventually reach every node.";
  }

  @Override
  public List<String> optionNames() {
    return List.of("topology");
  }

  @Override
  public MaelstromWorkload with(WorkloadOptions options) {
    return new BroadcastWorkload(options.topology());
  }

  @Override
  public Optional<SetUpRequest> setUp(List<NodeId> nodes) {
    return Optional.of(
        new SetUpRequest(
            Json.body("topology").set("topology", Topologies.of(topology, nodes)),
            ReplySchema.of("topology_ok")));
  }

  @Override
  public ClientSession newSession() {
    return operation ->
        operation instanceof Broadcast broadcast ? broadcast(broadcast) : read("messages");
  }

  private static Step broadcast(Broadcast broadcast) {
    return Step.call(
        Json.body("broadcast").put("message", broadcast.message()),
        ReplySchema.of("broadcast_ok"),
        reply -> Step.okFrom(Acknowledged::new));
  }
}

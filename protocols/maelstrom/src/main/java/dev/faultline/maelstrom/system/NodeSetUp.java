package dev.faultline.maelstrom.system;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.Message;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.message.Schema;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.SetUpRequest;
import dev.faultline.node.Context;
import dev.faultline.node.NodeFailureException;
import dev.faultline.node.Timer;
import dev.faultline.simulation.capability.SetUpPhase;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends {@code init} and the workload's set-up request to one incarnation of a node. They bypass
 * the network, because no fault affects them in Maelstrom.
 */
final class NodeSetUp {
  /** The node has answered {@code init}. */
  record Initialized() implements Fact {
    @Override
    public String describe() {
      return "answered init";
    }
  }

  /** The node whose process is set up. */
  interface Owner {
    void deliver(Message message);

    /** Called once, when the node may receive operations. */
    void ready();

    /** Returns what the process has printed after its last line break. */
    String unterminatedOutput();

    NodeFailureException failure(NodeFailure kind, String reason, Optional<String> line);
  }

  private enum State {
    NEW,
    AWAITS_INIT,
    INITIALIZED,
    AWAITS_SET_UP,
    SET_UP,
    READY
  }

  private final Context<Message> context;
  private final MessageRouter router;
  private final StartCoordinator coordinator;
  private final Owner owner;
  private final List<NodeId> nodes;
  private final Optional<MaelstromWorkload> workload;
  private final Timer deadline;
  private final Timer next;
  private State state = State.NEW;
  private int requestId;
  private String requestType = "";
  private Duration timeout = MaelstromWorkload.INIT_TIMEOUT;
  private Function<ObjectNode, Optional<String>> check = body -> Optional.empty();
  private Optional<String> unmatchedReply = Optional.empty();
  private boolean hasAskedPeers;

  NodeSetUp(
      Context<Message> context,
      MaelstromDeployment system,
      MessageRouter router,
      StartCoordinator coordinator,
      Owner owner) {
    this.context = context;
    this.router = router;
    this.coordinator = coordinator;
    this.owner = owner;
    this.nodes = system.nodes();
    this.workload = system.workload();
    this.deadline = context.timer("set-up timeout", this::timedOut);
    this.next = context.timer("set-up", this::advance);
  }

  void begin() {
    ObjectNode init = Json.body("init").put("node_id", context.self().name());
    ArrayNode names = init.putArray("node_ids");
    nodes.forEach(node -> names.add(node.name()));
    state = State.AWAITS_INIT;
    // Maelstrom checks only the type of this reply.
    request(
        init,
        MaelstromWorkload.INIT_TIMEOUT,
        body -> Schema.unless(ReplySchema.hasType(body, "init_ok"), "type", "init_ok"));
  }

  private void request(
      ObjectNode body, Duration limit, Function<ObjectNode, Optional<String>> problem) {
    requestType = body.path("type").asString();
    timeout = limit;
    check = problem;
    unmatchedReply = Optional.empty();
    // After a restart, faults may keep a node from answering.
    if (!coordinator.hasRestarted(context.self())) {
      deadline.restart(limit);
    }
    owner.deliver(
        router.create(
            NodeDirectory.SET_UP_CLIENT,
            context.self().name(),
            body.deepCopy().put("msg_id", ++requestId)));
  }

  /** Handles a message of the node to {@link NodeDirectory#SET_UP_CLIENT}. */
  void receive(Message message) {
    if (state != State.AWAITS_INIT && state != State.AWAITS_SET_UP) {
      return;
    }
    router.countReceived(message);
    ObjectNode body = message.parseBody();
    if (!ReplySchema.answers(body, requestId)) {
      unmatchedReply = Optional.of(message.body());
      return;
    }
    Optional<String> problem = check.apply(body);
    if (problem.isPresent()) {
      String what =
          ReplySchema.hasType(body, "error") ? "an error" : "a malformed reply: " + problem.get();
      throw owner.failure(
          NodeFailure.INIT,
          "answered " + requestType + " with " + what,
          Optional.of(message.body()));
    }
    deadline.cancel();
    if (state == State.AWAITS_INIT) {
      context.report(new Initialized());
      state = State.INITIALIZED;
      coordinator.initialized(context.self(), advanceSoon());
    } else {
      state = State.SET_UP;
      advanceSoon().run();
    }
  }

  private Runnable advanceSoon() {
    long latency = MaelstromDeployment.MIN_LATENCY.toNanos();
    long delay = latency + context.random().nextLong(latency);
    return () -> next.restart(delay);
  }

  private void advance() {
    Optional<SetUpRequest> setUp =
        state == State.INITIALIZED ? workload.flatMap(used -> used.setUp(nodes)) : Optional.empty();
    if (setUp.isPresent()) {
      state = State.AWAITS_SET_UP;
      request(setUp.get().body(), MaelstromWorkload.TIMEOUT, setUp.get().reply()::problem);
    } else {
      state = State.READY;
      if (coordinator.ready(context.self())) {
        context.report(new SetUpPhase.SetUpCompleted());
      }
      owner.ready();
    }
  }

  private void timedOut() {
    Optional<String> unterminated =
        Optional.of(owner.unterminatedOutput()).filter(text -> !text.isEmpty());
    String hint =
        unmatchedReply.isPresent()
            ? "; its reply must have in_reply_to: " + requestId
            : unterminated.isPresent()
                ? "; its output lacks the newline that must end each message"
                : "; it must end each message with a newline, and flush stdout";
    throw owner.failure(
        NodeFailure.INIT,
        "did not answer " + requestType + " within " + Durations.format(timeout) + hint,
        unmatchedReply.or(() -> unterminated));
  }

  /** Notes a message that the process has printed. */
  void sent(Message message) {
    hasAskedPeers |= state == State.AWAITS_INIT && isPeer(message.dest());
  }

  /**
   * Returns whether a message must wait until the node is ready. In Maelstrom no node is set up
   * while the others are under load, so a restarted one gets only replies from them. The exception
   * is a node that contacts its peers during {@code init}: it may need any of their messages.
   */
  boolean withholds(Message message) {
    if (isReady()) {
      return false;
    }
    return Message.isClient(message.src())
        || (coordinator.hasRestarted(context.self())
            && !hasAskedPeers
            && isPeer(message.src())
            && !message.parseBody().hasNonNull("in_reply_to"));
  }

  private boolean isPeer(String name) {
    return !name.equals(context.self().name())
        && nodes.stream().anyMatch(node -> node.name().equals(name));
  }

  private boolean isReady() {
    return state == State.READY;
  }

  /** Returns whether a first start has yet to succeed or fail. */
  boolean isStarting() {
    return !isReady() && !coordinator.hasRestarted(context.self());
  }
}

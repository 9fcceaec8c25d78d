package dev.faultline.node;

import dev.faultline.engine.Event;
import dev.faultline.engine.QueueFull;
import dev.faultline.network.Addresses;
import dev.faultline.network.Envelope;
import dev.faultline.network.NamedMessage;
import dev.faultline.network.Network;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.HandlerStarted;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs one handler of a node: records its event, calls the protocol's code, and reports what that
 * throws. The methods are static, so that an event loads no further object for each machine.
 */
final class HandlerRunner {
  private static final TypeName SYNC = TypeName.of("sync");

  /** An action that waits in the inbox to run as a handler. */
  record Call(EventKind kind, TypeName type, @Nullable Object content, Runnable action) {}

  private HandlerRunner() {}

  /** Runs the handler for an entry of the inbox. */
  static void work(Machine<?> machine, Event event, MachineWorkQueue.Work work) {
    Object subject = event.subject;
    if (machine.program() == null || subject == null) {
      return;
    }
    switch (work) {
      case MESSAGE -> message(machine, event);
      case TIMER -> timer(machine, (NodeTimer) subject, event);
      case SYNC -> run(machine, EventKind.SYNC, SYNC, null, event.cause, (Runnable) subject);
      case SYNC_FAILED ->
          run(machine, EventKind.SYNC_FAILED, SYNC, null, event.cause, (Runnable) subject);
      case CALL -> {
        Call call = (Call) subject;
        run(machine, call.kind(), call.type(), call.content(), event.cause, call.action());
      }
    }
  }

  @SuppressWarnings("unchecked") // A node receives the messages of its own protocol.
  static <M> void message(Machine<M> machine, Event event) {
    Node<M> running = machine.program();
    Object message = event.subject;
    if (running == null || message == null) {
      return;
    }
    NodeId from = Network.origin(event);
    TypeName type =
        message instanceof NamedMessage named
            ? machine.world().names().of(named.typeName())
            : machine.world().names().of(Envelope.typeOf(message));
    begin(
        machine,
        EventKind.MESSAGE,
        from,
        event.originKey,
        type,
        message,
        event.cause,
        event.number);
    Recorder.MessageListener triggers = machine.world().recorder().messageListener();
    if (triggers != null) {
      triggers.on(message, false, machine.id());
    }
    SimulatedContainer<M> container = machine.container();
    if (container != null && machine.world().network().noteHandled(event, machine)) {
      container.noteDuplicate();
    }
    try {
      if (!(event.origin instanceof Addresses ends)) {
        running.receive(from, (M) message);
      } else if (ends.receiver().equals(machine.id())) {
        running.receive(ends.sender(), (M) message);
      } else if (running instanceof MultiSessionNode<M> host) {
        host.receive(ends.receiver(), ends.sender(), (M) message);
      }
      machine.finishHandler();
    } catch (Throwable thrown) { // Anything thrown here comes from protocol code.
      fail(machine, type.name(), thrown);
    }
    end(machine);
  }

  static void timer(Machine<?> machine, NodeTimer timer, Event event) {
    if (timer.consumeFiring(event)) {
      run(machine, EventKind.TIMER, timer.type(), null, event.cause, timer.action());
    }
  }

  static void run(
      Machine<?> machine,
      EventKind kind,
      TypeName type,
      @Nullable Object content,
      long cause,
      Runnable action) {
    begin(machine, kind, null, 0, type, content, cause, 0);
    try {
      action.run();
      machine.finishHandler();
    } catch (Throwable thrown) { // Anything thrown here comes from protocol code.
      fail(machine, type.name(), thrown);
    }
    end(machine);
  }

  static void begin(
      Machine<?> machine,
      EventKind kind,
      @Nullable NodeId peer,
      long peerKey,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    World world = machine.world();
    NodeId id = machine.id();
    long now = world.engine().now();
    world.handler().begin(id, machine.key(), type.key() ^ Long.rotateLeft(peerKey, 9), now);
    Recorder recorder = world.recorder();
    recorder.begin(now, kind, machine.key(), peerKey, type);
    if (recorder.wantsDescriptions()) {
      recorder.describe(kind, id, peer, type, content, cause, message);
    }
    if (recorder.reportsHandlers()) {
      recorder.report(id, new HandlerStarted(kind, recorder.current(), cause));
    }
  }

  /** Ends the current handler: publishes its facts, and offers the node's state to the trace. */
  static void end(Machine<?> machine) {
    machine.world().handler().end();
    Recorder recorder = machine.world().recorder();
    recorder.end();
    TraceListener tape = recorder.tape();
    Node<?> running = machine.program();
    if (tape != null && running != null) {
      tape.acted(recorder.events(), machine.id(), () -> safeView(running));
    }
  }

  /** Handles an exception from a handler. The node crashes first, which frees its memory. */
  static void fail(Machine<?> machine, String handler, Throwable thrown) {
    machine.world().handler().end();
    if (thrown instanceof QueueFull bound) {
      throw bound;
    }
    if (thrown instanceof ProcessHaltException) {
      machine.kill();
      return;
    }
    machine.crash();
    machine.world().hooks().threw(machine.id(), handler, thrown);
  }

  /** Returns the node's state snapshot; empty if that throws, which the run reports at its end. */
  private static Optional<Record> safeView(Node<?> running) {
    try {
      return Optional.ofNullable(running.view());
    } catch (Throwable thrown) { // Anything thrown here comes from protocol code.
      return Optional.empty();
    }
  }
}

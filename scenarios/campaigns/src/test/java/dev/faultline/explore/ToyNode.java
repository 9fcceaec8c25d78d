package dev.faultline.explore;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.function.Consumer;

/** A server or client of a {@link ToyProtocol}. By default it does nothing. */
abstract class ToyNode implements Client<ToyNode.Note, RegisterOperation, RegisterResult> {
  static final NodeId N1 = NodeId.of("n1");
  static final NodeId N2 = NodeId.of("n2");

  record Note(String text, int number) {}

  record Phase(int value) implements Fact {}

  /** Tells {@link NaiveSearch} that the handler has made a choice among this many values. */
  record Drew(int bound) implements Fact {}

  record View(int phase, String details) {}

  final Context<Note> context;
  int phase;

  ToyNode(Context<Note> context) {
    this.context = context;
  }

  @Override
  public void start() {}

  @Override
  public void receive(NodeId from, Note note) {}

  @Override
  public void invoke(RegisterOperation operation, Consumer<Outcome<RegisterResult>> done) {}

  @Override
  public Record view() {
    return new View(phase, "");
  }

  final void enter(int next) {
    phase = next;
    context.report(new Phase(next));
  }

  final void send(NodeId to, String text) {
    context.send(to, new Note(text, 0));
  }

  final boolean isFirst() {
    return context.self().equals(N1);
  }

  final NodeId peer() {
    return isFirst() ? N2 : N1;
  }
}

package dev.faultline.protocols.counter;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.counter.CounterCommand.Add;
import dev.faultline.protocols.counter.CounterCommand.Load;
import dev.faultline.protocols.counter.CounterConfig.Kind;
import dev.faultline.protocols.counter.CounterFact.ChangeAsked;
import dev.faultline.protocols.counter.CounterFact.ChangeConfirmed;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.function.Consumer;

/**
 * A counter client. It sends through {@code servers}, and {@code node} gets the responses.
 *
 * @param reportErrorsTo gets the labels of each operation
 */
record CounterClient(
    Context<CounterMessage> context,
    Kind kind,
    CounterRules rules,
    Node<CounterMessage> node,
    CounterRules.Servers servers,
    Consumer<OperationLabels> reportErrorsTo)
    implements Client<CounterMessage, CounterOperation, CounterValue> {
  @Override
  public void invoke(CounterOperation operation, Consumer<Outcome<CounterValue>> done) {
    if (operation.delta() == 0) {
      servers.ask(new Load(operation.counter()), done);
    } else if (operation.delta() < 0 && kind == Kind.G_COUNTER) {
      done.accept(new Outcome.Failed<>("a g-counter only grows"));
    } else {
      add(new Add(operation.counter(), operation.delta()), done);
    }
  }

  @Override
  public void invoke(
      CounterOperation operation,
      long timeoutNanos,
      OperationLabels labels,
      Consumer<Outcome<CounterValue>> done) {
    reportErrorsTo.accept(labels);
    invoke(operation, done);
  }

  private void add(Add add, Consumer<Outcome<CounterValue>> done) {
    context.report(new ChangeAsked(add.counter(), add.delta()));
    Consumer<Outcome<CounterValue>> confirm =
        outcome -> {
          if (outcome instanceof Outcome.Ok<CounterValue>(CounterValue result)) {
            context.report(new ChangeConfirmed(add.counter(), add.delta(), result.value()));
          }
          done.accept(outcome);
        };
    if (kind.gossips()) {
      servers.ask(add, confirm); // these servers support no Store
    } else {
      rules.add(add, servers, confirm);
    }
  }

  @Override
  public void start() {
    node.start();
  }

  @Override
  public void receive(NodeId from, CounterMessage message) {
    node.receive(from, message);
  }

  @Override
  public Record view() {
    return node.view();
  }
}

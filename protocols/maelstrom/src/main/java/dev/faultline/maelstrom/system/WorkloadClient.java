package dev.faultline.maelstrom.system;

import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.ErrorCode;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.Message;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.workload.ClientSession;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.MalformedReply;
import dev.faultline.maelstrom.workload.Step;
import dev.faultline.node.Context;
import dev.faultline.node.RunScopedState;
import dev.faultline.node.Timer;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.trace.LogMark;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A client, which sends one request at a time to its node, and never retries. */
final class WorkloadClient implements Client<Message, Object, Object> {
  record View(NodeId node) {}

  /** An operation, and the nanoseconds that each of its requests may take. */
  private record Invocation(
      Record operation, long timeout, OperationLabels labels, Consumer<Outcome<Object>> done) {}

  /** A request; its deadline is a virtual time. */
  private record Pending(Invocation invocation, Step.Call call, int requestId, long deadline) {}

  private final Context<Message> context;
  private final MessageRouter router;
  private final MaelstromWorkload workload;
  private final NodeId node;
  private final Timer requestTimeout;
  private ClientSession session;
  private @Nullable Pending pending;

  WorkloadClient(
      Context<Message> context, MessageRouter router, MaelstromWorkload workload, NodeId node) {
    this.context = context;
    this.router = router;
    this.workload = workload;
    this.node = node;
    this.requestTimeout = context.timer("request timeout", this::timedOut);
    this.session = workload.newSession();
  }

  @Override
  public void start() {}

  @Override
  public void invoke(Object operation, Consumer<Outcome<Object>> done) {
    invoke(operation, workload.timedRequests() * workload.defaultTimeout().toNanos(), done);
  }

  @Override
  public void invoke(Object operation, long timeoutNanos, Consumer<Outcome<Object>> done) {
    invoke(operation, timeoutNanos, new OperationLabels(), done);
  }

  @Override
  public void invoke(
      Object request, long timeoutNanos, OperationLabels labels, Consumer<Outcome<Object>> done) {
    Record operation = (Record) request;
    if (pending != null) {
      pending = null;
      session = workload.newSession();
    }
    context.report(new TrafficCollector.Invoked());
    long timeout = timeoutNanos / workload.timedRequests();
    perform(new Invocation(operation, timeout, labels, done), session.begin(operation));
  }

  private void perform(Invocation invocation, Step step) {
    switch (step) {
      case Step.Call call -> {
        int id = router.nextRequestId();
        pending =
            new Pending(
                invocation, call, id, RunScopedState.virtualNanos(context) + invocation.timeout());
        // The workload itself times out an operation of one request.
        if (workload.timedRequests() > 1) {
          requestTimeout.restart(invocation.timeout());
        }
        router.send(
            router.create(
                context.self().name(), node.name(), call.body().deepCopy().put("msg_id", id)));
      }
      case Step.Done done -> {
        pending = null;
        requestTimeout.cancel();
        Outcome<Object> outcome = done.outcome().apply(node);
        if (outcome instanceof Outcome.Ok && workload.countsAsOk(invocation.operation())) {
          context.report(new TrafficCollector.Succeeded());
        } else if (outcome instanceof Outcome.Unknown) {
          session = workload.newSession();
        }
        invocation.done().accept(outcome);
      }
    }
  }

  private void timedOut() {
    if (pending != null) {
      perform(pending.invocation(), Step.unknown());
    }
  }

  @Override
  public void receive(NodeId from, Message message) {
    if (!message.dest().equals(context.self().name())) {
      router.send(message);
      return;
    }
    router.countReceived(message);
    ObjectNode body = message.parseBody();
    if (pending != null
        && ReplySchema.answers(body, pending.requestId())
        && RunScopedState.virtualNanos(context) < pending.deadline()) {
      perform(
          pending.invocation(),
          ReplySchema.hasType(body, "error")
              ? afterError(pending, body)
              : afterReply(pending, message, body));
    } else if (!body.path("in_reply_to").isIntegralNumber()) {
      context.report(
          new LogMark(
              "ignored "
                  + message.typeName()
                  + " from "
                  + message.src()
                  + ", which has no integer in_reply_to"));
    }
  }

  private Step afterReply(Pending request, Message message, ObjectNode body) {
    Optional<String> problem = request.call().reply().problem(body);
    if (problem.isEmpty()) {
      return request.call().onReply().apply(body);
    }
    request.invocation().labels().error(FailureReason.ANSWERED + "a malformed reply");
    context.report(
        new MalformedReply(
            workload.kindOf(request.invocation().operation()),
            request.call().body().path("type").asString(),
            message.src(),
            problem.get(),
            Json.excerpt(message.body())));
    return Step.unknown();
  }

  private Step afterError(Pending request, ObjectNode body) {
    Optional<ErrorCode> code = ErrorCode.of(body);
    String name = code.map(ErrorCode::key).orElse("an unknown error code");
    boolean hadNoEffect =
        code.filter(ErrorCode::isDefinite).isPresent()
            || workload.readsOnly(request.invocation().operation());
    OperationLabels labels = request.invocation().labels();
    if (!hadNoEffect || request.call().errorsAreIndefinite()) {
      labels.error(FailureReason.ANSWERED + name);
      return Step.unknown();
    }
    labels.error(name);
    if (workload.refuses() && code.filter(ErrorCode::isRefusal).isPresent()) {
      labels.refuse();
    }
    return Step.failed(name);
  }

  @Override
  public Record view() {
    return new View(node);
  }
}

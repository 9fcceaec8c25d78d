package com.example.abd;

import com.example.abd.Message.Done;
import com.example.abd.Message.Get;
import com.example.abd.Message.Put;
import com.example.abd.Message.Request;
import com.example.abd.Message.Serial;
import com.example.abd.Message.Stamp;
import com.example.abd.Message.Stamped;
import com.example.abd.ReadWriteService.Operation;
import com.example.abd.ReadWriteService.Read;
import com.example.abd.ReadWriteService.Result;
import com.example.abd.ReadWriteService.Write;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends each operation to one coordinator, and moves to the next when that is silent. A write's tag
 * passes through the client, so that a second coordinator can finish the write under the same tag.
 */
final class AbdClient implements Client<Message, Operation, Result> {
  private static final Duration FAILOVER = Duration.ofMillis(300);

  /** An open operation, and the request that it waits on. */
  private record Call(Operation operation, Request request, Consumer<Outcome<Result>> done) {}

  record View(long operations, boolean waiting, NodeId coordinator) {}

  private final Context<Message> context;
  private final List<NodeId> servers;
  private final AbdRules rules;
  private final Timer failover;
  private int coordinator;
  private long incarnation;
  private long operations;
  private @Nullable Call call;

  AbdClient(Context<Message> context, List<NodeId> servers, AbdRules rules) {
    this.context = context;
    this.servers = servers;
    this.rules = rules;
    this.failover = context.timer("failover", this::failOver);
    this.coordinator = Math.floorMod(context.self().name().hashCode(), servers.size());
  }

  @Override
  public void start() {
    incarnation = context.random().nextLong();
  }

  @Override
  public void invoke(Operation operation, Consumer<Outcome<Result>> done) {
    begin(operation, new Serial(incarnation, ++operations), done);
  }

  private void begin(Operation operation, Serial id, Consumer<Outcome<Result>> done) {
    String key = operation.key();
    send(
        new Call(
            operation, operation instanceof Read ? new Get(id, key) : new Stamp(id, key), done));
  }

  private void send(Call next) {
    call = next;
    context.send(servers.get(coordinator), next.request());
    failover.restart(FAILOVER);
  }

  private void failOver() {
    if (call == null) {
      return;
    }
    coordinator = (coordinator + 1) % servers.size();
    if (rules.retryKeepsTag()) {
      send(call);
    } else {
      begin(call.operation(), call.request().id(), call.done());
    }
  }

  @Override
  public void receive(NodeId from, Message message) {
    Call open = call;
    if (open == null) {
      return;
    }
    if (message instanceof Stamped(Serial id, long counter)
        && open.request() instanceof Stamp stamp
        && stamp.id().equals(id)
        && open.operation() instanceof Write(String key, String value)) {
      Version version = new Version(new Version.Tag(counter, rules.writer(id)), value);
      send(new Call(open.operation(), new Put(id, key, version), open.done()));
    } else if (message instanceof Done(Serial id, String value) && open.request().id().equals(id)) {
      call = null;
      failover.cancel();
      open.done().accept(new Outcome.Ok<>(new Result(value)));
    }
  }

  @Override
  public View view() {
    return new View(operations, call != null, servers.get(coordinator));
  }
}

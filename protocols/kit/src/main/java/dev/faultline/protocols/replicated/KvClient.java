package dev.faultline.protocols.replicated;

import dev.faultline.figures.MetricSubject;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LogClient} of a replicated key-value store.
 *
 * @param <M> the protocol's messages
 */
@API(status = API.Status.STABLE)
public final class KvClient<M> implements Client<M, KvOperation, KvResult> {
  private final LogClient<M, KvOperation, KvResult> client;
  private Function<KvOperation, List<MetricSubject>> subjects = operation -> List.of();

  /**
   * A client's timeouts before it tries the next server.
   *
   * @param silence the timeout when there is no response; above 0
   * @param refusal the backoff after a rejection without a leader hint; above 0
   */
  public record Patience(Duration silence, Duration refusal) {}

  /**
   * @param servers the initial servers; the client learns of others from leader hints
   */
  public KvClient(Context<M> context, List<NodeId> servers, Wire<M> wire, Patience timeouts) {
    this(context, servers, wire, timeouts, false);
  }

  /**
   * @param servers the initial servers; the client learns of others from leader hints
   * @param readsAnywhere whether every server serves reads, so that each goes to a random server
   */
  public KvClient(
      Context<M> context,
      List<NodeId> servers,
      Wire<M> wire,
      Patience timeouts,
      boolean readsAnywhere) {
    client =
        new LogClient<>(
            context,
            servers,
            new KvWire<>(wire),
            DurationRange.of(timeouts.silence()),
            timeouts.refusal(),
            readsAnywhere);
  }

  /** Names the parts of the system that each operation needs; see {@link Client#subjects}. */
  public KvClient<M> withSubjects(Function<KvOperation, List<MetricSubject>> ofOperation) {
    subjects = ofOperation;
    return this;
  }

  private record KvWire<M>(Wire<M> wire) implements LogWire<M, KvOperation, KvResult> {
    @Override
    public M request(Session session, long sequence, KvOperation operation) {
      return wire.request(session, sequence, operation);
    }

    @Override
    public @Nullable M openSession(Session asking, long sequence) {
      return wire.openSession(asking, sequence);
    }

    @Override
    public @Nullable Reply reply(M message) {
      return wire.reply(message);
    }

    @Override
    public KvResult result(Object carried) {
      return (KvResult) carried;
    }

    @Override
    public boolean isRead(KvOperation operation) {
      return operation instanceof KvOperation.Get;
    }
  }

  @Override
  public void start() {
    client.start();
  }

  @Override
  public void invoke(KvOperation operation, Consumer<Outcome<KvResult>> whenDone) {
    client.invoke(operation, whenDone);
  }

  @Override
  public void invoke(
      KvOperation operation,
      long timeoutNanos,
      OperationLabels labels,
      Consumer<Outcome<KvResult>> whenDone) {
    subjects(operation).forEach(labels::subject);
    client.invoke(operation, timeoutNanos, labels, whenDone);
  }

  @Override
  public List<MetricSubject> subjects(KvOperation operation) {
    return subjects.apply(operation);
  }

  @Override
  public void receive(NodeId from, M message) {
    client.receive(from, message);
  }

  @Override
  public View view() {
    LogClient.View view = client.view();
    return new View(view.life(), view.sequence(), view.waiting(), view.server());
  }

  /**
   * The state of a client for traces and the debugger.
   *
   * @param life the id of its session
   * @param sequence the number of its latest operation
   * @param waiting whether that operation is open
   * @param server the presumed leader
   */
  public record View(long life, long sequence, boolean waiting, NodeId server) {}
}

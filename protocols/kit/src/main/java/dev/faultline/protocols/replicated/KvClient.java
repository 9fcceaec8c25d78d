package dev.faultline.protocols.replicated;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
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

  /**
   * How long a client waits before it asks the next server.
   *
   * @param silence when it hears nothing; above 0
   * @param refusal when a server refused and knew no leader; above 0
   */
  public record Patience(Duration silence, Duration refusal) {}

  /**
   * @param servers those that the system starts with; hints tell of others
   */
  public KvClient(Context<M> context, List<NodeId> servers, Wire<M> wire, Patience patience) {
    this(context, servers, wire, patience, false);
  }

  /**
   * @param servers those that the system starts with; hints tell of others
   * @param readsAnywhere does every server answer reads, so that each is sent to any of them?
   */
  public KvClient(
      Context<M> context,
      List<NodeId> servers,
      Wire<M> wire,
      Patience patience,
      boolean readsAnywhere) {
    client =
        new LogClient<>(
            context,
            servers,
            new KvWire<>(wire),
            DurationRange.of(patience.silence()),
            patience.refusal(),
            readsAnywhere);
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
  public void receive(NodeId from, M message) {
    client.receive(from, message);
  }

  @Override
  public View view() {
    LogClient.View view = client.view();
    return new View(view.life(), view.sequence(), view.waiting(), view.server());
  }

  /**
   * A client at one moment.
   *
   * @param life the number of its session
   * @param sequence the number of its latest operation
   * @param waiting is that operation open?
   * @param server whom it takes for the leader
   */
  public record View(long life, long sequence, boolean waiting, NodeId server) {}
}

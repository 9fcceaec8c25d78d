package store;

import dev.faultline.node.Context;
import dev.faultline.protocols.kit.*;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import dev.faultline.trace.Fact;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A register on one server: a template for your own protocol. <pre>
 * mvn -f project/store compile
 * ./faultline run project/store/store.yaml --classpath project/store/target/classes
 * </pre>
 */
public final class Store extends DeclaredProtocol<Store.Config> {
  /** What scenarios can set under {@code system.config}. */
  public record Config(@About("How long a client waits before it retries.") Duration retry,
      @About("How many changes a server logs between two snapshots.") int compactEvery) {}

  /** The messages between nodes. A retry has the same id as the original request. */
  sealed interface Message {}
  record Request(RequestId id, RegisterOperation operation) implements Message {}
  record Reply(RequestId id, RegisterResult result) implements Message {}

  /** A fact: the server reports it, and the invariant below checks it. */
  record Durable(long version) implements Fact {}
  /** A record of the server's write-ahead log: the new state, and the reply to one request. */
  record Change(Optional<String> value, long version, RequestId id, RegisterResult result) {}
  /** The deployment: the nodes and invariants of one run. */
  record Cluster(DeploymentSpec<Message> spec) implements DeclaredDeployment<Message> {}

  public Store() {
    super(ProtocolSpec.named("store", "A register on one server.").services("register"));
  }

  @Override public Config defaults() {
    return new Config(Duration.ofMillis(100), 100);
  }

  @Override public Cluster deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Cluster(new DeploymentSpec<Message>(name())
        .role("servers", nodes, /* mayStop= */ 0, context -> new Server(context, config))
        .client(context -> new RpcClient<>(context, List.of(nodes.getFirst()), config.retry(),
            Request::new, Reply.class, Reply::id, Reply::result))
        .neverDecreases("never-goes-back", Durable.class, Durable::version).drawsLatest(Durable.class));
  }

  /** The server. A crash discards this object; the next one replays the log through apply. */
  static final class Server extends DurableServer<Message, Change> {
    private final ReplyCache<RegisterResult> replies = new ReplyCache<>();
    private Optional<String> value = Optional.empty();
    private long version;

    Server(Context<Message> context, Config config) {
      super(context, config.compactEvery());
    }

    @Override protected void handle(NodeId from, Message message) {
      if (message instanceof Request(RequestId id, RegisterOperation operation)) {
        if (replies.begin(id)) { // False for a duplicate, which only gets the cached reply.
          log.append(execute(id, operation));
        }
        Durable fact = new Durable(version);
        // Reply only once the change is durable. Try it without whenDurable, and fuzz.
        replies.reply(id).ifPresent(result -> log.whenDurable(() -> {
          context.report(fact);
          context.send(from, new Reply(id, result));
        }));
      }
    }

    private Change execute(RequestId id, RegisterOperation operation) {
      return switch (operation) {
        case RegisterOperation.Read() ->
            new Change(value, version, id, new RegisterResult.Found(value));
        case RegisterOperation.Write(String next) ->
            new Change(Optional.of(next), version + 1, id, new RegisterResult.Written());
        case RegisterOperation.CompareAndSet(String expected, String next) ->
            value.equals(Optional.of(expected))
                ? new Change(Optional.of(next), version + 1, id, new RegisterResult.Swapped(true))
                : new Change(value, version, id, new RegisterResult.Swapped(false));
      };
    }

    @Override protected void apply(Change change) {
      value = change.value();
      version = change.version();
      replies.complete(change.id(), change.result());
    }

    @Override protected List<Change> snapshot() {
      return replies.snapshot((id, result) -> new Change(value, version, id, result));
    }
  }
}

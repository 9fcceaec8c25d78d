package dev.faultline.junit;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A register that is not linearizable: client cN uses server nN, which replies before it copies.
 */
final class LateCopies extends DeclaredProtocol<LateCopies.Config> {
  public record Config(@About("The wait before a retry.") Duration retry) {}

  sealed interface Message {}

  record Request(RequestId id, RegisterOperation operation) implements Message {}

  record Reply(RequestId id, RegisterResult result) implements Message {}

  record Copy(String value) implements Message {}

  record Notice() implements Message {}

  record View(Optional<String> value, List<String> received) {}

  record Cluster(DeploymentSpec<Message> spec) implements DeclaredDeployment<Message> {}

  /** The name of the thread in each handling of a write, over all runs. */
  private final List<String> writeThreads = Collections.synchronizedList(new ArrayList<>());

  LateCopies() {
    super(ProtocolSpec.named("copies", "A register that is copied late.").services("register"));
  }

  List<String> writeThreads() {
    return writeThreads;
  }

  @Override
  public Config defaults() {
    return new Config(Duration.ofMillis(100));
  }

  @Override
  public Cluster deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Cluster(
        new DeploymentSpec<Message>(name())
            .role("servers", nodes, 1, context -> new Server(context, nodes))
            .client(context ->
                new RpcClient<>(
                    context,
                    List.of(nodes.get((context.self().name().charAt(1) - '1') % nodes.size())),
                    config.retry(),
                    Request::new,
                    Reply.class,
                    Reply::id,
                    Reply::result)));
  }

  private final class Server implements Node<Message> {
    private final Context<Message> context;
    private final List<NodeId> nodes;
    private final List<String> received = new ArrayList<>();
    private Optional<String> value = Optional.empty();

    Server(Context<Message> context, List<NodeId> nodes) {
      this.context = context;
      this.nodes = nodes;
    }

    @Override
    public void start() {}

    @Override
    public Record view() {
      return new View(value, List.copyOf(received));
    }

    @Override
    public void receive(NodeId from, Message message) {
      received.add(message.getClass().getSimpleName());
      switch (message) {
        case Copy(String copied) -> value = Optional.of(copied);
        case Notice() -> {}
        case Request(RequestId id, RegisterOperation.Read()) ->
            context.send(from, new Reply(id, new RegisterResult.Found(value)));
        case Request(RequestId id, RegisterOperation.Write(String next)) -> write(from, id, next);
        default -> throw new UnsupportedOperationException("no compare-and-set");
      }
    }

    private void write(NodeId client, RequestId id, String next) {
      writeThreads.add(Thread.currentThread().getName());
      value = Optional.of(next);
      for (NodeId other : nodes) {
        if (!other.equals(context.self())) {
          context.send(other, new Copy(next));
          context.send(other, new Notice());
        }
      }
      context.send(client, new Reply(id, new RegisterResult.Written()));
    }
  }
}

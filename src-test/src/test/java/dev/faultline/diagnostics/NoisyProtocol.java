package dev.faultline.diagnostics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.diagnostic.StoredDiagnostic;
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
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.RunSettings;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NotSimulated;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A register whose system reports a diagnostic of each kind, before its run or from its facts. */
public final class NoisyProtocol extends DeclaredProtocol<NoisyProtocol.Config>
    implements ModelScope.Provider {
  static final List<DiagnosticType> TYPES =
      Stream.of(Diagnostic.Kind.values())
          .map(kind -> new DiagnosticType("noisy/" + StoredDiagnostic.word(kind), kind, "Always."))
          .toList();

  /** With this password, the collector throws. */
  static final String THROWING = "throwing";

  /** With this password, the provider throws. */
  static final String THROWING_BEFORE_RUN = "throwing-early";

  private static final int BEFORE_RUN = 3;

  @NotSimulated("compression")
  public record Config(Duration retry, String password) {}

  sealed interface Message {}

  record Request(RequestId id, RegisterOperation operation) implements Message {}

  record Reply(RequestId id, RegisterResult result) implements Message {}

  record Served() implements Fact {}

  record Cluster(DeploymentSpec<Message> spec, String password)
      implements DeclaredDeployment<Message>, DiagnosticProvider {
    @Override
    public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
      if (password.equals(THROWING_BEFORE_RUN)) {
        throw new AssertionError("for the test");
      }
      return isDefault.test("retry")
          ? TYPES.stream()
              .limit(BEFORE_RUN)
              .map(type -> type.of("retry is at its default").withRemedy("replace " + password))
              .toList()
          : List.of();
    }

    @Override
    public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
      return List.of(new ServedCounter(password));
    }
  }

  private static final class ServedCounter implements DiagnosticCollector {
    private final String password;
    private long served;

    ServedCounter(String password) {
      this.password = password;
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Served.class);
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {
      served++;
    }

    @Override
    public List<Diagnostic> diagnose(long end) {
      if (password.equals(THROWING)) {
        throw new IllegalStateException("for the test");
      }
      return TYPES.stream()
          .skip(BEFORE_RUN)
          .filter(type -> served > 0)
          .map(type ->
              type.of(served + " were served").withRemedy("serve fewer").withSubject(password))
          .toList();
    }
  }

  public NoisyProtocol() {
    super(ProtocolSpec.named("noisy", "For tests of diagnostics.").services("register"));
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return TYPES;
  }

  @Override
  public ModelScope scope() {
    return new ModelScope("Noisy 2", List.of("reads"), List.of("writes"));
  }

  @Override
  public Config defaults() {
    return new Config(Duration.ofMillis(100), "none");
  }

  @Override
  public Cluster deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Cluster(
        new DeploymentSpec<Message>(name())
            .role("servers", nodes, /* mayStop= */ 0, Server::new)
            .client(context ->
                new RpcClient<>(
                    context,
                    nodes,
                    config.retry(),
                    Request::new,
                    Reply.class,
                    Reply::id,
                    Reply::result)),
        config.password());
  }

  /** Its register stays empty, which is linearizable as long as clients only read. */
  private record Server(Context<Message> context) implements Node<Message> {
    @Override
    public void start() {}

    @Override
    public void receive(NodeId from, Message message) {
      if (message instanceof Request request) {
        context.report(new Served());
        context.send(from, new Reply(request.id(), new RegisterResult.Found(Optional.empty())));
      }
    }
  }
}

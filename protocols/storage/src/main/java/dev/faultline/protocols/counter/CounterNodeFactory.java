package dev.faultline.protocols.counter;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.counter.CounterMessage.CounterAnswer;
import dev.faultline.protocols.counter.CounterMessage.CounterRequest;
import dev.faultline.protocols.counter.CounterMessage.OfLog;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.protocols.logs.InnerNode;
import dev.faultline.protocols.logs.LogMessage;
import dev.faultline.protocols.replicated.LogClient;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.List;
import java.util.Optional;

/** Creates the server and client nodes for each kind of counter. */
public final class CounterNodeFactory {
  private static final int ATTEMPTS = 3;

  private final CounterConfig config;
  private final List<NodeId> servers;
  private final CounterRules rules;
  private final Optional<InnerLog> log;

  public CounterNodeFactory(CounterConfig config, List<NodeId> servers, CounterRules rules) {
    this.config = config;
    this.servers = List.copyOf(servers);
    this.rules = rules;
    this.log =
        config.kind() == CounterConfig.Kind.REPLICATED
            ? Optional.of(new InnerLog(config.log(), config.logSettings(), servers))
            : Optional.empty();
  }

  /** Returns the replicated log, if the counters are replicated. */
  public Optional<InnerLog> log() {
    return log;
  }

  public Node<CounterMessage> server(Context<CounterMessage> context) {
    int compactEvery = config.compactEvery().orElse(0);
    return switch (config.kind()) {
      case SINGLE -> new SingleCounterServer(context, rules, compactEvery);
      case REPLICATED -> new ReplicatedCounterServer(context, log.orElseThrow());
      case G_COUNTER, PN_COUNTER ->
          new CrdtCounterServer(context, servers, config.gossip(), rules, compactEvery);
    };
  }

  public Client<CounterMessage, CounterOperation, CounterValue> client(
      Context<CounterMessage> context) {
    if (log.isEmpty()) {
      // Servers share no reply cache, so a second server would apply a retried change again.
      RpcClient<CounterMessage, CounterCommand, CounterValue> client =
          new RpcClient<>(
              context,
              servers,
              config.clientRetry(),
              (id, command) -> new CounterRequest(id.session(), id.number(), command),
              CounterAnswer.class,
              answer -> new RequestId(answer.session(), answer.number()),
              answer -> new CounterValue(answer.value()));
      client.startAnywhere().sticky(ATTEMPTS, command -> command instanceof CounterCommand.Load);
      return new CounterClient(context, config.kind(), rules, client, client::invoke, labels -> {});
    }
    LogClient<LogMessage, CounterCommand, CounterValue> client =
        log.get().client(context.embed(OfLog::new), CounterValue.class);
    return new CounterClient(
        context,
        config.kind(),
        rules,
        new InnerNode<>(client, LogMessage.class),
        client::invoke,
        client::reportErrorsTo);
  }
}

package dev.faultline.protocols.coordination;

import dev.faultline.node.Context;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.values.NodeId;
import java.util.List;

/** An ensemble: the servers of a coordination service, on which other systems are built. */
public final class Ensemble {
  private final EnsembleConfig config;
  private final List<NodeId> servers;
  private final int entries;
  private final CoordinationRules rules;
  private final InnerLog log;

  /** {@code entries} is the initial number of entries in the tree, {@code /k1} onwards. */
  public Ensemble(
      EnsembleConfig config, List<NodeId> servers, int entries, CoordinationRules rules) {
    this.config = config;
    this.servers = List.copyOf(servers);
    this.entries = entries;
    this.rules = rules;
    this.log = new InnerLog(config.log(), config.logSettings(), servers);
  }

  public EnsembleConfig config() {
    return config;
  }

  public List<NodeId> servers() {
    return servers;
  }

  /** Returns the initial number of entries in the tree. */
  public int entries() {
    return entries;
  }

  public CoordinationRules rules() {
    return rules;
  }

  public InnerLog log() {
    return log;
  }

  public CoordinationServer server(Context<CoordinationMessage> context) {
    return new CoordinationServer(
        context,
        (machine, program) ->
            log.server(context.embed(CoordinationMessage.OfLog::new), machine, program),
        config.lease(),
        entries,
        rules);
  }

  /** Creates a connection. The calling node must start it and forward messages to it. */
  public Connection connect(Context<CoordinationMessage> context) {
    return new Connection(context, log, config.heartbeat(), rules);
  }
}

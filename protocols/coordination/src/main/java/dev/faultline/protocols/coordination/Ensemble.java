package dev.faultline.protocols.coordination;

import dev.faultline.node.Context;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.values.NodeId;
import java.util.List;

/** The servers of a coordination service, for the systems that are built on one. */
public final class Ensemble {
  private final EnsembleConfig config;
  private final List<NodeId> servers;
  private final int entries;
  private final CoordinationRules rules;
  private final InnerLog log;

  /**
   * @param entries how many the tree has from the start, {@code /k1} onwards
   */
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

  /** How many the tree has from the start. */
  public int entries() {
    return entries;
  }

  public CoordinationRules rules() {
    return rules;
  }

  /** What the servers keep. */
  public InnerLog log() {
    return log;
  }

  /** The program of a server's next life. */
  public CoordinationServer server(Context<CoordinationMessage> context) {
    return new CoordinationServer(
        context,
        (machine, program) ->
            log.server(context.embed(CoordinationMessage.OfLog::new), machine, program),
        config.lease(),
        entries,
        rules);
  }

  /** For a node that uses the service; it has to start it, and to hand it its messages. */
  public Connection connect(Context<CoordinationMessage> context) {
    return new Connection(context, log, config.heartbeat(), rules);
  }
}

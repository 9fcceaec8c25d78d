package dev.faultline.protocols.coordination.service;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.Errand;
import dev.faultline.protocols.client.ErrandClient;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;

/**
 * @deprecated Use {@link DataTreeClient}.
 */
@Deprecated
public final class TreeClient extends ErrandClient<CoordinationMessage, TreeOperation, TreeResult> {
  private final DataTreeClient client;

  public TreeClient(Context<CoordinationMessage> context, Ensemble ensemble, Drift clockError) {
    super(context);
    client = new DataTreeClient(context, ensemble, clockError);
  }

  @Override
  protected void run(TreeOperation operation, Errand<TreeResult> errand) {
    client.run(operation, errand.operation());
  }

  @Override
  public void start() {
    client.start();
  }

  @Override
  public void receive(NodeId from, CoordinationMessage message) {
    client.receive(from, message);
  }

  @Override
  public Record view() {
    return client.view();
  }
}

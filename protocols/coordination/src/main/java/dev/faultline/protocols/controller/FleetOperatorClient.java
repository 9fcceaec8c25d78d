package dev.faultline.protocols.controller;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.MultiStepClient;
import dev.faultline.protocols.client.MultiStepOperation;
import dev.faultline.protocols.controller.ControllerMessage.OfService;
import dev.faultline.protocols.controller.FleetService.Deploy;
import dev.faultline.protocols.controller.FleetService.Deployed;
import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.Request;
import dev.faultline.protocols.coordination.Response.Found;
import dev.faultline.protocols.coordination.Response.Written;
import dev.faultline.protocols.coordination.Watch;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** An operator's client: it writes the desired release to the tree, and waits for the rollout. */
final class FleetOperatorClient extends MultiStepClient<ControllerMessage, Deploy, Deployed> {
  private final Connection connection;

  FleetOperatorClient(Context<ControllerMessage> context, Ensemble ensemble) {
    super(context);
    connection = ensemble.connect(context.embed(OfService::new));
  }

  @Override
  protected void reportErrorsTo(OperationLabels labels) {
    connection.reportErrorsTo(labels);
  }

  @Override
  protected void run(Deploy deploy, MultiStepOperation<Deployed> operation) {
    connection.call(
        new Request.Put(FleetZnodePaths.DESIRED, deploy.release(), Optional.empty()),
        response -> {
          if (operation.isAwaited()) {
            operation.whenGivenUp(operation::end);
            await(((Written) response).version(), operation);
          } else {
            operation.end();
          }
        });
  }

  private void await(long version, MultiStepOperation<Deployed> operation) {
    if (operation.isAwaited()) {
      connection.watch(
          Watch.entry(FleetZnodePaths.APPLIED),
          done -> {
            if (operation.isAwaited()
                && done instanceof Found found
                && Long.parseLong(found.data()) >= version) {
              operation.succeed(new Deployed(version));
            }
          },
          () -> await(version, operation));
    }
  }

  @Override
  public void start() {
    connection.start();
  }

  @Override
  public void receive(NodeId from, ControllerMessage message) {
    if (message instanceof OfService(CoordinationMessage content)) {
      connection.receive(from, content);
    }
  }

  @Override
  public Record view() {
    return connection.view();
  }
}

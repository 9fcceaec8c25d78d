package dev.faultline.protocols.kafka.controller;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;

import dev.faultline.protocols.kafka.controller.ControllerCommand.AlterIsr;
import dev.faultline.protocols.kafka.controller.ControllerCommand.ChangeStatus;
import dev.faultline.protocols.kafka.controller.ControllerCommand.Register;
import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import dev.faultline.protocols.kafka.metadata.BrokerRegistration;
import dev.faultline.protocols.kafka.metadata.BrokerRegistration.Status;
import dev.faultline.protocols.kafka.metadata.IsrChange;
import dev.faultline.protocols.kafka.metadata.PartitionState;
import dev.faultline.protocols.kafka.rpc.Request.AlterPartition;
import dev.faultline.protocols.kafka.rpc.Request.RegisterBroker;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.Stream;

/** Applies commands to the metadata. Tests change the settings before the first command. */
abstract class ControllerFixture {
  final SetupBuilder settings = new SetupBuilder();
  private MetadataStateMachine machine;

  final MetadataStateMachine machine() {
    if (machine == null) {
      machine = new MetadataStateMachine(settings.build(), (command, before) -> {});
    }
    return machine;
  }

  final PartitionState state() {
    return machine().image().partition(P0);
  }

  final BrokerRegistration registration(NodeId broker) {
    return machine().image().broker(broker);
  }

  final void fence(NodeId... brokers) {
    for (NodeId broker : brokers) {
      machine().execute(new ChangeStatus(broker, registration(broker).epoch(), Status.FENCED));
    }
  }

  final void unfence(NodeId broker) {
    machine().execute(new ChangeStatus(broker, registration(broker).epoch(), Status.ACTIVE));
  }

  final void restart(NodeId broker, boolean cleanly) {
    long epoch = registration(broker).epoch();
    machine()
        .execute(new Register(broker, new RegisterBroker(epoch + 1, epoch, cleanly ? epoch : -1)));
    unfence(broker);
  }

  /** Returns a proposal in the current partition and broker epochs. */
  final AlterIsr proposal(NodeId... isr) {
    List<IsrChange.Replica> replicas =
        Stream.of(isr)
            .map(each -> new IsrChange.Replica(each, registration(each).epoch()))
            .toList();
    return new AlterIsr(
        0, new AlterPartition(List.of(new IsrChange(P0, state().partitionEpoch(), replicas))));
  }
}

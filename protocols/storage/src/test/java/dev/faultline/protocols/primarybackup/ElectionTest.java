package dev.faultline.protocols.primarybackup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Grant;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.HandOver;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionTest {
  @Test
  void anEpochIsHandedOnOnlyWhenItIsOnTheDisk() throws LostWriteException {
    NodeId inSync = NodeId.of("n2");
    NodeId monitor = NodeId.of("m1");
    FakeContext<PrimaryBackupMessage> context = new FakeContext<>("n1");
    Layout layout = new Layout(List.of(context.self(), inSync), 1, List.of(monitor));
    Replica candidate =
        new Replica(
            context, new Setup(PrimaryBackupConfig.DEFAULT, layout, new PrimaryBackupRules()));
    candidate.start();
    context.takeSent();

    candidate.receive(monitor, new Grant(1, new GroupConfiguration(0, 1, inSync, List.of(inSync))));
    assertThat(context.takeSent()).isEmpty();

    context.fakeDisk().completeSyncs();
    assertThat(context.takeSent()).containsExactly(new Sent<>("n2", new HandOver(1)));
  }
}

package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.protocols.saga.SagaConfig;
import dev.faultline.protocols.saga.system.SagaProtocol;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkflowDeploymentTest {
  @Test
  void anEmptyServerListIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> new SagaProtocol().deploy(SagaConfig.DEFAULT, List.of(), Optional.empty()))
        .withMessage(
            "saga needs an orchestrator and at least one server for the services, got none");
  }
}

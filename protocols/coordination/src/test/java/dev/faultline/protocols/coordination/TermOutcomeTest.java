package dev.faultline.protocols.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.OperationClass;
import dev.faultline.protocols.coordination.service.TreeResult;
import org.junit.jupiter.api.Test;

/** How the terms of an election recipe count for availability. */
class TermOutcomeTest {
  @Test
  void onlyAFullTermIsASuccess() {
    assertThat(new TreeResult.Led(1).operationClass()).isEqualTo(OperationClass.SUCCEEDED);
    assertThat(new TreeResult.Deposed(1).operationClass()).isEqualTo(OperationClass.FAILED);
  }
}

package dev.faultline.protocols.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.order.Order;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ConfigurationTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  @Test
  @DisplayName("a server votes once, whatever its disks are")
  void votesOnce() {
    Configuration start = Configuration.initial(List.of(N1, N2));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Configuration.initial(List.of(N1, N2, N1)))
        .withMessage("voters must be distinct, got n1 n2 n1");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> start.promoting(new Member(N1, 7)))
        .withMessage("voters must be distinct, got n1 n2 n1");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Order.Members(List.of(N1, N1)))
        .withMessage("members: each server must be named only once, got [n1, n1]");
    Member replaced = new Member(N1, 7);
    assertThat(start.jointWith(List.of(replaced)).hasVoter(N1)).isTrue();
  }
}

package dev.faultline.debugger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeStateTest {
  @Test
  void aNodeWhoseViewHasNoFieldsIsNotDown() {
    NodeState up = new NodeState(false, Map.of());
    NodeState down = new NodeState(true, Map.of());

    assertThat(up.without(Map.of())).isEqualTo("up");
    assertThat(down.without(Map.of())).isEqualTo("down");
    assertThat(down.changesSince(up)).containsExactly("is down");
  }
}

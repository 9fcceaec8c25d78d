package dev.faultline.cli.debug;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.debug.Sending.Parcel;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Messages that were sent together are told apart by the order of their faults. */
class SendingTest {
  private static final Sending THREE =
      new Sending(
          NodeId.of("n1"),
          NodeId.of("n2"),
          1000,
          List.of(parcel(1, "Ping", 1500), parcel(2, "Pong", 1200), parcel(3, "Ping", 1700)),
          false);

  private static Parcel parcel(long number, String type, long arrives) {
    return new Parcel(number, type, OptionalLong.of(arrives));
  }

  private static List<String> faults(Sending sending) {
    return sending.effects().stream().map(effect -> effect.label("")).toList();
  }

  @Test
  @DisplayName("a lost message takes one fault, and one for each like it that was sent before")
  void lost() {
    assertThat(faults(THREE.losing(1))).containsExactly("drop Ping n1 → n2");
    assertThat(faults(THREE.losing(2))).containsExactly("drop Pong n1 → n2");
    assertThat(faults(THREE.losing(3))).containsExactly("delay Ping n1 → n2", "drop Ping n1 → n2");
  }

  @Test
  @DisplayName("where one message comes early, the others are held up as much as before")
  void hurried() {
    assertThat(faults(THREE.hurrying(3, 1100)))
        .containsExactly("network n1 → n2", "delay Ping n1 → n2", "delay Pong n1 → n2");
    assertThat(faults(THREE.hurrying(1, 1100)))
        .containsExactly(
            "network n1 → n2", "delay Ping n1 → n2", "delay Pong n1 → n2", "delay Ping n1 → n2");
  }
}

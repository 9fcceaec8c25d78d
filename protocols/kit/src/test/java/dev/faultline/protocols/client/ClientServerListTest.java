package dev.faultline.protocols.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ClientServerListTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");

  private final ClientServerList servers = new ClientServerList(List.of(N1, N2, N3));

  @Test
  @DisplayName("who was silent is passed over until it is heard")
  void passesOver() {
    servers.wasSilent(N2);
    assertThat(List.of(servers.next(), servers.next(), servers.next())).containsExactly(N3, N1, N3);
    servers.heard(N2);
    assertThat(List.of(servers.next(), servers.next())).containsExactly(N1, N2);
  }

  @Test
  @DisplayName("where all were silent, the one that was not asked for longest is next")
  void allSilent() {
    List.of(N3, N1, N2).forEach(servers::wasSilent);
    assertThat(List.of(servers.next(), servers.next(), servers.next(), servers.next()))
        .containsExactly(N3, N1, N2, N3);
  }

  @Test
  @DisplayName("who says nothing throughout an operation was silent, however short that was")
  void silentOperation() {
    assertThat(servers.first(N1)).isEqualTo(N1);
    assertThat(servers.first(N1)).isEqualTo(N2);
    assertThat(servers.isSilent(N1)).isTrue();
  }

  @Test
  @DisplayName("who answers late was not silent")
  void lateAnswer() {
    servers.first(N1);
    servers.heard(N1);
    assertThat(servers.first(N1)).isEqualTo(N1);
  }

  @Test
  @DisplayName("a server that others tell of has its turn")
  void learnsOf() {
    NodeId added = NodeId.of("n4");
    servers.learnOf(added);
    servers.learnOf(added);
    assertThat(servers.count()).isEqualTo(4);
    assertThat(List.of(servers.next(), servers.next(), servers.next(), servers.next()))
        .containsExactly(N2, N3, added, N1);
  }
}

package dev.faultline.protocols.consensus.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderDiscoveryTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");

  private final LeaderDiscovery search = new LeaderDiscovery(List.of(N1, N2));

  @Test
  void followsOneRedirectPerAttempt() {
    assertThat(search.redirect(N1, Optional.of(N2))).isTrue();
    assertThat(search.redirect(N2, Optional.of(N1))).isFalse();
    assertThat(search.target()).isEqualTo(N2);

    search.startAttempt();
    assertThat(search.redirect(N2, Optional.of(N1))).isTrue();
  }

  @Test
  void ignoresRedirectsWithoutHintOrFromOtherServers() {
    assertThat(search.redirect(N1, Optional.empty())).isFalse();
    assertThat(search.redirect(N2, Optional.of(N3))).isFalse();
    assertThat(search.target()).isEqualTo(N1);
  }

  @Test
  void roundRobinIncludesServersFromRedirects() {
    search.redirect(N1, Optional.of(N3));

    search.retryAfter(N2);
    assertThat(search.target()).isEqualTo(N3);
    search.retryAfter(N3);
    assertThat(search.target()).isEqualTo(N1);
  }
}

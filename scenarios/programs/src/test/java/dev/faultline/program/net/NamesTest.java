package dev.faultline.program.net;

import static dev.faultline.program.InGuest.TWO_NODES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.program.GuestTest;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("system")
class NamesTest {

  @GuestTest(TWO_NODES)
  void nodesResolveInBothDirections() throws Exception {
    for (String name : List.of("n2", "N2", "n2.")) {
      assertThat(InetAddress.getByName(name).getHostAddress()).isEqualTo("10.0.0.2");
    }
    assertThat(InetAddress.getByAddress(new byte[] {10, 0, 0, 2}).getCanonicalHostName())
        .isEqualTo("n2");
    assertThat(InetAddress.getAllByName("localhost"))
        .containsExactly(InetAddress.getLoopbackAddress());
    assertThatThrownBy(() -> InetAddress.getByName("n3")).isInstanceOf(UnknownHostException.class);
  }

  @GuestTest
  void aNodeHasTwoInterfaces() throws Exception {
    assertThat(NetworkInterface.networkInterfaces())
        .map(NetworkInterface::getDisplayName)
        .containsExactly("eth0", "lo");
    NetworkInterface own = NetworkInterface.getByInetAddress(InetAddress.getLocalHost());
    assertThat(own.getInterfaceAddresses())
        .map(InterfaceAddress::getAddress)
        .containsExactly(InetAddress.getLocalHost());
    assertThat(own.getHardwareAddress()).containsExactly(2, 0x42, 10, 0, 0, 1);
    assertThat(own.isUp() && !own.isLoopback()).isTrue();
  }
}

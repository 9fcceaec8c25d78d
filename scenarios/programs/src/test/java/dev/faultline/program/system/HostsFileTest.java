package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.GuestTest;
import dev.faultline.program.InGuest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("system")
class HostsFileTest {

  @GuestTest(InGuest.TWO_NODES)
  void listsTheServers() throws IOException {
    assertThat(Files.readAllLines(Path.of("/etc/hosts")))
        .containsExactly("127.0.0.1 localhost", "10.0.0.1 n1", "10.0.0.2 n2");
  }

  @GuestTest("system.config.files={/etc/hosts: 10.0.0.1 database}")
  void canBeReplaced() throws IOException {
    assertThat(Files.readAllLines(Path.of("/etc/hosts"))).containsExactly("10.0.0.1 database");
  }
}

package dev.faultline.family.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Model;
import dev.faultline.maelstrom.system.MaelstromProtocol;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.workload.EchoWorkload;
import dev.faultline.scenario.Protocols;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceConfigurer;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.simulation.ClassPathAwareProtocol;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's services may have the names of Maelstrom's. */
class UsersNamesTest {
  @TempDir private Path folder;

  private URLClassLoader declaring(Class<?> type, Class<?> provider) throws IOException {
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(services.resolve(type.getName()), provider.getName());
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
  }

  @Test
  void aUsersServiceReplacesAWorkloadForOtherProtocols() throws IOException {
    try (URLClassLoader loader = declaring(Service.class, UsersEcho.class)) {
      Protocols protocols =
          Protocols.of(List.of(new MaelstromProtocol(), new UsersProtocol("mine", loader)));

      assertThat(ServiceRegistry.named("echo", loader)).isInstanceOf(UsersEcho.class);
      assertThat(protocols.service("mine", "echo")).isInstanceOf(UsersEcho.class);
      assertThat(protocols.service("maelstrom", "echo")).isInstanceOf(EchoWorkload.class);
    }
  }

  @Test
  void aDeploymentKeepsItsOwnWorkload() {
    FakeCluster cluster = new FakeCluster(node -> {});
    Deployment<?> system = cluster.protocols().deploy(cluster.load("").system());

    assertThat(system.capability(ServiceConfigurer.class).orElseThrow().configure(new UsersEcho()))
        .isInstanceOf(EchoWorkload.class);
  }

  @Test
  void aUsersProtocolCannotHaveTheNameOfTheBuiltInOne() throws IOException {
    try (URLClassLoader loader = declaring(Protocol.class, UsersProtocol.class)) {
      assertThatThrownBy(() -> Protocols.visibleTo(loader))
          .hasMessageContainingAll("maelstrom", "UsersProtocol");
    }
  }

  public static final class UsersEcho implements Service {
    @Override
    public String name() {
      return "echo";
    }

    @Override
    public String about() {
      return "";
    }

    @Override
    public List<Kind> kinds() {
      return List.of();
    }

    @Override
    public Optional<Model<?, ?, ?>> model() {
      return Optional.empty();
    }
  }

  public record UsersProtocol(String name, ClassLoader classLoader)
      implements Protocol<Record>, ClassPathAwareProtocol {
    public UsersProtocol() {
      this("maelstrom", UsersProtocol.class.getClassLoader());
    }

    @Override
    public Protocol<?> withClassPathOf(ClassLoader other) {
      return new UsersProtocol(name, other);
    }

    @Override
    public String about() {
      return "";
    }

    @Override
    public Record defaults() {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<String> services() {
      return List.of("echo");
    }

    @Override
    public Deployment<?> deploy(Record config, List<NodeId> nodes, Optional<String> flaw) {
      throw new UnsupportedOperationException();
    }
  }
}

package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Model;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.GuardedProtocol;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProtocolsTest {
  private final ToyProtocol toy = new ToyProtocol();
  private final Protocols protocols = Protocols.of(List.of(toy));

  /** Whoever wrote a protocol can cast it to its class. */
  @Test
  void givesBackWhatItWasGiven() {
    assertThat(protocols.require(toy.name())).isSameAs(toy);
    assertThat(protocols.find(toy.name())).containsSame(toy);
    assertThat(protocols.all().iterator().next()).isSameAs(toy);
  }

  @Test
  void guardsItForProgramsThatGoOn() {
    assertThat(protocols.guarded(toy.name())).isInstanceOf(GuardedProtocol.class);
  }

  @Test
  void twoServicesOfOneNameAreToldApart() {
    Service kv = ServiceRegistry.named("kv");

    assertThat(Protocols.byName(List.of(kv, kv))).containsOnlyKeys("kv");
    assertThatThrownBy(() -> Protocols.byName(List.of(kv, new Namesake())))
        .isInstanceOf(ScenarioException.class)
        .hasMessage(
            "two services of the class path have the name 'kv': "
                + kv.getClass().getName()
                + " and "
                + Namesake.class.getName());
  }

  @Test
  void aServiceThatIsNotThereIsNamed() {
    Protocol<?> hopeful =
        (Protocol<?>)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Protocol.class},
                (self, method, arguments) ->
                    method.getName().equals("services") ? List.of("kv", "nope") : "toy");

    assertThatThrownBy(() -> protocols.offeredBy(hopeful))
        .isInstanceOf(ScenarioException.class)
        .hasMessageStartingWith("toy offers an unknown service: there is no service 'nope'");
  }

  @Test
  void aBuiltInProtocolIsInstantiatedOnlyWhenItIsUsed(@TempDir Path folder) throws IOException {
    Protocols loaded = load(folder, Unusable.class);

    assertThat(loaded.names()).contains("unusable");
    assertThatThrownBy(() -> loaded.find("unusable"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(Unusable.class.getName() + " could not be instantiated");
  }

  @Test
  void theNameOfABuiltInProtocolIsTakenBeforeItIsInstantiated(@TempDir Path folder) {
    assertThatThrownBy(() -> load(folder, Unusable.class, AlsoUnusable.class))
        .isInstanceOf(ScenarioException.class)
        .hasMessage(
            "two protocols of the class path have the name 'unusable': "
                + Unusable.class.getName()
                + " and "
                + AlsoUnusable.class.getName());
  }

  private static Protocols load(Path folder, Class<?>... providers) throws IOException {
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.write(
        services.resolve(Protocol.class.getName()),
        Stream.of(providers).map(Class::getName).toList());
    try (URLClassLoader loader =
        new URLClassLoader(
            new URL[] {folder.toUri().toURL()}, ProtocolsTest.class.getClassLoader())) {
      return Protocols.visibleTo(loader);
    }
  }

  @BuiltInProtocol("unusable")
  public static final class AlsoUnusable extends Unusable {}

  @BuiltInProtocol("unusable")
  public static class Unusable implements Protocol<Record> {
    public Unusable() {
      throw new IllegalStateException("instantiated");
    }

    @Override
    public String name() {
      return "unusable";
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
      return List.of();
    }

    @Override
    public Deployment<?> deploy(Record config, List<NodeId> nodes, Optional<String> flaw) {
      throw new UnsupportedOperationException();
    }
  }

  private static final class Namesake implements Service {
    @Override
    public String name() {
      return "kv";
    }

    @Override
    public String about() {
      return "Another store.";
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
}

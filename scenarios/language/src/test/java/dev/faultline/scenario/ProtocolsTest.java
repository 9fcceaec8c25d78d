package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Model;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.simulation.GuardedProtocol;
import dev.faultline.simulation.Protocol;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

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

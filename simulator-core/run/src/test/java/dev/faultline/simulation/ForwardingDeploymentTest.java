package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Violation;
import dev.faultline.node.ThreadConfinementGuard;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ForwardingDeploymentTest {
  private record Wrapper(Deployment<Object> delegate) implements ForwardingDeployment<Object> {}

  private record Weakening(Deployment<Object> delegate) implements ForwardingDeployment<Object> {
    @Override
    public boolean isLinearizable(String service) {
      return false;
    }
  }

  private record Ordered(Deployment<Object> delegate)
      implements ForwardingDeployment<Object>, RunRequirements {
    @Override
    public boolean needsFifo() {
      return true;
    }
  }

  @Test
  void everyMethodReachesTheDelegate() throws ReflectiveOperationException {
    List<Method> called = new ArrayList<>();
    Wrapper wrapper =
        new Wrapper(
            deployment((proxy, method, arguments) -> {
              called.add(method);
              return method.getReturnType() == Optional.class
                  ? Optional.empty()
                  : zero(method.getReturnType());
            }));

    for (Method method : Deployment.class.getMethods()) {
      called.clear();
      method.invoke(
          wrapper,
          Stream.of(method.getParameterTypes())
              .map(type -> type == Class.class ? Runnable.class : null)
              .toArray());

      assertThat(called).contains(method);
    }
  }

  @Test
  void aCapabilityIsFoundBehindEveryWrapper() {
    Deployment<Object> system = withDefaults(RunRequirements.class);
    Deployment<Object> wrapped = Upgradable.of(guarded(new Wrapper(system)), withDefaults());

    assertThat(wrapped.capability(RunRequirements.class).filter(found -> found == system))
        .isPresent();
    assertThat(wrapped.capability(ByzantineFaults.class)).isEmpty();
  }

  @Test
  void aCapabilityOfTheWrapperTakesPrecedence() {
    Deployment<Object> system = withDefaults(RunRequirements.class);

    assertThat(RequiredSimulatorFeatures.of(new Wrapper(system)).fifo()).isFalse();
    assertThat(RequiredSimulatorFeatures.of(new Ordered(system)).fifo()).isTrue();
  }

  @Test
  void everyServerTraitReachesTheDelegateBehindEveryWrapper() throws ReflectiveOperationException {
    List<Method> called = new ArrayList<>();
    Deployment<Object> system =
        deployment(
            (proxy, method, arguments) -> {
              called.add(method);
              return InvocationHandler.invokeDefault(proxy, method, arguments);
            },
            ServerTraits.class);
    ServerTraits traits =
        ServerTraits.of(Upgradable.of(guarded(new Wrapper(system)), withDefaults()));

    for (Method method : ServerTraits.class.getMethods()) {
      if (!Modifier.isStatic(method.getModifiers())) {
        called.clear();
        method.invoke(traits, new Object[method.getParameterCount()]);
        assertThat(called).contains(method);
      }
    }
  }

  @Test
  void aServerTraitThatReturnsNullIsAViolation() {
    Deployment<Object> system =
        guarded(
            deployment(
                (proxy, method, arguments) ->
                    method.getName().equals("standaloneServers")
                        ? null
                        : InvocationHandler.invokeDefault(proxy, method, arguments),
                ServerTraits.class));

    assertThat(ServerTraits.of(system).standaloneServers()).isEmpty();
    assertThat(GuardedDeployment.violations(system))
        .singleElement()
        .extracting(Violation::message)
        .asString()
        .contains("standaloneServers");
  }

  @Test
  void weakGuaranteesAreForwarded() {
    Deployment<Object> causal = guaranteeing(ConsistencyModel.CAUSAL);

    assertThat(new Wrapper(causal).guarantees("kv")).containsExactly(ConsistencyModel.CAUSAL);
    assertThat(new Wrapper(causal).isLinearizable("kv")).isFalse();
  }

  @Test
  void aWrapperThatIsNotLinearizableWithdrawsTheGuaranteeOfItsDelegate() {
    Deployment<Object> system = new Weakening(guaranteeing(ConsistencyModel.LINEARIZABLE));

    assertThat(GuaranteedConsistencyModels.of(guarded(system), "kv").declared()).isEmpty();
  }

  @Test
  void aCapabilityThatThrowsIsAViolation() {
    Deployment<Object> system =
        guarded(
            deployment(
                (proxy, method, arguments) -> {
                  if (method.getName().equals("needsTcp")) {
                    throw new IllegalStateException("broken");
                  }
                  return InvocationHandler.invokeDefault(proxy, method, arguments);
                },
                RunRequirements.class));

    assertThat(RequiredSimulatorFeatures.of(system).tcp()).isFalse();
    assertThat(GuardedDeployment.violations(system))
        .singleElement()
        .extracting(Violation::message)
        .asString()
        .contains("needsTcp", "broken");
  }

  private static Deployment<Object> guarded(Deployment<Object> system) {
    return new GuardedDeployment<>(
        system,
        ForwardingDeploymentTest.class.getClassLoader(),
        List.of(),
        type -> ThreadConfinementGuard.NONE,
        new ContractViolations(),
        true,
        run -> {});
  }

  private static Deployment<Object> guaranteeing(ConsistencyModel model) {
    return deployment(
        (proxy, method, arguments) ->
            method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : List.of(model),
        ConsistencyGuarantees.class);
  }

  private static Deployment<Object> withDefaults(Class<?>... capabilities) {
    return deployment(InvocationHandler::invokeDefault, capabilities);
  }

  @SuppressWarnings("unchecked") // The proxy sends no messages.
  private static Deployment<Object> deployment(
      InvocationHandler handler, Class<?>... capabilities) {
    Class<?>[] types =
        Stream.concat(Stream.of(Deployment.class), Stream.of(capabilities))
            .toArray(Class<?>[]::new);
    return (Deployment<Object>)
        Proxy.newProxyInstance(Deployment.class.getClassLoader(), types, handler);
  }

  private static @Nullable Object zero(Class<?> type) {
    return type == void.class ? null : Array.get(Array.newInstance(type, 1), 0);
  }
}

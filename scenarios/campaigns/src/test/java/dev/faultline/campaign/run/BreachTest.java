package dev.faultline.campaign.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.node.Node;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.ProbeProtocol;
import dev.faultline.workload.Client;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A protocol that breaks its contract in any one method is found out by a run, which names it. */
class BreachTest {
  /** What a protocol is made of. */
  private static final List<Class<?>> CONTRACT =
      List.of(
          Protocol.class,
          Deployment.class,
          Node.class,
          Client.class,
          Invariant.class,
          Sometimes.class);

  /** Without these there is no scenario that could be run. */
  private static final Set<String> NEEDED_TO_READ = Set.of("name", "defaults", "firstServerNumber");

  /** One method that does what it must not. */
  record Breach(Method method, boolean returnsNull) {
    @Override
    public String toString() {
      return method.getDeclaringClass().getSimpleName()
          + "."
          + method.getName()
          + (returnsNull ? " returns null" : " throws");
    }

    /** The same object, but for the one method; what it hands out is treated alike. */
    Object in(Object sound) {
      if (sound instanceof List<?> list) {
        return list.stream().map(this::in).toList();
      }
      Class<?>[] roles =
          CONTRACT.stream().filter(role -> role.isInstance(sound)).toArray(Class<?>[]::new);
      return roles.length == 0
          ? sound
          : Proxy.newProxyInstance(
              BreachTest.class.getClassLoader(),
              roles,
              (proxy, called, arguments) ->
                  isCalledByDefaultOf(called)
                      ? InvocationHandler.invokeDefault(proxy, called, arguments)
                      : answer(sound, called, arguments));
    }

    /** Only the client's own {@code invoke} calls {@code subjects}. */
    private boolean isCalledByDefaultOf(Method called) {
      return method.getName().equals("subjects")
          && List.of(called.getParameterTypes()).contains(OperationLabels.class);
    }

    private Object answer(Object sound, Method called, Object[] arguments) throws Throwable {
      if (method.getName().equals("atRest") && called.getName().equals("judgesRest")) {
        return true; // otherwise nobody asks
      }
      if (called.getName().equals(method.getName())
          && method.getDeclaringClass().isInstance(sound)) {
        if (returnsNull) {
          return null;
        }
        throw new UnsupportedOperationException("for the test");
      }
      try {
        Object answer = called.invoke(sound, arguments);
        return answer == null ? null : in(answer);
      } catch (InvocationTargetException thrown) {
        throw thrown.getCause();
      }
    }
  }

  static Stream<Breach> breaches() {
    return CONTRACT.stream()
        .flatMap(role -> Arrays.stream(role.getDeclaredMethods()))
        .filter(method -> !Modifier.isStatic(method.getModifiers()) && !method.isSynthetic())
        .filter(method ->
            method.getDeclaringClass() != Protocol.class
                || !NEEDED_TO_READ.contains(method.getName()))
        .filter(method -> !method.getName().equals("deployComparing"))
        // Asked by those who tell of a violation, who do without an answer.
        .filter(method -> !method.getName().equals("claim"))
        .flatMap(method ->
            method.getReturnType().isPrimitive()
                ? Stream.of(new Breach(method, false))
                : Stream.of(new Breach(method, false), new Breach(method, true)));
  }

  @ParameterizedTest
  @MethodSource("breaches")
  void isAFindingThatNamesTheMethod(Breach breach) {
    RunResult result = run(breach);

    assertThat(result.verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(result.violations()).extracting(Violation::check).containsOnly("exception");
    Violation first = result.violations().getFirst();
    assertThat(first.message() + first.stack().orElse("")).contains(breach.method().getName());
  }

  private static RunResult run(Breach breach) {
    Protocols protocols = protocols(breach);
    boolean needsStop = Set.of("stop", "terminated").contains(breach.method().getName());
    Scenario scenario =
        new ScenarioLoader(protocols)
            .parse(
                """
                seed: 7
                duration: 500ms
                system: { protocol: probe, nodes: 1 }
                workload: { service: register, clients: 1, rate: 50/s, mix: { write: 100% } }
                """,
                "probe.yaml",
                needsStop ? List.of("faults=[{ at: 400ms, stop: { target: n1 } }]") : List.of());
    return new SeedRunner(protocols).run(scenario).result();
  }

  private static Protocols protocols(Breach breach) {
    return Protocols.of(List.of((Protocol<?>) breach.in(new ProbeProtocol())));
  }

  @Test
  void aProtocolWithoutANameIsRefused() throws NoSuchMethodException {
    Method name = Protocol.class.getMethod("name");

    assertThatThrownBy(() -> protocols(new Breach(name, true)))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("name() returned null");
    assertThatThrownBy(() -> protocols(new Breach(name, false)))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("name() threw java.lang.UnsupportedOperationException: for the test");
  }

  @Test
  void aProtocolWithoutDefaultsIsRefusedWhenItIsNamed() throws NoSuchMethodException {
    Method defaults = Protocol.class.getMethod("defaults");
    ScenarioLoader loader = new ScenarioLoader(protocols(new Breach(defaults, true)));
    List<String> overrides = List.of("system.config.x=1");

    assertThatThrownBy(() -> loader.parse("system: { protocol: probe }", "test", overrides))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("defaults() returned null");
    assertThatThrownBy(() -> run(new Breach(defaults, true)))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("defaults() returned null");
    assertThatThrownBy(() -> run(new Breach(defaults, false)))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("defaults() threw java.lang.UnsupportedOperationException");
  }
}

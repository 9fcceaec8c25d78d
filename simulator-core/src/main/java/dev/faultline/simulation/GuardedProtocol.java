package dev.faultline.simulation;

import dev.faultline.check.Invariant;
import dev.faultline.check.Violation;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.OwnThread;
import dev.faultline.service.Service;
import dev.faultline.service.Services;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Wraps a protocol that may violate its contract; see {@link GuardedDeployment}. An {@link
 * IllegalArgumentException} that the contract allows is propagated as a rejection.
 */
public final class GuardedProtocol<C extends Record> implements Protocol<C> {
  private final Protocol<C> protocol;
  private final Function<Class<?>, OwnThread> threads;

  /**
   * Wraps a protocol.
   *
   * @param threads creates the thread guard for a run of the given class
   */
  public GuardedProtocol(Protocol<C> protocol, Function<Class<?>, OwnThread> threads) {
    this.protocol = protocol;
    this.threads = threads;
  }

  @Override
  public String name() {
    return protocol.name();
  }

  /**
   * Returns the protocol's default configuration. Unlike the other methods, this one has no
   * fallback value.
   *
   * @throws IllegalArgumentException if the protocol throws or returns null
   */
  @Override
  public C defaults() {
    ContractViolations violations = new ContractViolations();
    return violations
        .call(
            protocol,
            "defaults",
            () -> Optional.ofNullable(protocol.defaults()),
            Optional.<C>empty())
        .orElseThrow(() -> new IllegalArgumentException(why(violations)));
  }

  private String why(ContractViolations violations) {
    return violations.all().stream()
        .map(Violation::message)
        .findFirst()
        .orElse(ContractViolations.returnedNull(protocol, "defaults"));
  }

  // Loading a scenario always gets a value. Each run repeats the calls and reports contract
  // violations itself, so that no run depends on earlier calls.

  @Override
  public String about() {
    return about(new ContractViolations());
  }

  private String about(ContractViolations violations) {
    return violations.call(protocol, "about", protocol::about, "");
  }

  @Override
  public C defaults(Duration roundTrip) {
    return defaults(roundTrip, new ContractViolations());
  }

  private C defaults(Duration roundTrip, ContractViolations violations) {
    return violations.call(protocol, "defaults", () -> protocol.defaults(roundTrip), defaults());
  }

  /**
   * Returns the names of the protocol's services, or of all services if the protocol throws or
   * returns null.
   */
  @Override
  public List<String> services() {
    return services(new ContractViolations());
  }

  private List<String> services(ContractViolations violations) {
    List<String> all = Services.all().stream().map(Service::name).toList();
    return violations.call(protocol, "services", protocol::services, all);
  }

  @Override
  public boolean multiplexes() {
    return multiplexes(new ContractViolations());
  }

  private boolean multiplexes(ContractViolations violations) {
    return violations.call(protocol, "multiplexes", protocol::multiplexes, false);
  }

  @Override
  public List<Tier> tiers() {
    return tiers(new ContractViolations());
  }

  private List<Tier> tiers(ContractViolations violations) {
    return violations.call(
        protocol, "tiers", () -> Tier.checked(protocol.tiers()), List.of(Tier.SERVERS));
  }

  @Override
  public List<Flaw> flaws() {
    return flaws(new ContractViolations());
  }

  private List<Flaw> flaws(ContractViolations violations) {
    return violations.call(protocol, "flaws", protocol::flaws, List.of());
  }

  @Override
  public void check(C config) {
    check(config, new ContractViolations());
  }

  private void check(C config, ContractViolations violations) {
    violations.callOrReject(
        protocol,
        "check",
        () -> {
          protocol.check(config);
          return true;
        },
        false);
  }

  @Override
  public C adaptDefaults(C config, Set<String> stated) {
    return adaptDefaults(config, stated, new ContractViolations());
  }

  private C adaptDefaults(C config, Set<String> stated, ContractViolations violations) {
    return violations.call(
        protocol, "adaptDefaults", () -> protocol.adaptDefaults(config, stated), config);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(C config, RunSettings run) {
    return inactiveSettings(config, run, new ContractViolations());
  }

  private List<InactiveSetting> inactiveSettings(
      C config, RunSettings run, ContractViolations violations) {
    return violations.call(
        protocol,
        "inactiveSettings",
        () -> List.copyOf(protocol.inactiveSettings(config, run)),
        List.of());
  }

  @Override
  public List<Misfit> unsuitableDefaults(C config, RunSettings run) {
    return unsuitableDefaults(config, run, new ContractViolations());
  }

  private List<Misfit> unsuitableDefaults(
      C config, RunSettings run, ContractViolations violations) {
    return violations.call(
        protocol,
        "unsuitableDefaults",
        () -> List.copyOf(protocol.unsuitableDefaults(config, run)),
        List.of());
  }

  @Override
  public void checkUpgrade(C config, C upgraded) {
    checkUpgrade(config, upgraded, new ContractViolations());
  }

  private void checkUpgrade(C config, C upgraded, ContractViolations violations) {
    violations.callOrReject(
        protocol,
        "checkUpgrade",
        () -> {
          protocol.checkUpgrade(config, upgraded);
          return true;
        },
        false);
  }

  @Override
  public Deployment<?> deploy(C config, List<NodeId> nodes, Optional<String> flaw) {
    ContractViolations violations = new ContractViolations();
    return guarded(
        violations.<Deployment<?>>callOrReject(
            protocol, "deploy", () -> protocol.deploy(config, nodes, flaw), new NoSystem()),
        config,
        nodes,
        violations);
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      C config, List<NodeId> nodes, Consumer<String> differs) {
    ContractViolations violations = new ContractViolations();
    return violations
        .<Optional<Deployment<?>>>callOrReject(
            protocol,
            "deployComparing",
            () -> protocol.deployComparing(config, nodes, differs),
            Optional.of(new NoSystem()))
        .map(system -> guarded(system, config, nodes, violations));
  }

  private Deployment<?> guarded(
      Deployment<?> system, C config, List<NodeId> nodes, ContractViolations violations) {
    about(violations);
    services(violations);
    flaws(violations);
    boolean multiplexes = multiplexes(violations);
    tiers(violations);
    defaults(Duration.ZERO, violations);
    adaptDefaults(defaults(), Set.of(), violations);
    try {
      check(config, violations);
      checkUpgrade(config, config, violations);
    } catch (IllegalArgumentException refused) {
      // The caller deliberately deploys a configuration that the check rejects.
    }
    return new GuardedDeployment<>(
        system,
        protocol.getClass(),
        nodes,
        threads,
        violations,
        multiplexes,
        run -> {
          inactiveSettings(config, run, violations);
          unsuitableDefaults(config, run, violations);
        });
  }

  /** A placeholder for a system whose set-up failed; its runs end before the first event. */
  private record NoSystem() implements Deployment<Object> {
    @Override
    public Node<Object> node(Context<Object> context) {
      throw new IllegalStateException("there is no system");
    }

    @Override
    public Client<Object, ?, ?> client(String service, Context<Object> context) {
      throw new IllegalStateException("there is no system");
    }

    @Override
    public List<Invariant> invariants() {
      return List.of();
    }

    @Override
    public FaultBudget budget() {
      return GuardedDeployment.FALLBACK_BUDGET;
    }

    @Override
    public Recovery recovery() {
      return GuardedDeployment.FALLBACK_RECOVERY;
    }
  }
}

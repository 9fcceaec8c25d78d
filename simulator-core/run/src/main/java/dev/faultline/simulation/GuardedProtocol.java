package dev.faultline.simulation;

import dev.faultline.check.Invariant;
import dev.faultline.check.Violation;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.ThreadConfinementGuard;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.values.ConfigAnnotationValidator;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a protocol that may violate its contract; see {@link GuardedDeployment}. An {@link
 * IllegalArgumentException} that the contract allows is propagated as a rejection.
 */
public final class GuardedProtocol<C extends Record> implements Protocol<C> {
  private static final List<String> ALL_SERVICES =
      ServiceRegistry.all().stream().map(Service::name).toList();

  private final Protocol<C> protocol;
  private final Function<Class<?>, ThreadConfinementGuard> threads;

  /**
   * Supplies the collector for the violations of a call. Loading a scenario discards them; each
   * deployment repeats the calls and collects its own, so that no run depends on earlier calls.
   */
  private final Supplier<ContractViolations> collector;

  /** Wraps a protocol; {@code threads} creates the thread guard for a run of the given class. */
  public static <C extends Record> GuardedProtocol<C> of(
      Protocol<C> protocol, Function<Class<?>, ThreadConfinementGuard> threads) {
    return new GuardedProtocol<>(protocol, threads, ContractViolations::new);
  }

  private GuardedProtocol(
      Protocol<C> protocol,
      Function<Class<?>, ThreadConfinementGuard> threads,
      Supplier<ContractViolations> collector) {
    this.protocol = protocol;
    this.threads = threads;
    this.collector = collector;
  }

  @Override
  public String name() {
    return protocol.name();
  }

  /**
   * Returns the protocol's default configuration. Unlike the other methods, this one has no
   * fallback value.
   *
   * @throws IllegalArgumentException if the protocol throws, or returns null or an unusable record
   */
  @Override
  public C defaults() {
    ContractViolations violations = new ContractViolations();
    C defaults =
        violations
            .call(
                protocol,
                "defaults",
                () -> Optional.ofNullable(protocol.defaults()),
                Optional.<C>empty())
            .orElseThrow(() -> new IllegalArgumentException(why(violations)));
    List<String> errors = ConfigAnnotationValidator.errors(defaults.getClass());
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(errors.getFirst());
    }
    return defaults;
  }

  private String why(ContractViolations violations) {
    return violations.all().stream()
        .map(Violation::message)
        .findFirst()
        .orElse(ContractViolations.returnedNull(protocol, "defaults"));
  }

  private <T> T call(String method, Supplier<? extends @Nullable T> invocation, T fallback) {
    return collector.get().call(protocol, method, invocation, fallback);
  }

  private void validate(String method, Runnable check) {
    collector.get().callOrReject(protocol, method, ContractViolations.ofVoid(check), false);
  }

  @Override
  public String about() {
    return call("about", protocol::about, "");
  }

  @Override
  public C defaults(Duration roundTrip) {
    return call("defaults", () -> protocol.defaults(roundTrip), defaults());
  }

  /** Returns the protocol's services, or all known services if it throws or returns null. */
  @Override
  public List<String> services() {
    return call("services", protocol::services, ALL_SERVICES);
  }

  @Override
  public boolean multiplexes() {
    return call("multiplexes", protocol::multiplexes, false);
  }

  @Override
  public int firstServerNumber() {
    return call("firstServerNumber", protocol::firstServerNumber, 1);
  }

  @Override
  public boolean pollsContinuously() {
    return call("pollsContinuously", protocol::pollsContinuously, false);
  }

  @Override
  public List<Tier> tiers() {
    return call("tiers", () -> Tier.checked(protocol.tiers()), List.of(Tier.SERVERS));
  }

  @Override
  public Map<String, Tier> tierAliases() {
    return call("tierAliases", protocol::tierAliases, Map.of());
  }

  @Override
  public List<Flaw> flaws() {
    return call("flaws", protocol::flaws, List.of());
  }

  @Override
  public void check(C config) {
    validate("check", () -> protocol.check(config));
  }

  @Override
  public C adaptDefaults(C config, Set<String> stated) {
    return call("adaptDefaults", () -> protocol.adaptDefaults(config, stated), config);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(C config, RunSettings run) {
    return call(
        "inactiveSettings", () -> List.copyOf(protocol.inactiveSettings(config, run)), List.of());
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return call("diagnosticTypes", () -> List.copyOf(protocol.diagnosticTypes()), List.of());
  }

  @Override
  public List<ConfigProblem> unsuitableDefaults(C config, RunSettings run) {
    return call(
        "unsuitableDefaults",
        () -> List.copyOf(protocol.unsuitableDefaults(config, run)),
        List.of());
  }

  @Override
  public void checkUpgrade(C config, C upgraded) {
    validate("checkUpgrade", () -> protocol.checkUpgrade(config, upgraded));
  }

  @Override
  public Deployment<?> deploy(C config, List<NodeId> nodes, Optional<String> flaw) {
    ContractViolations violations = new ContractViolations();
    Deployment<?> system =
        violations.<Deployment<?>>callOrReject(
            protocol, "deploy", () -> protocol.deploy(config, nodes, flaw), new NoSystem());
    return guarded(system, config, nodes, violations);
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
    GuardedProtocol<C> collecting = new GuardedProtocol<>(protocol, threads, () -> violations);
    collecting.about();
    collecting.services();
    collecting.flaws();
    boolean multiplexes = collecting.multiplexes();
    collecting.pollsContinuously();
    collecting.tiers();
    collecting.tierAliases();
    collecting.diagnosticTypes();
    collecting.defaults(Duration.ZERO);
    collecting.adaptDefaults(defaults(), Set.of());
    try {
      collecting.check(config);
      collecting.checkUpgrade(config, config);
    } catch (IllegalArgumentException refused) {
      // The caller deliberately deploys a configuration that the check rejects.
    }
    return new GuardedDeployment<>(
        system,
        ClassPathAwareProtocol.loaderOf(protocol),
        nodes,
        threads,
        violations,
        multiplexes,
        run -> {
          collecting.inactiveSettings(config, run);
          collecting.unsuitableDefaults(config, run);
        });
  }

  /** A placeholder for a system whose set-up failed; its runs end before the first event. */
  private record NoSystem() implements Deployment<Object> {
    @Override
    public Node<Object> node(Context<Object> context) {
      throw new IllegalStateException("the protocol failed to create its deployment");
    }

    @Override
    public Client<Object, ?, ?> client(String service, Context<Object> context) {
      throw new IllegalStateException("the protocol failed to create its deployment");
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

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
 * A protocol that may break its contract: see {@link GuardedDeployment}. What it refuses with an
 * {@link IllegalArgumentException}, as the contract says, is refused.
 */
public final class GuardedProtocol<C extends Record> implements Protocol<C> {
  private final Protocol<C> protocol;
  private final Function<Class<?>, OwnThread> threads;

  /**
   * @param threads gives each run of a class the one it goes on in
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
   * The configuration with every default filled in. Nothing can take its place.
   *
   * @throws IllegalArgumentException when the protocol has none to give
   */
  @Override
  public C defaults() {
    Breaches breaches = new Breaches();
    return breaches
        .ask(
            protocol,
            "defaults",
            () -> Optional.ofNullable(protocol.defaults()),
            Optional.<C>empty())
        .orElseThrow(() -> new IllegalArgumentException(why(breaches)));
  }

  private String why(Breaches breaches) {
    return breaches.all().stream()
        .map(Violation::message)
        .findFirst()
        .orElse(Breaches.returnedNull(protocol, "defaults"));
  }

  // Whoever reads a scenario gets an answer. What was wrong with it is told by the runs, each of
  // which asks again, so that none depends on what was asked before.

  @Override
  public String about() {
    return about(new Breaches());
  }

  private String about(Breaches breaches) {
    return breaches.ask(protocol, "about", protocol::about, "");
  }

  @Override
  public C defaults(Duration roundTrip) {
    return defaults(roundTrip, new Breaches());
  }

  private C defaults(Duration roundTrip, Breaches breaches) {
    return breaches.ask(protocol, "defaults", () -> protocol.defaults(roundTrip), defaults());
  }

  /** One that does not say may offer any. */
  @Override
  public List<String> services() {
    return services(new Breaches());
  }

  private List<String> services(Breaches breaches) {
    List<String> all = Services.all().stream().map(Service::name).toList();
    return breaches.ask(protocol, "services", protocol::services, all);
  }

  @Override
  public boolean multiplexes() {
    return multiplexes(new Breaches());
  }

  private boolean multiplexes(Breaches breaches) {
    return breaches.ask(protocol, "multiplexes", protocol::multiplexes, false);
  }

  @Override
  public List<Tier> tiers() {
    return tiers(new Breaches());
  }

  private List<Tier> tiers(Breaches breaches) {
    return breaches.ask(
        protocol, "tiers", () -> Tier.checked(protocol.tiers()), List.of(Tier.SERVERS));
  }

  @Override
  public List<Flaw> flaws() {
    return flaws(new Breaches());
  }

  private List<Flaw> flaws(Breaches breaches) {
    return breaches.ask(protocol, "flaws", protocol::flaws, List.of());
  }

  @Override
  public void check(C config) {
    check(config, new Breaches());
  }

  private void check(C config, Breaches breaches) {
    breaches.askOrRefuse(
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
    return adaptDefaults(config, stated, new Breaches());
  }

  private C adaptDefaults(C config, Set<String> stated, Breaches breaches) {
    return breaches.ask(
        protocol, "adaptDefaults", () -> protocol.adaptDefaults(config, stated), config);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(C config, RunSettings run) {
    return inactiveSettings(config, run, new Breaches());
  }

  private List<InactiveSetting> inactiveSettings(C config, RunSettings run, Breaches breaches) {
    return breaches.ask(
        protocol,
        "inactiveSettings",
        () -> List.copyOf(protocol.inactiveSettings(config, run)),
        List.of());
  }

  @Override
  public List<Misfit> unsuitableDefaults(C config, RunSettings run) {
    return unsuitableDefaults(config, run, new Breaches());
  }

  private List<Misfit> unsuitableDefaults(C config, RunSettings run, Breaches breaches) {
    return breaches.ask(
        protocol,
        "unsuitableDefaults",
        () -> List.copyOf(protocol.unsuitableDefaults(config, run)),
        List.of());
  }

  @Override
  public void checkUpgrade(C config, C upgraded) {
    checkUpgrade(config, upgraded, new Breaches());
  }

  private void checkUpgrade(C config, C upgraded, Breaches breaches) {
    breaches.askOrRefuse(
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
    Breaches breaches = new Breaches();
    return guarded(
        breaches.<Deployment<?>>askOrRefuse(
            protocol, "deploy", () -> protocol.deploy(config, nodes, flaw), new NoSystem()),
        config,
        nodes,
        breaches);
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      C config, List<NodeId> nodes, Consumer<String> differs) {
    Breaches breaches = new Breaches();
    return breaches
        .<Optional<Deployment<?>>>askOrRefuse(
            protocol,
            "deployComparing",
            () -> protocol.deployComparing(config, nodes, differs),
            Optional.of(new NoSystem()))
        .map(system -> guarded(system, config, nodes, breaches));
  }

  private Deployment<?> guarded(
      Deployment<?> system, C config, List<NodeId> nodes, Breaches breaches) {
    about(breaches);
    services(breaches);
    flaws(breaches);
    boolean multiplexes = multiplexes(breaches);
    tiers(breaches);
    defaults(Duration.ZERO, breaches);
    adaptDefaults(defaults(), Set.of(), breaches);
    try {
      check(config, breaches);
      checkUpgrade(config, config, breaches);
    } catch (IllegalArgumentException refused) {
      // Whoever deploys a system that its check refuses wants to see what becomes of it.
    }
    return new GuardedDeployment<>(
        system,
        protocol.getClass(),
        nodes,
        threads,
        breaches,
        multiplexes,
        run -> {
          inactiveSettings(config, run, breaches);
          unsuitableDefaults(config, run, breaches);
        });
  }

  /** Stands for a system that could not be set up. Its runs end before they begin. */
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
      return GuardedDeployment.NONE;
    }

    @Override
    public Recovery recovery() {
      return GuardedDeployment.SOON;
    }
  }
}

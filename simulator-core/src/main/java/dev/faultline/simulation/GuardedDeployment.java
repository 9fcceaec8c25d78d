package dev.faultline.simulation;

import dev.faultline.check.Invariant;
import dev.faultline.check.LostWrites;
import dev.faultline.check.Sometimes;
import dev.faultline.check.Violation;
import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.OwnThread;
import dev.faultline.order.Administrator;
import dev.faultline.random.Distribution;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import dev.faultline.values.Semantics;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A system that may break its contract. Where one of its methods throws or returns null, something
 * harmless takes the place of the answer, and the run reports what was wrong: a scenario can be
 * read, drawn and recorded whatever the protocol does.
 */
public final class GuardedDeployment<M> implements Deployment<M> {
  static final FaultBudget NONE = FaultBudget.majority(1);

  static final Recovery SOON =
      new Recovery(new Distribution.Constant(Duration.ofMillis(1)), Duration.ofSeconds(1), 1);

  private final Deployment<M> system;
  private final Class<?> protocol;
  private final List<NodeId> servers;
  private final Function<Class<?>, OwnThread> threads;
  private final Breaches breaches;
  private final boolean multiplexes;
  private final Consumer<RunSettings> askProtocol;

  /**
   * @param protocol the class that set the system up
   * @param servers those that it was set up with
   * @param threads gives each run of a class the one it goes on in
   * @param breaches what the protocol did wrong when it set the system up; what the system does
   *     joins it
   * @param askProtocol calls those methods of the protocol that need the settings of a run
   */
  GuardedDeployment(
      Deployment<M> system,
      Class<?> protocol,
      List<NodeId> servers,
      Function<Class<?>, OwnThread> threads,
      Breaches breaches,
      boolean multiplexes,
      Consumer<RunSettings> askProtocol) {
    this.system = system;
    this.protocol = protocol;
    this.servers = servers;
    this.threads = threads;
    this.breaches = breaches;
    this.multiplexes = multiplexes;
    this.askProtocol = askProtocol;
  }

  /** Asks for everything once, for a run may end before it does. */
  public static void tryOut(Deployment<?> deployment) {
    deployment.invariants();
    deployment.sometimes();
    deployment.budget();
    deployment.groups().keySet().forEach(deployment::budget);
    deployment.names();
    if (deployment instanceof GuardedDeployment<?> guarded) {
      guarded.servers.stream().limit(1).forEach(guarded::mayLead);
    }
    deployment.timeouts();
    deployment.mostClients();
    deployment.spreadsWork();
    deployment.detectsFailures();
    deployment.lostWrites();
    deployment.recovery();
  }

  /** Does a run answer for what the system does wrong? */
  static boolean isGuarded(Deployment<?> deployment) {
    return deployment instanceof GuardedDeployment<?>
        || (deployment instanceof Upgradable<?> both && isGuarded(both.before()));
  }

  /** What a new run of a system goes on in. */
  static OwnThread threadOf(Deployment<?> deployment) {
    return switch (deployment) {
      case GuardedDeployment<?> guarded -> guarded.threads.apply(guarded.system.getClass());
      case Upgradable<?> both -> threadOf(both.before());
      default -> OwnThread.UNWATCHED;
    };
  }

  /** What a system did wrong so far. */
  static List<Violation> breaches(Deployment<?> deployment) {
    return switch (deployment) {
      case GuardedDeployment<?> guarded -> guarded.breaches.all();
      case Upgradable<?> both ->
          Stream.concat(breaches(both.before()).stream(), breaches(both.after()).stream())
              .distinct()
              .toList();
      default -> List.of();
    };
  }

  /** The protocol's own class; that of the first version where there are two. */
  public static Class<?> typeOf(Deployment<?> deployment) {
    return switch (deployment) {
      case GuardedDeployment<?> guarded -> guarded.system.getClass();
      case Upgradable<?> both -> typeOf(both.before());
      default -> deployment.getClass();
    };
  }

  /** A class that came with the system, and with the services that it offers. */
  static Class<?> originOf(Deployment<?> deployment) {
    return switch (deployment) {
      case GuardedDeployment<?> guarded -> guarded.protocol;
      case Upgradable<?> both -> originOf(both.before());
      default -> deployment.getClass();
    };
  }

  /**
   * Does its protocol say that clients multiplex? A deployment that is not guarded has no protocol
   * to ask, and its clients get as many operations as the workload says.
   */
  static boolean multiplexes(Deployment<?> deployment) {
    return switch (deployment) {
      case GuardedDeployment<?> guarded -> guarded.multiplexes;
      case Upgradable<?> both -> multiplexes(both.before());
      default -> true;
    };
  }

  // Handlers run these two, and answer for them.

  @Override
  public Node<M> node(Context<M> context) {
    return required("node", system.node(context));
  }

  @Override
  public Client<M, ?, ?> client(String service, Context<M> context) {
    return required("client", system.client(service, context));
  }

  private <T> T required(String method, @Nullable T answer) {
    if (answer == null) {
      throw new NullPointerException(Breaches.returnedNull(system, method));
    }
    return answer;
  }

  @Override
  public void format(NodeId server, Disk disk) {
    breaches.ask(
        system,
        "format",
        () -> {
          system.format(server, disk);
          return true;
        },
        false);
  }

  @Override
  public Optional<Function<Context<M>, Administrator<M>>> administrator() {
    return breaches.ask(system, "administrator", system::administrator, Optional.empty());
  }

  @Override
  public boolean isLinearizable(String service) {
    return breaches.ask(system, "isLinearizable", () -> system.isLinearizable(service), true);
  }

  @Override
  public boolean spreadsWork() {
    return breaches.ask(system, "spreadsWork", system::spreadsWork, true);
  }

  @Override
  public int mostClients() {
    return breaches.ask(system, "mostClients", system::mostClients, Integer.MAX_VALUE);
  }

  @Override
  public List<Invariant> invariants() {
    List<Invariant> rules =
        breaches.ask(system, "invariants", () -> copy(system.invariants()), List.of());
    return rules.stream()
        .filter(rule -> answers(rule, "name", rule::name))
        .filter(rule -> answers(rule, "observes", rule::observes))
        .filter(rule -> answers(rule, "watches", rule::watches))
        .filter(rule -> answers(rule, "since", rule::since))
        .filter(rule -> answers(rule, "seesCause", rule::seesCause))
        .filter(rule -> answers(rule, "judgesRest", rule::judgesRest))
        .filter(rule -> answers(rule, "mayBeIdle", rule::mayBeIdle))
        .filter(rule -> answers(rule, "reason", rule::reason))
        .toList();
  }

  @Override
  public boolean detectsFailures() {
    return breaches.ask(system, "detectsFailures", system::detectsFailures, false);
  }

  @Override
  public Optional<LostWrites> lostWrites() {
    return breaches
        .ask(system, "lostWrites", system::lostWrites, Optional.<LostWrites>empty())
        .map(lost -> new GuardedLosses(lost, breaches));
  }

  private record GuardedLosses(LostWrites lost, Breaches breaches) implements LostWrites {
    @Override
    public List<Class<? extends Fact>> observes() {
      return breaches.ask(lost, "observes", () -> copy(lost.observes()), List.of());
    }

    @Override
    public long on(Fact fact, NodeId node) {
      return breaches.ask(lost, "on", () -> lost.on(fact, node), 0L);
    }

    @Override
    public long unsettled() {
      return breaches.ask(lost, "unsettled", lost::unsettled, 0L);
    }
  }

  @Override
  public List<Sometimes> sometimes() {
    List<Sometimes> signs =
        breaches.ask(system, "sometimes", () -> copy(system.sometimes()), List.of());
    return signs.stream()
        .filter(sign -> answers(sign, "name", sign::name))
        .filter(sign -> answers(sign, "observes", sign::observes))
        .filter(sign -> answers(sign, "required", sign::required))
        .<Sometimes>map(sign -> new GuardedSign(sign, breaches))
        .toList();
  }

  /** One that fails is not asked again. */
  private record GuardedSign(Sometimes sign, Breaches breaches) implements Sometimes {
    @Override
    public String name() {
      return sign.name();
    }

    @Override
    public boolean required() {
      return sign.required();
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return sign.observes();
    }

    @Override
    public boolean happens(Fact fact, NodeId node) {
      return breaches.ask(sign, "happens", () -> sign.happens(fact, node), true);
    }
  }

  private static <T> @Nullable List<T> copy(@Nullable List<T> list) {
    return list == null ? null : List.copyOf(list);
  }

  private boolean answers(Object asked, String method, Supplier<?> question) {
    return breaches.ask(asked, method, () -> question.get() == null ? null : true, false);
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    return breaches.ask(
        system, "groups", () -> Groups.checked(system.groups(), servers), new LinkedHashMap<>());
  }

  @Override
  public NodeNames names() {
    return breaches.ask(system, "names", system::names, NodeNames.NONE);
  }

  @Override
  public boolean mayLead(NodeId server) {
    return breaches.ask(system, "mayLead", () -> system.mayLead(server), true);
  }

  @Override
  public FaultBudget budget() {
    return breaches.ask(system, "budget", system::budget, NONE);
  }

  @Override
  public FaultBudget budget(String group) {
    return breaches.ask(system, "budget", () -> system.budget(group), NONE);
  }

  @Override
  public List<Timeout> timeouts() {
    return breaches.ask(system, "timeouts", () -> copy(system.timeouts()), List.of());
  }

  @Override
  public List<Misfit> misfits(RunSettings run) {
    askProtocol.accept(run);
    return breaches.ask(system, "misfits", () -> copy(system.misfits(run)), List.of());
  }

  @Override
  public Recovery recovery() {
    return breaches.ask(system, "recovery", system::recovery, SOON);
  }

  @Override
  public Recovery recovery(Semantics semantics) {
    return breaches.ask(system, "recovery", () -> system.recovery(semantics), SOON);
  }
}

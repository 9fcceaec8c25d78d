package dev.faultline.testkit;

import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeSet;

/**
 * A {@link ProbeProtocol} with server groups: a coordinator that must not fail, and participants of
 * which one may. Its invariant is violated when a client restarts.
 */
public final class GroupedServersTestProtocol implements Protocol<ProbeProtocol.Config> {
  private final ProbeProtocol probe = new ProbeProtocol();
  private final TimingAssumption everywhere;
  private final TimingAssumption ofParticipants;

  /** Creates the protocol without timing assumptions. */
  public GroupedServersTestProtocol() {
    this(TimingAssumption.NONE, TimingAssumption.NONE);
  }

  /**
   * @param everywhere the timing assumption for all nodes
   * @param ofParticipants the timing assumption for the participants
   */
  public GroupedServersTestProtocol(TimingAssumption everywhere, TimingAssumption ofParticipants) {
    this.everywhere = everywhere;
    this.ofParticipants = ofParticipants;
  }

  /** The fact that a client has started an incarnation. */
  public record Began(String client) implements Fact {}

  @Override
  public String name() {
    return "grouped";
  }

  @Override
  public String about() {
    return "For tests of groups.";
  }

  @Override
  public ProbeProtocol.Config defaults() {
    return probe.defaults();
  }

  @Override
  public List<String> services() {
    return probe.services();
  }

  @Override
  public Deployment<?> deploy(
      ProbeProtocol.Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Grouped(probe.deploy(config, nodes, flaw), nodes, everywhere, ofParticipants);
  }

  private record Grouped(
      Deployment<ProbeProtocol.Message> probe,
      List<NodeId> servers,
      TimingAssumption everywhere,
      TimingAssumption ofParticipants)
      implements Deployment<ProbeProtocol.Message> {
    @Override
    public Node<ProbeProtocol.Message> node(Context<ProbeProtocol.Message> context) {
      return probe.node(context);
    }

    @Override
    public Client<ProbeProtocol.Message, ?, ?> client(
        String service, Context<ProbeProtocol.Message> context) {
      context.report(new Began(context.self().name()));
      return probe.client(service, context);
    }

    @Override
    public List<Invariant> invariants() {
      return List.of(new StartsOnce());
    }

    @Override
    public SequencedMap<String, List<NodeId>> groups() {
      SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>();
      groups.put("coordinators", servers.subList(0, 1));
      if (servers.size() > 1) {
        groups.put("participants", servers.subList(1, servers.size()));
      }
      return groups;
    }

    @Override
    public FaultBudget budget() {
      return new FaultBudget(1, 1, new ClockAssumption.None(), false, everywhere);
    }

    @Override
    public FaultBudget budget(String group) {
      return group.equals("coordinators")
          ? FaultBudget.majority(1)
          : budget().assuming(ofParticipants);
    }

    @Override
    public Recovery recovery() {
      return probe.recovery();
    }
  }

  private static final class StartsOnce implements Invariant {
    private final TreeSet<String> clients = new TreeSet<>();

    @Override
    public String name() {
      return "grouped/starts-once";
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Began.class);
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      if (!clients.add(((Began) fact).client())) {
        verdicts.violated(List.of(), "%s started again", node);
      }
    }
  }
}

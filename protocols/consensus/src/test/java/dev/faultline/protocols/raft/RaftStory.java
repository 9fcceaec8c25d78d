package dev.faultline.protocols.raft;

import dev.faultline.check.Invariant;
import dev.faultline.disk.Disk;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.order.Administrator;
import dev.faultline.protocols.raft.flawed.RaftFlaw;
import dev.faultline.protocols.raft.system.RaftProtocol;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.KvClient;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.SteppedSimulationFixture;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The story of a Raft cluster. Nothing in it is left to chance: leaders beat every 50 ms, and
 * election timeouts are fixed. Servers named in {@link #electionOrder} run for election after 100,
 * 200, … ms without a leader; the others wait for a minute.
 */
final class RaftStory extends SteppedSimulationFixture<RaftStory>
    implements Deployment<RaftMessage> {
  private final List<NodeId> electionOrder = new ArrayList<>();
  private final Map<NodeId, List<Long>> firstLogs = new HashMap<>();
  private final Map<NodeId, Long> firstTerms = new HashMap<>();
  private RaftRules rules = new RaftRules();
  private UnaryOperator<RaftConfig> configuring = UnaryOperator.identity();
  private int entriesPerAppend = 64;
  private long firstTerm;

  private RaftStory(int size) {
    super("kv", size);
  }

  // Beginnings.

  static RaftStory of(int servers) {
    return new RaftStory(servers);
  }

  RaftStory electionOrder(String... names) {
    for (String name : names) {
      electionOrder.add(NodeId.of(name));
    }
    return this;
  }

  RaftStory flaw(String id) {
    rules = RaftFlaw.of(id).rules();
    return this;
  }

  RaftStory rules(RaftRules given) {
    rules = given;
    return this;
  }

  RaftStory entriesPerAppend(int most) {
    entriesPerAppend = most;
    return this;
  }

  /** Changes every server's settings. */
  RaftStory config(UnaryOperator<RaftConfig> change) {
    configuring = change;
    return this;
  }

  /** The term that servers with a log of their own have seen before their first life. */
  RaftStory term(long term) {
    firstTerm = term;
    return this;
  }

  /** The same for one server. */
  RaftStory term(String server, long term) {
    firstTerms.put(NodeId.of(server), term);
    return this;
  }

  /** The terms of the entries that a server's disk holds before its first life. */
  RaftStory log(String server, long... terms) {
    firstLogs.put(
        NodeId.of(server), IntStream.range(0, terms.length).mapToObj(i -> terms[i]).toList());
    return this;
  }

  // What can be seen.

  RaftView view(String server) {
    return (RaftView) viewOf(server);
  }

  /** The terms of the entries that a server holds now, by what it reported. */
  List<Long> termsOf(String server) {
    List<Long> terms = new ArrayList<>(firstLogs.getOrDefault(NodeId.of(server), List.of()));
    for (RaftFact fact : facts(server, RaftFact.class)) {
      if (fact instanceof RaftFact.Truncated cut) {
        terms.subList((int) cut.fromIndex() - 1, terms.size()).clear();
      } else if (fact instanceof RaftFact.Appended appended) {
        terms.add(appended.term());
      } else if (fact instanceof RaftFact.Recovered recovered) {
        terms.subList((int) recovered.lastIndex(), terms.size()).clear();
      }
    }
    return terms;
  }

  /** The operations that have ended well, with their results, in order of invocation. */
  List<KvResult> results() {
    return history().stream()
        .filter(operation -> operation.outcome() instanceof Outcome.Ok<?>)
        .map(operation -> (KvResult) ((Outcome.Ok<?>) operation.outcome()).result())
        .toList();
  }

  // The system.

  @Override
  protected Deployment<?> system() {
    return this;
  }

  @Override
  public Node<RaftMessage> node(Context<RaftMessage> context) {
    List<Long> terms = firstLogs.getOrDefault(context.self(), List.of());
    if (!terms.isEmpty() && context.disk().journal("wal").size() == 0) {
      long term = firstTerms.getOrDefault(context.self(), firstTerm);
      FirstLog.write(context.disk(), term, terms);
    }
    return new RaftNode(context, configOf(context.self()), rules);
  }

  @Override
  public void format(NodeId server, Disk blank) {
    Identity.format(blank, Configuration.initial(servers()));
  }

  @Override
  public Optional<Function<Context<RaftMessage>, Administrator<RaftMessage>>> administrator() {
    return Optional.of(context -> new RaftAdministrator(context, servers(), RaftConfig.DEFAULT));
  }

  private RaftConfig configOf(NodeId server) {
    int place = electionOrder.indexOf(server);
    Duration timeout = place < 0 ? Duration.ofMinutes(1) : Duration.ofMillis(100L * (place + 1));
    return configuring.apply(
        new RaftConfig(
            DurationRange.of(timeout),
            Duration.ofMillis(50),
            entriesPerAppend,
            RaftConfig.DEFAULT.clientRetry()));
  }

  @Override
  public Client<RaftMessage, ?, ?> client(String service, Context<RaftMessage> context) {
    RaftConfig config = configuring.apply(RaftConfig.DEFAULT);
    return new KvClient<>(
        context, servers(), new RaftClientCodec(config), RaftClientCodec.timeouts(config));
  }

  @Override
  public List<Invariant> invariants() {
    return new RaftProtocol()
        .deploy(configuring.apply(RaftConfig.DEFAULT), servers(), Optional.empty())
        .invariants();
  }
}

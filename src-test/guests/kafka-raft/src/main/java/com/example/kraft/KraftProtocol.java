package com.example.kraft;

import com.example.kraft.KraftMessage.Answer;
import com.example.kraft.KraftMessage.Ask;
import dev.faultline.check.Invariant;
import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.replicated.KvClient;
import dev.faultline.protocols.replicated.KvClient.Patience;
import dev.faultline.protocols.replicated.Reply;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.replicated.Wire;
import dev.faultline.random.Distribution;
import dev.faultline.service.KvOperation;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.raft.QuorumConfig;

/** Apache Kafka's Raft under its name. */
public final class KraftProtocol implements Protocol<KraftConfig> {
  @Override
  public String name() {
    return "kafka-raft";
  }

  @Override
  public String about() {
    return "Apache Kafka 4.4.0's KafkaRaftClient from Maven Central, with a key-value store on"
        + " top.";
  }

  @Override
  public KraftConfig defaults() {
    return KraftConfig.DEFAULT;
  }

  @Override
  public void check(KraftConfig config) {
    config.check();
  }

  /** Voters move into the log by a command to the running system, not by another setting. */
  @Override
  public void checkUpgrade(KraftConfig config, KraftConfig upgraded) {
    if (config.votersInLog() != upgraded.votersInLog()) {
      throw new IllegalArgumentException("an upgrade cannot change votersInLog");
    }
  }

  @Override
  public List<String> services() {
    return List.of("kv");
  }

  @Override
  public Deployment<KraftMessage> deploy(
      KraftConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new Quorum(config, config.toLibrary(), nodes);
  }

  private record Quorum(KraftConfig config, QuorumConfig library, List<NodeId> servers)
      implements Deployment<KraftMessage>, Wire<KraftMessage> {
    @Override
    public Node<KraftMessage> node(Context<KraftMessage> context) {
      return new KraftServer(context, new Roster(servers), library, config);
    }

    @Override
    public void format(NodeId server, Disk disk) {
      if (config.votersInLog()) {
        Format.write(disk, servers);
      }
    }

    @Override
    public Client<KraftMessage, ?, ?> client(String service, Context<KraftMessage> context) {
      return new KvClient<>(
          context, servers, this, new Patience(Duration.ofSeconds(1), Duration.ofMillis(200)));
    }

    @Override
    public KraftMessage request(Session session, long sequence, KvOperation operation) {
      return new Ask(session, sequence, operation);
    }

    @Override
    public Reply reply(KraftMessage message) {
      return message instanceof Answer(Reply reply) ? reply : null;
    }

    @Override
    public List<Invariant> invariants() {
      return List.of(new OneLeaderPerEpoch(), new CommittedForGood());
    }

    /**
     * Less than half of the servers may be down or cut off at a time, as in any Raft. Kafka
     * measures its time limits on the wall clock: after one was set back, its server does not stand
     * for election until the clock shows the old time again.
     */
    @Override
    public FaultBudget budget() {
      return FaultBudget.majority(servers.size())
          .assuming(TimingAssumption.NONE.withoutClockJumps());
    }

    /** An election lasts at least its timeout, and at most twice as long. */
    @Override
    public List<Timeout> timeouts() {
      Duration longest = config.electionTimeout().multipliedBy(2);
      return List.of(Waits.ofElections(longest, servers.size() / 2 + 1));
    }

    /** A dozen elections in vain in a row would be strange. */
    @Override
    public Recovery recovery() {
      Duration election =
          config
              .fetchTimeout()
              .plus(config.electionTimeout().multipliedBy(2))
              .plus(config.electionBackoff());
      return new Recovery(
          new Distribution.Constant(Duration.ofMillis(1)),
          election.multipliedBy(12),
          servers.size());
    }
  }
}

package com.example.vr;

import com.example.vr.Message.Redirect;
import com.example.vr.Message.Reply;
import com.example.vr.Message.Request;
import dev.faultline.check.Invariant;
import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.random.Distribution;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Makes Viewstamped Replication available to scenarios. */
public final class VrProtocol extends DeclaredProtocol<VrConfig> {
  public VrProtocol() {
    super(
        ProtocolSpec.named("vr", "Viewstamped Replication of a key-value store.")
            .services("kv")
            .flaw(
                new Flaw(
                    "V01",
                    "State transfer into a new view keeps the uncommitted end of the log.",
                    "divergent log suffix"),
                VrRules.KeepsStaleSuffix::new)
            .flaw(
                new Flaw(
                    "V02",
                    "A new primary does not deduplicate against uncommitted requests.",
                    "retry after failover"),
                VrRules.ForgetsRequestsInProgress::new)
            .flaw(
                new Flaw(
                    "V03",
                    "The primary sends Prepare while its own write is being synced.",
                    "send before sync"),
                VrRules.PreparesDuringSync::new)
            .flaw(
                new Flaw(
                    "V04",
                    "Recovery takes the log of any replica in the latest view.",
                    "restore from a lagging replica"),
                VrRules.RecoversFromBackup::new)
            .flaw(
                new Flaw(
                    "V05",
                    "State transfer truncates the log before the new one arrives.",
                    "truncation to the commit point, as in section 5.2 of the paper"),
                VrRules.TruncatesBeforeTransfer::new)
            .flaw(
                new Flaw(
                    "V06",
                    "A view change prefers the longest log to the most recent.",
                    "wrong order of logs in an election"),
                VrRules.LongestLogWins::new));
  }

  @Override
  public VrConfig defaults() {
    return new VrConfig(Duration.ofMillis(50), Duration.ofMillis(300), Duration.ofMillis(100));
  }

  @Override
  public void check(VrConfig config) {
    if (config.viewChangeTimeout().compareTo(config.heartbeat().multipliedBy(2)) < 0) {
      throw new IllegalArgumentException("viewChangeTimeout must be at least two heartbeats");
    }
  }

  @Override
  public Deployment<?> deploy(VrConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new Group(nodes, config, rules(flaw, VrRules::new));
  }

  private record Group(List<NodeId> replicas, VrConfig config, VrRules rules)
      implements Deployment<Message> {
    @Override
    public Node<Message> node(Context<Message> context) {
      return new Replica(context, replicas, config, rules);
    }

    @Override
    public void format(NodeId node, Disk disk) {
      Storage.format(disk);
    }

    @Override
    public Client<Message, ?, ?> client(String service, Context<Message> context) {
      return new RpcClient<Message, KvOperation, KvResult>(
              context,
              replicas,
              config.clientRetry(),
              Request::new,
              Reply.class,
              Reply::id,
              Reply::result)
          .followLeader(Redirect.class, Redirect::id, Redirect::primary, config.heartbeat());
    }

    @Override
    public List<Invariant> invariants() {
      return List.of(new Agreement());
    }

    @Override
    public FaultBudget budget() {
      FaultBudget minority = FaultBudget.majority(replicas.size());
      return new FaultBudget(
          minority.stopped(),
          /* wiped= */ Math.min(1, minority.stopped()),
          minority.clocks(),
          /* diskDamage= */ false);
    }

    @Override
    public Recovery recovery() {
      // In the worst case both the view change and the client try every replica in turn.
      Duration turn = config.viewChangeTimeout().plus(config.clientRetry());
      // A replica without a disk needs a quorum besides itself.
      int needed = Math.min(replicas.size(), replicas.size() / 2 + 2);
      return new Recovery(
          new Distribution.Constant(Duration.ofMillis(1)),
          turn.multipliedBy(2L * replicas.size()).plusSeconds(1),
          needed);
    }
  }
}

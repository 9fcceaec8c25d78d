package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.FoundDamage;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.flawed.RaftFlaw;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Flaws in what servers do when their disks fail, with the rule and without it. */
class DiskFlawStoriesTest {
  @Nested
  @DisplayName("R38: a damaged record that others rely on")
  class Rot {
    /** n1 and n2 have entries that n3 lacks; a third of n1's records rot, and n2 crashes. */
    private RaftStory play(RaftStory story) {
      story.electionOrder("n1");
      for (int i = 0; i < 8; i++) {
        story.at(300 + 50L * i, "c1", new Put("k", "v" + i));
      }
      story.begin().runUntil(250).cut(700, "n1 n2 c1", "n3").runUntil(900);
      story.crash("n1").apply(1, rot("n1")).crash("n2").runUntil(1_000).restart("n1");
      return story.runFor(1_000);
    }

    private static Effect rot(String server) {
      Target target = new Target.Named(List.of(NodeId.of(server)));
      return new Effect.CorruptDisk(target, new Share(0.3));
    }

    @Test
    void aDamagedRecordStopsTheServer() {
      RaftStory story = play(RaftStory.of(3));
      assertThat(story.facts("n1", FoundDamage.class)).hasSize(1);
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void isCutOffWithAllThatFollows() {
      RaftStory story = play(RaftStory.of(3).flaw("R38"));
      assertThat(story.facts("n1", BecameLeader.class)).hasSize(2);
      assertThat(story.violated()).contains("raft/leader-completeness");
    }
  }

  @Nested
  @DisplayName("R39: a crash that keeps only the beginning of a snapshot's last write")
  class HalfASnapshot {
    private final FakeContext<RaftMessage> context = new FakeContext<>("n1");

    /**
     * A follower takes a snapshot of two entries, and a crash tears the last record on its disk.
     */
    private RaftView play(RaftRules rules) {
      List<NodeId> servers = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
      Identity.format(context.disk(), Configuration.initial(servers));
      RaftConfig config = RaftConfig.DEFAULT.withSnapshots(2, 64);
      RaftNode before = new RaftNode(context, config, rules);
      before.start();
      Session session = new Session(NodeId.of("c1"), 1);
      List<Entry> entries =
          List.of(
              new Entry(1, new Command.NoOp()),
              new Entry(1, new Command.Write(session, 1, new Put("k", "v"))));
      before.receive(NodeId.of("n2"), new AppendEntries(1, Member.FORMATTED, 0, 0, entries, 2, 0));
      context.fakeDisk().crash();
      context.fakeDisk().wal().damage((int) context.fakeDisk().wal().size() - 1);
      RaftNode after = new RaftNode(context, config, rules);
      after.start();
      return after.view();
    }

    private <F extends RaftFact> List<F> facts(Class<F> type) {
      return context.facts().stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Test
    void aPartialSnapshotIsIgnoredAndTheLogKept() {
      RaftView view = play(new RaftRules());
      assertThat(facts(SnapshotTaken.class)).hasSize(1);
      assertThat(facts(SnapshotLoaded.class)).isEmpty();
      assertThat(view.lastIndex()).isEqualTo(2);
    }

    @Test
    void leavesTheNewIndexWithTheOldState() {
      play(RaftFlaw.R39.rules());
      SnapshotTaken taken = facts(SnapshotTaken.class).get(0);
      SnapshotLoaded loaded = facts(SnapshotLoaded.class).get(0);
      assertThat(loaded.index()).isEqualTo(taken.index());
      assertThat(loaded.digest()).isNotEqualTo(taken.digest());
    }
  }
}

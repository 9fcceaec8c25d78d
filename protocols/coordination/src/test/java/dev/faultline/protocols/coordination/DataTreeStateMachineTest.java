package dev.faultline.protocols.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.Request.Create;
import dev.faultline.protocols.coordination.Request.Delete;
import dev.faultline.protocols.coordination.Request.FindAhead;
import dev.faultline.protocols.coordination.Request.Look;
import dev.faultline.protocols.coordination.Request.Put;
import dev.faultline.protocols.coordination.Request.Update;
import dev.faultline.protocols.coordination.Response.Child;
import dev.faultline.protocols.coordination.Response.Found;
import dev.faultline.protocols.coordination.Response.Listed;
import dev.faultline.protocols.coordination.Response.Made;
import dev.faultline.protocols.coordination.Response.Reason;
import dev.faultline.protocols.coordination.Response.Refused;
import dev.faultline.protocols.coordination.Response.Removed;
import dev.faultline.protocols.coordination.Response.Standing;
import dev.faultline.protocols.coordination.Response.Written;
import dev.faultline.protocols.coordination.TreeAnswer.Expired;
import dev.faultline.protocols.coordination.TreeAnswer.Opened;
import dev.faultline.protocols.coordination.TreeAnswer.Renewed;
import dev.faultline.protocols.coordination.TreeAnswer.Served;
import dev.faultline.protocols.coordination.TreeCommand.Call;
import dev.faultline.protocols.coordination.TreeCommand.Expire;
import dev.faultline.protocols.coordination.TreeCommand.KeepAlive;
import dev.faultline.protocols.coordination.TreeCommand.Open;
import dev.faultline.protocols.coordination.TreeCommand.TakeOffice;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.random.KeyedRandom;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataTreeStateMachineTest {
  private final List<Notice> pushed = new ArrayList<>();
  private final DataTreeStateMachine machine = newMachine();
  private final long first = open(machine, "c1");
  private final long second = open(machine, "c2");

  private DataTreeStateMachine newMachine() {
    return new DataTreeStateMachine(
        2,
        new CoordinationRules(),
        new DataTreeMutator.Listener() {
          @Override
          public void changed(Step step) {}

          @Override
          public void fired(NodeId client, long session, Notice notice) {
            pushed.add(notice);
          }
        });
  }

  private static long open(DataTreeStateMachine machine, String client) {
    return ((Opened) machine.execute(new Open(NodeId.of(client)))).session();
  }

  private static EntryPath path(String text) {
    return EntryPath.parse(text);
  }

  private Response ask(long session, Request request) {
    return ((Served) machine.execute(new Call(session, 0, request))).response();
  }

  private Response create(String text) {
    return ask(first, new Create(path(text), "v", false, false));
  }

  private Response get(String text) {
    return ask(second, new Look(Watch.entry(path(text)), false));
  }

  private Made lineUp(long session) {
    return (Made) ask(session, new Create(path("/line/n"), "", true, true));
  }

  private List<Notice> unheard(long session, long delivered) {
    return ((Renewed) machine.execute(new KeepAlive(session, delivered))).news().notices();
  }

  @Test
  void anEntryIsMadeOnceWithThoseAboveIt() {
    assertThat(create("/a/b/c")).isInstanceOf(Made.class);
    assertThat(create("/a/b/c")).isEqualTo(new Refused(Reason.EXISTS));
    assertThat(get("/a/b")).isEqualTo(new Found("", 0));
    assertThat(ask(first, new Look(Watch.children(EntryPath.ROOT), false)))
        .isEqualTo(
            new Listed(List.of(new Child("a", ""), new Child("k1", ""), new Child("k2", ""))));
  }

  @Test
  void writesGoByVersionsAndParentsOutlastChildren() {
    create("/a/b");
    assertThat(ask(first, new Update(path("/a/b"), "w", Optional.of(0L))))
        .isEqualTo(new Written(1));
    assertThat(ask(first, new Update(path("/a/b"), "x", Optional.of(0L))))
        .isEqualTo(new Refused(Reason.OTHER_VERSION));
    assertThat(ask(first, new Delete(path("/a")))).isEqualTo(new Refused(Reason.HAS_CHILDREN));
    assertThat(get("/a/b")).isEqualTo(new Found("w", 1));
    assertThat(ask(first, new Delete(path("/a/b")))).isEqualTo(new Removed());
    assertThat(ask(first, new Update(path("/a/b"), "y", Optional.empty())))
        .isEqualTo(new Refused(Reason.NO_ENTRY));
  }

  @Test
  void anEphemeralEntryHasNoChildrenAndEndsWithItsSession() {
    ask(first, new Create(path("/e"), "", true, false));
    assertThat(create("/e/f/g")).isEqualTo(new Refused(Reason.BELOW_EPHEMERAL));

    machine.execute(new Expire(0, first));

    assertThat(get("/e")).isEqualTo(new Refused(Reason.NO_ENTRY));
    assertThat(machine.execute(new Call(first, 0, new Delete(path("/k1")))))
        .isEqualTo(new Expired());
    assertThat(get("/k1")).isInstanceOf(Found.class);
  }

  @Test
  void anEntryThatAnotherMadeAnewDoesNotEndWithItsFirstOwner() {
    ask(first, new Create(path("/e"), "first", true, false));
    ask(second, new Delete(path("/e")));
    ask(second, new Create(path("/e"), "second", true, false));

    machine.execute(new Expire(0, first));

    assertThat(get("/e")).isEqualTo(new Found("second", 0));
  }

  @Test
  void sequentialEntriesStandInTheOrderOfTheirMaking() {
    List<Made> line = IntStream.range(0, 12).mapToObj(i -> lineUp(first)).toList();

    assertThat(line).map(Made::path).isSorted();
    assertThat(ask(first, new FindAhead(line.getFirst().path())))
        .isEqualTo(new Standing(true, Optional.empty()));
    assertThat(ask(first, new FindAhead(line.get(11).path())))
        .isEqualTo(new Standing(true, Optional.of(line.get(10).path())));
  }

  @Test
  void aReleaseWakesTheNextInLineAlone() {
    Made holder = lineUp(first);
    Made next = lineUp(second);
    long third = open(machine, "c3");
    ask(third, new FindAhead(lineUp(third).path()));
    ask(second, new FindAhead(next.path()));

    ask(first, new Delete(holder.path()));

    assertThat(unheard(second, 0)).map(Notice::watch).containsExactly(Watch.entry(holder.path()));
    assertThat(unheard(third, 0)).isEmpty();
  }

  @Test
  void aGuardedWriteNeedsItsGuard() {
    Put put = new Put(path("/done"), "1", Optional.of(lineUp(first).path()));
    assertThat(ask(second, put)).isEqualTo(new Written(0));

    machine.execute(new Expire(0, first));

    assertThat(ask(second, put)).isEqualTo(new Refused(Reason.NO_GUARD));
  }

  @Test
  void aWatchFiresOnceAndItsNoticeStaysUntilItIsHandedOn() {
    ask(second, new Look(Watch.entry(path("/a")), true));
    ask(second, new Look(Watch.children(path("/a")), true));
    create("/a/b");
    create("/a/c");

    assertThat(pushed)
        .map(Notice::watch)
        .containsExactly(Watch.entry(path("/a")), Watch.children(path("/a")));
    assertThat(unheard(second, 0)).isEqualTo(pushed);
    assertThat(unheard(second, 1)).containsExactly(pushed.get(1));
    machine.execute(new Call(second, 2, new Delete(path("/k1"))));
    assertThat(unheard(second, 0)).isEmpty();
  }

  @Test
  void whatAnEarlierOfficeSaysOfASessionIsVoid() {
    machine.execute(new TakeOffice(1));
    machine.execute(new TakeOffice(3));

    machine.execute(new Expire(1, first));
    machine.execute(new Expire(2, second));

    assertThat(machine.sessions()).containsExactly(first);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void aServerThatGoesOnFromSnapshotsAnswersTheSame(long seed) {
    KeyedRandom random = new KeyedRandom(seed);
    DataTreeStateMachine restored = newMachine();
    restored.restore(machine.snapshot());
    for (int step = 0; step < 2_000; step++) {
      TreeCommand command = anyCommand(random);
      List<Item> before = machine.isRead(command) ? machine.snapshot() : null;
      assertThat(restored.execute(command)).isEqualTo(machine.execute(command));
      if (before != null) {
        assertThat(machine.snapshot())
            .as("after %s", command)
            .isEqualTo(before)
            .isEqualTo(restored.snapshot());
        restored = newMachine();
        restored.restore(before);
      }
    }
  }

  private TreeCommand anyCommand(KeyedRandom random) {
    List<Long> sessions = List.copyOf(machine.sessions());
    if (sessions.size() < 3) {
      return new Open(NodeId.of("c1"));
    }
    long session = sessions.get(random.nextInt(sessions.size()));
    EntryPath path = path(List.of("/k1", "/a", "/a/b", "/a/c", "/k1/d").get(random.nextInt(5)));
    Request request =
        switch (random.nextInt(5)) {
          case 0 -> new Create(path, "v", random.nextBoolean(), random.nextInt(20) == 0);
          case 1 -> new Put(path, "w", Optional.empty());
          case 2 -> new Delete(path);
          default -> new Look(new Watch(path, random.nextBoolean()), random.nextBoolean());
        };
    return random.nextInt(40) == 0
        ? new Expire(0, session)
        : new Call(session, random.nextInt(3), request);
  }
}

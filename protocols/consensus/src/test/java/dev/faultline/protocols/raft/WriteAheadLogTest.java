package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.disk.Stored;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.raft.WalRecord.NewEntry;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.testkit.FakeDisk;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class WriteAheadLogTest {
  private final FakeDisk disk = new FakeDisk();

  @Test
  @DisplayName("what was written comes back in order, and counts as durable after a sync")
  void comesBack() throws LostWriteException {
    WriteAheadLog<WalRecord> first = newIncarnation();
    first.append(entry(1));
    first.append(entry(2));

    WriteAheadLog<WalRecord> second = new WriteAheadLog<>(disk);
    assertThat(replay(second)).containsExactly(entry(1), entry(2));

    assertThat(second.isDurable()).isFalse();
    second.sync(() -> {});
    disk.completeSyncs();
    assertThat(second.isDurable()).isTrue();
  }

  @Test
  @DisplayName("a sync covers what was written before it, not after")
  void coversEarlierWrites() throws LostWriteException {
    WriteAheadLog<WalRecord> wal = newIncarnation();
    wal.append(entry(1));
    wal.sync(() -> {});
    wal.append(entry(2));

    disk.completeSyncs();

    assertThat(wal.isDurable()).isFalse();
  }

  @Test
  @DisplayName("a torn end is cut off")
  void cutsTornEnd() throws LostWriteException {
    WriteAheadLog<WalRecord> wal = newIncarnation();
    wal.append(entry(1));
    wal.sync(() -> {});
    disk.completeSyncs();
    wal.append(entry(2));
    wal.append(entry(3));
    disk.wal().damage(1);

    assertThat(replay(new WriteAheadLog<>(disk))).containsExactly(entry(1));
    assertThat(disk.wal().size()).isEqualTo(1);
  }

  @Test
  @DisplayName("a damaged record that a later one vouches for is no torn end")
  void noticesRot() throws LostWriteException {
    WriteAheadLog<WalRecord> wal = newIncarnation();
    wal.append(entry(1));
    wal.append(entry(2));
    wal.sync(() -> {});
    disk.completeSyncs();
    wal.append(entry(3));
    disk.wal().damage(1);

    assertThatThrownBy(() -> replay(new WriteAheadLog<>(disk)))
        .isInstanceOf(LostWriteException.class)
        .hasMessageContaining("record 1 ");
    assertThat(disk.wal().size()).as("nothing is cut off").isEqualTo(3);
  }

  @Test
  @DisplayName("what a new start makes superfluous goes once that start is durable")
  void startsAfresh() throws LostWriteException {
    WriteAheadLog<WalRecord> wal = newIncarnation();
    wal.append(entry(1));
    wal.append(entry(2));
    wal.compact(entry(3));
    wal.append(entry(4));

    assertThat(disk.wal().first()).isZero();
    disk.completeSyncs();

    assertThat(disk.wal().first()).isEqualTo(2);
    assertThat(wal.size()).isEqualTo(2);
    assertThat(replay(new WriteAheadLog<>(disk))).containsExactly(entry(3), entry(4));
  }

  @Test
  @DisplayName("a new start that a crash tears leaves what was there before")
  void tornStart() throws LostWriteException {
    WriteAheadLog<WalRecord> wal = newIncarnation();
    wal.append(entry(1));
    wal.compact(entry(2));
    disk.crash();
    disk.wal().damage(1);

    assertThat(replay(new WriteAheadLog<>(disk))).containsExactly(entry(1));
  }

  @Test
  @DisplayName("a damaged start is never torn: what was before it is gone")
  void rottenStart() throws LostWriteException {
    WriteAheadLog<WalRecord> wal = newIncarnation();
    wal.append(entry(1));
    wal.compact(entry(2));
    disk.completeSyncs();
    disk.wal().damage(1);

    assertThatThrownBy(() -> replay(new WriteAheadLog<>(disk)))
        .isInstanceOf(LostWriteException.class);
  }

  @Test
  @DisplayName("records that were cut off and come back behind newer ones are ignored")
  void ignoresOldEnd() throws LostWriteException {
    WriteAheadLog<WalRecord> first = newIncarnation();
    first.append(entry(1));
    first.append(entry(2));
    first.append(entry(3));
    disk.wal().damage(1);
    List<Stored<Object>> old = disk.wal().copy();
    WriteAheadLog<WalRecord> second = new WriteAheadLog<>(disk);
    replay(second);
    second.append(entry(9));
    disk.wal().bringBackEndOf(old);

    WriteAheadLog<WalRecord> third = new WriteAheadLog<>(disk);
    assertThat(replay(third)).containsExactly(entry(1), entry(9));
    third.append(entry(10));
    assertThat(replay(new WriteAheadLog<>(disk))).containsExactly(entry(1), entry(9), entry(10));
  }

  private WriteAheadLog<WalRecord> newIncarnation() throws LostWriteException {
    WriteAheadLog<WalRecord> wal = new WriteAheadLog<>(disk);
    replay(wal);
    return wal;
  }

  private static List<WalRecord> replay(WriteAheadLog<WalRecord> wal) throws LostWriteException {
    List<WalRecord> changes = new ArrayList<>();
    wal.recover(changes::add);
    return changes;
  }

  private static WalRecord entry(long index) {
    return new NewEntry(index, new Entry(1, new Command.NoOp()));
  }
}

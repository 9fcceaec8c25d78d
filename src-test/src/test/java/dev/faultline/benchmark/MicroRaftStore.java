package dev.faultline.benchmark;

import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The disk of a server in {@link MicroRaftLoop}: every write is durable at once. */
final class MicroRaftStore implements RaftStore {
  private final List<LogEntry> log = new ArrayList<>();
  private RaftEndpointPersistentState endpoint;
  private RaftGroupMembersView members;
  private RaftTermPersistentState term;

  /** With the default settings, neither system takes a snapshot in a run of the benchmark. */
  static UnsupportedOperationException noSnapshots() {
    return new UnsupportedOperationException("the run is too long to do without snapshots");
  }

  /** Returns the state for a restart; empty before the first start. */
  Optional<RestoredRaftState> restored() {
    return Optional.ofNullable(term)
        .map(known -> new RestoredRaftState(endpoint, members, known, null, List.copyOf(log)));
  }

  @Override
  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) {
    endpoint = state;
  }

  @Override
  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView view) {
    members = view;
  }

  @Override
  public void persistAndFlushTerm(RaftTermPersistentState state) {
    term = state;
  }

  @Override
  public void persistLogEntries(List<LogEntry> entries) {
    log.addAll(entries);
  }

  @Override
  public void truncateLogEntriesFrom(long index) {
    log.subList(Math.toIntExact(index - 1), log.size()).clear();
  }

  @Override
  public void flush() {}

  @Override
  public void persistSnapshotChunk(SnapshotChunk chunk) {
    throw noSnapshots();
  }

  @Override
  public void truncateLogEntriesUntil(long index) {
    throw noSnapshots();
  }

  @Override
  public void deleteSnapshotChunks(long index, int count) {
    throw noSnapshots();
  }
}

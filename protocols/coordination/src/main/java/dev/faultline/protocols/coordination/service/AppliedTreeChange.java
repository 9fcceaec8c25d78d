package dev.faultline.protocols.coordination.service;

import dev.faultline.protocols.coordination.CoordinationFact.EntryChanged;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.EntryPath;
import java.util.Optional;

/** A change of the replicated state, and when a leader first applied it, in virtual nanoseconds. */
record AppliedTreeChange(Step step, long time) {
  /** Returns the entry that changed; empty for a change of sessions or watches. */
  Optional<EntryPath> path() {
    return switch (step) {
      case EntryCreated created -> Optional.of(created.path());
      case EntryChanged changed -> Optional.of(changed.path());
      case EntryDeleted deleted -> Optional.of(deleted.path());
      default -> Optional.empty();
    };
  }
}
